import { lines, listing } from '../../../../kit/index.ts'

/* The pseudocode that traces no rules: state, notation and helpers. */

const NOTATION = lines(
  'ballot: counter.server, compared by counter and',
  '    then by server',
  '0: below all ballots; its counter is 0',
  'all: the n servers, including me',
  'quorum: more than n / 2 different servers',
  'save: write all disk variables in one piece,',
  '    and go on only when that is done',
  'refuse: reply Reject(b, promised), and return',
)

export const singleDecreeBlocks = listing`
  # On disk
  promised ← 0;  lastTried ← 0
  accepted ← none; later (ballot, value)

  # In memory, after each start
  phase ← idle;  seen ← 0;  the timer is off
  chosen ← none;  wanted ← none
  promises[], voters, value: set below

  # Notation
  ${NOTATION}
  The timer runs for a random pause if phase
      is idle, or else for a few round trips.

  # On a client’s request to propose w
  if chosen = none and wanted = none:
    wanted ← w;  begin()
  answer with chosen, as soon as it is set

  # On the timeout
  if phase = idle: begin(), and return
  repeat my last Prepare or Accept to each
      server that has not answered it
  restart the timer

  # decide(v)
  chosen ← v;  phase ← idle;  stop the timer
`

export const multiPaxosBlocks = listing`
  # On disk
  promised ← 0;  lastTried ← 0
  accepted[i] ← none, for each slot i ≥ 1

  # In memory, after each start
  phase ← idle;  seen ← 0;  restart the timer
  chosen[i] ← none, for each slot i ≥ 1
  executed ← 0;  data ← the initial state
  promises[], voters[], first, next: set below

  # Notation
  ${NOTATION}
  A server leads while phase = 2. Its timer is
      then short, and otherwise long and random.
  Prepare also carries first, and its Promise
      reports accepted[i] for each i ≥ first.
  Accept, Accepted and Chosen also carry a slot
      i. Their handlers use accepted[i],
      voters[i] and chosen[i].

  # On a client’s command c
  if phase ≠ 2: say “not the leader”, and return
  propose(next, c);  next ← next + 1

  # propose(i, v)
  voters[i] ← {}
  send Accept(lastTried, v) for slot i to all

  # decide(v), also on Chosen(v), for slot i
  chosen[i] ← v
  while chosen[executed + 1] ≠ none:
    executed ← executed + 1
    run chosen[executed] on data
    if phase = 2: answer its client, if any

  # On the timeout
  if phase ≠ 2:
    first ← executed + 1;  begin();  return
  send the others Heartbeat(lastTried, executed)
  for each slot i < next with chosen[i] = none:
    repeat its Accept
  restart the timer

  # On Heartbeat(b, e) from s
  if b < promised: refuse
  if e > executed: ask s to send Chosen for
      the slots from executed + 1 to e

  # After another server’s Prepare, Accept or Heartbeat
  if I did not refuse it:
    phase ← idle;  restart the timer
`

/** Follows `StorageProxy` and `PaxosState` of Cassandra, version 1 of its Paxos. */
export const transactionBlocks = listing`
  # On disk, for each key
  promised ← 0
  accepted ← (ballot: 0, value: empty)
  committed ← (ballot: 0, value: absent)

  # Notation
  empty: an update that changes nothing
  newest: with the highest ballot
  highest: the highest ballot on my disk for
      this key
  save: write to the disk in one piece, and
      go on only when that is done
  refuse: reply no(highest), and return
  ask(m): send m to all n replicas, including
      me, and wait for yes from more than n / 2.
      Only replies to this very message count.
  Each request has its own variables and timer.
      Other handlers run while it waits.

  # Coordinator: on a serial read, or a write of w
  b ← a ballot that only I can use, above all
      that I have used or heard of
  ask(Prepare(b))
  a ← the newest accepted in the replies
  c ← the newest committed in the replies
  if a.value ≠ empty and a.ballot > c.ballot:
    ask(Propose(b, a.value))
    ask(Commit(b, a.value));  start again
  send Commit(c) to each replica that promised
      with an older one, and wait for them all
  ask(Read);  row ← the newest in the replies
  if it is a read, or row fails its condition:
    ask(Propose(b, empty))
    answer with row.value, and return
  ask(Propose(b, w))
  ask(Commit(b, w));  answer “applied”

  # Coordinator: on a no, while ask waits
  if it asks for Propose(b, w), my own write:
    wait until more than n / 2 say yes, and go
        on; or until that is impossible
    unless all n replicas say no:
      answer “unknown”, and end the request
  pause for a random time, and start again

  # Coordinator: on the request’s timeout
  answer “unknown”, and end the request

  # Replica: on Prepare(b)
  if b ≤ highest: refuse
  promised ← b;  save
  reply yes(accepted, committed)

  # Replica: on Read
  reply yes(committed)

  # Replica: on Propose(b, v)
  if b < highest: refuse
  promised ← b;  accepted ← (b, v);  save
  reply yes

  # Replica: on Commit(b, v)
  if b > committed.ballot:
    committed ← (b, v);  save
  reply yes
`
