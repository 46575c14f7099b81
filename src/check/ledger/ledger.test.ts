import { describe, expect, it } from 'vitest'
import { withNames } from '../../base/names.ts'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import { type AnsweringLab, answersIn } from '../answers/answers.ts'
import type { WrongAnswer } from '../answers/judged-answer.ts'
import { History } from '../history.ts'
import { models } from '../models.ts'
import { monitor, Watch } from '../monitor.ts'
import { Ledger } from './ledger.ts'

type What = { type: string; key: string; value?: string; expected?: string }
type Step = [client: string, call: number, end: number, what: What, outcome?: string | null | string[]]

const lab = (promises: 'eventual' | 'linearizable'): AnsweringLab => ({
  history: {
    model: models.keyValue,
    promises,
    input: (what) => what,
    answer: (outcome) =>
      outcome === 'refused'
        ? { type: 'never' }
        : outcome === 'timeout'
          ? { type: 'unknown' }
          : { type: 'returned', output: Array.isArray(outcome) ? { siblings: outcome } : outcome !== 'no' && outcome },
    describe: String,
  },
  operationText: (what) => `${(what as What).type} ${(what as What).key}`,
  outcomeText: (outcome) => ({
    text: String(outcome),
    verdict: outcome === 'refused' ? 'failed' : outcome === 'timeout' ? 'open' : 'ok',
  }),
})

const get = { type: 'get', key: 'x' }
const put = (value: string, key = 'x') => ({ type: 'put', key, value })
const NAMES: Record<string, string> = { a: 'Ada', b: 'Ben' }

/** What one monitor reports, and the event up to which the answers are read. */
interface More {
  violations?: { monitor: string; seq: number }[]
  wrongAnswers?: WrongAnswer[]
  seq?: number
}

function entered(steps: Step[], more: More, promises: 'eventual' | 'linearizable' = 'eventual') {
  const { violations = [], wrongAnswers = [] } = more
  const reporter = monitor<LabTypes, { seq: number }>({
    name: violations[0]?.monitor ?? 'Reporter',
    says: '',
    source: '',
    on: ['completed', 'noted'],
    begin: () => ({ seq: 0 }),
    copy: (memory) => ({ ...memory }),
    wrongAnswers: (memory) => wrongAnswers.filter(({ seq }) => seq <= memory.seq),
    watch(memory, event) {
      memory.seq = event.seq
      return violations.some(({ seq }) => seq === event.seq) ? { text: '', nodes: [] } : null
    },
  })
  const events = [
    ...steps.flatMap(([process, call, end, what, outcome = 'ok'], i) => [
      { type: 'invoked', process, operation: `op${i}`, what, seq: call },
      { type: 'completed', process, operation: `op${i}`, outcome, seq: end },
    ]),
    ...wrongAnswers.map(({ seq }) => ({ type: 'noted', seq })),
  ]
  const watch = new Watch([reporter])
  const history = new History()
  const world = {} as World<LabTypes>
  let ledger = new Ledger(lab(promises), {})
  for (const one of events.toSorted((a, b) => a.seq - b.seq)) {
    // All events share one instant, so only their numbers order them.
    const event = { ...one, at: 0 } as Event<LabTypes>
    const known = watch.violations.length
    watch.observe(event, world)
    history.add(event)
    ledger = ledger.copy()
    for (const { operation, finding } of ledger.observe(event, world, watch, known)) history.mark(operation, finding)
  }
  return { ledger, records: history.records }
}

function judged(steps: Step[], more: More = {}, promises: 'eventual' | 'linearizable' = 'eventual') {
  return withNames(
    (id) => NAMES[id] ?? id,
    () => answersIn(lab(promises), entered(steps, more, promises).records, more.seq ?? 99),
  )
}

const last = (...args: Parameters<typeof judged>) => judged(...args).at(-1)
const SEVEN: Step = ['b', 1, 2, put('7')]
const ELEVEN: Step = ['b', 3, 4, put('11')]
const STALE: Step[] = [SEVEN, ELEVEN, ['a', 5, 6, get, '7']]

