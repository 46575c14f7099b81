import {
  type Event,
  isLostTrip,
  MOST_CELLS,
  names,
  serverRow,
  type StateRow,
  verb,
  who,
} from '../../../../kit/index.ts'
import { isLastWrite } from '../../protocol/config.ts'
import { distinct } from '../../protocol/quorum.ts'
import { covers, valuesOf, type Version, type Versions } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { values } from '../labels.ts'
import { clip } from '../situation/words.ts'
import { drawOverruled, drawSiblings } from './conflict.ts'
import {
  confirmedWrites,
  type Exchange,
  exchangeOf,
  isSame,
  isWrite,
  keyOf,
  versionOf,
  type Write,
  writeOf,
} from './exchange.ts'
import { drawFailure } from './failure.ts'
import { type Asked, castServers, hasRoom, heldText, HUES, inBrackets, quorumText, writeText } from './looks.ts'
import { drawLoss, loserTo } from './loss.ts'
import { arrivalsOf, firstAt, hasWrite, includes } from './spread.ts'
import { drawEnds, drawWay, drawWrite, markGaps } from './write.ts'

/** A read that has been answered. */
export interface Read extends Exchange {
  versions: Versions
  end: Event<Ring>
}

export function readOf(exchange: Exchange): Read | undefined {
  const end = exchange.request.completed
  return end?.outcome.type === 'read' ? { ...exchange, versions: end.outcome.versions, end } : undefined
}

const gotText = ({ versions }: Read): string => values(valuesOf(versions))

/** Why a read returns what it does: with the write that it has found, or the one that it has missed. */
export function drawAnsweredRead(asked: Asked, read: Read): void {
  const { trace, sketch } = asked
  const { request, key, versions, end } = read
  const reader = who(request.client)
  const { missed, earlier } = missedBy(asked, read)
  if (missed) {
    if (earlier || !isGone(asked, missed, read) || !drawLoss(asked, missed, { end, read }))
      drawMiss(asked, read, missed, earlier)
    else drawRead(asked, read, { hasClient: false, isBrief: true, isOld: true })
    const old = versions.siblings.some(({ value }) => value !== null) ? 'the stale value ' : ''
    return sketch.ask(`Why does ${reader} read ${old}${gotText(read)}?`)
  }
  const failed = failedBefore(asked, read)
  if (failed) {
    if (isWrite(failed)) drawMiss(asked, read, failed, undefined)
    else {
      drawFailure(asked, failed)
      drawRead(asked, read, { hasClient: false, isBrief: true })
    }
    return sketch.ask(`Why does ${reader} read ${gotText(read)}, after ${writeText(failed)} was not confirmed?`)
  }
  const hasSiblings = versions.siblings.length > 1 && valuesOf(versions).length > 0
  if (hasSiblings && drawSiblings(asked, key, versions.siblings, { end, read })) {
    if (valuesOf(versions).length < 2)
      sketch.ask(`Why does ${reader} read ${gotText(read)}, although ${key} was deleted?`)
    return drawRead(asked, read, { hasClient: false, isBrief: true })
  }
  const write = writeOf(trace, key, versions.siblings.at(-1) ?? lastVersion(asked, read))
  const isLost = write && versions.siblings.length === 0 && drawLoss(asked, write, { end, read })
  const loser = write && versions.siblings.length > 0 ? loserTo(asked, write, end) : undefined
  if (write && loser) drawOverruled(asked, loser, write, { end, read })
  if (isLost || loser) drawRead(asked, read, { hasClient: false, isBrief: true, isOld: !loser })
  else if (write && versions.siblings.length > 0) drawHit(asked, read, write)
  else {
    castServers(asked, { key, owners: read.owners, exchanges: [read] })
    drawRead(asked, read, { hasClient: true, isOld: request.wrong !== null })
    sketch.show(...read.owners)
    if (read.begun) sketch.mark(read.begun, '', { tell: `${key} belongs on ${names(distinct(read.owners))}.` })
  }
  sketch.ask(`Why does ${reader} read ${gotText(read)}?`)
}

const lastVersion = ({ trace }: Asked, { key, request }: Read): Version | undefined =>
  trace.lastNote('wrote', { note: { key }, before: request.invoked })?.note.version

/** The last write before a read, if it has ended without a confirmation and the read has not found it. */
function failedBefore({ trace }: Asked, { request, key, versions, end }: Read): Exchange | undefined {
  const last = trace
    .requests()
    .findLast((one) => keyOf(one) === key && one.what.type !== 'get' && one.invoked.seq < request.invoked.seq)
  if (!last?.completed || last.completed.seq > end.seq || last.completed.outcome.type === 'written') return undefined
  const write = exchangeOf(trace, last)
  if (!isWrite(write)) return write
  const version = versionOf(write)
  const isFound =
    includes(versions, version) ||
    covers(versions.clock, version.dot) ||
    (version.value === null && versions.siblings.length === 0)
  return isFound ? undefined : write
}

