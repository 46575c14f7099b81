import {
  type Event,
  type Inquiry,
  isLostTrip,
  names,
  type Noted,
  type ProcessId,
  type Requested,
  type Trace,
  who,
} from '../../../../kit/index.ts'
import { type Dot, sameDot } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { values } from '../labels.ts'
import { drawConflict } from './conflict.ts'
import { type Exchange, exchangeOf, keyOf, serversOf } from './exchange.ts'
import { drawFailure } from './failure.ts'
import { catchUpOf, deliveryOf, drawRead, drawWrite, holdingOf, HUES, textOf } from './parts.ts'

const MOST_LANES = 5

/** The headlines that an order of events explains. The others are about placement, or about who can reach whom. */
const OF_ORDER = new Set<string | undefined>([
  'caught-up',
  'repairing',
  'copies-differ',
  'copies-agree',
  'conflict',
  'copying',
  'operator-repair',
  'write-gone',
  'siblings',
  'saved',
  'stale-read',
  'read',
  'no-answer',
  'too-few-answered',
  'failed',
  'disk-wiped',
  'last-copy-lost',
  'key-lost',
])

/** Chooses the request that a question is about, and draws it with the write that it depends on. */
export function draw(inquiry: Inquiry<Ring>): void {
  const { trace, event, headline } = inquiry
  if (headline !== null && !OF_ORDER.has(headline.id)) return
  if (
    event?.type === 'noted' &&
    event.note.type === 'overruled' &&
    drawOverruled(inquiry, { ...event, note: event.note })
  )
    return
  const request = inquiry.request ?? requestBehind(inquiry)
  if (request === undefined || keyOf(request) === null) return
  const exchange = exchangeOf(trace, request)
  if (exchange.quorum.length === 0) return drawFailure(inquiry, exchange)
  if (request.what.type === 'get') return drawReadAfterWrite(inquiry, exchange)
  drawSavedWrite(inquiry, exchange)
}

function requestBehind({ trace, event, process, item, headline }: Inquiry<Ring>): Requested<Ring> | undefined {
  const requests = trace.requests()
  if (process !== null && item === null) return lastRequestOf(trace, process) ?? lastMissedBy(trace, [process])
  const note = event?.type === 'noted' ? event.note : null
  const keys =
    item !== null
      ? [item]
      : note && 'key' in note
        ? [note.key]
        : note && 'keys' in note && Array.isArray(note.keys)
          ? note.keys
          : []
  if (headline?.id === 'copies-differ' || headline?.id === 'repairing') return lastMissedBy(trace, headline.about ?? [])
  if (event === null && process === null) {
    const last = requests.at(-1)
    return last && last.invoked.at >= (trace.events('commanded').at(-1)?.at ?? 0) ? last : undefined
  }
  return requests.findLast(
    (one) => one.what.type !== 'get' && keys.includes(keyOf(one)) && one.invoked.seq < (event?.seq ?? Infinity),
  )
}

/** If the client has only just sent its next request, there is nothing to draw of it yet. Use the answered one. */
function lastRequestOf(trace: Trace<Ring>, id: ProcessId): Requested<Ring> | undefined {
  const own = trace.requests().filter(({ client }) => client === id)
  const last = own.at(-1)
  const before = own.at(-2)
  return last?.completed === null && before?.completed?.at === last.invoked.at ? before : last
}

/** The last write whose copy for one of these servers was lost. */
function lastMissedBy(trace: Trace<Ring>, servers: readonly ProcessId[]): Requested<Ring> | undefined {
  const lost = trace
    .trips('WriteReplica')
    .findLast((trip) => isLostTrip(trip) && servers.includes(trip.to) && !trip.message.repair)
  const wrote =
    lost &&
    trace
      .notes('wrote')
      .findLast(
        ({ seq, process, note }) => seq < lost.sent.seq && process === lost.from && note.key === lost.message.key,
      )
  const message = wrote && trace.broughtBy(wrote)?.message
  return trace.requests().find(({ id }) => message?.type === 'Put' && id === message.operation)
}

function writeOf({ trace }: Inquiry<Ring>, key: string, dot: Dot): Exchange | undefined {
  const wrote = trace.notes('wrote').findLast(({ note }) => note.key === key && sameDot(note.version.dot, dot))
  const message = wrote && trace.broughtBy(wrote)?.message
  const request = trace.requests().find(({ id }) => message?.type === 'Put' && id === message.operation)
  return request && exchangeOf(trace, request)
}

