import type { Random } from '../base/random.ts'
import type { LabTypes, ProcessId, World } from '../kernel/types.ts'
import type { AnyLab } from '../features/definition/definition.ts'
import type { FaultKind, HuntHints } from '../features/definition/hunt.ts'
import type { ScriptCommand } from '../features/script/script.ts'

/** The lab, its hints and the fault kinds enabled for this run. */
export interface FaultSource {
  lab: AnyLab
  hints: HuntHints
  kinds: readonly FaultKind[]
  act: HuntHints['act']
}

/** Draws the next fault or recovery as a script command, with aliases resolved. Null if the draw is not applicable. */
export function nextFault(source: FaultSource, random: Random, world: World<LabTypes>): ScriptCommand | null {
  const { kinds } = source
  const back = recovery(random, world)
  if (back !== null && random.chance(0.4)) return back
  const kind = kinds.length === 0 ? null : random.pick(kinds)
  return kind === null ? null : (MAKE[kind](random, world, source) ?? back)
}

/** Faults that are tracked from the setup and script instead of being read from the world. */
export interface InjectedFaults {
  clocks: boolean
  loss: boolean
}

/** Commands that mend cuts, end message loss, bring all servers back and correct the clocks. */
export function healing({ hints }: FaultSource, world: World<LabTypes>, wrong: InjectedFaults): ScriptCommand[] {
  const servers = world.ids('server')
  return [
    { heal: 'all' },
    ...(wrong.loss ? [{ loss: 'all 0%' }] : []),
    ...revivals(world),
    ...(wrong.clocks ? servers.map((id) => ({ clock: `${id} 0%` })) : []),
    ...(hints.afterHealing?.(world) ?? []),
  ]
}

type Make = (random: Random, world: World<LabTypes>, source: FaultSource) => ScriptCommand | null

const MAKE: Readonly<Record<FaultKind, Make>> = {
  crash: (random, world, source) => on('crash', target(random, world, source, 'up')),
  // `explore` waits for the server to send first.
  afterWords: (random, world, source) => on('crash', target(random, world, source, 'up')),
  pause: (random, world, source) => on('pause', target(random, world, source, 'up')),
  stall: (random, world, source) => on('stall', target(random, world, source, 'up')),
  isolate: (random, world, source) => on('isolate', target(random, world, source, null)),
  cut: (random, world) => {
    const [left, right] = halves(random, world)
    return left.length === 0 || right.length === 0 ? null : { cut: `${left.join(' ')} | ${right.join(' ')}` }
  },
  oneWay: (random, world, source) => {
    const from = target(random, world, source, null)
    const others = world.ids('server').filter((id) => id !== from)
    if (from === null || others.length === 0) return null
    const to = random.chance(0.5) ? [random.pick(others)] : others
    return { cut: random.chance(0.5) ? `${from} > ${to.join(' ')}` : `${to.join(' ')} > ${from}` }
  },
  clock: (random, world) => ({ clock: `${random.pick(world.ids('server'))} ${random.int(9) - 4}%` }),
  // Drops or duplicates one in-flight message. Network-wide loss, duplication and delay are drawn with the setup.
  messages: (random, world, { hints }) => {
    const all = world.flights()
    const flights = hints.touches === undefined ? all : all.filter((flight) => hints.touches?.(flight, world))
    if (flights.length === 0) return null
    const { id } = random.pick(flights)
    return random.chance(0.5) ? { drop: id } : { duplicate: id }
  },
  act: (random, world, { act }) => act?.(random, world) ?? null,
}

function recovery(random: Random, world: World<LabTypes>): ScriptCommand | null {
  const ways = [...revivals(world), ...(world.cuts().length > 0 ? [{ heal: 'all' }] : [])]
  return ways.length === 0 ? null : random.pick(ways)
}

/** The commands that bring back each server that is down, paused or stalled. */
function revivals(world: World<LabTypes>): ScriptCommand[] {
  const servers = world.ids('server')
  return [
    ...servers.filter((id) => world.status(id) === 'down').map((id) => ({ restart: id })),
    ...servers.filter((id) => ['paused', 'stalled'].includes(world.status(id))).map((id) => ({ resume: id })),
  ]
}

const on = (verb: string, process: ProcessId | null): ScriptCommand | null =>
  process === null ? null : { [verb]: process }

/** Picks a server, biased towards aliases such as the leader, where faults expose more bugs. */
function target(random: Random, world: World<LabTypes>, { lab }: FaultSource, status: 'up' | null): ProcessId | null {
  const aliases = Object.values(lab.aliases)
  const chosen = aliases.length > 0 && random.chance(0.4) ? (random.pick(aliases)(world) ?? null) : null
  const servers = world.ids('server').filter((id) => status === null || world.status(id) === status)
  if (chosen !== null && servers.includes(chosen)) return chosen
  return servers.length === 0 ? null : random.pick(servers)
}

function halves(random: Random, world: World<LabTypes>): [ProcessId[], ProcessId[]] {
  const left: ProcessId[] = []
  const right: ProcessId[] = []
  for (const id of world.ids('server')) (random.chance(0.5) ? left : right).push(id)
  return [left, right]
}
