import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { must } from '../../base/assert.ts'
import { practiceKinds } from '../../cli/loaders.ts'
import { answerTyped } from '../../features/start/answer-typed.ts'
import { drawFigure } from '../../practice/picture/draw.ts'
import { runsOf } from '../../kit/testing/sample.testing.ts'

const kinds = await practiceKinds()
const solvers = new Map(await Promise.all(kinds.map(async ({ id, own }) => [id, await own?.()] as const)))
const solverOf = (kind: string) => must(solvers.get(kind), 'a solver')

/** The refusal, or all that the answer says. The texts fill the fields in their order. */
function solved(kind: string, ...typed: string[]): string {
  const { fields, solve } = solverOf(kind)
  const texts = Object.fromEntries(fields.map(({ name }, i) => [name, typed[i] ?? '']))
  const { result, problem } = answerTyped(fields, texts, solve)
  drawFigure(result?.figure ?? [], 400)
  const said = result?.findings.flatMap(({ title, text, table }) => [
    title,
    text,
    ...(table?.rows ?? []).map((row) => row.join(' | ')),
  ])
  return problem ? `✕ ${problem.text}` : (said ?? []).join('\n')
}

it.each<[string, string[], string]>([
  ['ntp-offset', ['16:34:13.430', '16:34:23.480', '16:34:25.7', '16:34:15.725'], 'The offset is 10.0125 s'],
  ['ntp-offset', ['16:34:13.430', '16:34:23.480', '16:34:25.7', '16:34:15.725'], 'T3 + 0.0375 s = 16:34:25.7375'],
  ['ntp-offset', ['0.1 s', '−0.2s', '-0.2 s', '0.4 s'], 'lies from -0.6 s to -0.3 s'],
  ['ntp-offset', ['100', '105 ms', '105', '110'], 'The offset is 0 ms'],
  ['lamport-clocks', ['a = 3, b = 5'], 'Either a happened before b, or they are concurrent'],
  ['lamport-clocks', ['a (5, P1), b (P1, 3)'], 'b happened before a: both are on P1'],
  ['lamport-clocks', ['a 4.10\nb 4.2'], 'b (4, P2), a (4, P10)'],
  ['lamport-clocks', ['4; 4'], 'Concurrent: neither time is lower'],
  ['vector-clocks', ['A (2,1,3)\nB (1,1,5)'], 'Concurrent | A is ahead in entry 1; B is ahead in entry 3'],
  ['vector-clocks', ['A (2,1,3)\nB (1,1,5)'], 'Merged, they give [2, 1, 5]'],
  ['vector-clocks', ['(2,1) (2,1)'], 'Equal'],
  ['serializability', ['r1(x) w2(x) w1(x) c1 a2'], 'One serial order keeps them all: T1.'],
  ['serializability', ['r1(x) r2(x) w3(x)'], '2 serial orders keep them all: T1, T2, T3; T2, T1, T3.'],
  ['quorum-sizes', ['4', '2', '3'], 'Two writes can miss each other'],
  ['quorum-sizes', ['N=9', 'W = 5', 'r: 5'], 'Every read meets'],
  ['quorum-sizes', ['5', '2', '3'], 'A read can miss a confirmed write'],
])('%s works out %j', (kind, typed, text) => expect(solved(kind, ...typed)).toContain(text))

it.each([
  'A (2,1,3)\nB (4,1,5)',
  'A (2,1,3), B (4,1,5)',
  'A (2,1,3) / B (4,1,5)',
  'A = ⟨2, 1, 3⟩; B = <4, 1, 5>',
  '[2,1,3] [4,1,5]',
  '2 1 3\n4 1 5',
  '| Event | Vector |\n|---|---|\n| A | [2,1,3] |\n| B | [4,1,5] |',
  '- $A$: $(2,1,3)$\n- $B$: $(4,1,5)$',
])('reads the vectors %j', (typed) => {
  expect(solved('vector-clocks', typed)).toContain('A happened before B')
  expect(solved('vector-clocks', typed)).toBe(solved('vector-clocks', 'A: 2 1 3\nB: 4 1 5'))
})

