import { describe, expect, it } from 'vitest'
import { readFile } from '../../app/core/open/read-file.ts'
import { models } from '../../check/models.ts'
import type { Operation } from '../../check/operation.ts'
import { checkHistory } from '../../index.ts'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

const { file } = scratch()

async function judged(text: string, ...flags: string[]): Promise<[number, string]> {
  const { status, stdout, stderr } = await netsplit('history', file('history.txt', text), ...flags)
  return [status, stdout + stderr]
}

const saying = (words: string) => expect.stringContaining(words) as string

describe('operations in a file and in the library', () => {
  const WRITE = { client: 'c1', call: 0, return: 10, input: { op: 'write', value: 1 }, output: 'ok' }
  const READ = { op: 'read' }
  const CAS = { op: 'cas', from: 2, to: 3 }
  const after = (input: object, rest: object) => [WRITE, { client: 'c2', call: 20, return: 30, input, ...rest }]
  const locks = (rest: object) =>
    [0, 20].map((call) => ({ client: call, call, return: call + 9, input: 'lock', ...rest }))
  const modelOf = (all: readonly { input: unknown }[]) => (all[0]?.input === 'lock' ? models.mutex : models.casRegister)

  it.each([
    [after(READ, { result: null }), 'expected the answer as “output”, found “result”'],
    [after(READ, { seen: 2, id: 7 }), 'expected the answer as “output”, found “seen”, “id”'],
    [after(READ, { output: null, response: 2 }), 'expected the answer as “output”, found “response”'],
    [after({ op: 'write', value: 2 }, { result: 'fail' }), 'found “result”'],
    [after({ op: 'write', data: 2 }, {}), 'expected what is written as “value”, found “data”'],
    [after({ op: 'write', value: 2 }, { output: false }), 'expected a write that succeeded'],
    [after({ op: 'write', value: 2 }, { output: { ok: false } }), 'expected a write that succeeded'],
    [after(CAS, { output: { applied: true } }), 'expected true or false as “ok” in the answer, found “applied”'],
    [locks({ granted: true }), 'found “granted”'],
    [after({ op: 'write' }, { value: 5 }), 'expected what is written as “value”, found none'],
    [after({ op: 'cas', from: 1 }, { output: true }), 'expected what is written as “value”, found none'],
    [after({ op: 'write', value: 2 }, { ok: false }), 'expected a write that succeeded, found “ok”: false'],
    [after({ op: 'write', value: 2 }, { status: 'fail' }), 'found “status”: "fail"'],
    [after({ op: 'write', value: 2 }, { output: 'ok', status: 503 }), 'found “status”: 503'],
    [after({ op: 'write', value: 2 }, { output: { status: 'fail' } }), 'expected a write that succeeded'],
    [after({ op: 'write', value: 2 }, { output: { ok: false, error: 'full' } }), 'expected a write that succeeded'],
    [locks({ output: 'done', success: false }), 'found “success”: false'],
    ...['nope', 'ERR 42', ['error', 'full'], { result: 'nope' }].map((output): [ReturnType<typeof after>, string] => [
      after({ op: 'write', value: 2 }, { output }),
      'expected a write that succeeded, found the answer',
    ]),
    [locks({ output: 'nope' }), 'expected the outcome as true or false, found the answer "nope"'],
    [[{ ...WRITE, return: null }], 'expected an operation with an answer, found none'],
    [after(READ, { return: null }), 'expected a read with an answer, found none'],
  ])('are refused if they would be misread: %j', async (all, words) => {
    expect(await judged(JSON.stringify(all))).toEqual([2, saying(words)])
    expect(() => checkHistory(modelOf(all), all)).toThrow(words)
  })

  it.each([
    [after(READ, {}), 'the read has returned, but has no “output”'],
    [after(READ, { return: null, output: 2 }), 'the read has the answer 2, but no time as “return”'],
    [after(CAS, { output: 'ok' }), 'the cas has the answer "ok", which is neither true nor false'],
    [locks({}), 'the request has returned, but has no “output”'],
  ])('have no verdict if an answer is ignored: %j', async (all, words) => {
    const text = JSON.stringify([...all, ...(all[0] === WRITE ? after(READ, { output: 1 }).slice(1) : [])])
    const [status, printed] = await judged(text)
    expect([status, printed]).toEqual([1, saying(words)])
    expect(printed).not.toMatch(/ yes/)
    const { verdict, ignored } = checkHistory(modelOf(all), JSON.parse(text) as Operation[])
    expect([verdict, ignored?.[0]?.why]).toEqual(['unknown', words])
  })

  it.each([
    ['a first value that nobody gave', [WRITE, { client: 'c2', call: 5, return: 8, input: READ, output: 999 }]],
    ['a read of another key', after({ op: 'read', key: 'y' }, { output: 1 })],
    ['a stale read beside an ignored answer', [...after(READ, { output: null }), ...after(READ, {})]],
  ])('are not linearizable with %s', async (_, all) => {
    expect(await judged(JSON.stringify(all))).toEqual([1, saying('not linearizable')])
    expect(checkHistory(models.register, all).verdict).toBe('illegal')
  })

  it('pass with any first value that is given', async () => {
    const text = JSON.stringify([WRITE, { client: 'c2', call: 5, return: 8, input: READ, output: 999 }])
    expect(await judged(text)).toEqual([1, saying('A client sees 999 before anybody writes it')])
    expect(await judged(text, '--initial', '999')).toEqual([0, saying('The first value is 999.')])
  })

  it('pass if an answer without a time fits', () => {
    const all = [...after(READ, { output: 1 }), ...after(READ, { return: null, output: 1 }).slice(1)]
    expect(checkHistory(models.register, all)).toMatchObject({
      verdict: 'ok',
      partitions: [{ order: [0, 1] }],
    })
  })

  it.each(['OK', 'STORED', 'write_ok', 'a', 7, '', { revision: 7 }])(
    'pass with a write that is answered %j',
    (output) => {
      expect(checkHistory(models.register, after({ op: 'write', value: 'a' }, { output })).verdict).toBe('ok')
    },
  )

  it('are refused by the library if the answer of every read is unknown', () => {
    expect(() => checkHistory(models.register, after(READ, { output: undefined }))).toThrow('a read with an answer')
  })

  it('may have fields of their own, and every field that Go prints', async () => {
    const all = after(READ, { output: { ok: false, value: 1 }, node: 'n1' })
    all[0] = { ...WRITE, output: { ok: false, value: 0, err: '' }, status: 200, error: null } as never
    expect((await judged(JSON.stringify(all)))[0]).toBe(0)
    expect(checkHistory(models.register, all).verdict).toBe('ok')
  })

  it('are refused by a model of one’s own if the answer has another name', () => {
    const counter = {
      init: () => 0,
      step: (n: number, _: unknown, told: unknown) => (told === n + 1 || told === undefined ? n + 1 : null),
    }
    expect(() => checkHistory(counter, after({}, { result: 5 }))).toThrow('operations[1]: expected the answer')
  })
})

