import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'

export const algorithms: readonly Algorithm<Gossip>[] = [
  {
    id: 'rumours',
    title: 'Gossip (rumour spreading)',
    keywords: ['epidemic', 'fan-out', 'anti-entropy', 'dissemination'],
    applies: ({ rumourMode }) => rumourMode === 'memberlist',
    scenario: 'intro',
    lessons: ['spreading'],
    rules: ['round.gossip', 'rumour.'],
    isExact: true,
    blocks: listing`
      # In memory, after each start
      known ← {};  queue ← {}
      f ← the fan-out, such as 3
      limit ← 4 × ⌈log₁₀(n + 1)⌉ copies

      # gossip(x) and take()
      gossip(x): add x to queue;  sent[x] ← 0
      take():
        items ← as much of queue as fits in a
            packet, the least sent first
        for each x in items:
          sent[x] ← sent[x] + 1
          if sent[x] = limit: remove x from queue
        return items

      # Anti-entropy, if it is on
      at long intervals:
        send PushPull to a random other member
      on PushPull from s:
        if it is not a reply: reply with PushPull
        send Gossip(known) to s

      # On Gossip(items)
      for each r in items: act as on a rumour r
    `,
    assumes: {
      faults:
        'Crash-recovery: a server may crash, and restart with an empty memory. None lies. Each knows the other members.',
      network:
        'Asynchronous, with fair-loss links between all servers. Probabilistic delivery and its count of rounds assume more: nothing fails, and each message arrives within its round.',
      clocks: 'Only a timer for the rounds. The clocks need not agree.',
    },
    guarantees:
      'Safety (integrity): a server learns only rumours that some server was given, and each only once until it restarts. Progress (probabilistic delivery): with high probability, a rumour reaches nearly all n servers in O(log n) rounds, but a few may miss it. With anti-entropy (eventual delivery): if one server that knows it stays up, then with probability 1 all that stay up learn it.',
    checks: ['Bounded retelling'],
    why: [
      {
        claim: 'If a share $x$ of the servers knows, a round misses each other one with probability about $e^{−fx}$.',
        argument: [
          'Fix a server that does not know. Each of the $xn$ servers that know picks $f$ of its $n − 1$ partners, and so misses this server with the probability $1 − f/(n − 1)$. For large $n$, that is close to $e^{−f/n}$. They pick independently, so we multiply $xn$ such factors, and get about $e^{−fx}$.',
          'So the expected share that does not know goes from $1 − x$ to $(1 − x)e^{−fx}$. The next two steps treat this expected share as the real one, and assume that no server stops calling.',
        ],
        needs: [],
      },
      {
        claim: 'The start: while few know, each round multiplies them by about $1 + f$.',
        argument: [
          'For small $x$, $e^{−fx}$ is close to $1 − fx$. The share that knows then grows from $x$ to about $x + fx$, because hardly any call is wasted. It starts at $1/n$, so it takes about ln $(n/10)$ / ln $(1 + f)$ rounds to reach a tenth, which is ln $n$ / ln $(1 + f)$ less a constant. No run can grow faster, because each call tells at most one server.',
        ],
        restsOn: [1],
        needs: [],
      },
      {
        claim: 'The end: when most know, each round divides the rest by about $e^f$.',
        argument: [
          'For $x$ near 1, step 1 gives the probability $e^{−f}$, however few servers are left. After $r$ such rounds, at most about $ne^{−fr}$ are left. That falls below one server after (ln $n$) / $f$ rounds.',
        ],
        restsOn: [1],
        needs: [],
      },
      {
        claim: 'All know after about ln $n$ / ln $(1 + f)$ + (ln $n$) / $f$ rounds.',
        argument: [
          'Between the two phases, $x$ climbs from a tenth to nine tenths. The formula of step 1 does not contain $n$, so that takes the same few rounds in any cluster. We add the two phases, and leave this constant out.',
          'For $f = 1$, the sum is log₂ $n$ + ln $n$. Pittel proved that the random process itself stays within a constant of this, with a probability as near to 1 as we like.',
        ],
        restsOn: [2, 3],
        needs: [],
      },
    ],
    source:
      'Demers and others, Epidemic Algorithms for Replicated Database Maintenance (1987), §1.3 and §1.4; Pittel, On Spreading a Rumor (1987)',
    breaks: [{ text: 'Servers never stop retelling', mistake: 'noRetransmitLimit' }],
  },
  {
    id: 'push-and-pull',
    title: 'Push and pull (rumour mongering)',
    keywords: ['push', 'pull', 'push-pull'],
    applies: ({ rumourMode }) => rumourMode !== 'memberlist',
    scenario: 'rumours-of-1987',
    lessons: ['push-and-pull'],
    rules: ['round.push', 'round.pull', 'rumour.'],
    blocks: listing`
      # The rumours that I still pass on
      gossip(r): add r to hot
      a receiver replies whether it knew r
      with push alone: remove r from hot after
          k receivers that knew it
      with pull: remove it after k rounds in
          which all receivers knew it; a receiver
          that did not restarts the count
    `,
    assumes: {
      faults:
        'Crash-recovery: a server may crash, and restart with an empty memory. None lies. Each knows the other members.',
      network:
        'Asynchronous, with fair-loss links between all servers. Probabilistic delivery assumes more: nothing fails, and a call and its reply arrive within their round.',
      clocks: 'Only a timer for the rounds. The clocks need not agree.',
    },
    guarantees:
      'Safety (integrity): a server learns only rumours that some server was given. Progress (probabilistic delivery): with high probability, a rumour reaches most of n servers in O(log n) rounds. Servers lose interest, so some may miss it, and more so with a small k.',
    checks: [],
    why: 'While few servers know, nearly every message finds a new one, so their number multiplies in each round. Near the end most pushes are wasted, and the share that does not know shrinks only by a constant factor. With pull, a server stays ignorant only if it asks another ignorant one, so that share is squared in each round while the others keep answering.',
    source: 'Demers and others, Epidemic Algorithms for Replicated Database Maintenance (1987), §1.3 and §1.4',
  },
  {
    id: 'swim',
    title: 'SWIM',
    keywords: ['failure detection', 'failure detector', 'membership', 'memberlist', 'suspicion'],
    applies: ({ detector }) => detector === 'swim',
    scenario: 'intro-detection',
    lessons: ['swim'],
    rules: ['probe.', 'ping.', 'alive.', 'suspect.', 'timeout.', 'dead.', 'self.', 'round.gossip'],
    isExact: true,
    blocks: listing`
      # In memory, after each start
      queue ← {};  row[me] ← alive #1
      if I start with the cluster (no restart):
        for each member m: row[m] ← alive #1
      else:
        gossip(“me is alive #1”)
        until a seed replies, at intervals:
          send PushPull(row) to each seed
      order ← the other members, shuffled
          (a new member gets a random place)

      # Spreading news
      gossip, take and f: as for rumours, but in
          queue, news about m replaces that about m
      Ping, IndirectPing and Ack carry take() too
      after a message’s handler: act on each news
          that it carries from take()
      at long intervals: send PushPull(row) to a
          random other alive member
      on PushPull(theirs) from s:
        if it is not a reply: reply PushPull(row)
        for each row of theirs: act as on that
            news, but read “dead” as “suspect”,
            and “left” as m’s own “m is dead”
      to leave: gossip(“me is dead #i”) with my
          incarnation i, refute no more,
          and stop when the queue is empty
    `,
    assumes: {
      faults: 'Crash-recovery: a server may crash, and restart with an empty memory. None lies.',
      network:
        'Asynchronous, with fair-loss links. False alarms are rare only if most round trips fit within the period. Completeness assumes that a dead row is kept until no older news of that member is left.',
      clocks: 'Local timers that run at about the same rate.',
    },
    guarantees:
      'Safety: only a server itself raises its incarnation, and while a server keeps a row, the incarnation in it never falls. Progress (strong completeness): if a server stays down, every server that keeps running comes to list it as dead or left, or not at all. Accuracy is not promised: a slow or cut-off server can be declared dead.',
    checks: [
      'Strong completeness',
      'Probed within 2n − 1 probes',
      'Suspicion only after asking others',
      'The accused refutes',
      'Own incarnation',
      'Incarnations never go back',
    ],
    why: 'Each server probes all members in a shuffled order, so it reaches a crashed one within two passes. That one never acks, and never refutes. A healthy server is suspected only if the direct ping and all helpers fail. If it hears in time, it refutes: only it raises its incarnation number, and a higher one beats the suspicion.',
    source: 'Das, Gupta and Motivala, SWIM (2002), §3.1, §4.2 and §4.3',
    breaks: [
      { text: 'A stalled server declares healthy ones dead', scenario: 'stalled-server-swim' },
      { text: 'Round trips take longer than the period', scenario: 'oceans-with-lan-preset' },
      { text: 'An accused server does not refute', scenario: 'no-refutation', mistake: 'noRefutation' },
      { text: 'Incarnation numbers are ignored', scenario: 'old-news-believed', mistake: 'believeOldNews' },
    ],
  },
  {
    id: 'heartbeats',
    title: 'Heartbeats',
    keywords: ['heartbeat failure detector', 'timeout'],
    applies: ({ detector }) => detector !== 'swim' && detector !== 'gossip',
    scenario: 'heartbeats',
    lessons: ['failure-detection'],
    rules: ['heartbeat.'],
    assumes: {
      faults: 'Servers may crash. Each server needs a watcher that is still running.',
      network: 'For accuracy, no heartbeat is lost and delays have a known bound.',
      clocks: 'Local timers that run at about the same rate.',
    },
    guarantees:
      'A running watcher detects each watched server that stays down (completeness). It accuses no healthy server (accuracy) only if its timeout exceeds the period plus the variation of the delay.',
    checks: [],
    why: 'A crashed server sends nothing, so the timer runs out. A healthy server’s heartbeats arrive at most one period apart, plus the difference between the longest and the shortest delay. Without a bound on delays, a slow server looks exactly like a crashed one, and no timeout is safe.',
    source:
      'Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems (1996), for the two properties',
    breaks: [{ text: 'A server crashes together with its only watcher', scenario: 'who-watches-whom' }],
  },
  {
    id: 'heartbeat-tables',
    title: 'Gossiped heartbeat tables',
    keywords: ['gossip-style failure detection', 'heartbeat counters'],
    applies: ({ detector }) => detector === 'gossip',
    scenario: 'gossiped-heartbeats',
    rules: ['counters.'],
    assumes: {
      faults: 'Servers may crash, and then stay down. None lies.',
      network: 'Most messages arrive within one period.',
      clocks: 'Local timers that run at about the same rate. No server reads another’s clock.',
    },
    guarantees:
      'With a long enough cleanup time, all drop a crashed server for good. A false alarm is unlikely if the failure time is well above the time for gossip to reach everyone.',
    checks: [],
    why: 'Only its owner raises a counter, so a crashed server’s counter stops. Its last value spreads, and then every row for it grows old. A healthy server’s newer counters reach all others in about log n periods. A failed row is kept for the cleanup time, so that an old copy of it does not look like a new member.',
    source: 'van Renesse, Minsky and Hayden, A Gossip-Style Failure Detection Service (1998), §2',
  },
]