it.each([
  'S1: R1[x], W2[x]; R2[y] → W1[y].',
  'r₁(x)w₂(X)r₂(y)w₁(y)',
  '$r_1(x)\\ w_2(x)\\ r_2(y)\\ w_1(y)$',
  'T1: read x\nT2: write x, read y\nT1: write y\nT1: commit',
  'T1:R(x), T2:W(x), T2:R(y), T1:W(y), T2:Commit',
  '1. T1 read x\n2. T2 write x\n3. T2 read y\n4. T1 write y',
  'T1\tT2\nR(x)\t\n\tW(x)\n\tR(y)\nW(y)\t',
  'T1       T2\nread x\n         write x\n         read y\nwrite y',
  '| Step | T1 | T2 |\n|---|---|---|\n| 1 | R(x) | |\n| 2 | | W(x) |\n| 3 | | R(y) |\n| 4 | W(y) | |',
  'T1 | R(x) | | | W(y)\nT2 | | W(x) | R(y) |',
])('reads the schedule %j', (typed) => {
  expect(solved('serializability', typed)).toContain('No, it is not')
  expect(solved('serializability', typed)).toBe(solved('serializability', 'r1(x) w2(x) r2(y) w1(y)'))
})

it.each<[string, string[], string]>([
  ['ntp-offset', ['1,5', '2', '3', '4'], '“1,5”'],
  ['ntp-offset', ['1 s', '2', '3 s', '4 s'], '“2”'],
  ['ntp-offset', ['1', '9', '8', '4'], '“8”'],
  ['ntp-offset', ['10', '20', '30', '15'], 'as in “20 ms”, found “15”'],
  ['lamport-clocks', ['a: 3 P1 late\nb: 4'], '“late”'],
  ['lamport-clocks', ['a: 3 P1\nb: 3 p1'], '“3” twice'],
  ['lamport-clocks', ['a: -3\nb: 4'], '“-3”'],
  ['vector-clocks', ['A (2,1)\nB (4,1,5)'], '“(2,1)”'],
  ['vector-clocks', ['A (2,x)\nB (4,1)'], '“x”'],
  ['vector-clocks', ['A (2,1) (3,1)\nB (4,1) (5,1)'], '“A (2,1) (3,1)”'],
  ['vector-clocks', ['1'.repeat(2001)], '2000 characters'],
  ['serializability', ['r1(x) lock2(y)'], '“lock2(y)”'],
  ['serializability', ['w1(x=5)'], '“w1(x=5)”'],
  ['serializability', ['r(x) w2(x)'], '“r(x)”'],
  ['serializability', ['r1(x) c1 w1(x)'], '“w1(x)”'],
  ['serializability', ['T1: r2(x)'], '“T1: r2(x)”'],
  ['serializability', ['T1: R(x)      W(x)\nT2:      W(x)'], '“R(x)” beside “W(x)”'],
  ['serializability', ['r1(x) '.repeat(41)], 'after 40 steps'],
  ['raft-joint', ['9 4 3', 'n1 n4', 'n2'], '“n4”'],
  ['raft-joint', ['9 4 3', 'n1 n1', 'n2'], '“n1 n1”'],
  ['quorum-sizes', ['5', '6', '1'], '“6”'],
])('%s refuses %j, with the token and an example', (kind, typed, token) => {
  expect(solved(kind, ...typed)).toContain(token)
  expect(solved(kind, ...typed)).toMatch(/^✕ .*(?:such as|as in|write it like) “/)
})

it('answers or refuses any text, and never throws', async () => {
  const token = fc.constantFrom(
    ...'A b T1 T2 r1(x) w(y) c2 read 1 2 3.1 - : , ; | ( ) [ ] = at'.split(' '),
    ' ',
    ' ',
    '\n',
    '\t',
  )
  const text = fc.array(token, { maxLength: 24 }).map((tokens) => tokens.join(''))
  const property = fc.property(
    fc.constantFrom('lamport-clocks', 'vector-clocks', 'serializability'),
    text,
    (kind, typed) => {
      expect(solved(kind, typed)).not.toMatch(/undefined|NaN|^$/)
    },
  )
  await fc.assert(property, { seed: 1, numRuns: runsOf(1500) })
})
