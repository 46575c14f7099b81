import { expect, it } from 'vitest'
import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import { headlineOf } from './headline.ts'
import { joinSentences } from './sentences.ts'
import type { Situation } from './situation.ts'

const answer = (verdict: string, seq: number, operation = 'c1#1') =>
  ({ operation, verdict, promise: 'allowed', text: `It is ${verdict}`, seq, at: seq }) as JudgedAnswer
const LOST = answer('lost', 20)
const STALE = answer('stale', 30, 'c2#1')
const violations = [{ monitor: 'One Leader', text: 'two lead', seq: 15, at: 15 }]
const BROKEN = 'A property is broken: two lead (One Leader).'
const refusal = { kind: 'refusal', text: 'Not done: n1 is down', seq: 11, at: 10 }
const ACTED = { last: { type: 'crash' }, actedAt: 10, answers: [], violations: [], events: [], requests: [] }

it.each<[string, Partial<Situation>, object, string]>([
  ['a lost write outlasts a later old value', {}, { answers: [LOST, STALE] }, 'It is lost.'],
  ['a lost write stays in a stuck system', { state: 'stuck' }, { answers: [LOST] }, 'It is lost.'],
  ['a workload’s old value does not', { state: 'stuck' }, { answers: [STALE] }, 'The lab’s.'],
  ['the user’s does', { state: 'stuck' }, { answers: [STALE], requests: [{ id: 'c2#1' }] }, 'It is stale.'],
  ['an action at the same instant ends it', {}, { answers: [LOST], actedAt: 20, actedSeq: 21 }, 'The lab’s.'],
  ['the lab may tell a loss itself', { tells: LOST }, { answers: [LOST] }, 'The lab’s.'],
  ['its old value hides no loss', { tells: STALE }, { answers: [LOST, STALE] }, 'It is lost.'],
  ['its allowed loss hides no violation', { tells: LOST }, { answers: [LOST], violations }, BROKEN],
  ['a refusal is told', {}, { events: [refusal] }, 'Not done: n1 is down.'],
  ['a refusal hides no later violation', {}, { events: [refusal], violations }, BROKEN],
])('%s', (_, own, context, text) => {
  const situation: Situation = { state: 'calm', text: 'The lab’s.', subject: null, suggestions: [], ...own }
  expect(headlineOf(situation, { ...ACTED, ...context } as never).text).toBe(text)
})

it('shortens sentences to make room, and drops none', () => {
  const long = `${'a'.repeat(90)}.`
  expect(joinSentences(long, false, ['Packet loss is 100 % here.', 'Loss.'])).toBe(`${long} Loss.`)
  expect(joinSentences([long, 'Short.'], 'No side has a majority.')).toBe('Short. No side has a majority.')
  expect(joinSentences(long, long)).toBe(`${long} ${long}`)
})
