import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, Link, ProcessId } from '../../../kernel/types.ts'
import type { Pair } from '../../../lab/comparison/comparison.ts'
import { linksAcross, linksBetween, serversOf } from '../../network/cuts.ts'
import { processesOf, type Request, requestOf } from './requests.ts'
import { actOnBoth } from './sides-controller.ts'
import { type SideShown, useSides } from './sides-state.ts'

/** Cuts the network between two groups of servers, on both sides. */
export function cutBoth(groups: Pair<readonly ProcessId[]>): void {
  void actOnBoth((side) => ({ type: 'cut', links: linksAcross(processesOf(side), groups) }))
}

export function healBoth(): void {
  void actOnBoth(({ frame }) => ({ type: 'mend', links: frame?.world.cuts ?? [] }))
}

/** Applies a cut or heal from one stage to both clusters, whose clients may differ. */
export function actFromStage(command: Command<LabTypes>): void {
  const { steps = [], challenge = null } = useSides.getState().plan ?? {}
  // A lesson keeps to its script, and a challenge counts the cuts made in the dock.
  if (steps.length > 0 || challenge !== null || (command.type !== 'cut' && command.type !== 'mend')) return
  const { type, links } = command
  void actOnBoth((side) => {
    const servers = new Set(serversOf(processesOf(side)))
    const pairs = links.filter(({ from, to }: Link) => servers.has(from) && servers.has(to))
    return { type, links: linksBetween(processesOf(side), pairs) }
  })
}

/** Sends a client request to this server on both sides. */
export function askBoth(what: Request, via: ProcessId, client: ProcessId): void {
  void actOnBoth((side) => requestOf(side, what, via, client))
}

/** The value that a user writes next: one more than the largest number that anybody wrote. */
export function nextValue(): string {
  const { sides } = useSides.getState()
  const [side] = sides ?? []
  const made = (side?.operations ?? []).filter(({ call }) => call <= (side?.frame?.moment.at ?? 0))
  const written = made.map(({ what }) => Number(valueOf(side as SideShown, what)))
  return String(1 + Math.max(0, ...written.filter(Number.isInteger)))
}

function valueOf({ lab: { engine } }: SideShown, what: unknown): unknown {
  const input = engine.history?.input(what) as { value?: unknown } | undefined
  return input?.value
}
