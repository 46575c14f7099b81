import { listing } from '../../../../kit/index.ts'

/* The pseudocode of replication that traces no rules: state, notation and helpers. It covers one partition. */

export const replicationBlocks = listing`
  # Notation
  replicas: the partition’s brokers, in order
  m: min.insync.replicas, from 1 to |replicas|
  P: the controller’s state, or a broker’s copy
  I lead: P ≠ none, and P.leader = me
  I follow: P ≠ none, and another broker leads
  end: the length of my log, indexed from 0
  lastEpoch: my last record’s epoch, or −1
  upTo(e): the number of my records whose
      epoch is at most e
  has[me]: always end
  raise x to y: x ← max(x, y)
  refuse: reply with an error, and return
  Every reply repeats the fields of its request.
  A consumer fetches like a follower, but
      without an incarnation. It asks brokers
      for P, and keeps the newest.

  # Producer: to send a value
  n ← a request number that I have never used
  id ← none, or if I am idempotent:
      (my producer id, my next sequence number)
  repeat:
    ask a random broker for its P.leader
    if I learn of none in time: try again
    send that leader Produce(n, id, value, acks)
    if acks = 0: return
    wait for a reply with n, or for a timeout
  until the reply is ok

  # Broker: on disk
  log ← no records; each is (epoch, id, value).
      A crash may take any number off its end.
  incarnation ← 0;  clean ← none. Both are
      always flushed at once.

  # Broker: after each start
  incarnation ← incarnation + 1
  wasClean ← clean;  clean ← none
  P ← none;  highWatermark ← 0
  waiting ← {};  proposed ← {}

  # Broker: to shut down cleanly, if P ≠ none
  flush log;  clean ← incarnation;  stop

  # Broker: regularly
  if P = none: send the controller
      Register(incarnation, wasClean)
  else: send it Heartbeat(incarnation)
  if I follow: fetch()
  if I lead:
    if proposed ≠ {}: propose(proposed)
    else: shrink()

  # Broker: on PartitionState(Q)
  if Q.incarnation[me] ≠ incarnation: return
  if P ≠ none and Q.version ≤ P.version: return
  if P = none or Q.epoch > P.epoch:
    send each write in waiting an error
    waiting ← {};  epochStart ← end
    for each other broker s:
      has[s] ← −1;  goal[s] ← end
      caughtUp[s] ← now
  P ← Q;  proposed ← {}
  if I lead: commit()
  if I follow: fetch()

  # Follower: fetch()
  send P.leader Fetch(epoch: P.epoch,
      offset: end, last: lastEpoch,
      inc: incarnation)

  # Follower: ignore a reply to Fetch
  if it is an error, or I do not follow
  if its (epoch, offset, last) is not
      (P.epoch, end, lastEpoch)

  # Leader: propose(isr)
  proposed ← isr
  send the controller
      AlterPartition(P.version, isr)

  # Leader: after every handler
  for each (write, i) in waiting:
    if i < highWatermark:
      remove it, and reply ok(i) to write

  # Controller: on disk
  P.version ← 1;  P.epoch ← 0
  P.leader ← the first of replicas
  P.isr ← replicas;  P.elr ← {}
  P.lastLeader ← none;  P.fenced ← {}
  for each broker b: P.incarnation[b] ← 1

  # Controller: in memory, after each start
  for each broker b: heard[b] ← now

  # Controller: on Heartbeat(inc) from b
  if inc ≠ P.incarnation[b]: return
  heard[b] ← now
  if b is in P.fenced:
    remove b from P.fenced;  update(P.isr)
  send b PartitionState(P)

  # Controller: update(isr)
  P.elr ← (P.isr ∪ P.elr) − isr
  P.isr ← isr;  next ← elect()
  if next ≠ P.leader:
    if next = none: P.lastLeader ← P.leader
    else if next is not in P.isr:
      if next is not in P.elr: P.elr ← {}
      P.isr ← {next};  remove next from P.elr
    P.leader ← next;  P.epoch ← P.epoch + 1
  if |P.isr| ≥ m: P.elr ← {}
  P.version ← P.version + 1
  write P to the disk, and wait
  send every broker PartitionState(P)
`
