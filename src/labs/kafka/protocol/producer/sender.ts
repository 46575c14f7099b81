import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since2, since3 } from '../../legacy/versions.ts'
import type { Kafka } from '../../types.ts'
import { leaderOf, requestMetadata } from '../client-metadata.ts'
import type { PartitionState } from '../cluster.ts'
import { BEFORE_SYNC, type MessageOf } from '../messages.ts'
import { isBatchFull, newBatch, resequence } from './batches.ts'
import { finishBatch, finishRecords, keepReceipts } from './outcomes.ts'
import type { Batch, Outcome, ProducerState, Queued } from './state.ts'

/* Sends batches, and retries each until it is acknowledged or its delivery timeout ends (Kafka's `Sender`). */

export function enqueue(self: ProducerState, record: Queued, env: Env<Kafka>): void {
  self.queue = [...self.queue, record]
  if (isBatchFull(self, record.partition, env)) sendReady(self, env)
  else awaitLinger(self, env)
}

/** Sends every batch that is due. A retry goes alone, so that its partition stays in order. */
export function sendReady(self: ProducerState, env: Env<Kafka>): void {
  if (since2.expiresOnTime(env)) expireDeliveries(self, env)
  const now = env.elapsed()
  for (const { id } of self.partitions) {
    for (;;) {
      const open = self.batches.filter(({ partition }) => partition === id)
      const isRetry = open[0]?.request === null
      const inFlight = open.length + (open[0]?.overtaken ?? 0)
      if (!isRetry && (inFlight >= env.config.inFlight || open.some(({ request }) => request === null))) break
      const batch = isRetry ? (open[0] as Batch) : newBatch(self, id, env)
      if (batch === null || batch.due > now) break
      if (!attempt(self, batch, env)) break
    }
  }
  awaitReplies(self, env)
  if (env.config.linger > 0) awaitLinger(self, env)
}

/** Returns false if no leader is known. */
function attempt(self: ProducerState, batch: Batch, env: Env<Kafka>): boolean {
  const { partition, acks, records } = batch
  const to = leaderOf(self.partitions, partition)
  if (to === null) {
    retry(self, batch, 'nobody leads', false, env)
    return false
  }
  const request = ++self.requests
  env.send(to, { type: 'Produce', request, partition, acks, records }, BEFORE_SYNC)
  const sent = { ...batch, request, to, attempts: batch.attempts + 1, due: env.elapsed() + env.config.requestTimeout }
  replace(self, batch, sent)
  if (acks === '0') finishBatch(self, sent, () => ({ type: 'ok', partition, offset: null }), env)
  return true
}

export function onProduceReply(self: ProducerState, reply: MessageOf<'ProduceReply'>, env: Env<Kafka>): void {
  const batch = self.batches.find(({ request }) => request === reply.request)
  self.answered = batch?.lines
  if (batch === undefined) return
  const { partition, refusal, offset, leader, leaderEpoch } = reply
  const known = self.partitions.find(({ id }) => id === partition)
  if (refusal === null) {
    if (since3.keepsWindow(env)) markOvertaken(self, batch)
    keepReceipts(self, batch, offset ?? 0, leaderEpoch)
    finishBatch(self, batch, (i) => ({ type: 'ok', partition, offset: (offset ?? 0) + i }), env)
  } else if (refusal === 'NOT_LEADER' && leader !== null && known !== undefined && leaderEpoch > known.leaderEpoch) {
    // The reply names the new leader, and the next attempt goes there at once.
    self.partitions = self.partitions.map((one) => (one === known ? { ...known, leader, leaderEpoch } : one))
    replace(self, batch, { ...batch, request: null, due: env.elapsed(), inDoubt: true })
  } else if (refusal === 'OUT_OF_ORDER_SEQUENCE' && isOldest(self, batch)) {
    // An earlier batch was given up or lost. This one was not appended, so it can get new sequences.
    env.note({ type: 'retries', partition, why: refusal })
    env.persist({ kind: 'producer', epoch: ++self.epoch })
    resequence(self, partition)
  } else retry(self, batch, refusal, refusal === 'NOT_LEADER', env)
  sendReady(self, env)
}

/**
 * Kafka's replies arrive in order, so a missing one holds up the window. Without that, the batch could drop out of the
 * five that the broker remembers, and its retry would be appended again.
 */
function markOvertaken(self: ProducerState, answered: Batch): void {
  const place = self.batches.indexOf(answered)
  self.batches = self.batches.map((batch, i) =>
    i < place && batch.partition === answered.partition ? { ...batch, overtaken: batch.overtaken + 1 } : batch,
  )
}

/** Retries the attempts that have had no reply within `request.timeout.ms`. */
export function expireAttempts(self: ProducerState, env: Env<Kafka>): void {
  const now = env.elapsed()
  for (const batch of self.batches)
    if (batch.request !== null && batch.due <= now) retry(self, batch, 'no answer', true, env)
}

