import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since4 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { followLeader } from '../append-entries.ts'
import { advanceCommit, applyCommitted } from '../commit.ts'
import { lastIndex, termAt } from '../log/entry.ts'
import { acknowledge } from '../log/progress.ts'
import { onConfigRestored } from '../membership/configuration.ts'
import type { InstallSnapshot, InstallSnapshotReply } from '../messages.ts'
import { sendAll } from '../replication.ts'
import { isOldReply } from '../role.ts'
import { withHeader } from '../recovery/cluster.ts'
import { type ServerState, stableOf } from '../state.ts'
import { decode, type PartialSnapshot, type Snapshot } from './snapshot-value.ts'
import { sendChunk } from './snapshot.ts'

/**
 * Handles a snapshot chunk (paper Figure 13). The reply reports the offset received, or that the snapshot is on disk.
 */
export function onInstallSnapshot(self: ServerState, from: ProcessId, chunk: InstallSnapshot, env: Env<Raft>): void {
  const isOldTerm = chunk.term < self.currentTerm
  env.trace?.('snapshot.term', isOldTerm, { theirs: chunk.term, mine: self.currentTerm })
  if (isOldTerm) return reply(self, from, chunk, 0, 0, env)
  followLeader(self, from, chunk.leaderId, env)
  const isOld = chunk.lastIncludedIndex <= self.commitIndex && !env.config.mistakes.installOldSnapshot
  env.trace?.('snapshot.old', isOld, { chunk, mine: self.commitIndex })
  if (isOld) {
    self.arriving = null
    return reply(self, from, chunk, 0, self.commitIndex, env)
  }
  self.arriving = withChunk(self.arriving, from, chunk)
  const { arriving } = self
  if (!chunk.done || arriving.data.length !== chunk.offset + chunk.data.length)
    return reply(self, from, chunk, arriving.data.length, 0, env)
  self.arriving = null
  install(self, arriving, from, chunk, env)
  reply(self, from, chunk, arriving.data.length, arriving.index, env)
}

/** Sends the next chunk, or resumes replication if the follower has the whole snapshot. */
export function onInstallSnapshotReply(
  self: ServerState,
  from: ProcessId,
  { term, lastIncludedIndex, offset, matchIndex, round }: InstallSnapshotReply,
  env: Env<Raft>,
): void {
  const progress = self.progress.get(from)
  if (isOldReply(self, term, env) || self.role !== 'leader' || progress === undefined) return
  if (since4.detectsLostEntries(env) && round <= progress.since) return
  if (matchIndex > 0) {
    if (acknowledge(progress, matchIndex, self.round)) advanceCommit(self, matchIndex, env)
    sendAll(self, from, progress, env)
  } else if (progress.snapshot?.index === lastIncludedIndex && progress.snapshotOffset !== offset) {
    progress.snapshotOffset = offset
    sendChunk(self, from, progress, env)
  }
}

/** If the log has the snapshot's last entry, keeps the log and only advances commitIndex (step 6). */
function install(self: ServerState, snapshot: Snapshot, from: ProcessId, chunk: InstallSnapshot, env: Env<Raft>): void {
  const { index, term } = snapshot
  const hasEntry = index <= lastIndex(self.log) && termAt(self.log, index) === term
  env.trace?.('snapshot.install', !hasEntry, { chunk })
  if (hasEntry) {
    self.commitIndex = Math.max(self.commitIndex, index)
    return applyCommitted(self, env)
  }
  const { data } = snapshot
  const { store, config, removals } = decode(data)
  env.note({ type: 'installedSnapshot', index, term, from, dropped: Math.max(0, lastIndex(self.log) - self.log.first) })
  self.log.resetToSnapshot(index, term)
  self.snapshot = { index, term, data }
  self.compaction = null
  self.store = store
  self.commitIndex = index
  self.lastApplied = index
  onConfigRestored(self, { index, config, removals }, env)
  env.persist(stableOf(self))
}

/** Appends the chunk if it is contiguous. Otherwise ignores it; the reply tells the leader where to resume. */
function withChunk(before: PartialSnapshot | null, from: ProcessId, chunk: InstallSnapshot): PartialSnapshot {
  const { lastIncludedIndex: index, lastIncludedTerm: term, offset, data } = chunk
  const goesOn = before?.from === from && before.index === index && before.term === term
  const arriving = goesOn ? before : { from, index, term, data: '' }
  return offset === arriving.data.length ? { ...arriving, data: arriving.data + data } : arriving
}

function reply(
  self: ServerState,
  to: ProcessId,
  { lastIncludedIndex, round }: InstallSnapshot,
  offset: number,
  matchIndex: number,
  env: Env<Raft>,
): void {
  const { currentTerm: term } = self
  env.send(to, withHeader({ type: 'InstallSnapshotReply', term, lastIncludedIndex, offset, matchIndex, round }, self))
}
