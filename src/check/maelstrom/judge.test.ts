import { describe, expect, it } from 'vitest'
import type { IsolationLevel } from '../transactions/graph.ts'
import { extraFields, type WorkloadName } from './answers.ts'
import { callsOf, type Entry } from './history.ts'
import { type Body, jsonOf, parseBody } from './json.ts'
import { firstWrongAnswer } from './judge.ts'
import { SETS, stableLatencies } from './values.ts'

/** A request with the fields of its answer, the answer's whole text, or null for a timeout. */
type Step = readonly [request: Body, answer: Body | string | null, final?: 'final' | undefined]

/** One call after the other, a second apart. */
const callsIn = (steps: readonly Step[]) =>
  callsOf(
    steps.flatMap(([body, answer, final], i): Entry[] => {
      const place = { id: `c0#${i}`, client: 'c0', at: i * 1e6 }
      const text =
        answer === null || typeof answer === 'string'
          ? answer
          : jsonOf({ type: `${String(body['type'])}_ok`, ...answer })
      return [
        { ...place, request: { type: 'request', body, ...(final && { final: true }) } },
        { ...place, reply: { node: 'n0', body: text } },
      ]
    }),
  )

function judged(workload: WorkloadName, steps: readonly Step[], level: IsolationLevel = 'strict-serializable') {
  const wrong = firstWrongAnswer(callsIn(steps), { workload, levels: [level] })
  return wrong === null ? 'right' : `${(wrong.index - 1) / 2}: ${wrong.text}`
}

const READ = { type: 'read' }
const id = (digits: string): Step => [{ type: 'generate' }, `{"type":"generate_ok","id":${digits}}`]
const error = (code: number): Body => ({ type: 'error', code })
const sent = (message: number): Step => [{ type: 'broadcast', message }, {}]
const add = (delta: number, answer: Body | null = {}): Step => [{ type: 'add', delta }, answer]
const write = (value: number, answer: Body | null = {}): Step => [{ type: 'write', key: 0, value }, answer]
const get = (answer: Body): Step => [{ type: 'read', key: 0 }, answer]
const send = (msg: number, offset: number): Step => [{ type: 'send', key: 'k', msg }, { offset }]
const poll = (from: number, pairs: number[][] | null, final?: 'final'): Step => [
  { type: 'poll', offsets: { k: from } },
  { msgs: { k: pairs } },
  final,
]
const txn = (...steps: unknown[][]): Step => [
  { type: 'txn', txn: steps.map(([does, key, value]) => [does, key, does === 'r' ? null : value]) },
  { txn: steps },
]

