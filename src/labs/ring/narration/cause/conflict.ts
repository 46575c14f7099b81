import {
  type Event,
  formatInstant,
  isLostTrip,
  listOf,
  MOST_ROWS,
  type ProcessId,
  type StateRow,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import { distinct } from '../../protocol/quorum.ts'
import { covers, type Version } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { type Exchange, isSame, placementIn, versionOf, type Write, writeOf } from './exchange.ts'
import { type Asked, castServers, hasRoom, HUES, requestText, valueText, whoseWrite, writeText } from './looks.ts'
import { type Arrival, arrivalsOf, firstAt } from './spread.ts'
import { drawEnds, drawWay } from './write.ts'

type Pair = readonly [Write, Write]

/** Where an explanation goes on after the two writes have met. */
export interface Sequel {
  end: Event<Ring>
  /** The server that the question is about. */
  server?: ProcessId | undefined
  /** The request that the question is about, if it is neither of the two writes. */
  read?: Exchange | undefined
}

const byText = (arrival: Arrival | undefined): string => (arrival && arrival.how !== 'copy' ? ` by ${arrival.how}` : '')

/** The arrival with which a server first had both writes. */
function meetingOf({ trace }: Asked, writes: Pair, { end, server }: Sequel) {
  const all = writes.map((write) => arrivalsOf(trace, write).filter(({ event }) => event.seq <= end.seq))
  const meetings = trace.world.ids('server').flatMap((id) => {
    const [a, b] = all.map((arrivals) => firstAt(arrivals, id))
    if (!a || !b) return []
    const index = a.event.seq > b.event.seq ? 0 : 1
    return { arrival: index === 0 ? a : b, arrivals: all[index] ?? [], hue: index === 0 ? HUES.write : HUES.rival }
  })
  // If both come in one message, they have met before.
  const first = meetings
    .filter(({ arrival }) => all.flat().filter(({ event }) => event === arrival.event).length === 1)
    .toSorted((a, b) => a.arrival.event.seq - b.arrival.event.seq)
  const meeting = first.find(({ arrival }) => arrival.server === server) ?? first[0]
  const onward = meetings.find(({ arrival }) => arrival.server === server && arrival !== meeting?.arrival)
  return { meeting, onward }
}

/** Two writes of one key, the fault that kept them apart, and the message that brought them together. */
function drawPair(asked: Asked, writes: Pair, sequel: Sequel, hasClockStep = false): Arrival | undefined {
  const { trace, sketch } = asked
  const [first, second] = writes
  const { key } = first
  const { meeting, onward } = meetingOf(asked, writes, sequel)
  const { end, read } = sequel
  const exchanges = read ? [...writes, read] : writes
  const others = [meeting, onward].flatMap((one) =>
    one ? [one.arrival.server, one.arrival.trip?.from ?? []].flat() : [],
  )
  const servers = distinct([...writes.map(({ wrote }) => wrote.process), ...others])
  const hasClient = hasRoom(exchanges, [...servers, ...(read?.quorum ?? [])])
  const { owners } = placementIn(trace.worldAfter(end), key)
  castServers(asked, { key, owners, exchanges, write: versionOf(first), rival: versionOf(second) })
  for (const write of writes) {
    const hue = write === first ? HUES.write : HUES.rival
    const { request, wrote, sent } = write
    const isTold = (request.completed?.seq ?? Infinity) <= end.seq
    drawEnds(asked, isTold ? write : { ...write, reply: null }, { hasClient, hue })
    sketch.mark(wrote, hasClient ? '' : `${who(request.client)}: ${requestText(write)}`)
    const copies = sent.filter((trip) => servers.includes(trip.to) && (isLostTrip(trip) || trip.arrival <= end.seq))
    const direct = copies.filter(({ message }) => !('hintFor' in message && message.hintFor))
    sketch.arrow(direct, 'copy', { hue })
  }
  for (const one of [meeting, onward]) if (one) drawWay(asked, one.arrivals, one.arrival, one.hue)
  const [earlier, later] = first.wrote.seq < second.wrote.seq ? [first, second] : [second, first]
  const lost = earlier.sent.filter((trip) => isLostTrip(trip) && trip.to === later.wrote.process)
  const apart = trace.faultsAround(trace.worldAfter(earlier.wrote), earlier.wrote.process, [later.wrote.process])
  if (!hasClockStep && !trace.isSameStep(meeting?.arrival.event, later.wrote)) sketch.fault(lost[0] ? lost : apart)
  if (onward)
    sketch.mark(onward.arrival.event, 'gets the result', {
      tell: `${who(onward.arrival.server)} gets the result${byText(onward.arrival)}.`,
    })
  return meeting?.arrival
}

/** The latest value that a write's client had read or written. */
function seenBy({ trace }: Asked, { key, wrote }: Write): string {
  const seen = trace
    .notes('wrote', { before: wrote, note: { key } })
    .findLast(({ note }) => covers(wrote.note.context, note.version.dot))
  if (seen) return valueText(seen.note.version)
  return Object.keys(wrote.note.context).length > 0 ? 'an older value' : 'nothing'
}

const seenRow = (asked: Asked, write: Write, hue: number | null, look?: 'struck'): StateRow => ({
  name: who(write.request.client),
  cells: [{ text: `saw ${seenBy(asked, write)}` }, { text: `wrote ${valueText(versionOf(write))}`, hue, look }],
})

/** Why these versions stand side by side. False if their writes are not recorded. */
export function drawSiblings(asked: Asked, key: string, siblings: readonly Version[], sequel: Sequel): boolean {
  const { trace, sketch } = asked
  const all = siblings
    .flatMap((version) => writeOf(trace, key, version) ?? [])
    .toSorted((a, b) => a.wrote.seq - b.wrote.seq)
  const [first, second] = all.slice(-2)
  if (!first || !second) return false
  const meeting = drawPair(asked, [first, second], sequel)
  const count = siblings.length === 2 ? 'two' : siblings.length
  sketch.ask(`Why does ${key} have ${count} versions, ${listOf(siblings.map(valueText), { max: 3 })}?`)
  const writer = who(second.request.client)
  const tell =
    first.request === second.request
      ? `${who(first.wrote.process)} does not accept ${whoseWrite(first)} in time, so ${who(second.wrote.process)} makes a version of it too.`
      : `${writer} sends ${writeText(second)} without having read ${whoseWrite(first)}.`
  sketch.mark(second.wrote, '', { tell })
  const hueOf = (write: Write) => (write === first ? HUES.write : write === second ? HUES.rival : null)
  const shows = all.slice(-MOST_ROWS).map((write) => seenRow(asked, write, hueOf(write)))
  const on = meeting?.server ?? sequel.read?.coordinator ?? second.wrote.process

  sketch.mark(meeting?.event ?? sequel.read?.reply?.sent ?? sequel.end, 'neither saw the other: keeps both', {
    on,
    verdict: 'allowed',
    shows,
    tell: `They meet at ${who(on)}${byText(meeting)}. A write replaces only what its client has seen, so both stay, as siblings.`,
  })
  return true
}

/** The server that a client asks gives its write the timestamp. */
const stamperOf = ({ asked: [trip], wrote }: Write): ProcessId => trip?.to ?? wrote.process

/** Before a read, the two writes share a step. */
function markStamps(
  { sketch }: Asked,
  [loser, winner]: Pair,
  { isSkewed, isOneStep }: { isSkewed: boolean; isOneStep: boolean },
): void {
  const [first, second] = loser.wrote.seq < winner.wrote.seq ? [loser, winner] : [winner, loser]
  for (const write of [first, second]) {
    const isUnconfirmed = write === winner && write.request.completed !== null && write.quorum.length === 0
    const doubt = isUnconfirmed ? ' It is not confirmed, but nobody undoes it.' : ''
    const remark = write === loser && isSkewed ? ' It is the later write, but gets the earlier time.' : doubt
    const tell = `${who(stamperOf(write))} stamps ${whoseWrite(write)} with ${formatInstant(versionOf(write).stamp)}.${remark}`
    sketch.mark((isOneStep && !isSkewed ? second : write).wrote, '', { tell })
  }
}

/** Last write wins drops `loser`. */
export function drawOverruled(asked: Asked, loser: Write, winner: Write, sequel: Sequel): void {
  const { trace, sketch } = asked
  const lost = versionOf(loser)
  const won = versionOf(winner)
  const stampers = [loser, winner].map(stamperOf)
  const clocks = trace.events('commanded', { command: { type: 'clock', process: stampers }, before: loser.wrote })
  const isSkewed = loser.wrote.seq > winner.wrote.seq && clocks.length > 0
  const meeting = drawPair(asked, [loser, winner], sequel, isSkewed)
  if (isSkewed) sketch.fault(clocks)
  const areApart = !meeting && loser.request.wrong === null && !sequel.read
  sketch.ask(
    `Why ${areApart ? `do ${writeText(loser)} and ${writeText(winner)} both exist` : `is ${writeText(loser)} lost`}?`,
  )
  markStamps(asked, [loser, winner], { isSkewed, isOneStep: sequel.read !== undefined })
  const isMistake = loser.config.mistakes.lastWriteIsSafe
  const why = lost.stamp === won.stamp ? 'which wins the tie of their timestamps' : 'which has the later timestamp'
  const rule = areApart
    ? `No server has had both, so none has compared their timestamps.`
    : `Last write wins keeps only ${writeText(winner)}, ${why}.`
  const rowFor = (version: Version, hue: number, look: 'struck' | 'decides') =>
    valueRow(valueText(version), formatInstant(version.stamp), areApart ? undefined : look, hue)
  const on = meeting?.server ?? loser.wrote.process
  const event = meeting?.event ?? sequel.end
  sketch.mark(event, areApart ? 'they have not met' : 'the later timestamp wins', {
    on,
    verdict: loser.request.verdict ?? 'allowed',
    shows: [rowFor(lost, HUES.write, 'struck'), rowFor(won, HUES.rival, 'decides')],
    tell: isMistake && !areApart ? `${rule} The mistake takes that for safe.` : rule,
    mistake: isMistake && 'lastWriteIsSafe',
  })
  if (sequel.read || sequel.server || asked.headline || event.at >= sequel.end.at) return
  const { request } = loser
  const tell =
    request.completed === sequel.end
      ? `${who(request.client)} is still told that it is saved.`
      : `${whoseWrite(loser)} is lost.`
  sketch.mark(sequel.end, `${valueText(lost)} is lost`, { on, tell })
}

/** With plain vector clocks, a write through the same server seems to follow one that its client never saw. */
export function drawOverwritten(asked: Asked, loser: Write, sequel: Sequel): boolean {
  const { trace, sketch } = asked
  const { key, wrote, config } = loser
  const lost = versionOf(loser)
  const next = trace.firstNote('wrote', {
    after: wrote,
    until: sequel.end,
    note: { key, version: { dot: { by: lost.dot.by } } },
  })
  const winner = config.mistakes.clocksPerServer ? writeOf(trace, key, next?.note.version) : undefined
  if (!winner || isSame(versionOf(winner), lost) || covers(winner.wrote.note.context, lost.dot)) return false
  drawPair(asked, [loser, winner], sequel, true)
  const server = who(winner.wrote.process)
  sketch.ask(`Why is ${writeText(loser)} lost?`)
  sketch.mark(wrote, '', { tell: `${server} counts ${whoseWrite(loser)} as its write ${lost.dot.n}.` })
  sketch.mark(winner.wrote, 'higher count: overwrites it', {
    mistake: 'clocksPerServer',
    shows: [seenRow(asked, loser, HUES.write, 'struck'), seenRow(asked, winner, HUES.rival)],
    tell: `${who(winner.request.client)} has not seen it. But plain vector clocks count only per server, so ${writeText(winner)} seems to follow it.`,
  })
  if (!sequel.read)
    sketch.mark(sequel.end, `${valueText(lost)} is lost`, {
      on: winner.wrote.process,
      tell: `No disk has ${writeText(loser)} any more.`,
    })
  return true
}