const event = (process: number | string, type: string, f: string, rest: string): string =>
  `{:process ${process}, :type :${type}, :f :${f}, ${rest}}\n`
const WROTE = event(0, 'invoke', 'write', ':value 1') + event(0, 'ok', 'write', ':value 1')
const asking = (f: string, call: string, end: string, process: number | string = 1): string =>
  WROTE + event(process, 'invoke', f, call) + event(process, 'ok', f, end)

it.each([
  [
    '[{"call": 0, "finish": 9, "input": "read", "output": 5}]',
    2,
    'expected a time or null as “return”, found “finish”',
  ],
  ['[{"call": 0, "return": 9, "input": "read", "output": {"Data": 5}}]', 2, 'as “value” in “output”, found “Data”'],
  [asking('read', ':value nil', ':seen 5'), 2, ':4: expected the answer as :value, found “:seen”'],
  [asking('read', ':value nil', ':value nil, :result 5'), 2, 'found “:result”'],
  [asking('write', ':data 2', ':data 2'), 2, ':3: expected what is written as :value, found “:data”'],
  [asking('write', ':value nil', ':value 2'), 2, ':4: expected the value of the call in line 3'],
  [asking('write', ':value 2', ':value false'), 2, ':4: expected a write that succeeded'],
  [asking('write', ':value 2', ':value :fail'), 2, ':4: expected a write that succeeded'],
  [asking('write', ':value 2', ':value {:status :fail}'), 2, ':4: expected a write that succeeded'],
  [asking('write', ':value 2', ':value 2, :ok false'), 2, ':4: expected :fail or :info as :type, found :ok with “:ok”'],
  [asking('write', ':time 1', ':time 2'), 2, ':3: expected what is written as :value, found none'],
  [asking('cas', ':value [1 2]', ':value false'), 1, 'not linearizable'],
  [asking('cas', ':value [1 2]', ':value {:swapped false}'), 1, 'not linearizable'],
  [asking('cas', ':value [1 2]', ':value 0'), 1, 'neither true nor false'],
  [asking('cas', ':value [1 2]', ':value [1 2], :result false'), 2, 'found “:result”'],
  [asking('read', ':value 1', ':value 1, :result 5'), 2, 'found “:result”'],
  ['0 :invoke :acquire nil\n0 :ok :acquire {:granted false}', 2, 'found “granted”'],
  [asking('read', ':value nil', ':value 5', ':reader'), 1, 'not linearizable'],
  ['0 :invoke :write 1\n0 :ok :write 1\nc1 :invoke :read nil\nc1 :ok :read 5', 1, 'not linearizable'],
  ['0 :invoke :write 1\n0 :info :write 1', 2, 'expected an operation with an answer, found none'],
  [WROTE + event(1, 'invoke', 'read', ':value nil'), 2, 'expected a read with an answer, found none'],
  [asking('read', ':value nil', ':value nil, :error :timeout'), 2, 'found :ok with the error'],
  [asking('write', ':value 2', ':value :nope'), 2, ':4: expected a write that succeeded'],
  [asking('write', ':value 2', ':value 2, :error :timeout'), 2, ':4: expected :fail or :info as :type, found :ok with'],
  [asking('write', ':value 2', ':value 2, :error "disk full"'), 2, 'found :ok with the error “disk full”'],
  [asking('cas', ':value [1 2]', ':value [1 2], :error :not-found'), 2, 'found :ok with the error'],
  [event(0, 'ok', 'txn', ':value [[:w x 1]], :error [:abort 1]'), 2, 'found :ok with the error'],
  ['0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\tdisk full', 2, 'found :ok with the error “disk full”'],
  ['0 :invoke :write 1\n0 :ok :write 1   :timeout', 2, 'found :ok with the error “:timeout”'],
])('a file does not pass: %s', async (text, status, words) => {
  expect(await judged(text)).toEqual([status, saying(words)])
})

