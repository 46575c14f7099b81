import {
  bySeq,
  type Event,
  type EventOf,
  isLostTrip,
  isNote,
  MOST_CELLS,
  names,
  type Noted,
  plural,
  type ProcessId,
  serverRow,
  type Trip,
  type World,
} from '../../../../kit/index.ts'
import { idOf, nameOf, successorOf } from '../../protocol/chord/ids.ts'
import type { Query } from '../../protocol/chord/types.ts'
import { distinct } from '../../protocol/quorum.ts'
import type { Ring } from '../../types.ts'
import { liveIds, nodeState, viewNodes } from '../../view-model/chord/observe.ts'
import type { NodeView } from '../../view-model/chord/view-types.ts'
import { type Asked, HUES } from './looks.ts'

type Fault = Event<Ring> | Trip<Ring>

const MOST_NODES = 3

/** Explains a lookup, or a node's pointers. */
export function drawChord(asked: Asked): void {
  const { trace, event, headline, process } = asked
  if (isNote(event, 'lookedUp')) return drawLookup(asked, event.process, event.note.query.id, event)
  const nodes = headline?.about ?? (process === null ? [] : [process])
  if (headline?.id === 'lookup') drawLookup(asked, nodes[0] ?? '', Number(headline.key), trace.end)
  else drawPointers(asked, nodes)
}

function drawLookup(asked: Asked, asker: ProcessId, key: number, until: Event<Ring>): void {
  const { trace, sketch } = asked
  const begun = trace.lastEvent('acted', { process: asker, action: { type: 'lookup', id: key }, until })
  if (begun === undefined) return
  const isIt = ({ purpose, id, path }: Query) => purpose === 'lookup' && id === key && nameOf(path[0] ?? -1) === asker
  const answer = trace.notes('lookedUp').find(({ seq, note }) => seq > begun.seq && isIt(note.query))
  const end = answer ?? trace.end
  const trips = trace
    .trips(['FindSuccessor', 'FoundSuccessor'], { sentAfter: begun, sentBefore: end })
    .filter(({ message }) => isIt(message.query))
  sketch.show(asker)
  for (const trip of trips)
    if (trip.message.type === 'FindSuccessor') sketch.arrow(trip, `who has ${key}?`, { hue: HUES.write })
    else sketch.arrow(trip, `${nameOf(trip.message.successor)} has it`)
  const unread = trips.filter(({ arrival }) => arrival > end.seq)
  const faults = unread.flatMap((trip): Fault[] =>
    isLostTrip(trip) ? [trip] : trace.faultsAround(trace.worldAfter(trip.sent), trip.from, [trip.to]),
  )
  const wasAsked = ({ seq, process, note }: Noted<Ring, 'forgot'>) =>
    trips.some(({ from, to, sent }) => from === process && to === nameOf(note.node) && sent.seq < seq)
  const drop = trace.notes('forgot', { before: end }).find(wasAsked)
  if (drop) markDrop(asked, drop)
  else markFirstHop(asked, begun, key, trips[0]?.to)
  if (answer) return markAnswer(asked, answer, faults)
  sketch.fault(faults)
  sketch.ask(`Why has ${asker} no answer to its lookup of ${key}?`)
  const reason = sketch.obstacle(trips.slice(-1)) || `${trips.at(-1)?.to ?? asker} has not replied`
  sketch.mark(end, 'no answer', { on: asker, tell: `${asker} has no answer for key ${key}, because ${reason}.` })
}

function markDrop({ sketch }: Asked, drop: Noted<Ring, 'forgot'>): void {
  const node = nameOf(drop.note.node)
  sketch.mark(drop, `no reply: drops ${node}`, {
    tell: `${node} does not reply in time, so ${drop.process} drops it from its tables.`,
  })
}

function markAnswer(asked: Asked, answer: Noted<Ring, 'lookedUp'>, faults: readonly Fault[]): void {
  const { trace, sketch } = asked
  const { id: key, path } = answer.note.query
  const asker = answer.process
  const world = trace.worldAfter(answer)
  const giver = nameOf(path.at(-1) ?? 0)
  const found = nameOf(answer.note.successor)
  const owner = nameOf(successorOf(key, liveIds(world)))
  const allIds = viewNodes(world).map(({ id }) => id)
  const usual = nameOf(successorOf(key, allIds))
  const decided = trace.broughtBy(answer)?.sent ?? answer
  const isWrong = found !== owner
  const stale = isWrong
    ? causeOfPointer(asked, world, { node: giver, found, right: owner }, decided)
    : trace.event(world.stopOf(usual))
  if (isNote(stale, 'forgot')) markDrop(asked, stale)
  sketch.fault([...faults, stale && trace.trigger(stale)])
  const cells = [{ text: giver }, { text: `key ${key}`, hue: HUES.write }]
  sketch.mark(decided, isWrong ? 'outdated successor' : 'my successor has it', {
    shows: [
      { name: isWrong ? 'believes' : 'ring', cells: [...cells, { text: found, look: isWrong ? 'struck' : 'decides' }] },
      ...(isWrong ? [{ name: 'in fact', cells: [...cells, { text: owner, look: 'decides' as const }] }] : []),
    ],
    tell:
      found === giver
        ? `${giver} knows no other successor, so it takes all keys for its own.`
        : `Key ${key} lies between ${giver} and its successor ${found}, so it names ${found} without asking it.`,
  })
  const hops = plural(path.length - 1, 'hop')
  sketch.ask(
    isWrong
      ? `Why does ${asker}’s lookup of ${key} name ${found}, and not ${owner}?`
      : `Why does ${asker} find key ${key} at ${found}, after ${hops}?`,
  )
  sketch.mark(answer, isWrong ? `told ${found}, not ${owner}` : `${found}, after ${hops}`, {
    verdict: isWrong ? 'allowed' : 'fine',
    tell: isWrong
      ? `${asker} gets ${found}, but the first running node after ${key} is ${owner}.`
      : `${asker} has its answer after ${hops}.`,
  })
}

