import { listing } from '../../../../kit/index.ts'

/* The pseudocode that traces no rules: state, notation and helpers. */

export const raftBlocks = listing`
  # On disk
  currentTerm ← 0;  votedFor ← none
  log ← no entries; each is (term, command)

  # In memory, after each start
  role ← follower;  restart the election timer
  commitIndex ← 0;  lastApplied ← 0
  data ← the state machine’s initial state
  votes, nextIndex[], matchIndex[]: set below

  # Notation
  n: the number of servers, including me
  lastIndex: the length of log, indexed from 1
  lastTerm: log[lastIndex].term; log[0].term = 0
  term: the sender’s currentTerm, which every
      request and reply between servers carries
  save: write any changes to the disk, and wait
  refuse: reply no, and return
  Each restart of the election timer draws a
      new random timeout.

  # replicate(s)
  p ← nextIndex[s] − 1
  send s AppendEntries(prevLogIndex: p,
      prevLogTerm: log[p].term,
      entries: log[p + 1 … lastIndex],
      leaderCommit: commitIndex)

  # apply()
  while lastApplied < commitIndex:
    lastApplied ← lastApplied + 1
    e ← log[lastApplied]
    result ← run e.command on data
    if role = leader and e.term = currentTerm:
      if e has a client: send it result
`

export const readBlocks = listing`
  # In memory, on becoming leader
  round ← 0
  for each other server s: confirmed[s] ← 0

  # Notation
  Every AppendEntries carries round, and its
      reply repeats that number, or 0 if it
      refuses an older term.
  Each read has its own readIndex and r. Other
      handlers run while it waits.
  A leader that steps down drops its reads.
  A follower has the leader do all steps but
      the last, and send it readIndex.

  # On a reply of my term from s, yes or no
  confirmed[s] ← max(confirmed[s], its round)

  # Leases
  T: the shortest election timeout
  ρ: no clock runs over ρ times as fast as mine
  Each heartbeat begins a new round. I hold a
      lease for T / ρ from the start of a round
      that a majority has confirmed.
  A leader ignores RequestVote. For T after it
      starts or hears a leader, any other server
      ignores it too, and does not campaign.
`
