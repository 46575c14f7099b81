import type { Env, ProcessId, WriteId } from '../../../../kit/index.ts'
import { since8 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { leavesBeforeSync } from '../leadership/send-early.ts'
import { lastIndex, termAt } from '../log/entry.ts'
import { becomeSnapshot, type Progress } from '../log/progress.ts'
import type { PlacedConfig } from '../membership/placed-configs.ts'
import type { InstallSnapshot } from '../messages.ts'
import { withHeader } from '../recovery/cluster.ts'
import { type ServerState, stableOf } from '../state.ts'
import { encode } from './snapshot-value.ts'

/** Takes a snapshot after `snapshotThreshold` applied entries. The log is compacted when the snapshot is on disk. */
export function takeSnapshotIfDue(self: ServerState, env: Env<Raft>): void {
  const { snapshotThreshold, trailingEntries } = env.config
  const index = self.lastApplied
  if (snapshotThreshold === 0 || index - (self.snapshot?.index ?? 0) < snapshotThreshold) return
  const term = termAt(self.log, index)
  if (term === 0 || self.compaction !== null) return
  const configs = self.configs.filter((placed) => placed.index <= index)
  const placed = configs.at(-1) as PlacedConfig
  self.snapshot = {
    index,
    term,
    data: encode(self.store, since8.replacesMembers(env) ? placed : { config: placed.config }),
  }
  self.configs = self.configs.slice(configs.length - 1)
  const write = env.persist(stableOf(self))
  self.compaction = { write, upTo: index - trailingEntries }
  env.trace?.('snapshot.take', true, { index, term })
  env.note({ type: 'tookSnapshot', index, term, bytes: self.snapshot.data.length })
}

/**
 * Compacts the log when the snapshot is on disk, keeping trailing entries for slow followers. If a deliberate bug has
 * truncated applied entries in the meantime, compacts the whole log.
 */
export function compactIfSynced(self: ServerState, write: WriteId): void {
  if (self.compaction === null || write < self.compaction.write) return
  self.log.compact(Math.min(self.compaction.upTo, lastIndex(self.log)))
  self.compaction = null
}

/** Starts sending the snapshot to a follower that needs compacted entries. */
export function beginSnapshot(self: ServerState, to: ProcessId, progress: Progress, env: Env<Raft>): void {
  if (self.snapshot === null) return
  env.trace?.('snapshot.send', true, { follower: to, next: progress.next, index: self.snapshot.index })
  becomeSnapshot(progress, self.snapshot)
  env.note({ type: 'sendsSnapshot', to, index: self.snapshot.index, bytes: self.snapshot.data.length })
  sendChunk(self, to, progress, env)
}

/** Sends the next chunk and waits for the reply (paper Figure 13). */
export function sendChunk(self: ServerState, to: ProcessId, progress: Progress, env: Env<Raft>): void {
  progress.paused = true
  sendPart(self, to, progress, env.config.snapshotChunkBytes, env)
}

/** On heartbeats, alternates between an empty chunk, while a reply may be pending, and a retransmission. */
export function sendChunkAgain(self: ServerState, to: ProcessId, progress: Progress, env: Env<Raft>): void {
  sendPart(self, to, progress, progress.paused ? 0 : env.config.snapshotChunkBytes, env)
  progress.paused = !progress.paused
}

function sendPart(self: ServerState, to: ProcessId, progress: Progress, bytes: number, env: Env<Raft>): void {
  const { snapshot, snapshotOffset: offset } = progress
  if (snapshot === null) return
  const data = snapshot.data.slice(offset, offset + bytes)
  const chunk: InstallSnapshot = {
    type: 'InstallSnapshot',
    term: self.currentTerm,
    leaderId: env.self,
    lastIncludedIndex: snapshot.index,
    lastIncludedTerm: snapshot.term,
    offset,
    data,
    done: bytes > 0 && offset + data.length >= snapshot.data.length,
    round: self.round,
  }
  env.send(to, withHeader(chunk, self), { beforeSync: leavesBeforeSync(self, env) })
}
