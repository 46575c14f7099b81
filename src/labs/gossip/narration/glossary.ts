import { glossaryOf } from '../../../kit/index.ts'

/** The words of SWIM, memberlist and Lifeguard, as lessons use them. */
export const glossary = glossaryOf({
  probe: {
    forms: ['probes', 'probed'],
    says: 'One check of another server: a ping, and, without an answer in time, pings through others.',
    source: 'SWIM §3.1',
  },
  'indirect probe': {
    forms: ['indirect probes', 'ping-req'],
    says: 'A ping that a third server sends on one’s behalf, so that one bad link accuses nobody.',
    source: 'SWIM §3.1',
  },
  suspicion: {
    forms: ['suspect', 'suspects', 'suspected', 'suspicions'],
    says: 'A server that did not answer is still a member, and has some time to say that it is alive.',
    source: 'SWIM §4.2',
  },
  incarnation: {
    forms: ['incarnations'],
    says: 'A number that a server alone may raise for itself. News of a higher incarnation beats news of a lower one.',
    source: 'SWIM §4.2',
  },
  refute: {
    forms: ['refutes', 'refutation', 'refuted'],
    says: 'To answer an accusation: alive, in a higher incarnation.',
    source: 'SWIM §4.2',
  },
  rumour: {
    forms: ['rumours'],
    says: 'News that servers tell each other in passing, a bounded number of times each.',
    source: 'SWIM §4.1; Demers et al. 1987',
  },
  gossip: {
    says: 'To tell news to a few servers drawn at random. It reaches all in a number of rounds that grows with the logarithm.',
    source: 'Demers et al. 1987',
  },
  'push/pull': {
    says: 'Two servers exchange all that they believe, over a reliable channel.',
    source: 'memberlist, PushPullInterval',
  },
  'false positive': {
    forms: ['false positives'],
    says: 'A live server that is declared dead.',
    source: 'SWIM §5; Lifeguard §V',
  },
  'failure detector': {
    says: 'What tells a server which of the others are down. Over a network without bounds on delay, it can only guess.',
    source: 'Chandra and Toueg 1996',
  },
  heartbeat: {
    forms: ['heartbeats'],
    says: 'A message that a server sends at fixed intervals, only to show that it is alive.',
    source: 'SWIM §2',
  },
  'cleanup time': {
    says: 'How long a failed row stays in a heartbeat table, so that old gossip cannot add its member again.',
    source: 'van Renesse, Minsky and Hayden 1998',
  },
  completeness: {
    forms: ['complete'],
    says: 'Every crash is noticed in the end: by some running server (weak), or by all of them (strong).',
    source: 'Chandra and Toueg 1996',
  },
  accuracy: {
    forms: ['accurate'],
    says: 'No running server is taken for crashed.',
    source: 'Chandra and Toueg 1996',
  },
  round: {
    forms: ['rounds'],
    says: 'The time in which each server gossips once.',
    source: 'Demers et al. 1987 (a cycle)',
  },
  timeout: {
    says: 'How long a server waits for a message before it acts on the silence.',
    source: 'SWIM §3.1',
  },
  'fan-out': {
    says: 'The number of others that a server tells in each round.',
    source: 'memberlist, GossipNodes',
  },
  'anti-entropy': {
    says: 'Two servers regularly exchange all that they know, which repairs whatever a rumour has missed.',
    source: 'Demers et al. 1987 §1.3',
  },
  Lifeguard: {
    says: 'Three changes to SWIM by which a server doubts itself before it accuses others.',
    source: 'Dadgar, Phillips and Currey 2018',
  },
  'local health': {
    says: 'A score of how ill a server seems to itself; the worse, the longer it waits before it accuses.',
    source: 'Lifeguard §IV-A',
  },
})
