import { type Env, hasSites, type ProcessId, type WriteId } from '../../../kit/index.ts'
import { since4 } from '../legacy/versions.ts'
import type { Raft } from '../types.ts'
import { advanceCommit } from './commit.ts'
import { nextRound, watchQuorum } from './leadership/contact.ts'
import { leavesBeforeSync } from './leadership/send-early.ts'
import { nextAfter } from './log/backtracking.ts'
import { type Entry, entryAt, type EntryLog, lastIndex, termAt } from './log/entry.ts'
import { hasLostEntries, resetProgress } from './log/lost-entries.ts'
import { acknowledge, maySend, type Progress, reject, sent } from './log/progress.ts'
import { type AppendEntries, type AppendEntriesReply, BEFORE_SYNC } from './messages.ts'
import { isOldReply } from './role.ts'
import { beginSnapshot, sendChunkAgain } from './snapshots/snapshot.ts'
import { withHeader } from './recovery/cluster.ts'
import { type ServerState, stableOf } from './state.ts'

/* The leader's side of log replication (§5.3). The follower's side is in `append-entries.ts`. */

/** Appends an entry to the leader's own log and starts writing it to disk. */
export function append(self: ServerState, entry: Entry, env: Env<Raft>): void {
  self.log.append(entry)
  const write = env.persist(stableOf(self))
  self.writing.push({ write, lastIndex: entry.index })
}

/** Handles a completed sync, after which the leader counts itself towards the quorum (thesis §10.2.1). */
export function onLeaderSync(self: ServerState, write: WriteId, env: Env<Raft>): void {
  const { writing } = self
  let done = 0
  while (done < writing.length && (writing[done] as { write: WriteId }).write <= write) done++
  if (done === 0) return
  self.syncedIndex = (writing[done - 1] as { lastIndex: number }).lastIndex
  self.writing = writing.slice(done)
  commitAndTell(self, self.syncedIndex, env)
}

/**
 * A follower answers a forwarded request, or a read, only when it knows of the commit. Between sites heartbeats are
 * rare, so the leader tells it at once, as etcd does (`bcastAppend` after `maybeCommit`). Probes and snapshots are
 * repeated only by heartbeats.
 */
function commitAndTell(self: ServerState, acknowledged: number, env: Env<Raft>): void {
  const before = self.commitIndex
  advanceCommit(self, acknowledged, env)
  const isAwaited = env.config.notLeader === 'forward' || env.config.readMode === 'followerRead'
  if (!isAwaited || self.commitIndex === before || self.role !== 'leader' || !hasSites(env)) return
  for (const [peer, progress] of self.progress)
    if (progress.mode === 'replicate') sendHeartbeat(self, peer, progress, env)
}

/** Sends each follower its missing entries, within its window. Postpones the heartbeat if all were sent a message. */
export function broadcastEntries(self: ServerState, env: Env<Raft>): void {
  nextRound(self, env)
  watchQuorum(self, env)
  let all = true
  for (const [peer, progress] of self.progress) if (!sendEntries(self, peer, progress, env)) all = false
  if (all) env.setTimer('heartbeat', env.config.heartbeatInterval)
}

/** Sends each follower its missing entries or an empty message, and schedules the next heartbeat. */
export function broadcastHeartbeat(self: ServerState, env: Env<Raft>): void {
  nextRound(self, env)
  watchQuorum(self, env)
  for (const [peer, progress] of self.progress) sendHeartbeat(self, peer, progress, env)
  env.setTimer('heartbeat', env.config.heartbeatInterval)
}

/** Sends entries from `nextIndex` on, unless the window is full. Returns whether it sent anything. */
function sendEntries(self: ServerState, to: ProcessId, progress: Progress, env: Env<Raft>): boolean {
  if (!maySend(progress, env.config.maxInFlight)) return false
  if (progress.next <= self.log.first) beginSnapshot(self, to, progress, env)
  else transmit(self, to, progress, batchEnd(self.log, progress.next, env), env)
  return true
}

