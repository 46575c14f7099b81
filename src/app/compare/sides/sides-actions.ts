import { Simulation } from '../../../kernel/simulation.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, Link, ProcessId } from '../../../kernel/types.ts'
import type { Pair } from '../../../lab/comparison/comparison.ts'
import { readScriptCommand } from '../../../lab/script/script-command.ts'
import type { ProcessView } from '../../../lab/narration/world-view.ts'
import { linksAcross, linksBetween, serversOf } from '../../network/cuts.ts'
import { actOnBoth } from './sides-controller.ts'
import { isWaiting, type SideShown, useSides } from './sides-state.ts'

const processesOf = ({ frame }: SideShown): readonly ProcessView[] => frame?.world.processes ?? []

/** Cuts the network between two groups of servers, on both sides. */
export function cutBoth(groups: Pair<readonly ProcessId[]>): void {
  actOnBoth((side) => ({ type: 'cut', links: linksAcross(processesOf(side), groups) }))
}

export function healBoth(): void {
  actOnBoth(({ frame }) => ({ type: 'mend', links: frame?.world.cuts ?? [] }))
}

/** Applies a cut or heal from one stage to both clusters, whose clients may differ. */
export function actFromStage(command: Command<LabTypes>): void {
  const { steps = [], challenge = null } = useSides.getState().plan ?? {}
  // A lesson keeps to its script, and a challenge counts the cuts made in the dock.
  if (steps.length > 0 || challenge !== null || (command.type !== 'cut' && command.type !== 'mend')) return
  const { type, links } = command
  actOnBoth((side) => {
    const servers = new Set(serversOf(processesOf(side)))
    const pairs = links.filter(({ from, to }: Link) => servers.has(from) && servers.has(to))
    return { type, links: linksBetween(processesOf(side), pairs) }
  })
}

/** Sends a client request to this server on both sides. `what` uses scenario syntax: `{ read: 'x' }`. */
export function askBoth(what: { read: string } | { write: string }, via: ProcessId, client: ProcessId): void {
  actOnBoth(({ lab: { engine }, run }) => {
    const world = new Simulation<LabTypes>(engine, { setup: run.setup, commands: [] })
    const read = readScriptCommand(engine, { ...what, via, client }, world)
    return read.ok ? read.value : read.error
  })
}

/** An idle client that both labs have, preferably the one beside the server. Null if all are busy. */
export function freeClient(sides: Pair<SideShown>, via: ProcessId, at: number): ProcessId | null {
  const [a, b] = sides.map((side) => processesOf(side).filter(({ role }) => role === 'client'))
  const common = (a ?? []).filter(({ id }) => b?.some((other) => other.id === id))
  const free = common.filter(({ id }) =>
    sides.every(
      ({ operations }) =>
        !isWaiting(
          operations.filter(({ client }) => client === id),
          at,
        ),
    ),
  )
  return (free.find(({ beside }) => beside === via) ?? free[0])?.id ?? null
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
