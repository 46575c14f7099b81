import { type Algorithm, lines, listing } from '../../../kit/index.ts'
import { sendsState } from '../protocol/config.ts'
import type { Crdt } from '../types.ts'
import { convergenceProof } from './convergence-proof.ts'

const SEND_STATE = lines('peer ← another replica, chosen at random', 'send State(a copy of state) to peer')

export const algorithms: readonly Algorithm<Crdt>[] = [
  {
    id: 'counter',
    title: 'PN-counter',
    keywords: ['CRDT', 'counter', 'G-counter'],
    applies: ({ data }) => data === 'counter',
    scenario: 'intro-counter',
    lessons: ['counters'],
    rules: ['state.'],
    blocks: listing`
      # At each replica
      to add or subtract k: raise my own added or subtracted total by k
      value = all added totals − all subtracted totals
      to merge: take the larger of each total
    `,
    assumes: {
      faults: 'Replicas may crash or go offline, and keep their disks. None lies, or uses an id twice.',
      network:
        'Messages may be late, lost, repeated or reordered. Replicas keep synchronising, and cuts heal in the end.',
      clocks: 'None.',
    },
    guarantees:
      'Replicas that have seen the same updates show the same value, and count each update once. No replica waits for another, so the counter cannot enforce a limit.',
    checks: ['Same Updates, Same Value', 'Right Count'],
    why: 'Only its owner changes a total, and totals only grow. So the larger of two copies is the newer one, and includes the other. Taking the maximum is commutative, associative and idempotent. The order and the number of merges therefore do not matter.',
    source:
      'Shapiro and others, A comprehensive study of Convergent and Commutative Replicated Data Types (2011), §3.1',
    breaks: [
      { text: 'A merge adds the totals', scenario: 'a-merge-that-adds', mistake: 'addOnMerge' },
      { text: 'All replicas share one total', scenario: 'likes-as-one-number', mistake: 'oneNumber' },
      { text: 'Two replicas sell the last ticket', scenario: 'the-last-ticket' },
    ],
  },
  {
    id: 'set',
    title: 'Observed-remove set',
    keywords: ['OR-set', 'CRDT set', 'add-wins set'],
    applies: ({ data }) => data === 'set',
    scenario: 'intro-set',
    lessons: ['sets'],
    rules: ['state.'],
    isExact: true,
    blocks: listing`
      # On disk
      me ← a name that no replica has had before
      count ← 0
      state ← (added: ∅, removed: ∅)

      # Notation
      state.added: a set of pairs (item, tag)
      state.removed: a set of tags, the tombstones
      Tags, pairs and sets are compared by content.
      save: write me, count and state to disk in one step. Nothing else runs until that is done.
      A restart reads them back, and starts the timer again. Without its disk, a replica begins anew, with a new name.

      # add(item)
      count ← count + 1;  tag ← (count, me)
      put (item, tag) into state.added;  save

      # remove(item)
      for each (x, tag) in state.added:
        if x = item: put tag into state.removed
      save

      # items()
      result ← ∅
      for each (x, tag) in state.added:
        if tag ∉ state.removed: put x into result
      return result

      # merge(a, b)
      return (added: a.added ∪ b.added,
          removed: a.removed ∪ b.removed)

      # On a timer, at fixed intervals
      ${SEND_STATE}
    `,
    assumes: {
      faults: 'Replicas may crash or go offline, and keep their disks. None lies, or uses an id twice.',
      network:
        'Messages may be late, lost, repeated or reordered. Replicas keep synchronising, and cuts heal in the end.',
      clocks: 'None.',
    },
    guarantees:
      'Replicas that have seen the same updates hold the same items. A removal undoes only the adds that it has seen, so a concurrent add wins.',
    checks: ['Same Updates, Same Value', 'Removed Stays Removed'],
    why: 'The state is two sets that only grow: tags, and tombstones for removed tags. A merge is their union, which ignores order and repetition. An old copy of a tag cannot bring its item back, because the tombstone stays. A new add has a new tag, which no tombstone names.',
    source:
      'Shapiro and others, A comprehensive study of Convergent and Commutative Replicated Data Types (2011), §3.3.5',
    breaks: [
      { text: 'A removal leaves no tombstone', scenario: 'a-remove-that-forgets', mistake: 'removeWithoutMark' },
    ],
  },
  {
    id: 'merging',
    title: 'Merging states',
    keywords: ['state-based CRDT', 'CvRDT', 'strong eventual consistency', 'semilattice'],
    applies: sendsState,
    scenario: 'likes',
    lessons: ['merge-laws'],
    rules: ['state.'],
    blocks: listing`
      # On an update
      change state so that it only grows;  save

      # On a timer, at fixed intervals
      ${SEND_STATE}
    `,
    assumes: {
      faults: 'Any number of replicas may crash or go offline. They return, with their disks. None lies.',
      network:
        'Messages may be late, lost, repeated or reordered. Cuts heal in the end, and of the messages that are sent again and again, some arrive.',
      clocks: 'None. A timer only says when to send again.',
    },
    guarantees:
      'A replica takes updates and answers reads without waiting for another. Replicas that have seen the same updates have the same state, and each saved update reaches all of them in the end. Until then, a read may miss it.',
    checks: ['Same Updates, Same Value'],
    why: convergenceProof,
    source:
      'Shapiro and others, A comprehensive study of Convergent and Commutative Replicated Data Types (2011), §2.3.1',
  },
  {
    id: 'map',
    title: 'Map of multi-value registers',
    keywords: ['CRDT map', 'operation-based CRDT', 'Automerge'],
    applies: ({ data }) => data === 'map',
    scenario: 'intro-map',
    lessons: ['maps'],
    blocks: listing`
      # At each replica
      a write replaces the writes to its key that its author had seen
      of the writes that remain, show the one with the greatest id
    `,
    assumes: {
      faults: 'Replicas may crash or go offline, and keep their disks. None lies, or uses an id twice.',
      network:
        'Messages may be late, lost, repeated or reordered. Replicas keep synchronising, and cuts heal in the end.',
      clocks: 'None. Ids come from Lamport clocks.',
    },
    guarantees:
      'Replicas that have seen the same writes show the same map, and no write is shown before its causes. Of concurrent writes to one key, all show the same one, and keep the others as conflicts.',
    checks: ['Same Updates, Same Value', 'Causes First', 'Unique Ids'],
    why: 'An operation is applied once, and only after all that its author had seen. So replicas can differ only in the order of concurrent writes. Neither of those replaces the other, so both stay in either order. The ids then pick the same winner everywhere.',
    source:
      'Shapiro and others, A comprehensive study of Convergent and Commutative Replicated Data Types (2011), §2.3.2 and §3.2.2; Automerge 3',
    breaks: [
      { text: 'A write is applied before its cause', mistake: 'applyOnArrival' },
      { text: 'A restarted replica uses an id again', mistake: 'restartCounter' },
    ],
  },
  {
    id: 'rga',
    title: 'Replicated growable array (RGA)',
    keywords: ['CRDT text', 'collaborative editing', 'sequence CRDT'],
    applies: ({ data }) => data === 'text',
    scenario: 'intro',
    lessons: ['shared-text'],
    blocks: listing`
      # At each replica
      a new character gets an id above all that I have seen
      to insert: find the character it was typed after, then skip greater ids
      to delete: keep the character as a tombstone
    `,
    assumes: {
      faults: 'Replicas may crash or go offline, and keep their disks. None lies, or uses an id twice.',
      network:
        'Messages may be late, lost, repeated or reordered. Replicas keep synchronising, and cuts heal in the end.',
      clocks: 'None. Ids come from Lamport clocks.',
    },
    guarantees:
      'Replicas that have seen the same edits show the same text. Two characters never change their order. Concurrent words may still be interleaved.',
    checks: ['Same Updates, Same Value', 'Unique Ids'],
    why: 'An insertion names a character by its id, which no other edit changes. That character is there, because causes are applied first and deletions leave tombstones. Insertions after the same character are sorted by id. Whatever was typed after one of them has a greater id still, and is skipped with it. So every order of arrival gives the same text.',
    source: 'Roh, Jeon, Kim and Lee, Replicated abstract data types (2011)',
    breaks: [
      { text: 'Edits name positions instead of ids', scenario: 'positions-instead-of-ids', mistake: 'sendPositions' },
      { text: 'An insertion skips nothing', mistake: 'neverSkip' },
    ],
  },
]