/** Heartbeats ignore the window and retry an unanswered probe. */
function sendHeartbeat(self: ServerState, to: ProcessId, progress: Progress, env: Env<Raft>): void {
  if (progress.mode === 'snapshot') return sendChunkAgain(self, to, progress, env)
  progress.paused = false
  if (progress.next <= self.log.first) beginSnapshot(self, to, progress, env)
  else if (!sendEntries(self, to, progress, env)) transmit(self, to, progress, progress.next - 1, env)
}

/** Sends entries until the window is full or none remain. */
export function sendAll(self: ServerState, to: ProcessId, progress: Progress, env: Env<Raft>): void {
  while (progress.next <= lastIndex(self.log) && sendEntries(self, to, progress, env));
}

function transmit(self: ServerState, to: ProcessId, progress: Progress, until: number, env: Env<Raft>): void {
  const prevLogIndex = progress.next - 1
  const request: AppendEntries = {
    type: 'AppendEntries',
    term: self.currentTerm,
    leaderId: env.self,
    prevLogIndex,
    prevLogTerm: termAt(self.log, prevLogIndex),
    entries: until > prevLogIndex ? self.log.slice(prevLogIndex, until) : NO_ENTRIES,
    leaderCommit: self.commitIndex,
    round: self.round,
  }
  sent(progress, until)
  const isEarly = leavesBeforeSync(self, env, until > prevLogIndex ? until : 0)
  env.send(to, withHeader(request, self), isEarly ? BEFORE_SYNC : undefined)
}

/** The last index of a batch that starts at `next`. A batch has at least one entry, even above the byte limit. */
function batchEnd(log: EntryLog, next: number, env: Env<Raft>): number {
  const { maxEntriesPerMessage, maxBytesPerMessage } = env.config
  const limit = Math.min(lastIndex(log), next - 1 + maxEntriesPerMessage)
  if (limit <= next) return limit
  let bytes = 0
  for (let index = next; index <= limit; index++) {
    bytes += (entryAt(log, index) as Entry).bytes
    if (bytes > maxBytesPerMessage && index > next) return index - 1
  }
  return limit
}

export function onAppendEntriesReply(
  self: ServerState,
  from: ProcessId,
  reply: AppendEntriesReply,
  env: Env<Raft>,
): void {
  if (isOldReply(self, reply.term, env) || self.role !== 'leader') return
  const progress = self.progress.get(from)
  if (progress === undefined) return
  if (reply.round <= progress.since && since4.detectsLostEntries(env)) return
  if (!reply.success) return onRefusal(self, from, progress, reply, env)
  const isNew = acknowledge(progress, reply.matchIndex, self.round)
  env.trace?.('reply.match', isNew, { follower: from, match: progress.match })
  if (isNew) commitAndTell(self, reply.matchIndex, env)
  sendAll(self, from, progress, env)
}

/** The consistency check failed, so the leader moves `nextIndex` back to the follower's hint (§5.3). */
function onRefusal(
  self: ServerState,
  from: ProcessId,
  progress: Progress,
  reply: AppendEntriesReply,
  env: Env<Raft>,
): void {
  const { conflict } = reply
  if (conflict === null) return
  const before = progress.next
  const hasLost = since4.detectsLostEntries(env) && hasLostEntries(progress, conflict, reply)
  const after = hasLost ? resetProgress(self, from, progress, conflict, env) : progress
  const stepsBack = hasLost || reject(progress, conflict.rejected, nextAfter(self.log, conflict), env)
  env.trace?.('reply.back', stepsBack, { reply, follower: from, from: before, to: after.next })
  if (stepsBack) sendEntries(self, from, after, env)
}

/** Not frozen, because one frozen array slows down every loop over a message's entries. */
const NO_ENTRIES: readonly Entry[] = []
