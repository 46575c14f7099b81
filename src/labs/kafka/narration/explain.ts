import {
  drawAbandoned,
  type Explainer,
  hasMistake,
  type Inquiry,
  isNote,
  type Noted,
  type ProcessId,
  type Requested,
} from '../../../kit/index.ts'
import type { Note } from '../protocol/notes.ts'
import type { Kafka } from '../types.ts'
import { metadataOf } from '../view-model/world.ts'
import { drawCopies } from './cause/copies.ts'
import { sayDecision } from './cause/decisions.ts'
import { drawFailover } from './cause/failover.ts'
import { drawLoss } from './cause/loss.ts'
import { drawRepeat, drawSkip } from './cause/positions.ts'
import { drawRebalance } from './cause/rebalance.ts'
import { drawRetry } from './cause/retry.ts'
import { sayBrokerWaits, sayClientWaits, sayNoCommit, sayRecordWaits } from './cause/waits.ts'
import { sayWrongRecord } from './cause/wrong-record.ts'

export const explainer: Explainer<Kafka> = { draw }

function draw(inquiry: Inquiry<Kafka>): void {
  const { trace, request, headline, event, process } = inquiry
  if (request !== null) drawSend(inquiry, request)
  else if (headline?.id === 'leader') drawLeader(inquiry, headline.key)
  else if (headline?.id === 'commits') sayNoCommit(inquiry, headline.key)
  else if (headline?.id === 'rebalance') drawLastRebalance(inquiry)
  else if (event?.type === 'noted') drawNote(inquiry, event)
  else if (process === null || !trace.world.has(process)) return
  else if (trace.world.ids('consumer').includes(process)) drawConsumer(inquiry, process)
  else if (trace.world.ids('server').includes(process)) drawBroker(inquiry, process)
  else drawProducer(inquiry, process)
}

/** The diagrams of ordinary work state the protocol's rules, which a planted mistake breaks. */
const mayDraw = ({ trace }: Inquiry<Kafka>): boolean => !hasMistake(trace.world.config)

function drawSend(inquiry: Inquiry<Kafka>, request: Requested<Kafka>): void {
  const { sketch } = inquiry
  const { wrong, completed } = request
  if (drawAbandoned(inquiry, request)) return
  if (wrong?.code === 'twice') drawRepeat(inquiry, request)
  else if (wrong?.code === 'skipped') drawSkip(inquiry, request)
  else if (wrong?.verdict === 'lost') drawLoss(inquiry, request)
  else if (wrong === null) {
    // The first needs two attempts that arrive, and the other a single one, so at most one draws.
    drawRetry(inquiry, request)
    if (mayDraw(inquiry)) drawCopies(inquiry, request)
  }
  if (sketch.question !== null) return
  if (wrong !== null) sayWrongRecord(inquiry, request)
  else if (completed === null) sayRecordWaits(inquiry, request)
}

/** The election behind a partition's present leader, or behind its lack of one. */
function drawLeader(inquiry: Inquiry<Kafka>, partition: string | undefined): void {
  const elected = inquiry.trace.lastNote('elected', { note: { partition } })
  if (elected !== undefined && mayDraw(inquiry)) drawFailover(inquiry, elected)
}

function drawNote(inquiry: Inquiry<Kafka>, event: Noted<Kafka, Note['type']>): void {
  if (mayDraw(inquiry) && isNote(event, 'elected') && /^p\d/.test(event.note.partition)) drawFailover(inquiry, event)
  if (mayDraw(inquiry) && isNote(event, 'rebalances')) drawRebalance(inquiry, event)
  if (inquiry.sketch.question === null) sayDecision(inquiry, event)
}

function drawBroker(inquiry: Inquiry<Kafka>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  if (trace.world.status(id) !== 'up') return
  sayBrokerWaits(inquiry, id)
  const led = metadataOf(trace.world).partitions.filter(({ leader }) => leader === id)
  const [newest] = led.toSorted((a, b) => b.leaderEpoch - a.leaderEpoch)
  if (sketch.question === null) drawLeader(inquiry, newest?.id)
}

function drawProducer(inquiry: Inquiry<Kafka>, id: ProcessId): void {
  const request = inquiry.trace.requests().findLast(({ client }) => client === id)
  if (request !== undefined) drawSend(inquiry, request)
  if (inquiry.sketch.question === null) sayClientWaits(inquiry, id)
}

/** A record that this consumer repeated or skipped, what it waits for, or the rebalance that its joining began. */
function drawConsumer(inquiry: Inquiry<Kafka>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const fetched = trace.trips('FetchReply').flatMap(({ to, message }) => (to === id ? message.records : []))
  const mishandled = trace.requests().findLast(({ wrong, what }) => {
    const isFetched = what.type === 'send' && fetched.some(({ value }) => value === what.value)
    return isFetched && (wrong?.code === 'twice' || wrong?.code === 'skipped')
  })
  if (mishandled !== undefined) return drawSend(inquiry, mishandled)
  sayClientWaits(inquiry, id)
  if (sketch.question === null) drawLastRebalance(inquiry, id)
}

function drawLastRebalance(inquiry: Inquiry<Kafka>, joiner?: ProcessId): void {
  const { trace } = inquiry
  const began = trace.lastNote('rebalances')
  if (began === undefined || !mayDraw(inquiry)) return
  if (joiner === undefined || trace.broughtBy(began)?.from === joiner) drawRebalance(inquiry, began)
}
