import { glossaryOf } from '../../../kit/index.ts'

/** The terms of Dynamo and similar stores that lessons use. */
export const glossary = glossaryOf({
  timeout: {
    says: 'How long a process waits for an answer before it gives up.',
    source: 'Kleppmann 2017, chapter 8',
  },
  hash: {
    forms: ['hashes', 'hashed'],
    says: 'A number computed from a key that looks random and is always the same for the same key.',
    source: 'Karger et al. 1997',
  },
  'consistent hashing': {
    says: 'A way to place keys so that one more server takes its share of them, and no key moves between two others.',
    source: 'Karger et al. 1997',
  },
  ring: {
    says: 'The range of the hash bent to a circle. Keys and servers have places on it.',
    source: 'Dynamo §4.2',
  },
  token: {
    forms: ['tokens', 'virtual node', 'virtual nodes'],
    says: 'A place of a server on the ring. A key belongs to the first token clockwise from it; a server has many.',
    source: 'Dynamo §4.2; Cassandra',
  },
  'preference list': {
    says: 'The servers that hold copies of a key: the first N different ones clockwise from it.',
    source: 'Dynamo §4.3',
  },
  replica: {
    forms: ['replicas'],
    says: 'A copy of the data on a server of its own, or the server that holds it.',
    source: 'Dynamo §4.3',
  },
  quorum: {
    forms: ['quorums'],
    says: 'This many replicas have to answer: R for a read, W for a write.',
    source: 'Dynamo §4.5; Gifford 1979',
  },
  coordinator: {
    forms: ['coordinates'],
    says: 'The server that a client asks. It turns to the replicas and puts their answers together.',
    source: 'Dynamo §4.5',
  },
  acknowledged: {
    forms: ['acknowledgement'],
    says: 'The client was told that W replicas have the write on disk.',
    source: 'Dynamo §4.5',
  },
  N: {
    says: 'This many servers hold a copy of each key.',
    source: 'Dynamo §4.3',
  },
  W: {
    says: 'A write is acknowledged when this many replicas have it on disk.',
    source: 'Dynamo §4.5',
  },
  R: {
    says: 'A read waits for the answers of this many replicas.',
    source: 'Dynamo §4.5',
  },
  'R + W > N': {
    says: 'Then the replicas that answer a read and those that took the last acknowledged write have one in common.',
    source: 'Gifford 1979; Dynamo §4.5',
  },
  'sloppy quorum': {
    says: 'If an owner cannot be reached, the next server on the ring counts in its place.',
    source: 'Dynamo §4.6',
  },
  'hinted handoff': {
    forms: ['hint', 'hints'],
    says: 'A stand-in for another server keeps the write with its name, and hands it over when that server is back.',
    source: 'Dynamo §4.6',
  },
  'read repair': {
    says: 'A replica that answered a read with something old is sent what is new.',
    source: 'Dynamo §5',
  },
  'anti-entropy': {
    says: 'Replicas compare what they hold in the background and exchange what differs.',
    source: 'Dynamo §4.7',
  },
  'Merkle tree': {
    forms: ['Merkle trees'],
    says: 'A tree of hashes. Two replicas compare roots, and go down only where they differ.',
    source: 'Dynamo §4.7',
  },
  siblings: {
    forms: ['sibling'],
    says: 'Versions of a key neither of which has seen the other. Both are kept until a client merges them.',
    source: 'Dynamo §4.4',
  },
  'last write wins': {
    says: 'Of two values, the one with the later timestamp stays. The other is dropped, even if its writer was told that it is saved.',
    source: 'Kleppmann 2017, chapter 5',
  },
  'eventual consistency': {
    forms: ['eventually consistent', 'eventually'],
    says: 'If writes stop, all replicas come to agree. Until then a read may return something old.',
    source: 'Vogels 2009',
  },
  linearizable: {
    forms: ['linearizability'],
    says: 'Each operation seems to happen at one instant between its call and its return, as on a single copy.',
    source: 'Herlihy and Wing 1990',
  },
  'distributed system': {
    forms: ['distributed systems'],
    says: 'Computers that work together by messages. They run concurrently, fail independently and share no clock.',
    source: 'Coulouris et al., Distributed Systems (2011), §1.1',
  },
  concurrently: {
    says: 'At the same time, without waiting for each other.',
    source: 'Coulouris et al., Distributed Systems (2011), §1.1',
  },
  redundancy: {
    says: 'Keeping more copies or machines than the work needs, so that one may fail.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 1',
  },
  failover: {
    says: 'Moving to another server when the one in use has failed.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 5',
  },
  'scale out': {
    forms: ['scaling out', 'horizontal scaling'],
    says: 'Handling more load with more machines.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 1',
  },
  'scale up': {
    forms: ['scaling up', 'vertical scaling'],
    says: 'Handling more load with a bigger machine.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 1',
  },
  'read replica': {
    forms: ['read replicas'],
    says: 'A server that copies the leader’s writes a little later, and answers reads.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 5',
  },
  'stale read': {
    forms: ['stale reads'],
    says: 'A read that returns an old value, although a newer one was already written.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 5',
  },
  shard: {
    forms: ['shards', 'sharding'],
    says: 'A part of the keys, stored on its own server.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 6',
  },
  'shard key': {
    says: 'The field that decides which shard holds a record.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 6',
  },
  'hot shard': {
    forms: ['hot spot'],
    says: 'A shard that gets far more than its share of the requests.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 6',
  },
  'scatter-gather': {
    says: 'Sending a query to every shard and merging the answers.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 6',
  },
  Chord: {
    says: 'A way to find a key’s node on a ring in about log n hops, in which each node knows only a few others.',
    source: 'Stoica et al. 2003',
  },
  successor: {
    forms: ['successors'],
    says: 'The next node clockwise. A key belongs to the first node at or after its id.',
    source: 'Chord §IV-B',
  },
  predecessor: {
    says: 'The node before this one on the ring.',
    source: 'Chord §IV-E',
  },
  'finger table': {
    forms: ['finger', 'fingers'],
    says: 'A node’s shortcuts: the first node at or after its own id plus 1, 2, 4, 8 and so on.',
    source: 'Chord §IV-D',
  },
  stabilisation: {
    forms: ['stabilise', 'stabilises'],
    says: 'A node asks its successor who comes before it, adopts that node if it is closer, and notifies its successor.',
    source: 'Chord §IV-E',
  },
  'successor list': {
    says: 'The next few nodes clockwise. The first that answers replaces a failed successor.',
    source: 'Chord §IV-E',
  },
  ABD: {
    forms: ['ABD algorithm', 'quorum register'],
    says: 'An algorithm that keeps one value linearizable on majorities of servers. A read writes the newest value back to a majority before it returns.',
    source: 'Attiya, Bar-Noy and Dolev 1995',
  },
  tombstone: {
    forms: ['tombstones'],
    says: 'A marker that records a deletion, and has a version like any value.',
    source: 'Cassandra; Riak KV',
  },
})
