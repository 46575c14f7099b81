import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { layouts, printTable } from '../../base/typed/layouts.testing.ts'
import { isTextbookHistory, readTextbookHistory } from './read.ts'
import { historyText } from './textbook-history.ts'

function read(text: string) {
  const notes: string[] = []
  const history = readTextbookHistory(text, notes)
  return history.ok ? { ...history.value, text: historyText(history.value), notes: notes.join('; ') } : history
}

const NOTATIONS: ((isWrite: boolean, key: string, value: string) => string)[] = [
  (isWrite, key, value) => `${isWrite ? 'W' : 'R'}(${key})${value}`,
  (isWrite, key, value) => (isWrite ? `write(${key}, ${value}) ⇒ ok` : `read(${key}) ⇒ ${value}`),
  (isWrite, key, value) => `${isWrite ? 'W' : 'R'}${key}${value}`,
  (isWrite, key, value) => (isWrite ? `set ${key} = ${value}` : `get ${key} -> ${value}`),
  (isWrite, key, value) => `${isWrite ? 'w' : 'r'}[${key}=${value}]`,
  (isWrite, key, value) => (isWrite ? `write(${key === 'x' ? '' : `${key},`}${value}) -> ok` : `r(${key})=${value}`),
]

it('reads a history in any notation and layout as the same history, or refuses it', async () => {
  const operation = fc.tuple(fc.boolean(), fc.constantFrom('x', 'y'), fc.constantFrom('0', '1', '23', 'a', 'NIL'))
  const rows = fc.array(fc.array(operation, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 4 })
  const fitting = layouts.map((layout) => ({
    ...layout,
    cell: layout.cell.length > 2 ? '' : layout.cell,
    isReversed: false,
  }))
  const outcomes = { same: 0, refused: 0 }
  const property = fc.property(rows, fc.constantFrom(...NOTATIONS), fitting, (all, notation, layout) => {
    const text = printTable(
      all.map((own) => own.map((one) => notation(...one))),
      'Operations',
      layout,
    )
    const found = read(text)
    outcomes['error' in found ? 'refused' : 'same']++
    if ('error' in found) {
      expect(found.error, text).toMatch(/^line \d+: expected .* found/)
      return
    }
    const processes = [...new Set(found.operations.map(({ process }) => process))]
    const own = (name: string) => found.operations.filter(({ process }) => process === name)
    expect(
      processes.map((name) => own(name).map(({ type, key, value }) => [type === 'write', key, value])),
      text,
    ).toEqual(all)
  })
  await fc.assert(property, { seed: 65_537, numRuns: 3000 })
  expect(outcomes.same).toBeGreaterThan(outcomes.refused)
})

it.each([
  ['A: write(1) -> ok\nB: read() -> 1', 'A: W(x)1\nB: R(x)1', ''],
  ['A: write 1 ok, write(x, ok)', 'A: W(x)1  W(x)ok', ''],
  ['Client A: write(x, 1) => ok cas(x, 0, 1) ⇒ error read(x) ⇒ 1', 'Client A: W(x)1  CAS(x)0→1 fail  R(x)1', ''],
  ['P1: W(x)1\np1: R(X)0', 'P1: W(x)1  R(x)0', 'p1 and P1 are one process; X and x are one variable'],
  ['Figure 7-5\n- P1: W(x)a\n-----\n- P2: R(x)a', 'P1: W(x)a\nP2: R(x)a', 'skipped the line “Figure 7-5”'],
  ['A sequential store\nP1;W(x)1', 'P1: W(x)1', 'skipped the line'],
  ['initial: x=y=0\nP2: R(x)1W(y)aR(y)a', 'initial: x=0 y=0\nP2: R(x)1  W(y)a  R(y)a', ''],
  ['x starts as 5\nC1: Wx1 Rx5', 'initial: x=5\nC1: W(x)1  R(x)5', ''],
  ['C1: |--Wx1--|\nC2:    |--Rx1--|', 'C1: W(x)1 @4-12\nC2: R(x)1 @7-15', 'columns of the bars'],
  ['example 1:\n|-Wx1-| |-Wx2-|\n  |-Rx2-|', 'C1: W(x)1 @0-6  W(x)2 @8-14\nC2: R(x)2 @2-8', 'line 3 is the client C2'],
  ['Sequence\tP1\tP2\n1\tW(x)1\n2\t\tR(x)1\n3\tW(x)2', 'P1: W(x)1  W(x)2\nP2: R(x)1', 'read the columns P1, P2'],
  ['$P_1$: & $W_1(x)a$ \\\\ \\hline\n$P_2$: & & $R_2(x)a$ \\\\', 'P1: W(x)a\nP2: R(x)a', ''],
  ['A: write a\nB: read a', 'A: W(x)a\nB: R(x)a', ''],
])('reads %j', (typed, text, note) => {
  expect([isTextbookHistory(typed), read(typed)]).toMatchObject([true, { text, notes: expect.stringContaining(note) }])
})

it.each([
  ['P1: write x=1\nP2: read x', 'line 2: expected a value too, as in “read x -> 1”'],
  ['P1: write x=1\nP2: read y', 'found “read y”'],
  ['A: write(x, 1) ⇒ error', 'a write that succeeded'],
  ['A: write(x) ⇒ ok', 'found “write(x) → ok”'],
  ['A: read(x) ⇒ error', 'a read that succeeded'],
  ['C1: |--Wx1--', 'bars that are closed'],
  ['Wx1 Rx1', 'name of a process'],
  ['initial: x=0 y\nA: R(x)0', 'one first value for each variable'],
])('refuses %j', (text, why) => {
  expect([isTextbookHistory(text), read(text)]).toMatchObject([true, { error: expect.stringContaining(why) }])
})

it('says so when an operation’s subscript is not the number of its row', () => {
  const notes: string[] = []
  expect(readTextbookHistory('P1: W1(x)a\nP2: R3(x)a', notes).ok).toBe(true)
  expect(notes).toEqual(['took R3 as an operation of P2, whose row it is in'])
})

it.each([
  ['P1: W(x)1.0\nP2: R(x)1', '1 and 1.0 are two values'],
  ['P1: W(x)7\nP2: R(x)07', '07 and 7 are two values'],
  ['P1: W(x)1.5\nP2: R(x)1', ''],
])('notes two spellings of one number in %j', (typed, notes) => {
  expect(read(typed)).toMatchObject({ notes })
})