describe('a read', () => {
  it('is stale if it was asked at the very instant of the acknowledgement, but after it', () => {
    expect(last(STALE)).toMatchObject({ verdict: 'stale', against: 'op1' })
  })

  it('is stale after a newer write was acknowledged, and names that write', () => {
    expect(last(STALE)).toMatchObject({
      verdict: 'stale',
      promise: 'allowed',
      against: 'op1',
      title: 'Old value: 7',
      text: 'Ada got the old 7. Ben had already saved 11.',
    })
  })

  it('breaks a promise if the store is linearizable, or if a monitor reports that answer', () => {
    const violations = [{ monitor: 'Fresh Reads', text: '', nodes: [], at: 6, seq: 6 }]
    expect(last(STALE, {}, 'linearizable')?.promise).toBe('broken')
    expect(last(STALE, { violations })?.promise).toBe('broken')
  })

  it.each<[string, Step[]]>([
    ['returns the newest value', [SEVEN, ELEVEN, ['a', 5, 6, get, '11']]],
    ['overlaps the newer write', [SEVEN, ['b', 3, 6, put('11')], ['a', 5, 7, get, '7']]],
    ['follows two writes that overlap', [['a', 1, 4, put('7')], ELEVEN, ['a', 5, 6, get, '7']]],
    ['follows a refused write', [SEVEN, ['b', 3, 4, put('11'), 'refused'], ['a', 5, 6, get, '7']]],
    ['follows a write with an unknown outcome', [SEVEN, ['b', 3, 4, put('11'), 'timeout'], ['a', 5, 6, get, '7']]],
    ['sees an unknown write late', [['b', 1, 2, put('7'), 'timeout'], ELEVEN, ['a', 5, 6, get, '7']]],
    ['follows a write of another key', [SEVEN, ['b', 3, 4, put('11', 'y')], ['a', 5, 6, get, '7']]],
    ['returns a value that was written again', [SEVEN, ELEVEN, ['b', 5, 6, put('7')], ['a', 7, 8, get, '7']]],
    ['has the newest value among its siblings', [SEVEN, ELEVEN, ['a', 5, 6, get, ['7', '11']]]],
    ['follows a stale read', [...STALE, ['b', 7, 8, get, '11']]],
    ['finds nothing after a deletion', [SEVEN, ['b', 3, 4, { type: 'delete', key: 'x' }], ['a', 5, 6, get, null]]],
    [
      'follows a failed swap',
      [SEVEN, ['b', 3, 4, { ...put('9'), type: 'cas', expected: '1' }, 'no'], ['a', 5, 6, get, '7']],
    ],
  ])('is right if it %s', (_, steps) => {
    expect(last(steps)).toMatchObject({ verdict: 'right', promise: 'kept' })
  })

  it.each<[string, Step[]]>([
    ['Ada found no x. Ben had already saved 7.', [SEVEN, ['a', 5, 6, get, null]]],
    ['Ben got the old 7, after having saved 11.', [SEVEN, ELEVEN, ['b', 5, 6, get, '7']]],
    [
      'Ada got the old 7. Ben had already deleted x.',
      [SEVEN, ['b', 3, 4, { type: 'delete', key: 'x' }], ['a', 5, 6, get, '7']],
    ],
    [
      'Ada got the old 7. Ben had already read 11.',
      [SEVEN, ['c', 3, 200, put('11')], ['b', 4, 5, get, '11'], ['a', 6, 7, get, '7']],
    ],
    [
      'Ada got the old 7. Ben had already appended !.',
      [SEVEN, ['b', 3, 4, { ...put('!'), type: 'append' }], ['a', 5, 6, get, '7']],
    ],
  ])('is told as “%s”', (text, steps) => {
    expect(last(steps)).toMatchObject({ verdict: 'stale', text })
  })
})

describe('other answers', () => {
  it('are refused or unknown without breaking a promise', () => {
    const answers = judged([
      ['a', 1, 2, put('7'), 'refused'],
      ['a', 3, 4, put('8'), 'timeout'],
    ])
    expect(answers.map(({ verdict, promise }) => `${verdict} ${promise}`)).toEqual([
      'refused allowed',
      'unknown allowed',
    ])
    expect(answers[1]?.text).toBe('Ada cannot tell whether x = 8 was saved.')
  })

  it('are lost from the moment at which a monitor says so', () => {
    const wrongAnswers = [{ operation: 'op0', verdict: 'lost', promised: true, seq: 9, at: 9 } as const]
    expect(last([SEVEN, ELEVEN], { wrongAnswers })).toMatchObject({
      operation: 'op0',
      title: 'Lost: x = 7',
      promise: 'broken',
    })
    expect(last([SEVEN], { wrongAnswers, seq: 8 })?.verdict).toBe('right')
  })

  it('are wrong if no order explains them', () => {
    const violations = [{ monitor: 'Linearizability', text: '', nodes: [], at: 6, seq: 6 }]
    expect(last([SEVEN, ['a', 5, 6, get, '99']], { violations })).toMatchObject({ verdict: 'wrong', promise: 'broken' })
  })
})

describe('a long run', () => {
  const END = { seq: Infinity }
  const writes = Array.from({ length: 3_000 }, (_, i): Step => ['b', 2 * i + 1, 2 * i + 2, put(`v${i}`)])

  it('still finds a read stale whose value was written long ago', () => {
    expect(last([...writes, ['a', 7_000, 7_001, get, 'v0']], END)).toMatchObject({
      verdict: 'stale',
      against: 'op2999',
    })
  })

  it('does not call a slow read stale, whose value was the newest when it began', () => {
    const slow: Step = ['a', 200.5, 7_001, get, 'v99']
    expect(last([...writes, slow], END)?.verdict).toBe('right')
  })

  it('keeps the writes that overlapped, however many reads follow', () => {
    const reads = (value: string | null) =>
      Array.from({ length: 300 }, (_, i): Step => ['a', 10 + 2 * i, 11 + 2 * i, get, value])
    const deleted: Step[] = [['b', 1, 6, put('7')], ['c', 2, 3, { type: 'delete', key: 'x' }], ...reads(null)]
    expect(judged(deleted, END).filter(({ verdict }) => verdict !== 'right')).toEqual([])
    const replaced: Step[] = [SEVEN, ['b', 3, 6, put('8')], ['c', 4, 5, put('9')], ...reads('8')]
    expect(last([...replaced, ['a', 700, 701, get, '7']], END)?.verdict).toBe('stale')
  })

  it('counts every wrong and every failed answer', () => {
    const stale = Array.from({ length: 150 }, (_, i): Step => ['a', 7_000 + 2 * i, 7_001 + 2 * i, get, 'v0'])
    const failed: Step = ['a', 0.1, 0.2, get, 'timeout']
    const { others } = entered([failed, ...writes, ...stale], {}).ledger
    expect(others).toMatchObject({ ended: 3_151, wrong: { count: 150 }, failed: { count: 1 } })
  })
})
