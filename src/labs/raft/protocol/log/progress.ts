import type { Micros, ProcessId, Versioned } from '../../../../kit/index.ts'
import { since4 } from '../../legacy/versions.ts'
import type { Snapshot } from '../snapshots/snapshot-value.ts'

/**
 * `probe`: send one message per reply or heartbeat until the match point is found. `replicate`: send without waiting,
 * up to the window. `snapshot`: send no entries until the follower has the snapshot.
 */
export type ProgressMode = 'probe' | 'replicate' | 'snapshot'

/** The leader's replication state for one follower (etcd raft, `tracker/progress.go`). */
export interface Progress {
  mode: ProgressMode
  /** nextIndex of Figure 2: the next entry to send. */
  next: number
  /** matchIndex of Figure 2: the logs are known to agree up to here. */
  match: number
  /** The leader's round when `match` last increased. */
  matchedIn: Micros
  /** Replies to this round or earlier ones are stale. */
  since: Micros
  /** With check-quorum: when the last reply arrived. etcd counts a new member as active at first. */
  heardAt: Micros
  /** In `probe` mode: whether a message is awaiting its reply. */
  paused: boolean
  /** In `replicate` mode: the last index of each unacknowledged message with entries, in send order. */
  inFlight: number[]
  /** In `snapshot` mode: the snapshot being sent and the acknowledged offset. */
  snapshot: Snapshot | null
  snapshotOffset: number
}

/** The initial progress for a server whose log is unknown. A new leader probes from the end of its own log. */
export function probe(next: number, since: Micros = 0): Progress {
  return {
    mode: 'probe',
    next,
    match: 0,
    matchedIn: since,
    since,
    heardAt: since,
    paused: false,
    inFlight: [],
    snapshot: null,
    snapshotOffset: 0,
  }
}

function becomeProbe(progress: Progress, next: number): void {
  progress.mode = 'probe'
  progress.next = Math.max(next, progress.match + 1)
  progress.paused = false
  progress.inFlight = []
}

export function becomeReplicate(progress: Progress): void {
  progress.mode = 'replicate'
  progress.snapshot = null
  progress.next = progress.match + 1
  progress.paused = false
  progress.inFlight = []
}

export function becomeSnapshot(progress: Progress, snapshot: Snapshot): void {
  progress.mode = 'snapshot'
  progress.inFlight = []
  progress.snapshot = snapshot
  progress.snapshotOffset = 0
}

/** Whether the leader may send more entries without waiting for a reply. */
export function maySend(progress: Progress, window: number): boolean {
  if (progress.mode === 'replicate') return progress.inFlight.length < window
  return progress.mode === 'probe' && !progress.paused
}

/** Records that the entries up to `last`, if any, were sent. */
export function sent(progress: Progress, last: number): void {
  if (progress.mode === 'probe') progress.paused = true
  else if (last >= progress.next) {
    progress.next = last + 1
    progress.inFlight.push(last)
  }
}

/** Records that the logs match up to `index`. Returns whether `match` increased. */
export function acknowledge(progress: Progress, index: number, round: Micros): boolean {
  const advanced = index > progress.match
  if (advanced) {
    progress.match = index
    progress.matchedIn = round
  }
  if (progress.next <= index) progress.next = index + 1
  if (progress.mode === 'replicate') free(progress.inFlight, index)
  else if (progress.mode === 'probe' ? index >= progress.match : index >= (progress.snapshot?.index ?? 0)) {
    becomeReplicate(progress)
  }
  return advanced
}

/**
 * Handles a rejection of prevLogIndex `rejected`. Returns false if it is stale: it precedes the current probe, or the
 * index has already matched.
 */
export function reject(progress: Progress, rejected: number, next: number, run: Versioned): boolean {
  if (progress.mode === 'snapshot') return false
  if (since4.detectsLostEntries(run) && rejected <= progress.match) return false
  if (progress.mode === 'replicate') {
    if (rejected <= progress.match) return false
    becomeProbe(progress, progress.match + 1)
    return true
  }
  if (rejected !== progress.next - 1) return false
  becomeProbe(progress, Math.min(rejected, next))
  return true
}

export function copyProgress(of: ReadonlyMap<ProcessId, Progress>): Map<ProcessId, Progress> {
  const copy = new Map<ProcessId, Progress>()
  for (const [id, progress] of of) copy.set(id, { ...progress, inFlight: progress.inFlight.slice() })
  return copy
}

function free(inFlight: number[], index: number): void {
  while (inFlight.length > 0 && (inFlight[0] as number) <= index) inFlight.shift()
}