function drawOverruled(inquiry: Inquiry<Ring>, event: Noted<Ring, 'overruled'>): boolean {
  const { key, lost, by } = event.note
  const loser = writeOf(inquiry, key, lost.dot)
  const winner = writeOf(inquiry, key, by.dot)
  if (loser && winner) drawConflict(inquiry, [loser, winner], event)
  return Boolean(loser && winner)
}

/** Draws the writes of two siblings. False if there are none, or they are not recorded. */
function drawSiblings(inquiry: Inquiry<Ring>, { key, reply }: Exchange): boolean {
  const siblings = reply !== null && 'versions' in reply.message ? reply.message.versions.siblings : []
  const [first, second] = siblings.length > 1 ? siblings.slice(-2).map(({ dot }) => writeOf(inquiry, key, dot)) : []
  if (first && second) drawConflict(inquiry, [first, second], null)
  return Boolean(first && second)
}

/** Clients get lanes if the servers leave room for them. */
const hasRoom = (exchanges: readonly Exchange[], clients: readonly ProcessId[]): boolean =>
  new Set([...exchanges.flatMap(lanesOf), ...clients]).size <= MOST_LANES

/** The servers that a lone write never reaches usually share a lane. */
function lanesOf(exchange: Exchange, _: number, all: readonly Exchange[]): string[] {
  const missed = all.length > 1 ? [] : exchange.sent.filter(isLostTrip).map(({ to }) => to)
  return serversOf(exchange).map((id) => (missed.includes(id) ? 'missed' : id))
}

/** A server that only passes a request on is not expected to have the key. */
function onReplicas(exchanges: readonly Exchange[], holding: ReturnType<typeof holdingOf>): typeof holding {
  const replicas = exchanges.flatMap(({ sent, quorum, wrote }) => [
    ...sent.map(({ to }) => to),
    ...quorum,
    ...(wrote?.note.owners ?? []),
  ])
  return (world, id) => {
    const held = holding(world, id)
    return held?.kind === 'lacks' && !replicas.includes(id) ? null : held
  }
}

function drawSavedWrite(inquiry: Inquiry<Ring>, write: Exchange): void {
  const { trace, sketch } = inquiry
  const { request, key, sent } = write
  const dot = write.wrote?.note.version.dot
  const overruled = trace
    .notes('overruled')
    .find(({ note }) => note.key === key && dot !== undefined && sameDot(note.lost.dot, dot))
  if ((overruled && drawOverruled(inquiry, overruled)) || drawSiblings(inquiry, write)) return
  const text = textOf(write)
  const missing = sent.filter(isLostTrip).map(({ to }) => to)
  const target = inquiry.item === null ? missing : [inquiry.process ?? '']
  const catchUps = target.flatMap((id) => catchUpOf(inquiry, write, id) ?? [])
  sketch.bars(onReplicas([write], holdingOf(key, dot)))
  drawWrite(inquiry, write, { hasClient: hasRoom([write], [request.client]) })
  if (write.wrote)
    sketch.mark(write.wrote, '', {
      tell: `${who(write.wrote.process)} coordinates the write. The key belongs to ${names(write.wrote.note.owners)}.`,
    })
  const loss = request.wrong?.verdict === 'lost' ? trace.event(request.wrong.seq) : null
  if (loss !== null) return drawLoss(inquiry, write, loss)
  for (const { trip, how } of catchUps.slice(0, 2)) {
    sketch.arrow(trip, how, { hue: HUES.write })
    if (trip.end)
      sketch.mark(trip.end, 'catches up', { tell: `${who(trip.to)} gets it later from ${who(trip.from)}, by ${how}.` })
  }
  const late = catchUps[0]?.trip.to
  const behind = missing.find((id) => trace.world.status(id) === 'up')
  if (late === undefined && behind !== undefined && inquiry.request === null) {
    sketch.mark(trace.end, 'nobody has sent it again', {
      on: behind,
      tell: `No hint, read repair or anti-entropy has brought it to ${who(behind)} so far.`,
    })
    return sketch.ask(`Why does ${who(behind)} not have ${text}?`)
  }
  sketch.ask(
    late
      ? `Why does ${who(late)} get ${text} only later?`
      : missing.length > 0
        ? `Why is ${text} saved without ${names(missing)}?`
        : `Why is ${text} saved?`,
  )
}

