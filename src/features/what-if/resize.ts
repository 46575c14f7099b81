import { keyOf, sidesOf } from '../../base/sides.ts'
import type { AnyLab } from '../definition/definition.ts'
import { isPreparation, type Run, type TimedCommand } from '../../kernel/run.ts'
import type { LabTypes, Link, ProcessId } from '../../kernel/types.ts'
import { actionsIn, ID_FIELDS, linkCounts, namedIn, serversIn, targetsOf } from './actions.ts'

type Commands = readonly TimedCommand<LabTypes>[]

/** The same actions on a cluster of another size. */
export function resized(lab: AnyLab, run: Run<LabTypes>, servers: number): Run<LabTypes> {
  const usual = lab.processes(servers, run.setup.config)
  const beside = serversIn({ processes: usual }).at(-1) ?? ''
  // A small cluster usually has fewer clients, but their requests are to be repeated.
  const clients = run.setup.processes.filter(({ id, role }) => role === 'client' && !usual.some((one) => one.id === id))
  const setup = { ...run.setup, processes: [...usual, ...clients.map((one) => ({ ...one, beside }))] }
  const before = serversIn(run.setup)
  const after = serversIn(setup)
  const had = new Set(before)
  const gone = goneFrom(run, setup)
  const added = after.filter((id) => !had.has(id))
  const commands = gone.size > 0 ? without(withStandIns(run, gone), gone) : withWiderCuts(run.commands, before, added)
  return { ...run, setup, commands }
}

/** Why a cluster of this size would change what a cut means, or null. A minority must stay one, and so must a majority. */
export function sidesProblem(lab: AnyLab, run: Run<LabTypes>, servers: number): string | null {
  const twin = resized(lab, run, servers)
  const swaps = standInsOf(run, goneFrom(run, twin.setup))
  const after = divisionsOf(twin)
  for (const [at, sides] of divisionsOf(run)) {
    for (const side of sides) {
      const twinSide = after.get(at)?.find((ids) => ids.some((id) => side.includes(swaps.get(id) ?? id))) ?? []
      const share = Math.sign(2 * side.length - sides.flat().length)
      const isKept = twinSide.length > 0 && (share === 0 || share === Math.sign(2 * twinSide.length - servers))
      if (!isKept)
        return `with ${servers} servers, the cut would not leave the same side in the majority; choose another number`
    }
  }
  return null
}

/** The sides of the network after each instant with a cut. */
function divisionsOf({ setup: { processes }, commands }: Run<LabTypes>): Map<number, string[][]> {
  const cuts = new Map<string, Link>()
  const divisions = new Map<number, string[][]>()
  for (const { at, command } of commands) {
    if (command.type === 'mend') for (const link of command.links) cuts.delete(keyOf(link))
    if (command.type !== 'cut') continue
    for (const link of command.links) cuts.set(keyOf(link), link)
    divisions.set(at, sidesOf({ processes, cuts: [...cuts.values()] }))
  }
  return divisions
}

function goneFrom({ setup }: Run<LabTypes>, { processes }: Run<LabTypes>['setup']): Set<ProcessId> {
  const kept = new Set(processes.map(({ id }) => id))
  return new Set(setup.processes.flatMap(({ id }) => (kept.has(id) ? [] : id)))
}

/** If an action hits a server that is gone, that server changes places with one that no action hits. */
function standInsOf(run: Run<LabTypes>, gone: ReadonlySet<ProcessId>): Map<unknown, ProcessId> {
  const servers = serversIn(run.setup)
  const actions = actionsIn(run).map(({ command }) => command)
  const hit = new Set([...actions.flatMap((one) => targetsOf(one, servers)), ...actions.flatMap(namedIn)])
  const free = servers.filter((id) => !hit.has(id) && !gone.has(id))
  const swaps = new Map<unknown, ProcessId>()
  for (const id of hit) {
    const standIn = gone.has(id) ? free.pop() : undefined
    if (standIn !== undefined) swaps.set(id, standIn).set(standIn, id)
  }
  return swaps
}

function withStandIns(run: Run<LabTypes>, gone: ReadonlySet<ProcessId>): Commands {
  const swaps = standInsOf(run, gone)
  const swap = (key: string, value: unknown) => (ID_FIELDS.has(key) ? (swaps.get(value) ?? value) : value)
  return JSON.parse(JSON.stringify(run.commands), swap) as Commands
}

function without(commands: Commands, gone: ReadonlySet<ProcessId>): Commands {
  return commands.flatMap((timed): Commands | Commands[number] => {
    const { command } = timed
    if (command.type === 'move' && gone.has(command.beside) && isPreparation(timed)) return []
    // No process can send to a missing server. Given to that server, the command is refused, which makes a caveat.
    const missing = namedIn(command).find((id) => gone.has(id))
    if (missing && command.type === 'invoke') return { ...timed, command: { ...command, client: missing } }
    if (missing && command.type === 'act') return { ...timed, command: { ...command, process: missing } }
    if (!('links' in command)) return timed
    const links = command.links.filter(({ from, to }) => !gone.has(from) && !gone.has(to))
    return links.length === 0 ? timed : { ...timed, command: { ...command, links } }
  })
}

/** Further servers stand on the larger side of each cut. Otherwise they would bridge it. */
function withWiderCuts(commands: Commands, servers: readonly ProcessId[], added: readonly ProcessId[]): Commands {
  const copies = new Map<string, Link[]>()
  return commands.map((timed) => {
    const { command } = timed
    if (!('links' in command)) return timed
    if (command.type === 'cut') {
      const [like] = [...linkCounts(command.links, servers)].toSorted((a, b) => a[1] - b[1])[0] ?? []
      for (const link of command.links.filter(({ from, to }) => from === like || to === like))
        copies.set(
          keyOf(link),
          added.map((id) => (link.from === like ? { ...link, from: id } : { ...link, to: id })),
        )
    }
    const links = command.links.flatMap((link) => [link, ...(copies.get(keyOf(link)) ?? [])])
    if (command.type === 'mend') for (const link of command.links) copies.delete(keyOf(link))
    return { ...timed, command: { ...command, links } }
  })
}
