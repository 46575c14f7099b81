import { expect, it } from 'vitest'
import { resultText } from './result.ts'

it.each([
  ['no property is broken', 'No property is broken.'],
  ['n1 stays leader', 'n1 stays leader.'],
  ['x = 1 is erased', 'x = 1 is erased.'],
  ['mango ← 2kg is lost', 'mango ← 2kg is lost.'],
])('makes a sentence of “%s”, in which ids and keys keep their small letter', (says, text) => {
  expect(resultText({ says })).toBe(text)
})

it('leaves a headline as the stage shows it', () => {
  expect(resultText({ says: 'corn and tomato are lost.', isSentence: true })).toBe('corn and tomato are lost.')
})
