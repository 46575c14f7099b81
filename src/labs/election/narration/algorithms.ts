import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Election } from '../types.ts'

export const algorithms: readonly Algorithm<Election>[] = [
  {
    id: 'ring',
    title: 'Ring election (Chang–Roberts)',
    keywords: ['Chang and Roberts', 'ring election'],
    applies: ({ algorithm }) => algorithm === 'ring',
    scenario: 'intro',
    lessons: ['ring'],
    assumes: {
      faults: 'No server fails during the election. Each has a unique id.',
      network: 'Each server can send to the next one in the ring. No message is lost.',
      clocks: 'None.',
    },
    guarantees:
      'The server with the highest id is elected, and all learn of it. With one starter, that takes 2n to 3n − 1 messages.',
    checks: ['One Leader'],
    why: 'A server leads only if its id has gone all the way round. Every other id must pass the server with the highest id, which never forwards a lower one. Nobody stops the highest id, so it alone returns.',
    source:
      'Chang and Roberts (1979); Coulouris and others, Distributed Systems: Concepts and Design, 5th edition, §15.3',
    breaks: [
      { text: 'A server is down', scenario: 'broken-ring' },
      { text: 'Servers forward lower ids too', scenario: 'forward-every-id', mistake: 'forwardEveryId' },
    ],
  },
  {
    id: 'bully',
    title: 'Bully election',
    keywords: ['bully algorithm', 'Garcia-Molina'],
    applies: ({ algorithm }) => algorithm === 'bully',
    scenario: 'intro-bully',
    lessons: ['bully'],
    assumes: {
      faults: 'Servers may crash, even during an election. Each knows all ids.',
      network: 'No message is lost, and every answer comes within a known time. There are no partitions.',
      clocks: 'Timeouts are reliable: a silent server has crashed.',
    },
    guarantees:
      'The running server with the highest id becomes the only leader. When a higher server returns, two may lead until its announcement arrives. An election can take over n² messages.',
    checks: ['One Leader'],
    why: 'A server leads only if no higher one answers in time. By assumption, a running server always does. So only the highest running server can win. If it crashes before it announces itself, the others time out and start again.',
    source:
      'Garcia-Molina, Elections in a Distributed Computing System (1982); Coulouris and others, Distributed Systems: Concepts and Design, 5th edition, §15.3',
    breaks: [
      { text: 'A partition makes running servers look dead', scenario: 'two-leaders' },
      { text: 'A server asks only the next higher one', scenario: 'ask-only-the-next', mistake: 'askNextOnly' },
    ],
  },
  {
    id: 'central-lock',
    title: 'Central lock',
    keywords: ['central server mutual exclusion', 'lock manager'],
    applies: ({ algorithm }) => algorithm === 'central',
    scenario: 'the-manager-goes-on',
    lessons: ['central-lock'],
    assumes: {
      faults: 'The manager stays up, and so does every server that has asked for the lock. A holder leaves in the end.',
      network: 'Every message arrives exactly once, after any delay.',
      clocks: 'None.',
    },
    guarantees:
      'At most one server holds the lock, and every request is granted in the end. One entry and exit take 3 messages.',
    checks: ['One at a Time', 'Everyone Is Served'],
    why: 'Only the manager grants the lock, and it grants again only after the holder’s release. It serves its queue in order of arrival, so each release moves every waiting server one place forward.',
    source: 'Coulouris and others, Distributed Systems: Concepts and Design, 5th edition, §15.2',
  },
  {
    id: 'token-ring',
    title: 'Token ring lock',
    keywords: ['token ring mutual exclusion'],
    applies: ({ algorithm }) => algorithm === 'token',
    scenario: 'the-token-is-lost',
    lessons: ['three-locks'],
    assumes: {
      faults: 'No server fails. A holder leaves in the end.',
      network: 'Every message arrives exactly once, after any delay.',
      clocks: 'None.',
    },
    guarantees:
      'At most one server holds the lock, and a waiting server gets it within one lap. Requests are served in the ring’s order, not in the order of asking.',
    checks: ['One at a Time', 'Everyone Is Served'],
    why: 'There is exactly one token, and only its holder may enter. A holder enters at most once and then passes it on, so the token reaches everybody.',
    source: 'Coulouris and others, Distributed Systems: Concepts and Design, 5th edition, §15.2',
    breaks: [
      { text: 'A crash loses the token', scenario: 'the-token-is-lost' },
      { text: 'A timeout makes a second token', scenario: 'a-second-token', mistake: 'newToken' },
    ],
  },
  {
    id: 'ricart-agrawala',
    title: 'Ricart–Agrawala lock',
    keywords: ['mutual exclusion', 'Ricart and Agrawala'],
    applies: ({ algorithm }) => algorithm === 'ricartAgrawala',
    scenario: 'intro-mutex',
    lessons: ['mutual-exclusion'],
    blocks: listing`
      # Entering and leaving
      to enter: clock += 1; send Request(clock, id) to all others
      enter when all have replied
      on leaving: send the deferred replies
    `,
    assumes: {
      faults: 'No server fails. A holder leaves in the end.',
      network: 'Every message arrives exactly once, after any delay and in any order.',
      clocks: 'Only Lamport clocks.',
    },
    guarantees:
      'At most one server is in the critical section, and every request is served in the end. One entry takes 2(n − 1) messages.',
    checks: ['One at a Time', 'Everyone Is Served'],
    why: 'To be inside together, two servers would each need the other’s reply. But both order their requests in the same way, by (timestamp, id), and the earlier one defers its reply. A server that asks after it has replied gets a later timestamp. The earliest waiting request is deferred only by a server that is inside, so there is no deadlock.',
    source: 'Ricart and Agrawala, An optimal algorithm for mutual exclusion in computer networks (1981)',
    breaks: [
      { text: 'One server crashes', scenario: 'one-crash-stops-all' },
      { text: 'Equal timestamps have no tie-break', scenario: 'no-tie-break', mistake: 'noTieBreak' },
      { text: 'Clocks ignore received timestamps', scenario: 'ignore-timestamps', mistake: 'ignoreTimestamps' },
    ],
  },
]
