import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since2, since4 } from '../../legacy/versions.ts'
import { minInsyncOf, type PartitionState, UNKNOWN_YET } from '../cluster.ts'
import { BEFORE_SYNC, type Fetch } from '../messages.ts'
import type { BrokerState, Follower, LeaderState, Replica } from '../state.ts'
import type { Kafka } from '../../types.ts'
import { answerFetches, answerWrites } from './replies.ts'

/** The part of `Env` that an observer can provide too. */
type Clocked = Pick<Env<Kafka>, 'config' | 'elapsed' | 'labVersion'>

/* A leader maintains the ISR and the high watermark. */

/** A fetch confirms every record before its offset. */
export function onFollowerFetch(
  self: BrokerState,
  replica: Replica,
  leading: LeaderState,
  from: ProcessId,
  { offset, brokerEpoch }: Fetch,
  env: Env<Kafka>,
): void {
  const before = leading.followers.find(({ id }) => id === from)
  // Ignore a delayed fetch from before the follower restarted.
  const counts = before !== undefined && brokerEpoch !== null && brokerEpoch >= before.brokerEpoch
  env.trace?.('fetch.confirm', counts, { follower: from, offset })
  if (!counts) return
  const now = env.elapsed()
  const end = replica.log.length
  const caughtUpAt =
    offset >= end ? now : offset >= before.leaderEnd ? Math.max(before.caughtUpAt, before.fetchedAt) : before.caughtUpAt
  const follower = { id: from, end: offset, brokerEpoch, caughtUpAt, fetchedAt: now, leaderEnd: end }
  leading.followers = leading.followers.map((one) => (one === before ? follower : one))
  maybeExpandIsr(self, replica, leading, follower, env)
  advanceHighWatermark(self, replica, env)
}

/** A follower rejoins the ISR when it reaches the high watermark and the start of the leader's epoch. */
function maybeExpandIsr(
  self: BrokerState,
  replica: Replica,
  leading: LeaderState,
  follower: Follower,
  env: Env<Kafka>,
): void {
  const { isr } = replica.known as PartitionState
  const { id, end } = follower
  if (leading.proposed !== null || isr.includes(id)) return
  const needed = Math.max(replica.highWatermark, env.config.mistakes.joinAtHighWatermark ? 0 : leading.epochStart)
  env.trace?.('isr.behind', end < needed, { follower: id, end, needed })
  if (end < needed) return
  const mayJoin = mayJoinIsr(self, follower, env)
  env.trace?.('isr.expand', mayJoin, { partition: replica.id, follower: id })
  if (mayJoin) propose(self, replica, [...isr, id], id, env)
}

/** The follower is unfenced, and has not restarted since its last fetch. */
const mayJoinIsr = ({ metadata }: BrokerState, { id, brokerEpoch }: Follower, { config }: Clocked): boolean =>
  metadata?.brokers.some(
    (one) => one.id === id && !one.fenced && (one.epoch === brokerEpoch || config.mistakes.staleBrokerJoins),
  ) === true

/** Proposes an ISR without the followers that have lagged for too long. */
export function maybeShrinkIsr(self: BrokerState, replica: Replica, env: Env<Kafka>): void {
  const { leading, known } = replica
  if (leading === null || known === null || leading.proposed !== null) return
  const behind = leading.followers.filter((one) => !isCaughtUp(one, replica, env)).map(({ id }) => id)
  const isr = known.isr.filter((id) => !behind.includes(id))
  const shrinks = isr.length < known.isr.length
  env.trace?.('isr.shrink', shrinks, { partition: replica.id, behind: behind.filter((id) => known.isr.includes(id)) })
  if (shrinks) propose(self, replica, isr, null, env)
}

const isCaughtUp = ({ end, caughtUpAt }: Follower, { log }: Replica, env: Clocked): boolean =>
  end === log.length || env.elapsed() - caughtUpAt <= env.config.lagMax

export function propose(
  self: BrokerState,
  replica: Replica,
  isr: readonly ProcessId[],
  joins: ProcessId | null,
  env: Env<Kafka>,
): void {
  const { leading, id: partition, known } = replica
  if (leading === null || known === null) return
  leading.proposed = isr
  leading.followersAtProposal = leading.followers
  env.note({ type: 'proposes', partition, isr, joins })
  sendProposal(self, replica, env)
  advanceHighWatermark(self, replica, env)
}

export function sendProposal(self: BrokerState, replica: Replica, env: Env<Kafka>): void {
  const { leading, id: partition, known } = replica
  if (leading === null || known === null || leading.proposed === null) return
  const { leaderEpoch, partitionEpoch } = known
  // A follower that has restarted since may have lost its log, so its new epoch must not get into a retry (KIP-903).
  const followers = since4.repeatsSameProposal(env) ? leading.followersAtProposal : leading.followers
  const epochOf = (id: ProcessId): number =>
    id === env.self ? self.brokerEpoch : (followers.find((one) => one.id === id)?.brokerEpoch ?? UNKNOWN_YET)
  const isr = leading.proposed.map((id) => ({ id, epoch: epochOf(id) }))
  const [controller] = env.peers('controller')
  env.send(
    controller as ProcessId,
    { type: 'AlterPartition', partition, leaderEpoch, partitionEpoch, isr },
    BEFORE_SYNC,
  )
  env.setTimer(`alter ${partition}`, env.config.fetchBackoff, {
    types: ['AlterPartitionReply'],
    asked: ['AlterPartition'],
  })
}

/**
 * Commits the records that every replica of the maximal ISR has. Until the controller answers a proposal, that is the
 * old ISR plus the proposed members (KIP-497).
 */
export function advanceHighWatermark(self: BrokerState, replica: Replica, env: Env<Kafka>): void {
  const { id: partition, leading, known, log, highWatermark } = replica
  if (leading === null || known === null) return
  const min = minInsyncOf(known, env.config)
  const isShort = known.isr.length < min && !env.config.mistakes.lastReplicaStanding
  env.trace?.('hw.minIsr', isShort, { partition, isr: known.isr, min })
  if (isShort) return
  let to = log.length
  for (const follower of leading.followers) {
    if (follower.end < to && isWaitedFor(self, replica, leading, follower, env)) to = follower.end
  }
  env.trace?.('hw.advance', to > highWatermark, {
    partition,
    to,
    highWatermark,
    end: log.length,
    followers: leading.followers.filter((one) => isWaitedFor(self, replica, leading, one, env)),
  })
  if (to <= highWatermark) return
  replica.highWatermark = to
  env.note({ type: 'committed', partition, to })
  answerWrites(replica, leading, env)
  answerFetches(replica, env)
}

export function isWaitedFor(
  self: BrokerState,
  replica: Replica,
  leading: LeaderState,
  follower: Follower,
  env: Clocked,
): boolean {
  const { isr } = replica.known as PartitionState
  const { proposed } = leading
  if (env.config.mistakes.noMaximalIsr)
    return (proposed ?? isr).includes(follower.id) && (isr.includes(follower.id) || !since2.ignoresJoiningFollower(env))
  if (isr.includes(follower.id) || proposed?.includes(follower.id) === true) return true
  return follower.end !== UNKNOWN_YET && isCaughtUp(follower, replica, env) && mayJoinIsr(self, follower, env)
}
