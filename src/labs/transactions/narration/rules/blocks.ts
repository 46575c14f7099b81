import { listing } from '../../../../kit/index.ts'

/* The pseudocode that traces no rules: two-phase commit's state and helpers, and all of the other algorithms. */

export const twoPhaseBlocks = listing`
  # Notation
  Each transaction has its own variables and
      timers, and its messages carry its id.
  all: all its participants, known from its id
  save: write to the disk in one piece, and
      go on only when that is done
  A timer fires once. A message that fits no
      heading is ignored.

  # Coordinator: state
  on disk: log ← empty
  in memory: phase ← none;  heard ← nobody;
      next ← none

  # Coordinator: to begin, once for each id
  phase ← working;  next ← the first participant
  send next Do(its part)

  # Coordinator: at regular intervals, while it is up
  if phase = working: send next Do(its part)
  if phase = committing: send all Commit

  # Coordinator: abort()
  phase ← none;  send all Abort

  # Participant: state
  on disk: its data;  log ← empty
  in memory: work ← none;  changes;  locks

  # Participant: after a restart
  if log = prepared:
    load changes, and take the locks again,
        before any new work begins
    start the doubt timer

  # Participant: on Do(part)
  if log = prepared: return
  if log ≠ empty: reply Done(not ok);  return
  if work = done: reply Done(ok)
  if work = none:
    work ← running;  begin to take locks and
        compute changes, while handlers run

  # Participant: when the work ends
  if it has failed: finish(aborted)
  else: work ← done;  start the idle timer
  send the coordinator Done(ok if work = done)

  # Participant: finish(outcome)
  if log is committed or aborted: return
  save log ← outcome, and if it is committed,
      the changes to the data
  stop the work and the timers;  work ← none
  release the locks
`

export const sagaBlocks = listing`
  # Notation
  A saga has steps 1 … k, each at one service.
  Each saga has its own variables and timer.
  Its messages carry its id.
  key: the saga’s id and the step’s number
  save: write to the disk in one piece, and
      go on only when that is done

  # Orchestrator: state
  on disk: step;  course: forward, back or ended
  in memory: tries

  # Orchestrator: go(c, i)
  if i = 0 or i = k + 1:
    save course ← ended;  stop the timer
  else:
    save course ← c and step ← i
    tries ← 0;  ask()

  # Orchestrator: ask()
  send the step’s service Do(step) if
      course = forward, and else Undo(step)
  restart the timer

  # Orchestrator: to begin, once for each id
  go(forward, 1)

  # Orchestrator: after a restart
  if course is forward or back: go(course, step)

  # Orchestrator: on Answer(i, a)
  if i ≠ step: return
  if course = forward:
    if a = done: go(forward, i + 1)
    if a = refused: go(back, i − 1)
  else if course = back and a = undone:
    go(back, i − 1)

  # Orchestrator: when the timer fires
  tries ← tries + 1
  if course = forward, step < k and
      tries ≥ limit: go(back, step)
  else: ask()

  # Service: state
  on disk: its data;  answer[key] ← none

  # Service: on Do(i)
  in one local transaction:
    if answer[key] = none:
      do step i, or refuse it without effect
      answer[key] ← done or refused
  reply Answer(i, answer[key])

  # Service: on Undo(i)
  in one local transaction:
    if answer[key] = done: compensate step i
    answer[key] ← undone
  reply Answer(i, undone)

  # Service: if a step must notify another
  in the step’s transaction:
    add the message, with a key, to the outbox
  at regular intervals: send all in the outbox
  when one is confirmed: delete it
`

export const snapshotBlocks = listing`
  # State
  commits ← 0
  each row: its versions, each with its writer
  each transaction: its level, its snapshot,
      and after its commit, its number

  # Before each statement
  if it is my first, or at read committed:
    snapshot ← commits

  # read(row)
  return my own version, or else the newest
      whose writer’s number ≤ snapshot

  # write(row, value)
  wait for the row’s lock; on a deadlock, abort
  from repeatable read up:
    if a version’s number > snapshot: abort
  add my version

  # To end
  commit: commits ← commits + 1
    my number ← commits
  abort: discard my versions
  in both cases, release my locks

  # At serializable, also
  note A → B if A’s snapshot misses a write of
      B to something that A reads
  if A → B → C, and C commits first (A may be
      C): abort B, or A if B has committed
`

export const lockingBlocks = listing`
  # State
  each row: its value, and who holds which lock
  each transaction: its level, the conditions
      that it has locked, and the old values of
      the rows that it has written

  # lock(row, mode)
  while another holds a lock on row, and its
      mode or mine is exclusive: waitFor(it)
  take the lock

  # waitFor(other)
  if other waits for me, even through others:
    abort
  else: wait until it releases that lock

  # read(row)
  from read committed up: lock(row, shared)
  result ← the row’s value
  at read committed: release the shared lock

  # search(condition)
  at serializable: lock the condition
  read each row, and return those that match
  keep no new lock on those that do not match

  # write(row, value), also to insert or delete
  lock(row, exclusive)
  while value matches a condition that another
      has locked: waitFor(it)
  keep the old value, and set the new one

  # To end
  commit: save my writes to the disk
  abort: restore the old values
  in both cases, release all my locks
`