function markFirstHop({ trace, sketch }: Asked, begun: EventOf<Ring, 'acted'>, key: number, to?: ProcessId): void {
  const world = trace.worldBefore(begun)
  const asker = begun.process
  if (to === undefined) return
  if (!world.config.fingers)
    return sketch.mark(begun, 'no fingers: one by one', {
      tell: `Without fingers, ${asker} can only ask its successor ${to}, and so on round the ring.`,
    })
  const fingers = distinct((nodeState(world, asker)?.fingers ?? []).flatMap((id) => (id === null ? [] : nameOf(id))))
  const from = Math.max(0, fingers.indexOf(to) + 2 - MOST_CELLS)
  sketch.mark(begun, `last finger before ${key}`, {
    shows: [serverRow('fingers', fingers.slice(from, from + MOST_CELLS), (id) => id === to && 'decides')],
    tell: `${asker} asks ${to}, the last node before ${key} that it knows. Each node on the way does the same.`,
  })
}

/** A node's pointer to `found`, which should lead to `right`. */
interface Pointer {
  node: ProcessId
  found: ProcessId
  right: ProcessId
}

/** The crash, cut, start or timeout that has made a pointer wrong. */
function causeOfPointer(
  { trace }: Asked,
  world: World<Ring>,
  { node, found, right }: Pointer,
  until: Event<Ring>,
): Event<Ring> | null {
  if (world.has(found) && world.status(found) === 'down') return trace.event(world.stopOf(found))
  const drops = trace.notes('forgot', { process: node, note: { node: idOf(right) } })
  const starts = trace.events('started').filter(({ process, at }) => [node, right].includes(process) && at > 0)
  const latest = [...drops, ...starts].toSorted(bySeq).findLast(({ seq }) => seq < until.seq)
  return latest ?? trace.faultsAround(world, node, [right])[0] ?? null
}

/** The first of a node's successor, predecessor and fingers that is outdated. */
function outdatedPointer(world: World<Ring>, { name, id, fingers, predecessor }: NodeView) {
  const live = liveIds(world)
  const wrong = fingers
    .map(({ start, ...one }, i) => ({
      ...one,
      what: i === 0 ? 'successor' : `finger for ${start}`,
      right: successorOf(start, live),
    }))
    .toSpliced(1, 0, { ...predecessor, what: 'predecessor', right: live.at(live.indexOf(id) - 1) ?? id })
    .find(({ isOutdated }) => isOutdated)
  return wrong
    ? { node: name, what: wrong.what, found: wrong.to === null ? 'none' : nameOf(wrong.to), right: nameOf(wrong.right) }
    : []
}

function drawPointers(asked: Asked, ids: readonly ProcessId[]): void {
  const { sketch, trace } = asked
  const { world, end } = trace
  const nodes = viewNodes(world).filter(({ name, status }) => ids.includes(name) && status !== 'down')
  const wrong = nodes.flatMap((node) => outdatedPointer(world, node)).slice(0, MOST_NODES)
  const [node] = nodes
  if (node === undefined) return
  if (wrong.length === 0)
    return sketch.answer(`Why does ${node.name} point at these nodes?`, [
      `Its successor is ${nameOf(node.successors[0] ?? node.id)}, the first running node after it.`,
      world.config.fingers &&
        `Its fingers are the first nodes at or after its id plus 1, 2, 4 and so on: ${names(distinct(node.fingers.map(({ to }) => nameOf(to ?? node.id))))}.`,
    ])
  const isOff = world.config.stabilizeInterval === 0
  sketch.ask(`Why ${wrong[1] ? 'do' : 'does'} ${names(wrong.map((one) => one.node))} have outdated pointers?`)
  sketch.show(...wrong.map((one) => one.node))
  const causes = wrong.flatMap((one) => causeOfPointer(asked, world, one, end) ?? [])
  sketch.fault(causes.map((cause) => trace.trigger(cause)))
  for (const one of wrong) {
    const isLast = one === wrong.at(-1)
    const rule = ` A node finds out only by stabilising, ${isOff ? 'which is off' : 'one round after another'}.`
    const cells = [{ text: one.found, look: 'struck' } as const, { text: one.right, look: 'lacks' } as const]
    sketch.mark(end, isLast ? (isOff ? 'stabilisation is off' : 'not stabilised yet') : '', {
      on: one.node,
      shows: [{ name: one.what, cells }],
      tell: `${one.node}’s ${one.what} is ${one.found}, but should be ${one.right}.${isLast ? rule : ''}`,
    })
  }
}
