import type { ExerciseName } from '../protocol/exercise-names.ts'
import type { Edit } from './wrong-programs.testing.ts'

/** A mistake that random faults rarely show, and the scripted test that does. */
export interface Subtle {
  name: string
  exercise: ExerciseName
  test: string
  caughtBy: readonly string[]
  /** Turns the solution into another correct program, which must pass the test. */
  design?: readonly Edit[]
  mistake: readonly Edit[]
}

const LATE_VOTE = { test: 'A vote arrives one term late', caughtBy: ['One Leader a Term'] }
const ANY_TERM: Edit = ["'candidate' || m.term < self.term ||", "'candidate' ||"]
const LATE_ACKS = { exercise: 'raft', test: 'Acknowledgements arrive two terms late', caughtBy: ['Same Log'] } as const
const ACK_CHECK = "'leader' || m.term < self.term) return\n      self.match"

export const lateReplies: readonly Subtle[] = [
  { name: 'counts a vote of an earlier term', exercise: 'leader', ...LATE_VOTE, mistake: [ANY_TERM] },
  { name: 'counts a vote of an earlier term', exercise: 'raft', ...LATE_VOTE, mistake: [ANY_TERM] },
  {
    name: 'sends votes without a term',
    exercise: 'leader',
    ...LATE_VOTE,
    mistake: [
      ["{ type: 'vote', term: self.term }", "{ type: 'vote' }"],
      ['vote(self, m) {\n      see(self, m.term)', 'vote(self, m) {'],
    ],
  },
  {
    name: 'counts an acknowledgement of an earlier term',
    ...LATE_ACKS,
    mistake: [[ACK_CHECK, "'leader') return\n      m.length = Math.min(m.length, self.log.length)\n      self.match"]],
  },
  {
    name: 'tests the term of an acknowledgement the wrong way round',
    ...LATE_ACKS,
    mistake: [[ACK_CHECK, "'leader' || m.term > self.term || m.length > self.log.length) return\n      self.match"]],
  },
]

const SAME_LOG = { exercise: 'raft', caughtBy: ['Same Log'] } as const
const RETURNS = 'A deposed leader returns with entries of its own'
const RETURNS_LATER = 'A deposed leader returns two terms later'
const WHOLE_LOG: Edit = ['Math.min(m.commit, length)', 'Math.min(m.commit, self.log.length)']
/** The leader sends more after each acknowledgement. */
const CATCHES_UP: Edit = [
  'm.length)\n      advance(self)',
  'm.length)\n      advance(self)\n      if (self.next[m.src] < self.log.length) replicate(self, m.src)',
]

/** Where a follower whose log does not match lets the leader go on. */
const BACKS_UP_TO = {
  'the start': '0',
  'its commit index': 'self.commit',
  'the start of its last term':
    'Math.max(0, Math.min(m.at - 1, self.log.findIndex(({ term }) => term === lastTerm(self))))',
}

export const unconfirmedCommits: readonly Subtle[] = [
  {
    name: 'commits before it compares the logs',
    ...SAME_LOG,
    test: RETURNS_LATER,
    mistake: [
      ['if (!fits) return', 'if (!fits) commit(self, Math.min(m.commit, self.log.length))\n      if (!fits) return'],
    ],
  },
  {
    name: 'commits its whole log on an empty heartbeat',
    ...SAME_LOG,
    test: RETURNS,
    design: [
      CATCHES_UP,
      ["replicate(self, id)\n      after('beat'", "replicate(self, id, 0)\n      after('beat'"],
      ['function replicate(self, id) {', 'function replicate(self, id, most = Infinity) {'],
      ['self.log.slice(at)', 'self.log.slice(at, at + most)'],
    ],
    mistake: [WHOLE_LOG],
  },
  {
    name: 'commits beyond the one entry that it was sent',
    ...SAME_LOG,
    test: RETURNS_LATER,
    design: [
      CATCHES_UP,
      ['self.log.slice(at)', 'self.log.slice(at, at + 1)'],
      ['length: Math.min(m.at - 1, self.log.length)', 'length: 0'],
    ],
    mistake: [WHOLE_LOG],
  },
]

const REGISTER = { exercise: 'register', caughtBy: ['Linearizability'] } as const
const AT_ONCE = 'Two servers write at the same moment'
const RESTARTED = 'Old replies reach a restarted server'
/** Ids from the server's name, the number of its starts, and a counter. */
const COUNTED_IDS: readonly Edit[] = [
  [
    'return { store: disk ?? {}, asks: {} }',
    'const life = (disk?.life ?? 0) + 1, store = disk?.store ?? {}\n    save({ life, store })\n    return { life, store, asks: {}, count: 0 }',
  ],
  ['save(self.store)', 'save({ life: self.life, store: self.store })'],
  ['${me}-${random(1e9)}', '${me}-${self.life}-${++self.count}'],
]
/** The other servers number the requests that they pass on, and answer the client themselves. */
const RELAYS: readonly Edit[] = [
  [
    'start: (disk) => disk ?? { logs: {}, last: {} },',
    'start(disk) {\n    const self = { logs: {}, last: {}, ...disk, life: (disk?.life ?? 0) + 1, count: 0, waiting: {} }\n    save(self)\n    return self\n  },',
  ],
  [
    "append(self, m) : send(keeper, { type: 'passOn', request: m })),",
    `append(self, m) : relay(self, m)),
    relayed: (self, m) => append(self, m.request, m),
    relayed_ok(self, m) {
      if (m.in_reply_to in self.waiting) reply(self.waiting[m.in_reply_to], { offset: m.offset })
      delete self.waiting[m.in_reply_to]
    },`,
  ],
  [
    'function append(self, m) {',
    `function relay(self, m) {
  const id = self.life + '-' + ++self.count
  self.waiting[id] = m
  send(keeper, { type: 'relayed', msg_id: id, request: m })
}

function append(self, m, asker = m) {`,
  ],
  ['reply(m, { offset: self.last', 'reply(asker, { offset: self.last'],
]

export const repeatedIds: readonly Subtle[] = [
  {
    name: 'leaves the server out of its ids',
    ...REGISTER,
    test: AT_ONCE,
    design: COUNTED_IDS,
    mistake: [['${me}-${self.life}', '${self.life}']],
  },
  {
    name: 'takes the client’s msg_id as its id',
    ...REGISTER,
    test: AT_ONCE,
    mistake: [['${me}-${random(1e9)}', '${m.msg_id}']],
  },
  {
    name: 'counts its ids from 1 after a restart',
    ...REGISTER,
    test: RESTARTED,
    design: COUNTED_IDS,
    mistake: [['${self.life}-', '']],
  },
  {
    name: 'counts its ids from 1 after a restart',
    exercise: 'log',
    test: 'Old replies reach restarted servers',
    caughtBy: ['One Offset, One Message'],
    design: RELAYS,
    mistake: [["self.life + '-' + ", '']],
  },
]

/** These need longer logs than a search of every order reaches. */
export const commitsBeyondBatch: readonly Subtle[] = Object.entries(BACKS_UP_TO).flatMap(([place, length]) =>
  [8, 100].map(
    (batch): Subtle => ({
      name: `commits beyond a batch of ${batch}, after backing up to ${place}`,
      ...SAME_LOG,
      test: RETURNS_LATER,
      design: [
        CATCHES_UP,
        ['self.log.slice(at)', `self.log.slice(at, at + ${batch})`],
        ['length: Math.min(m.at - 1, self.log.length)', `length: ${length}`],
      ],
      mistake: [WHOLE_LOG],
    }),
  ),
)