describe('the checkers', () => {
  it.each<[string, WorkloadName, Step[]]>([
    ['64-bit ids that differ in the last digit', 'unique-ids', [id('9007199254740992'), id('9007199254740993')]],
    [
      'a late value, and null for an empty list',
      'broadcast',
      [sent(0), [READ, { messages: null }], [READ, { messages: [0] }, 'final']],
    ],
    [
      'any subset of the unknown adds',
      'pn-counter',
      [add(3), add(-2, null), add(4, error(13)), add(1, error(11)), [READ, { value: 1 }, 'final']],
    ],
    [
      'a write that timed out and took effect',
      'lin-kv',
      [get(error(20)), write(1), write(2, null), get({ value: 1 }), get({ value: 2 })],
    ],
    [
      'gaps between offsets',
      'kafka',
      [send(1, 10), send(2, 20), poll(0, null), poll(0, [[10, 1]]), poll(11, [[20, 2]]), poll(0, [], 'final')],
    ],
    ['a serial history', 'txn-list-append', [txn(['r', 1, null], ['append', 1, 5]), txn(['r', 1, [5]])]],
  ])('accept %s', (_, workload, steps) => {
    expect(judged(workload, steps)).toBe('right')
  })

  it.each<[string, WorkloadName, Step[]]>([
    ['0: n0 was asked to echo "a" and answered "b".', 'echo', [[{ type: 'echo', echo: 'a' }, { echo: 'b' }]]],
    ['0: n0 did not answer c0’s echo in time.', 'echo', [[{ type: 'echo', echo: 'a' }, null]]],
    [
      '0: n0 answered echo with the type "echo"',
      'echo',
      [
        [
          { type: 'echo', echo: 'a' },
          { type: 'echo', echo: 'a' },
        ],
      ],
    ],
    [
      '2: n0 gave out the id 9007199254740993,',
      'unique-ids',
      [id('9007199254740993'), id('1'), id('9007199254740993'), id('1')],
    ],
    [
      '2: n0’s final read lacks 1,',
      'broadcast',
      [sent(0), sent(1), [READ, { messages: [0] }, 'final'], [READ, { messages: [0, 1] }, 'final']],
    ],
    ['1: n0’s read has "0", which no client had sent.', 'broadcast', [sent(0), [READ, { messages: ['0'] }]]],
    ['0: n0’s read_ok has nothing in "value"', 'g-set', [[READ, { messages: [] }]]],
    ['1: n0 did not answer c0’s read', 'g-counter', [add(1), [READ, null, 'final']]],
    ['2: n0’s final read is 4, but', 'g-counter', [add(3), add(2, null), [READ, { value: 4 }, 'final']]],
    ['2: n0 read 1 from key 0.', 'lin-kv', [write(1), write(2), get({ value: 1 }), get({ value: 2 })]],
    ['1: n0 read nothing from key 0.', 'lin-kv', [write(1), get(error(20))]],
    ['1: n0 acknowledged a cas of key 0 from 3.', 'lin-kv', [write(1), [{ type: 'cas', key: 0, from: 3, to: 4 }, {}]]],
    ['1: Offset 0 of key "k" has two messages', 'kafka', [send(1, 0), send(2, 0)]],
    ['1: Message 1 of key "k" was sent once, but has the offsets 0 and 1.', 'kafka', [send(1, 0), poll(0, [[1, 1]])]],
    ['1: n0 gave c0’s send to key "k" offset 3, after 5.', 'kafka', [send(1, 5), send(2, 3)]],
    ['1: n0’s poll of key "k" goes back to offset 0', 'kafka', [send(1, 0), poll(1, [[0, 1]])]],
    ['2: n0’s poll of key "k" from offset 0 skips offset 0', 'kafka', [send(1, 0), send(2, 1), poll(0, [[1, 2]])]],
    ['2: n0 acknowledged a message at offset 0', 'kafka', [send(1, 0), poll(0, []), poll(0, [], 'final')]],
    ['0: n0 answered [["w",1,2]] with []', 'txn-rw-register', [[{ type: 'txn', txn: [['w', 1, 2]] }, { txn: [] }]]],
    ['0: Not strict-serializable: a value from nowhere', 'txn-rw-register', [txn(['r', 1, 0])]],
    ['0: Not strict-serializable: a value from nowhere', 'txn-list-append', [txn(['r', 1, [7]])]],
    [
      '2: Not strict-serializable: stale read',
      'txn-list-append',
      [txn(['append', 1, 5]), txn(['r', 1, [5]]), txn(['r', 1, null])],
    ],
  ])('find the first wrong answer, %s', (text, workload, steps) => {
    expect(judged(workload, steps).slice(0, text.length)).toBe(text)
  })

  it('judge transactions at the chosen level', () => {
    const steps = [txn(['w', 1, 1], ['w', 1, 2]), txn(['r', 1, 1])]
    expect(judged('txn-rw-register', steps, 'read-uncommitted')).toBe('right')
    expect(judged('txn-rw-register', steps, 'read-committed')).toContain(
      '1: Not read-committed: intermediate read (G1b)',
    )
  })

  it('find the first wrong answer deep in a long history', () => {
    const steps = Array.from({ length: 900 }, (_, i) => id(String(i % 700)))
    expect(judged('unique-ids', steps)).toMatch(/^700: /)
  })
})

it('measures stable latency up to the last read without the value', () => {
  const steps: Step[] = [
    sent(0),
    sent(1),
    [READ, { messages: [0] }],
    [READ, { messages: [0] }],
    [READ, { messages: [0, 1] }, 'final'],
  ]
  expect(stableLatencies(callsIn(steps), SETS.broadcast)).toEqual([0, 2e6])
})

it('warns of fields that Maelstrom refuses', () => {
  const calls = callsIn([
    [
      { type: 'broadcast', message: 0 },
      { message: 0, msg_id: 1, in_reply_to: 1 },
    ],
  ])
  expect(extraFields(calls, 'broadcast')).toEqual([
    'broadcast_ok has the extra field "message", which Maelstrom refuses.',
  ])
})

it('keeps long integers, and leaves digits in texts and fractions alone', () => {
  const text = '{"a":[-18446744073709551615,0.1234567890123456],"b":"\\"18446744073709551615"}'
  expect(jsonOf(parseBody(text))).toBe(text)
})