function drawLoss({ sketch }: Inquiry<Ring>, write: Exchange, loss: Event<Ring>): void {
  if (loss.type !== 'wiped' && loss.type !== 'crashed') return
  const how = loss.type === 'wiped' ? 'loses its disk' : 'crashes before the write is on its disk'
  sketch.ask(`Why is the saved ${textOf(write)} lost?`)
  sketch.mark(loss, loss.type === 'wiped' ? 'disk wiped: lost' : 'not on disk: lost', {
    verdict: write.request.verdict,
    tell: `${who(loss.process)} ${how}. No other server has a copy.`,
  })
}

function drawReadAfterWrite(inquiry: Inquiry<Ring>, read: Exchange): void {
  const { trace, sketch } = inquiry
  const { request, key, quorum } = read
  const outcome = request.completed?.outcome
  if (outcome?.type !== 'read' || (request.wrong === null && drawSiblings(inquiry, read))) return
  const against = trace.requests().find(({ id }) => id === request.wrong?.against)
  const seen = against?.completed?.outcome.type === 'read' ? against.completed.outcome : request.wrong ? null : outcome
  const dot = seen?.versions.siblings.at(-1)?.dot
  const write = dot ? writeOf(inquiry, key, dot) : against && exchangeOf(trace, against)
  const written = write?.wrote?.note.version.dot
  // A lost deletion shows in the value that has come back.
  if (write?.request.wrong?.verdict === 'lost' && write.request.what.type !== 'delete')
    return drawSavedWrite(inquiry, write)
  if (request.wrong !== null && write === undefined) return
  const earlier = against?.what.type === 'get' ? exchangeOf(trace, against) : undefined
  const all = [read, write, earlier].filter((one) => one !== undefined)
  const hasClient =
    hasRoom(
      all,
      all.map((one) => one.request.client),
    ) && earlier === undefined
  const value = values(outcome.values)
  sketch.ask(
    `Why does ${who(request.client)} read ${request.wrong && outcome.values.length > 0 ? `the stale value ` : ''}${value}?`,
  )
  sketch.bars(onReplicas(all, holdingOf(key, written)))
  if (write) drawWrite(inquiry, write, { hasClient })
  if (write?.quorum.length === 0 && write.wrote)
    sketch.mark(write.wrote, `writes ${textOf(write)}`, {
      tell: `${who(write.request.client)}’s ${textOf(write)} reaches only some of the copies.`,
    })
  if (earlier) drawRead(inquiry, earlier, { hasClient }, written)
  drawRead(
    inquiry,
    read,
    { hasClient: hasClient || (earlier === undefined && hasRoom(all, [request.client])) },
    written,
  )
  const both = quorum.find((id) => write?.quorum.includes(id))
  if (write && both !== undefined && request.wrong === null && read.begun && write.sent.some(isLostTrip))
    sketch.mark(read.answers.find(({ from }) => from === both)?.sent ?? read.begun, 'in both', {
      on: both,
      tell: `${who(both)} confirmed the write and answers the read, so the read finds it.`,
    })
  if (write?.request.what.type === 'delete' && request.wrong !== null)
    drawComeback(inquiry, write, read, outcome.versions.siblings[0]?.dot)
  const [catchUp] = write ? quorum.flatMap((id) => catchUpOf(inquiry, write, id) ?? []) : []
  if (catchUp === undefined) return
  const isLate = catchUp.trip.arrival > (read.reply?.sent.seq ?? 0)
  sketch.arrow(catchUp.trip, catchUp.how, { hue: HUES.write })
  if (catchUp.trip.end)
    sketch.mark(catchUp.trip.end, isLate && request.wrong ? 'repaired after the read' : 'catches up', {
      tell: `${who(catchUp.trip.to)} gets the write ${isLate ? 'only after the read, ' : ''}by ${catchUp.how}.`,
    })
}

/** Without a tombstone, a repair takes the deleted value for a write that was missed. */
function drawComeback(inquiry: Inquiry<Ring>, deletion: Exchange, read: Exchange, dot: Dot | undefined): void {
  const since = deletion.reply?.sent.seq ?? Infinity
  const [back] = deletion.quorum
    .flatMap((id) => deliveryOf(inquiry, read.key, dot, id, since) ?? [])
    .toSorted((a, b) => a.trip.arrival - b.trip.arrival)
  if (!back?.trip.end || back.trip.arrival > read.request.invoked.seq) return
  inquiry.sketch.arrow(back.trip, back.how)
  inquiry.sketch.mark(back.trip.end, 'no tombstone: takes it back', {
    verdict: 'allowed',
    tell: `${who(back.trip.to)} has no record of the deletion, so it takes the old value from ${who(back.trip.from)}.`,
  })
}
