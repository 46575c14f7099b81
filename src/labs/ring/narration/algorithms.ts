import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { consistencyAlgorithms } from './consistency.ts'
import { quorumProof } from './quorum-proof.ts'

export const algorithms: readonly Algorithm<Ring>[] = [
  {
    id: 'consistent-hashing',
    title: 'Consistent hashing',
    keywords: ['hash ring', 'virtual nodes'],
    applies: ({ protocol, layout }) => protocol !== 'chord' && layout === 'ring',
    scenario: 'intro',
    lessons: ['consistent-hashing'],
    rules: [],
    isExact: true,
    blocks: listing`
      # On disk
      members ← the names of the first servers

      # Notation
      hash(text): a number from 0 to 2³² − 1
      v: the number of virtual nodes of a server
      N: the number of copies of a key

      # At the start, and when members changes
      ring ← an empty list
      for each s in members:
        for each i from 0 to v − 1:
          add (hash(s + "-" + i), s) to ring
      sort ring by position, and then by name

      # owners(key)
      j ← the first index of ring whose position
        is ≥ hash(key), or 0 if there is none
      list ← an empty list
      while |list| < min(N, |members|):
        s ← the server of ring[j]
        if s is not in list: add s to list
        j ← (j + 1) mod |ring|
      return list
    `,
    assumes: {
      faults: 'Servers join and leave. All use the same hash function, which spreads keys and tokens evenly.',
      network: 'News of a change reaches every server in the end. Until then, two of them may name different owners.',
      clocks: 'None.',
    },
    guarantees:
      'A join moves copies only to the newcomer, and a leave moves only the leaver’s copies. With n > N servers, counting that one, and v random tokens each, this is 1/n of the copies on average. They belong to N/n of the keys.',
    checks: ['Only its share moves'],
    why: 'A key’s owner depends only on the next token clockwise. A new token splits one arc, and changes nothing in the others. Random tokens give each server the same share on average. One token each leaves the shares uneven, and many tokens each (virtual nodes) even them out.',
    source:
      'Karger and others, Consistent Hashing and Random Trees (1997), §4; DeCandia and others, Dynamo (2007), §4.2',
    breaks: [
      { text: 'Keys are placed by hash modulo n', scenario: 'modulo-moves-nearly-all', mistake: 'moduloPlacement' },
      { text: 'Two servers have different lists of members', scenario: 'two-lists-of-servers' },
    ],
  },
  {
    id: 'quorums',
    title: 'Read and write quorums',
    keywords: ['Dynamo', 'quorum', 'R + W > N'],
    applies: ({ protocol }) => protocol !== 'chord',
    scenario: 'intro-copies',
    lessons: ['quorums'],
    isExact: true,
    blocks: listing`
      # On disk
      store[key] ← none, for every key
        (any copy is newer than none)

      # In memory, after each start
      answers ← an empty table;  last ← −∞

      # For all messages
      handle one to myself like any other
      ignore an answer if its id is not open,
        or its sender is in answers[id] already
      add any other answer to answers[id], first

      # owners(key)
      return the key’s N different servers

      # open(), for a client’s request
      id ← one never used, even before a crash
      answers[id] ← empty;  start a timer
      id is open until that timer runs out
      return id

      # stamp()
      last ← max(my clock, last + 1)
      return last
    `,
    assumes: {
      faults:
        'Servers may crash and restart, and keep their disks. Each key keeps its N owners, and all servers know them.',
      network:
        'Messages may be late, lost, repeated or reordered. For progress, the coordinator must hear from a quorum of owners in time.',
      clocks: 'None, for a read to meet a write. If timestamps are the versions, a later write must get a later one.',
    },
    guarantees:
      'Safety: if read and write quorums overlap, a read that begins after a write was confirmed returns that write or a higher version. This is weaker than linearizability. Progress: a write that reaches a running owner succeeds while a write quorum is up, and a read while a read quorum is.',
    checks: ['Acknowledged by W disks', 'Reads meet acknowledged writes', 'Acknowledged writes survive'],
    why: quorumProof,
    source: 'Gifford, Weighted Voting for Replicated Data (1979); DeCandia and others, Dynamo (2007), §4.5',
    breaks: [{ text: 'A read meets an unfinished write', scenario: 'overlap-is-not-order' }],
  },
  {
    id: 'hinted-handoff',
    title: 'Sloppy quorums and hinted handoff',
    keywords: ['hints', 'hinted handoff', 'sloppy quorum', 'stand-in'],
    applies: ({ protocol }) => protocol !== 'chord',
    scenario: 'try-hinted-handoff',
    rules: ['hint.'],
    assumes: {
      faults: 'An owner that is down returns. The server that keeps its hints keeps its disk until then.',
      network: 'Messages may be lost, but every cut heals in the end.',
      clocks: 'Only timers, to give up on a silent owner and to try it again.',
    },
    guarantees:
      'A confirmed write is on W disks, and a hint reaches its owner in the end. If stand-ins count towards W, a read can miss the write until then, even with R + W > N.',
    checks: ['Acknowledged by W disks', 'Replicas converge'],
    why: 'A stand-in stores the write on its disk before it confirms, together with the name of the owner. It keeps trying, and drops the hint only when the owner has confirmed it. But a read asks the owners first, so its R servers and the write’s W need not come from the same N.',
    source: 'DeCandia and others, Dynamo (2007), §4.6',
    breaks: [
      { text: 'A stand-in forgets its hints', scenario: 'hints-dropped', mistake: 'dropHints' },
      { text: 'A read comes before the hints', scenario: 'quorums-that-disagree' },
    ],
  },
  {
    id: 'siblings',
    title: 'Dotted version vectors',
    keywords: ['siblings', 'Riak', 'Dynamo conflicts'],
    applies: ({ protocol, versions }) => protocol !== 'chord' && versions === 'siblings',
    scenario: 'try-siblings',
    lessons: ['siblings'],
    rules: ['put.vector', 'merge.'],
    assumes: {
      faults:
        'Servers may crash, and never use a counter twice. A client sends the vector that it read along with its write.',
      network: 'Copies may arrive late, twice or in any order.',
      clocks: 'None.',
    },
    guarantees:
      'A write replaces only the values that its client had seen. Concurrent writes stay side by side, as siblings, until a client merges them.',
    checks: ['Siblings are concurrent', 'Acknowledged writes survive'],
    why: 'Each write gets a unique dot: its coordinator’s name and next counter. It also carries the vector that its client had read. A value is dropped only if another write’s vector covers its dot, which means that this writer had seen it.',
    source: 'Preguiça and others, Dotted Version Vectors (2010); DeCandia and others, Dynamo (2007), §4.4',
    breaks: [
      {
        text: 'Plain vectors confuse two clients of one server',
        scenario: 'one-coordinator-two-clients',
        mistake: 'clocksPerServer',
      },
      { text: 'Timestamps decide instead', scenario: 'last-write-loses-one' },
    ],
  },
  {
    id: 'anti-entropy',
    title: 'Repair and Merkle trees',
    keywords: ['anti-entropy', 'read repair', 'Merkle tree', 'eventual consistency'],
    applies: ({ protocol }) => protocol !== 'chord',
    scenario: 'anti-entropy-heals',
    lessons: ['merkle-trees', 'repair'],
    rules: ['tree.', 'get.repair', 'put.tombstone'],
    assumes: {
      faults: 'Crashed replicas return. Tombstones are kept. Different data hashes differently.',
      network: 'Messages may be lost, but every cut heals in the end.',
      clocks: 'Only a timer that starts the comparisons.',
    },
    guarantees:
      'If writes stop and anti-entropy runs, all replicas of a key end up equal. Two replicas send only the keys of the leaves that differ.',
    checks: ['Replicas converge', 'The deleted stay deleted'],
    why: 'A node’s hash covers everything below it, so equal hashes let a whole subtree be skipped. Unequal ones lead down to the leaves that differ. Merging never drops a newer version, so each exchange moves both replicas forward. A deletion is a version too, a tombstone, and so it beats the old value.',
    source: 'DeCandia and others, Dynamo (2007), §4.7 and §5; Demers and others (1987), §2, for tombstones',
    breaks: [
      { text: 'Nothing repairs a replica', scenario: 'nothing-heals', mistake: 'noHealing' },
      { text: 'A deletion leaves no tombstone', scenario: 'deleted-come-back', mistake: 'noTombstones' },
    ],
  },
  ...consistencyAlgorithms,
  {
    id: 'chord',
    title: 'Chord',
    keywords: ['DHT', 'distributed hash table', 'finger table', 'stabilisation'],
    applies: ({ protocol }) => protocol === 'chord',
    scenario: 'intro-chord',
    lessons: ['chord', 'chord-joins'],
    assumes: {
      faults:
        'Nodes join and crash, but never lie. A node’s successors do not all fail before it has repaired its list. Ids are spread evenly.',
      network: 'Any node can reach any other. A node that does not answer in time counts as failed.',
      clocks: 'Only timers, for stabilising and for timeouts.',
    },
    guarantees:
      'With right successors, a lookup ends at the first node at or after its id. With right fingers it takes O(log n) hops, with high probability. Stabilising alone repairs the ring after joins, but not after every crash.',
    checks: ['Lookups find the successor'],
    why: 'A hop never passes the id, so the lookup reaches the id’s predecessor, which knows the answer. Fingers only add speed: the best one at least halves the distance to that predecessor. Stabilising replaces a successor only with a closer node, so a newcomer’s neighbours find it.',
    source: 'Stoica and others, Chord (2003), §IV-D and §IV-E',
  },
]
