import { glossaryOf } from '../../../kit/index.ts'

const PAPER = 'Hunt, Konar, Junqueira & Reed 2010'
const ZAB = 'Junqueira, Reed & Serafini 2011'
const GUIDE = 'ZooKeeper Programmer’s Guide'

export const glossary = glossaryOf({
  ensemble: {
    says: 'The servers of one ZooKeeper service. Each holds a copy of the whole tree.',
    source: GUIDE,
  },
  znode: {
    forms: ['znodes'],
    says: 'A node of ZooKeeper’s tree. It has a path, up to 1 MB of data, and children.',
    source: `${PAPER}, §2.1`,
  },
  ephemeral: {
    says: 'An ephemeral znode is deleted when the session that created it ends.',
    source: `${PAPER}, §2.1`,
  },
  sequential: {
    says: 'The server appends a growing number to the name of a sequential znode.',
    source: `${PAPER}, §2.1`,
  },
  session: {
    forms: ['sessions'],
    says: 'A client’s lease with the ensemble. Heartbeats renew it, and it survives a move to another server.',
    source: `${PAPER}, §4.4`,
  },
  watch: {
    forms: ['watches'],
    says: 'A request to be told once when a znode changes. The event does not carry the new data.',
    source: `${PAPER}, §2.1`,
  },
  sync: {
    says: 'A request that waits until the client’s server has caught up with its leader.',
    source: `${PAPER}, §4.4`,
  },
  'stale read': {
    says: 'A read that returns older data than a write that was already confirmed.',
    source: `${PAPER}, §4.4`,
  },
  ACL: {
    forms: ['ACLs'],
    says: 'An access control list: who may read, write, create, delete or administer. Children do not inherit it.',
    source: GUIDE,
  },
  Zab: {
    says: 'ZooKeeper Atomic Broadcast: the protocol by which a leader puts all writes in one order.',
    source: ZAB,
  },
  zxid: {
    forms: ['zxids'],
    says: 'A transaction’s id: the leader’s epoch and a counter. It gives the order of all writes.',
    source: ZAB,
  },
  epoch: {
    forms: ['epochs'],
    says: 'The number of a leader’s period in office, like a term in Raft.',
    source: ZAB,
  },
  quorum: { says: 'A majority of the voting servers. Any two quorums share a server.', source: ZAB },
  observer: {
    forms: ['observers'],
    says: 'A server that copies the tree and serves clients, but does not vote.',
    source: 'ZooKeeper Observers Guide',
  },
  'herd effect': {
    says: 'One change wakes all waiting clients, although only one of them can proceed.',
    source: `${PAPER}, §2.4`,
  },
  'fencing token': {
    forms: ['fencing', 'fencing tokens'],
    says: 'A number that grows with each holder of a lock. The protected resource refuses lower ones.',
    source: 'Kleppmann 2016, How to do distributed locking',
  },
  KRaft: {
    says: 'Kafka’s own Raft log for its metadata. It replaced ZooKeeper, which Kafka 4.0 no longer supports.',
    source: 'KIP-500',
  },
})