/** The write that was confirmed, or that another read had returned, before this read began without finding it. */
function missedBy({ trace }: Asked, { request, key, versions, config }: Read): { missed?: Write; earlier?: Read } {
  const madeAt = (version: Version) =>
    trace.notes('wrote', { note: { key } }).find(({ note }) => isSame(note.version, version))?.seq ?? 0
  const isMissed = (write: Exchange | undefined): write is Write => {
    if (!isWrite(write) || includes(versions, versionOf(write))) return false
    if (versions.siblings.length === 0) return versionOf(write).value !== null
    if (!isLastWrite(config)) return !covers(versions.clock, versionOf(write).dot)
    return versions.siblings.every((version) => madeAt(version) < write.wrote.seq)
  }
  const against = trace.requests().filter(({ id }) => id === request.wrong?.against)
  const writes = [...confirmedWrites(trace, key, request.invoked).slice(-1), ...against]
  const missed = writes.map((one) => exchangeOf(trace, one)).find(isMissed)
  if (missed) return { missed }
  const reads = trace
    .requests()
    .filter((one) => keyOf(one) === key && (one.completed?.seq ?? Infinity) < request.invoked.seq)
  for (const one of [...against, ...reads.toReversed()]) {
    const outcome = one.completed?.outcome
    const unseen =
      outcome?.type === 'read' ? outcome.versions.siblings.find(({ dot }) => !covers(versions.clock, dot)) : undefined
    const write = writeOf(trace, key, unseen)
    const earlier = isMissed(write) && readOf(exchangeOf(trace, one))
    if (write && earlier) return { missed: write, earlier }
  }
  return {}
}

/** Whether the read would have missed the write wherever it had asked. */
function isGone({ trace }: Asked, write: Write, { end, versions }: Read): boolean {
  const world = trace.worldAfter(end)
  const { wrong } = write.request
  if ((wrong?.verdict === 'lost' && wrong.seq <= end.seq) || covers(versions.clock, versionOf(write).dot)) return true
  return !world.ids('server').some((id) => hasWrite(world, id, write))
}

/** The owners side by side, with those that confirmed the write and those that answered the read. */
function overlapOf(write: Write, read: Read): StateRow[] {
  const owners = distinct([...write.owners, ...read.owners])
  const isBoth = (id: string) => write.quorum.includes(id) && read.quorum.includes(id)
  const rowFor = (name: string, { quorum }: Exchange) => {
    const lookOf = (id: string) => (isBoth(id) ? 'decides' : quorum.includes(id) ? undefined : 'lacks')
    const all = distinct([...owners, ...write.quorum, ...read.quorum])
    if (all.length > MOST_CELLS) return serverRow(name, quorum, lookOf)
    const { cells } = serverRow(name, all, lookOf)
    const hue = name === 'write' ? HUES.write : HUES.rival
    return { name, cells: cells.map((cell) => (cell.look === 'lacks' ? { ...cell, text: '–' } : { ...cell, hue })) }
  }
  return [rowFor('write', write), rowFor('read', read)]
}

function drawMiss(asked: Asked, read: Read, write: Write, earlier: Read | undefined): void {
  const { trace, sketch } = asked
  const { key, end, quorum, standIns } = read
  const exchanges = earlier ? [write, earlier, read] : [write, read]
  const servers = distinct([write.wrote.process, ...(earlier ?? write).quorum, ...quorum])
  const hasClient = !earlier && hasRoom(exchanges, servers)
  castServers(asked, { key, owners: read.owners, exchanges, write: versionOf(write) })
  drawWrite(asked, write, { hasClient, servers, end })
  const owners = quorum.filter((id) => !standIns.includes(id))
  const faults = markGaps(asked, write, owners, read.begun ?? end)
  const counted = standIns.filter((id) => quorum.includes(id))
  const unasked = counted[0] ? read.owners.filter((id) => !quorum.includes(id)) : []
  sketch.show(...unasked)
  const lost = read.sent.filter((trip) => unasked.includes(trip.to) && isLostTrip(trip))
  sketch.arrow(lost, 'read')
  sketch.fault([...faults, ...trace.faultsAround(trace.worldAfter(read.begun ?? end), read.coordinator ?? '', unasked)])
  for (const { to, end: arrival, fate } of write.sent)
    if (quorum.includes(to) && fate === 'arrived' && arrival && arrival.seq > (read.begun ?? end).seq)
      sketch.mark(arrival, 'arrives too late')
  if (counted[0] && read.begun)
    sketch.mark(read.answers.find(({ from }) => from === counted[0])?.sent ?? read.begun, 'answers as a stand-in', {
      on: counted[0],
      tell: `With a sloppy quorum, ${verb(counted, 'answers', 'answer')} in place of ${names(unasked)}, without owning ${key}.`,
    })
  if (earlier) drawRead(asked, earlier, { hasClient, write })
  const isSaved = write.quorum.length > 0
  const isApart =
    isSaved && !earlier && read.config.layout === 'ring' && !quorum.some((id) => write.quorum.includes(id))
  const shows = isApart ? overlapOf(write, read) : []
  drawRead(asked, read, { hasClient, write, isOld: isSaved || earlier !== undefined, shows })
  if (earlier && read.config.mistakes.quorumIsLinearizable)
    sketch.mark(end, '', {
      on: read.coordinator ?? read.request.client,
      mistake: 'quorumIsLinearizable',
      verdict: null,
      tell: 'The mistake takes R + W > N for linearizable, but it covers only confirmed writes.',
    })
}