/** No reply comes on a closed connection. */
export function onDisconnect(self: ProducerState, broker: ProcessId, env: Env<Kafka>): void {
  for (const batch of self.batches)
    if (batch.request !== null && batch.to === broker) retry(self, batch, 'disconnected', true, env)
  sendReady(self, env)
}

/** A retry that was meant for a replaced leader goes to the new one at once. */
export function onLeadersChanged(self: ProducerState, before: readonly PartitionState[], env: Env<Kafka>): void {
  self.batches = self.batches.map((batch) => {
    const mayResend = batch.inDoubt || (batch.request === null && since2.resendsToNewLeader(env))
    const hasMoved = leaderOf(before, batch.partition) !== leaderOf(self.partitions, batch.partition)
    return mayResend && hasMoved ? { ...batch, request: null, due: 0 } : batch
  })
  sendReady(self, env)
}

/** Schedules the next attempt with exponential backoff, and asks for metadata, because the leader may have changed. */
function retry(self: ProducerState, batch: Batch, why: string, mayBeAppended: boolean, env: Env<Kafka>): void {
  const { retryBackoff, retryBackoffMax, deliveryTimeout } = env.config
  const wait = Math.min(retryBackoffMax, retryBackoff * 2 ** Math.min(20, Math.max(0, batch.attempts - 1)))
  const waiting = { ...batch, request: null, due: env.elapsed() + wait, why, inDoubt: batch.inDoubt || mayBeAppended }
  if (why !== batch.why && isOldest(self, batch) && isAwaited(batch))
    env.note({ type: 'retries', partition: batch.partition, why })
  replace(self, batch, waiting)
  if (waiting.due - batch.since > deliveryTimeout) finishBatch(self, waiting, () => givenUp(waiting), env)
  else if (why !== 'NOT_ENOUGH_REPLICAS')
    requestMetadata(self, env, why === 'no answer' ? leaderOf(self.partitions, batch.partition) : null)
}

/** `delivery.timeout.ms` bounds the whole life of a record, in the queue and in flight (KIP-91). */
function expireDeliveries(self: ProducerState, env: Env<Kafka>): void {
  const isExpired = ({ since }: Batch | Queued): boolean => since + env.config.deliveryTimeout <= env.elapsed()
  for (const batch of self.batches.filter(isExpired)) {
    if (batch.request === null) finishBatch(self, batch, () => givenUp(batch), env)
    else if (isAwaited(batch)) {
      // The application gets its answer now. The request occupies the connection until it ends.
      finishRecords(self, batch.lines, batch.attempts, () => givenUp(batch), env)
      replace(self, batch, { ...batch, lines: [] })
    }
  }
  const expired = self.queue.filter(isExpired)
  if (expired.length === 0) return
  self.queue = self.queue.slice(expired.length)
  finishRecords(self, expired, 0, () => ({ type: 'failed', why: 'never sent' }), env)
}

const isAwaited = ({ lines }: Batch): boolean => lines.length > 0

const givenUp = ({ inDoubt, request, why = 'no answer' }: Batch): Outcome => ({
  type: inDoubt || request !== null ? 'unknown' : 'failed',
  why,
})

function awaitReplies(self: ProducerState, env: Env<Kafka>): void {
  // A batch behind a retry waits for that retry, not for a time.
  const dues = self.batches.filter((batch) => batch.request !== null || isOldest(self, batch)).map(({ due }) => due)
  if (since2.expiresOnTime(env))
    for (const { since } of [...self.batches.filter(isAwaited), ...self.queue.slice(0, 1)])
      dues.push(since + env.config.deliveryTimeout)
  if (dues.length === 0) return env.cancelTimer('answers')
  const after = Math.max(0, Math.min(...dues) - env.elapsed())
  env.setTimer('answers', after, { types: ['ProduceReply'], asked: ['Produce'] })
}

/** A record waits `linger.ms` for others of its batch. */
function awaitLinger({ queue }: ProducerState, env: Env<Kafka>): void {
  const now = env.elapsed()
  const { deliveryTimeout } = env.config
  const linger = since2.expiresOnTime(env) ? Math.min(env.config.linger, deliveryTimeout) : env.config.linger
  const lingering = queue.find(({ since }) => since + linger > now)
  if (lingering !== undefined) env.setTimer('linger', lingering.since + linger - now)
  else if (linger === 0) env.setTimer('linger', 0)
}

const isOldest = ({ batches }: ProducerState, batch: Batch): boolean =>
  batches.find(({ partition }) => partition === batch.partition) === batch

function replace(self: ProducerState, batch: Batch, by: Batch): void {
  self.batches = self.batches.includes(batch)
    ? self.batches.map((one) => (one === batch ? by : one))
    : [...self.batches, by]
}
