import { ms, type World } from '../../../kit/index.ts'
import { STORE } from '../protocol/config.ts'
import type { Id } from '../protocol/messages.ts'
import { xor } from '../protocol/stream/topology.ts'
import type { Spout, Tree } from '../protocol/state.ts'
import { corpusOf } from '../protocol/text/corpus.ts'
import type { Flow } from '../types.ts'
import { hostsInForce, spoutOf, storeOf, workersOf } from './states.ts'
import type { Jar, LineView, Tally, TupleView } from './view-types.ts'

/** A replayed line stays in the picture for this long after it is done. */
const LINGER = ms(1500)
const MOST_JARS = 6
const MOST_TUPLES = 24
const MOST_TERMS = 3
const ZERO: Id = [0, 0]

function focusOf(world: World<Flow>, spout: Spout | null): number {
  if (spout?.replayed && world.now - spout.replayed.at < LINGER) return spout.replayed.line
  return Math.min((spout?.next ?? storeOf(world).saved) - 1, ...(spout?.pending ?? []).map(({ line }) => line))
}

/** A line on its way through the topology: by default, the one that the pictures follow. */
export function lineOf(world: World<Flow>, spout = spoutOf(world), line = focusOf(world, spout)): LineView | null {
  const workers = workersOf(world)
  if (line < 0) return null
  const open = spout?.pending.find((one) => one.line === line)
  const emitted = workers.flatMap((worker) => worker.emitted)
  const { id: own = open?.id ?? ZERO, tuples = [] } =
    emitted.findLast(({ tuples: [first] }) =>
      open === undefined ? first?.line === line : first?.root === open.root,
    ) ?? {}
  const tree = workers.map(({ trees }) => trees.get(open?.root ?? -1)).find((one) => one !== undefined)
  const moving = world
    .flights()
    .flatMap(({ message }) => ('root' in message && message.root === open?.root ? message : []))
  const isOpen = open !== undefined && !moving.some(({ type }) => type === 'LineDone')
  const store = storeOf(world)
  const underWay = new Set([
    ...moving.map((message) => ('xor' in message ? message.xor[1] : 'id' in message ? message.id[1] : null)),
    ...store.unflushed.map(({ tuple }) => tuple.id[1]),
  ])
  const syncing = world.unsynced(STORE) > 0 ? store.added.get(line) : undefined
  const stateOf = (id: number, word: string): TupleView['state'] => {
    if (!isOpen || tree?.acked.includes(id)) return 'acked'
    return underWay.has(id) || syncing?.has(word.toLowerCase()) ? 'open' : 'lost'
  }
  const turn = open && world.timers(hostsInForce(world)['spout'] ?? '').find(({ timer }) => timer === 'rotate')
  const all = tuples.map(({ word, id, task }) => ({ word, id, task, state: stateOf(id[1], word) }))
  return {
    number: line + 1,
    isOpen,
    isReplay: open?.again ?? spout?.replayed?.line === line,
    dueAt: isOpen && turn ? turn.dueAt + (open.old ? 0 : world.config.tupleTimeout) : null,
    split: tuples[0]?.source ?? null,
    ...termsOf(own, all, isOpen ? (tree?.acked ?? []) : null),
    tuples: all.filter(({ state }, i) => i < MOST_TUPLES || state === 'lost').slice(0, 2 * MOST_TUPLES),
    checksum: tree?.xor ?? ZERO,
  }
}

/** `heard` is what the acker has got, or null once the line is done. The split task reports all ids in one value. */
function termsOf(
  own: Id,
  tuples: readonly TupleView[],
  heard: Tree['acked'] | null,
): Pick<LineView, 'terms' | 'others'> {
  const timesOf = (id: Id) => heard?.filter((value) => value === id[1]).length ?? 1
  const reports = tuples.length === 0 && heard !== null ? 0 : timesOf(tuples.reduce((sum, { id }) => xor(sum, id), own))
  const terms = tuples.map((tuple) => ({ id: tuple.id, tuple, times: reports + timesOf(tuple.id) }))
  const lostFirst = new Set([...terms.filter(({ tuple }) => tuple.state === 'lost'), ...terms])
  const others = new Set([...lostFirst].slice(MOST_TERMS))
  return {
    terms: [{ id: own, tuple: null, times: reports + timesOf(own) }, ...terms.filter((term) => !others.has(term))],
    others: {
      count: others.size,
      id: [...others].reduce((sum, { id, times }) => (times % 2 === 1 ? xor(sum, id) : sum), ZERO),
    },
  }
}

export const lostWords = (world: World<Flow>): string[] =>
  lineOf(world)?.tuples.flatMap(({ word, state }) => (state === 'lost' ? word : [])) ?? []

/** All words of a tiny text, or else some of the line's: lost ones first. They stand in the order of their tasks. */
export function jarsOf(
  world: World<Flow>,
  line: LineView | null,
  tally: (word: string) => Tally,
  arriving: readonly string[],
): Jar[] {
  const { commonest, words } = corpusOf(world)
  const { txids, skipped } = storeOf(world)
  const number = line?.number ?? 1
  const lost = line?.tuples.filter(({ state }) => state === 'lost').map(({ word }) => word) ?? []
  const wanted =
    commonest.length <= MOST_JARS ? commonest.map(([word]) => word) : [...lost, ...(words[number - 1] ?? [])]
  return [...new Set(wanted)]
    .slice(0, MOST_JARS)
    .map((word) => {
      const stamp = txids.get(word)
      const skips = skipped.some((tuple) => tuple.word === word && tuple.line === number - 1) ? number : null
      const { count, truth, task } = tally(word)
      const due = truth - arriving.filter((one) => one === word).length
      return { word, count, truth, task, due, stamp: stamp === undefined ? null : stamp + 1, skips }
    })
    .toSorted((a, b) => a.task - b.task || (a.word < b.word ? -1 : 1))
}