function drawHit(asked: Asked, read: Read, write: Write): void {
  const { trace, sketch } = asked
  const { key, end, quorum } = read
  const arrivals = arrivalsOf(trace, write).filter(({ event }) => event.seq < (read.begun ?? end).seq)
  const late = quorum.flatMap((id) => firstAt(arrivals, id) ?? []).filter(({ how }) => how !== 'copy')
  const isDirect = quorum.some((id) => firstAt(arrivals, id)?.how === 'copy')
  const sources = isDirect ? [] : late.slice(0, 1)
  const servers = distinct([write.wrote.process, ...write.quorum, ...quorum])
  const hasClient = hasRoom([write, read], servers)
  castServers(asked, { key, owners: read.owners, exchanges: [write, read], write: versionOf(write) })
  drawWrite(asked, write, { hasClient, servers, end })
  const lacking = quorum.filter((id) => !firstAt(arrivals, id))
  const unconfirmed = write.quorum.length === 0 ? write.sent.filter(isLostTrip) : []
  const gaps = [...lacking, ...sources.map(({ server }) => server)]
  sketch.fault([...unconfirmed, ...markGaps(asked, write, gaps, read.begun ?? end)])
  for (const arrival of late) drawWay(asked, arrivals, arrival)
  for (const { event, server, how } of sources)
    sketch.mark(event, 'catches up', { tell: `${who(server)} gets ${writeText(write)} later, by ${how}.` })
  const overlaps = lacking.length > 0 && quorum.some((id) => write.quorum.includes(id))
  drawRead(asked, read, { hasClient, write, shows: overlaps ? overlapOf(write, read) : [] })
}

interface ReadDetail {
  hasClient: boolean
  /** The write whose copies are coloured. */
  write?: Write
  /** It has missed a write. */
  isOld?: boolean
  /** It only ends the story of another cause. */
  isBrief?: boolean
  shows?: readonly StateRow[]
}

/** A read, with what each replica in its quorum answered. */
function drawRead(asked: Asked, read: Read, { hasClient, write, isOld, isBrief, shows = [] }: ReadDetail): void {
  const { sketch } = asked
  const { request, answers, quorum, begun, reply, versions, end } = read
  const { on } = drawEnds(asked, read, { hasClient })
  const rule = inBrackets(quorumText(read))
  const version = write && versionOf(write)
  for (const trip of answers.filter(({ from }) => quorum.includes(from) && !isBrief))
    if (trip.message.type === 'ReplicaValue')
      sketch.arrow(trip, heldText(trip.message.versions), {
        hue: includes(trip.message.versions, version) ? HUES.write : null,
      })
  if (begun && reply && !isBrief) sketch.outline(quorum, begun, reply.sent, `answered${rule}`)
  const reader = who(request.client)
  const got = gotText(read)
  const lacks =
    write && !includes(versions, version) ? ` ${verb(quorum, 'does', 'do')} not have ${writeText(write)}.` : ''
  const isDeleted = versions.siblings.length > 0 && got === 'nothing'
  const result = isDeleted ? `It finds the tombstone of ${read.key}` : `It returns ${got}`
  const tell = `${reader}’s read hears ${lacks && 'only '}from ${names(quorum)}${rule}.${lacks} ${result}.`
  const label = `${hasClient ? '' : `${reader} `}reads ${isOld && got !== 'nothing' ? 'the old ' : ''}${valuesOf(versions).map(clip).join(' | ') || got}`
  const verdict = request.verdict ?? (isOld ? 'allowed' : 'fine')
  sketch.mark(end, isOld && shows[0] ? `no overlap: ${label}` : label, { on, verdict, tell, shows })
}
