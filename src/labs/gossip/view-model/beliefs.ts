import { getOrInsert, instantAt, type Micros, type ProcessId, type World } from '../../../kit/index.ts'
import { seedsOf } from '../protocol/joining.ts'
import type { Standing } from '../protocol/roster.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Gossip } from '../types.ts'

/** The largest cluster for which the full belief matrix is computed. */
export const MAX_MATRIX = 60

/** Whether a server is up and is a member or joining. */
export function isLive(world: World<Gossip>, id: ProcessId): boolean {
  const phase = world.state(id)?.phase
  return world.status(id) === 'up' && (phase === 'member' || phase === 'joining')
}

/** Servers note times on their own clocks, which may have run fast or slow. */
export const trueTime = (world: World<Gossip>, id: ProcessId, time: Micros): Micros =>
  Math.max(0, Math.min(world.now, instantAt(world.clock(id), time)))

/** A server that is down has either crashed or left. */
export const phaseOf = (world: World<Gossip>, id: ProcessId): ServerState['phase'] | 'down' =>
  world.state(id)?.phase ?? (world.durable(id)?.hasLeft ? 'left' : 'down')

export function beliefOf(world: World<Gossip>, holder: ProcessId, about: ProcessId): Standing | 'unknown' {
  return world.state(holder)?.members.get(about)?.standing ?? 'unknown'
}

export function believedDeadBy(world: World<Gossip>, holder: ProcessId): ProcessId[] {
  const state = world.state(holder)
  if (!holdsBeliefs(state) || state.lost.size === 0) return []
  return world
    .ids('server')
    .filter((id) => state.lost.has(id) && (state.members.get(id)?.standing ?? 'dead') === 'dead')
}

export const seedsIn = (world: World<Gossip>, self: ProcessId): readonly ProcessId[] =>
  seedsOf({ self, config: world.configOf(self), labVersion: world.labVersion, peers: (role) => world.ids(role) })

/** The letter of a belief in the matrix. */
const LETTERS: Record<Standing | 'unknown', string> = {
  alive: 'a',
  suspect: 's',
  dead: 'd',
  left: 'l',
  unknown: 'u',
}

/** A server that is down has no state, and one that has left has stale state. */
export const holdsBeliefs = (state: ServerState | null): state is ServerState =>
  state !== null && state.phase !== 'left'

/** `-` for a server that holds no beliefs, because it is down or has left. */
export function rowOf(world: World<Gossip>, id: ProcessId, ids: readonly ProcessId[]): string {
  const state = world.state(id)
  if (!holdsBeliefs(state)) return '-'.repeat(ids.length)
  return ids.map((about) => LETTERS[state.members.get(about)?.standing ?? 'unknown']).join('')
}

/** How many servers suspect a given server, and how many believe it dead. */
export interface Doubts {
  suspects: number
  dead: number
}

export const NO_DOUBTS: Doubts = { suspects: 0, dead: 0 }

export function doubtsOfMatrix(ids: readonly ProcessId[], matrix: readonly string[]): ReadonlyMap<ProcessId, Doubts> {
  return new Map(
    ids.map((id, i) => {
      const column = columnOf(matrix, i)
      return [id, { suspects: letters(column, LETTERS.suspect), dead: letters(column, LETTERS.dead) }]
    }),
  )
}

/** Reads only each server's suspected and lost peers, which avoids scanning full member lists. Forgotten ones count as dead. */
export function doubtsOfCrowd(states: readonly (ServerState | null)[]): ReadonlyMap<ProcessId, Doubts> {
  const doubts = new Map<ProcessId, Doubts>()
  const of = (id: ProcessId): Doubts => getOrInsert(doubts, id, () => ({ ...NO_DOUBTS }))
  for (const state of states) {
    if (state === null || state.phase === 'left') continue
    for (const id of state.suspicions.keys()) of(id).suspects++
    for (const id of state.lost) of(id).dead++
  }
  return doubts
}

/** The most common belief about the server at this index. Ties go to the more severe belief. */
export function majorityBelief(matrix: readonly string[], index: number): Standing | 'unknown' {
  const column = columnOf(matrix, index)
  let most: Standing | 'unknown' = 'alive'
  for (const standing of ['suspect', 'left', 'dead', 'unknown'] as const) {
    if (letters(column, LETTERS[standing]) > letters(column, LETTERS[most])) most = standing
  }
  return most
}

export function crowdBelief(suspects: number, dead: number, half: number): Standing {
  if (dead > half) return 'dead'
  return suspects + dead > half ? 'suspect' : 'alive'
}

/** Counts false beliefs. A paused or stalled server can be wrong about others, but beliefs about it are ignored. */
export function countWrong(
  world: World<Gossip>,
  ids: readonly ProcessId[],
  matrix: readonly string[],
): { beliefs: number; of: number } {
  let beliefs = 0
  let of = 0
  const still = new Set(ids.filter((id) => ['paused', 'stalled'].includes(world.status(id))))
  for (const [i, holder] of ids.entries()) {
    if (!isLive(world, holder) && !still.has(holder)) continue
    for (const [j, about] of ids.entries()) {
      if (i === j || still.has(about)) continue
      of++
      if (isWrong(matrix[i]?.[j], isLive(world, about))) beliefs++
    }
  }
  return { beliefs, of }
}

/** Whether the letter says that the server is dead or forgotten. */
export const isGone = (letter: string | undefined): boolean => letter === LETTERS.dead || letter === LETTERS.unknown

/** The first two running members that believe each other gone, after at least one has declared a death. */
export function splitOf(
  world: World<Gossip>,
  ids: readonly ProcessId[],
  matrix: readonly string[],
): [ProcessId, ProcessId] | null {
  const members = ids.flatMap((id, i) =>
    world.status(id) === 'up' && world.state(id)?.phase === 'member' ? [{ id, i }] : [],
  )
  for (const a of members) {
    if (world.state(a.id)?.lost.size === 0) continue
    const b = members.find(({ i }) => isGone(matrix[a.i]?.[i]) && isGone(matrix[i]?.[a.i]))
    if (b !== undefined) return [a.id, b.id]
  }
  return null
}

/** Exactly the running servers should be believed alive. */
const isWrong = (letter: string | undefined, live: boolean): boolean => (letter === LETTERS.alive) !== live

const columnOf = (matrix: readonly string[], index: number): string =>
  matrix.map((row, i) => (i === index ? '' : row[index])).join('')

const letters = (text: string, letter: string): number => text.split(letter).length - 1