it.each([
  asking('write', ':value 2', ':value :ok, :result :ok, :status 200'),
  asking('cas', ':value [1 2]', ':value :ok'),
  asking('cas', ':value [1 2]', ':value {:swapped true}'),
  asking('cas', ':value [3 2]', ':value {:swapped false}'),
  '0 :invoke :acquire nil\n0 :ok :acquire {:fence 3}',
  '[{"call": 0, "return": 9, "input": ["write", {"status": "new"}], "output": {"status": "new"}}]',
  event(0, 'invoke', 'txn', ':key 7, :value [[:w x 1]]') + event(0, 'ok', 'txn', ':value [[:w x 1]]'),
  asking('write', ':value 2', ':value 2, :error nil'),
  asking('write', ':value 2', ':value 2, :error "n1 {ra_index=7, ra_term=1}"'),
  '0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\tn1 {ra_index=7, ra_term=1}',
  '0 :invoke :write 1\n0 :ok :write 1   <- look here',
  '0 :invoke :read nil\n0 :ok :read nil :not-found',
  '0 :invoke :cas [1 2]\n0 :fail :cas [1 2]',
])('a file passes with an answer that agrees: %s', async (text) => {
  expect((await judged(text))[0]).toBe(0)
})

describe('transactions on the command line and on the page', () => {
  /** All begin before the first one ends. A `!` marks one that aborts. */
  const together = (...all: string[]): string =>
    ['invoke', 'ok']
      .flatMap((type) =>
        all.map((steps, i) =>
          event(i, type === 'ok' && steps.endsWith('!') ? 'fail' : type, 'txn', `:value [${steps.replace('!', '')}]`),
        ),
      )
      .join('')

  it.each([
    [['[:r 1 4] [:w 1 5]', '[:r 1 4] [:w 1 5]'], '', 'illegal', 'not serializable: lost-update'],
    [['[:r 1 4] [:w 1 5]', '[:r 1 4] [:w 1 5]'], '4', 'illegal', 'not serializable: lost-update'],
    [['[:r x nil] [:w y 1]', '[:r y nil] [:w x 1]', '[:w x 1] [:w y 1]'], '', 'illegal', 'write skew'],
    [['[:w x 1] [:r x 1]', '[:w x 1]'], '', 'ok', 'no anomaly found'],
    [['[:w x 1]', '[:w x 1]', '[:r x 1]'], '', 'unknown', 'A read of x = 1 may have come from several writes'],
    [['[:w x 1]!', '[:w x 1]', '[:r x 1]'], '', 'ok', 'no anomaly found'],
    [['[:w x 1]!', '[:w x 1]!', '[:r x 1]'], '', 'illegal', 'G1a'],
    [['[:append x 1]', '[:append x 1]', '[:r x [1]]'], '', 'unknown', 'may have come from several writes'],
    [['[:append x 1] [:append x 1]', '[:r x [1]]'], '', 'unknown', 'may have come from several writes'],
    [['[:w x [1]] [:w y [1]]', '[:r x [1]] [:r y nil]'], '', 'illegal', 'read skew'],
    [['[:r x 0] [:w x 1]'], '', 'ok', 'No transaction wrote x = 0. This is taken as the first value.'],
    [['[:r x 0] [:w x 1]'], 'nil', 'illegal', 'garbage-read'],
    [['[:r x 9] [:w x 1]'], '', 'unknown', 'No transaction wrote x = 9. If the store began with that'],
    [['[:r x 9] [:w x 1]'], '9', 'ok', 'no anomaly found'],
    [['[:r x 9]', '[:w x 9]'], '9', 'unknown', 'may have come from several writes'],
    [['[:r :x 9] [:r :y 8] [:r :z nil]'], '{x 9, :y 8}', 'ok', 'no anomaly found'],
    [['[:r :x 9] [:r :y 8]'], '{"x": 9, "y": 7}', 'illegal', 'T1 read y = 8, which nobody wrote'],
    [['[:append x 1]', '[:r x [7 1]]'], '', 'unknown', 'No transaction wrote x = [7]'],
    [['[:append x 1]', '[:r x [7 1]]'], '[7]', 'ok', 'no anomaly found'],
    [['[:append x 1]', '[:r x [7 1]]'], '[]', 'illegal', 'garbage-read'],
    [['[:r x []]', '[:append x 1]', '[:r x [7 1]]'], '[7]', 'illegal', 'but it held [7] at first'],
    [['[:r x nil] [:w x nil]'], '', 'ok', 'no anomaly found'],
    [['[:r x nil] [:w x nil]'], '5', 'illegal', 'future-read'],
    [['[:w x nil]!', '[:r x nil]'], '', 'ok', 'no anomaly found'],
    [[''], '', 'unknown', 'nothing to judge'],
  ])('%j, first %j: %s', async (all, initial, verdict, words) => {
    const text = together(...all)
    const flags = initial === '' ? [] : ['--initial', initial]
    expect(await judged(text, ...flags)).toEqual([verdict === 'ok' ? 0 : 1, saying(words)])
    const levels = expect.arrayContaining([expect.objectContaining({ level: 'serializable', verdict })]) as unknown
    expect(readFile(text, 'h', initial)).toMatchObject({ value: { verdict: { levels } } })
  })

  const CALL = event(0, 'invoke', 'txn', ':value [[:w x 1] [:r x nil]]')
  const UNCOMMITTED = ['--level', 'read-uncommitted']
  const APPENDED = ['[:append x 1]', '[:append x 2]', '[:r x [1 2]]']

  it.each([
    [together('[:w x 1]') + together('[:r x nil] [:w x nil]'), ['--level', 'strict-serializable'], 1, 'realtime'],
    [together('[:r x [9]]', ...APPENDED), UNCOMMITTED, 1, 'garbage-read'],
    [together('[:r x [1 1]]', ...APPENDED), UNCOMMITTED, 1, 'duplicate-elements'],
    [together('[:r x [8]]', '[:r x [7 1]]', '[:append x 1]'), [...UNCOMMITTED, '--initial', '[7]'], 1, 'garbage-read'],
    ...['[:w x 2] [:r x 2]', '[:w y 1] [:r x nil]', '[:r x nil] [:w x 1]', '[:w x 1] [:r x 1] [:w y 1]'].map(
      (steps): [string, string[], number, string] => [
        CALL + event(0, 'ok', 'txn', `:value [${steps}]`),
        [],
        2,
        'expected every step of the call in line 1',
      ],
    ),
    [CALL + event(0, 'ok', 'txn', ':result [[:w x 1] [:r x 2]]'), [], 2, 'found “:result”'],
    [CALL + event(0, 'ok', 'txn', ':value nil'), [], 2, 'expected every step of the call in line 1'],
    [CALL + event(0, 'ok', 'txn', ':value [[:w x 1]]'), [], 2, 'expected every step of the call in line 1'],
    [event(0, 'ok', 'txn', ':value [[:r x nil 2]]'), [], 2, 'expected [:r key value]'],
    [event(0, 'ok', 'txn', ':value [[:w x 1]]'), ['--level', 'strict-serializable'], 1, 'has no :invoke'],
    [together('[:r x 1]'), ['--initial', '{y 1}'], 2, '--initial: expected keys that the transactions use, found “y”'],
    [together('[:append x 1]'), ['--initial', '0'], 2, '--initial: expected lists'],
  ])('do not pass: %s %j', async (text, flags, status, words) => {
    expect(await judged(text, ...flags)).toEqual([status, saying(words)])
  })
})
