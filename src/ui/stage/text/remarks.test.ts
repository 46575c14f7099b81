import { expect, test } from 'vitest'
import { chooseRemarks, type Remark } from './remarks.ts'

const ALL: (Remark & { text: string })[] = [
  { text: 'at 23', beside: 'n1', rank: 'detail' },
  { text: 'slow', beside: 'n1', rank: 'fault' },
  { text: 'got 2 keys', beside: 'n1', rank: 'subject', happenedAt: 5 },
  { text: 'n2 is suspected', beside: 'n2', rank: 'fault', isCallout: true },
  { text: 'old', beside: 'n2', rank: 'state' },
  { text: 'x is lost', rank: 'loss', happenedAt: 1 },
  { text: 'at 60', beside: 'n3', rank: 'detail' },
]
const shown = (pointed: string | null, actedAt: number) => chooseRemarks(ALL, pointed, actedAt).map(({ text }) => text)

test('a stage shows one callout, and one tag beside each server', () => {
  expect(shown(null, 5)).toEqual(['x is lost', 'got 2 keys', 'old'])
})

test('the next action clears events, but not a loss', () => {
  expect(shown(null, 6)).toEqual(['x is lost', 'slow', 'old'])
})

test('pointing at a server adds the rest of its remarks', () => {
  expect(shown('n1', 5)).toEqual([...shown(null, 5), 'slow', 'at 23'])
  expect(shown('n2', 5)).toEqual([...shown(null, 5), 'n2 is suspected'])
})
