import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { taskOfWord } from '../index.ts'
import { corpusOf, textProblem } from '../protocol/text/corpus.ts'
import { wordsOf } from '../protocol/text/words.ts'

it('reads the poem as 18 blocks with 1,090 words, 438 of them different', () => {
  const { words, blocks, truth } = corpusOf({ text: '' })
  expect([blocks, words.flat().length, truth.size]).toEqual([18, 1090, 438])
  expect(createHash('sha256').update(words.flat().join(' ')).digest('hex')).toMatch(/^9fe97b476d9181a0/)
})

it.each([
  ['mapreduce', [307, 420, 363]],
  ['rdd', [429, 359, 302]],
  ['stream', [302, 429, 359]],
] as const)('spreads the poem over three %s tasks', (system, sizes) => {
  const tasks = corpusOf({ text: '' })
    .words.flat()
    .map((word) => taskOfWord(word, 3, system))
  expect([0, 1, 2].map((task) => tasks.filter((one) => one === task).length)).toEqual(sizes)
})

it('finds words in any script', () => {
  expect(wordsOf('‘Tis O’er, 42 ВОРОН-Cafe\u0301 烏鴉x')).toEqual([
    'tis',
    "o'er",
    'ворон',
    'cafe\u0301',
    '烏',
    '鴉',
    'x',
  ])
})

it('cuts a long text into at most 18 blocks without losing a word', () => {
  const { blocks, truth } = corpusOf({ text: 'constructor raven\r\n'.repeat(10_000) })
  expect([blocks, truth.get('constructor'), truth.get('raven')]).toEqual([18, 10_000, 10_000])
})

it('refuses a text that is too long or has no words, and bad arguments', () => {
  expect(textProblem('é'.repeat(125_001))).toContain('at most 250 kB')
  expect(textProblem('1 2 3')).toContain('at least one word')
  expect(() => taskOfWord('raven', 0, 'rdd')).toThrow('tasks: expected')
})
