import {
  bySeq,
  type Holding,
  names,
  type ProcessId,
  type Trip,
  valueRow,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { beliefOf, MAX_MATRIX } from '../../view-model/beliefs.ts'
import { drawDeath, drawLastingDeath } from './death.ts'
import { drawCommand, sets } from './faults.ts'
import { type Asked, BLUE, isCutEitherWay, lastTurn, liveIn, PINK } from './parts.ts'
import { ownPings, probeOf } from './probe.ts'
import { drawReadmission, forgettingBefore } from './readmission.ts'
import { callLabel, drawRefutation } from './refutation.ts'

/** Two groups of servers. The first of each stands for its group. */
type Side = readonly [ProcessId, ...ProcessId[]]
type Sides = readonly [Side, Side]

export const isGone = (world: World<Gossip>, holder: ProcessId, about: ProcessId): boolean =>
  /dead|unknown/.test(beliefOf(world, holder, about))

const areApart = (world: World<Gossip>, a: ProcessId, b: ProcessId): boolean =>
  a !== b && (isCutEitherWay(world, a, b) || (isGone(world, a, b) && isGone(world, b, a)))

function sidesOf(world: World<Gossip>, a: ProcessId, b: ProcessId): Sides {
  const rest = liveIn(world).filter((id) => id !== a && id !== b)
  const sideOf = (own: ProcessId, other: ProcessId): Side => [
    own,
    ...rest.filter((id) => !areApart(world, id, own) && areApart(world, id, other)),
  ]
  return [sideOf(a, b), sideOf(b, a)]
}

/** Whether every running server is on one side, and apart from all on the other. */
const isSplit = (world: World<Gossip>, [left, right]: Sides): boolean =>
  left.length + right.length === liveIn(world).length && left.every((a) => right.every((b) => areApart(world, a, b)))

/** What each server believes about the first one of the other side. A suspicion is too short to show. */
const beliefsOf =
  ([left, right]: Sides) =>
  (world: World<Gossip>, id: ProcessId): Holding | null => {
    const [other] = left.includes(id) ? right : left
    const belief = beliefOf(world, id, other)
    const unknown = world.state(id)?.lost.has(other) ? 'forgot' : 'lacks'
    if (belief === 'unknown') return { label: `${unknown} ${who(other)}`, kind: 'lacks' }
    return belief === 'dead' ? { label: `“${who(other)} dead”`, hue: PINK } : null
  }

/** Two running servers that are apart: those of the first verdict between such two, or else of the first lost ping. */
function pairOf({ trace, world }: Asked, among?: ProcessId): readonly [ProcessId, ProcessId] | undefined {
  const live = liveIn(world)
  const cut = trace.lastEvent('cut')
  const pairs = [
    ...trace.notes('declares', { after: cut }).map(({ process, note }) => [process, note.node] as const),
    ...trace.trips('Ping', { fate: 'cut', sentAfter: cut }).map(({ from, to }) => [from, to] as const),
    ...live.slice(0, MAX_MATRIX).flatMap((a) => live.map((b) => [a, b] as const)),
  ]
  const running = new Set(live)
  return pairs.find(
    ([a, b]) => running.has(a) && running.has(b) && [a, b, undefined].includes(among) && areApart(world, a, b),
  )
}

/** Two sides that a cut divides, or that have given each other up. False if there are none. */
export function drawApart(asked: Asked, among?: ProcessId, other?: ProcessId): boolean {
  const { trace, sketch, world, until } = asked
  const [a, b] = among && other ? [among, other] : (pairOf(asked, among) ?? [])
  if (!a || !b || !liveIn(world).includes(b) || !areApart(world, a, b)) return false
  const sides = sidesOf(world, a, b)
  const since = drawParting(asked, sides)
  const isCut = isCutEitherWay(world, a, b)
  const isDead = isGone(world, a, b) && isGone(world, b, a)
  const isWhole = isSplit(world, sides)
  if (!isCut && !isWhole) return drawLinked(asked, a, b, since)
  const [small, large] = sides[0].length > sides[1].length ? [sides[1], sides[0]] : sides
  const groups = small[1] ? 'the two sides' : `${who(small[0])} and ${large[1] ? 'the others' : who(large[0])}`
  const both = isWhole ? groups : `${who(a)} and ${who(b)}`
  if (!isCut) sketch.ask(`Why do ${both} stay apart?`)
  else sketch.ask(isDead ? `Why do ${both} believe each other dead?` : `Why does no ping get across the cut?`)
  const mended = trace.lastEvent('mended', { after: since })
  const recent = ownPings(trace, { fate: 'arrived', sentAfter: isCut ? since : (mended ?? since) })
  for (const side of isWhole ? sides : []) {
    const ping = recent.findLast(({ from, to }) => from === side[0] && side.includes(to))
    sketch.arrow(ping, 'pings its own side')
    if (ping) sketch.outline([ping.from, ping.to], ping.sent, until, `side of ${side.length}`)
  }
  if (isCut) {
    const tell = 'Both sides are running. To a server, a cut looks just like a crash.'
    sketch.mark(until, 'both sides run', { on: b, verdict: isDead ? 'allowed' : null, tell })
    return true
  }
  const isCalling = world.config.reconnectInterval > 0
  const hasLost = [a, b].some((id) => world.state(id)?.lost.size)
  if (!isCalling && hasLost) drawCommand(asked, until, { on: b, label: 'reconnects off' }, sets('reconnectInterval'))
  const calls = isCalling ? ' No reconnect has got through yet.' : ' Reconnects are off.'
  sketch.mark(until, 'pings only its own side', {
    on: b,
    verdict: 'allowed',
    tell: `${mended ? 'The cut has healed' : 'The network works'}, but a server pings only members that it believes alive.${hasLost ? calls : ''}`,
    shows: hasLost ? [valueRow('reconnects', isCalling ? 'not yet' : 'off', 'decides')] : [],
  })
  return true
}

/** Two servers that have given each other up, although messages pass between their sides. */
function drawLinked(asked: Asked, a: ProcessId, b: ProcessId, since: number): true {
  const { trace, sketch, world, until } = asked
  const goneCount = (id: ProcessId) => liveIn(world).filter((one) => one !== id && isGone(world, one, id)).length
  const [node, holder] = goneCount(a) >= goneCount(b) ? [a, b] : [b, a]
  const healed = Math.max(since, trace.lastEvent('mended')?.seq ?? 0)
  const ping = ownPings(trace, { from: node, sentAfter: healed, arrivedBefore: until }).at(-1)
  const known = liveIn(world).filter((id) => id !== node && !isGone(world, node, id))
  sketch.ask(`Why have ${who(node)} and ${who(holder)} not taken each other back?`)
  sketch.arrow(ping, 'ping')
  sketch.arrow(ping && probeOf(trace, ping).ack, 'ack')
  const rest = known[0] ? `, but still believes ${names(known)} alive` : ''
  sketch.mark(ping?.sent ?? until, `does not ping ${who(holder)}`, {
    on: node,
    tell: `${who(node)} does not ping ${who(holder)}${rest}.`,
  })
  if (beliefOf(world, holder, node) === 'dead') drawLastingDeath(asked, holder, node)
  else
    sketch.mark(until, `has no row for ${who(node)}`, {
      on: holder,
      verdict: 'allowed',
      tell: `${who(node)} is not in ${who(holder)}’s list, and no message has said that it is alive.`,
    })
  return true
}

/** The restart or the cut that parted two sides. Returns the number of that event. */
function drawParting(asked: Asked, sides: Sides): number {
  const { trace, sketch, until } = asked
  const [[a], [b]] = sides
  const ends = [a, b]
  const own = { process: ends, until }
  const crash = trace.lastEvent('crashed', own)
  const cut = trace
    .events('cut', { until })
    .findLast(({ links }) => links.some(({ from, to }) => ends.includes(from) && ends.includes(to)))
  sketch.bars(beliefsOf(sides))
  sketch.show(a, b)
  if (crash && crash.seq > (cut?.seq ?? 0) && !isCutEitherWay(asked.world, a, b)) {
    sketch.fault(crash, { tell: 'It loses its member list.' })
    const joins = trace.firstNote('joins', { ...own, after: crash })
    if (joins?.note.seeds.length === 0)
      sketch.mark(joins, 'the only seed: nobody to call', {
        tell: `After a restart, a server calls its seeds. The only seed in ${who(joins.process)}’s settings is itself.`,
      })
    return crash.seq
  }
  const since = cut?.seq ?? 0
  sketch.fault(cut, { on: a })
  const lostPing = (from: ProcessId, to: ProcessId) =>
    trace.firstTrip('Ping', { from, to, fate: 'cut', sentAfter: since, sentBefore: until })
  sketch.arrow([lostPing(a, b), lostPing(b, a)], 'ping')
  const deaths = [lastTurn(trace, a, b, until), lastTurn(trace, b, a, until)]
    .filter((turn) => turn !== undefined)
    .filter(({ note, seq }) => seq > since && note.standing === 'dead')
    .toSorted(bySeq)
  for (const turn of deaths) {
    const verdict = `${who(turn.process)} ${trace.broughtBy(turn) ? 'believes' : 'declares'} ${who(turn.note.node)} dead`
    const tell = `No ack crosses the cut, so ${verdict}.${deaths[1] ? ' The other side does the same.' : ''}`
    sketch.mark(turn, `“${who(turn.note.node)} is dead”`, { tell: turn === deaths[0] && tell })
  }
  const joined = trace.firstNote('joined', { ...own, after: since })
  if (joined && deaths.length === 0 && ![a, b].includes(joined.note.via))
    sketch.mark(joined, 'has joined: stops looking', {
      tell: `${who(joined.note.via)} answers, so ${who(joined.process)} stops calling its other seeds.`,
    })
  return since
}

/** Looking at a server's beliefs takes a replay. */
const MOST_CALLS = 6

/** How servers find each other after the last heal or join: by a refutation, or by a member list that has a forgotten one. */
export function drawReunion(asked: Asked): void {
  const { trace, sketch, until } = asked
  const join = trace.lastEvent('acted', { action: { type: 'join' } })
  const mended = trace.lastEvent('mended')
  const since = Math.max(mended?.seq ?? 0, join?.seq ?? 0)
  const call = trace
    .trips('PushPull', { message: { join: true }, fate: 'arrived', sentAfter: since })
    .slice(0, MOST_CALLS)
    .find(({ from, to, sent }) => beliefOf(trace.worldAfter(sent), from, to) === 'unknown')
  if (call) return drawCall(asked, call)
  const cut = trace.lastEvent('cut')
  if (drawMostAccused(asked, cut?.seq ?? 0, since) || drawApart(asked)) return
  const back = trace.notes('believes').findLast((turn) => turn.seq > since && forgettingBefore(trace, turn))
  if ((back && drawReadmission(asked, back)) || !cut || !mended) return
  if (trace.firstNote('suspects', { after: cut })) return
  sketch.ask('Why has the cut left no trace?')
  sketch.say(`The cut lasted ${sketch.between(cut, mended)}. No probe has failed, so nobody was suspected.`, until)
}

/** The refutation of the server that most have accused since a cut, or its death if it has not refuted. False if none was. */
function drawMostAccused(asked: Asked, cut: number, repair: number): boolean {
  const { trace, world } = asked
  const charges = trace.notes('believes', { note: { standing: ['dead', 'suspect'] }, after: cut, before: repair })
  const counts = new Map<ProcessId, number>()
  for (const { note } of charges) counts.set(note.node, (counts.get(note.node) ?? 0) + 1)
  const refutations = trace.notes('refutes', { after: cut })
  const rankOf = (id: ProcessId) => (counts.get(id) ?? 0) * (refutations.some((one) => one.process === id) ? 1.5 : 1)
  const [node] = liveIn(world).toSorted((a, b) => rankOf(b) - rankOf(a))
  const own = refutations.filter(({ process }) => process === node)
  const refuted = own.find(({ seq }) => seq > repair) ?? own.at(-1)
  const death = charges.find(
    ({ process, note }) =>
      note.node === node && beliefOf(world, process, note.node) === 'dead' && note.standing === 'dead',
  )
  if (refuted) drawRefutation(asked, refuted)
  else if (death) drawDeath(asked, death)
  return (refuted ?? death) !== undefined
}

/** A join or a reconnect reaches a server that the caller has forgotten. */
function drawCall(asked: Asked, call: Trip<Gossip>): void {
  const { trace, sketch } = asked
  const { from, to, sent } = call
  const world = trace.worldBefore(sent)
  const sides = sidesOf(world, from, to)
  const reply = trace.trips('PushPull').find((trip) => trace.broughtBy(trip.sent) === call)
  const isReconnect = callLabel(trace, call) === 'reconnect'
  sketch.ask(`Why do ${who(from)} and ${who(to)} find each other again?`)
  drawParting({ ...asked, world, until: sent }, sides)
  for (const side of sides) if (side[1]) sketch.cast(side[0], { role: `side of ${side.length}` })
  sketch.arrow(call, 'my member list', { hue: BLUE })
  sketch.arrow(reply, 'and mine', { hue: BLUE })
  const how = isReconnect ? 'calls a lost member' : `joins through ${who(to)}`
  sketch.mark(sent, how, { tell: `${who(from)} ${how}, and the two exchange their member lists.` })
  if (reply?.end && reply.fate === 'arrived')
    sketch.mark(reply.end, 'together again', {
      verdict: 'fine',
      tell: `${who(from)} reads ${who(to)}’s list, and knows it again.`,
    })
}
