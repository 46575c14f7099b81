import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { taskOfWord } from '../index.ts'
import { corpusOf, poem, textProblem } from '../protocol/text/corpus.ts'
import { scan } from '../protocol/text/words.ts'

const wordsOf = (text: string) => scan(text).map(({ word }) => word)

it('reads the poem as 18 blocks with 1,090 words, 438 of them different', () => {
  const { words, blocks, truth } = poem()
  expect([blocks, words.flat().length, truth.size]).toEqual([18, 1090, 438])
  expect(createHash('sha256').update(words.flat().join(' ')).digest('hex')).toMatch(/^9fe97b476d9181a0/)
})

it.each([
  ['mapreduce', [307, 420, 363]],
  ['rdd', [429, 359, 302]],
  ['stream', [302, 429, 359]],
] as const)('spreads the poem over three %s tasks', (system, sizes) => {
  const tasks = poem()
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

it.each([
  ['a selector after an emoji', 'we \u2764\uFE0F maps \u2714\uFE0F 1\uFE0F\u20E3', ['we', 'maps']],
  ['a selector after a Han character', '葛\u{E0100}城', ['葛', '城']],
  ['a mark without a letter, and a blank letter', '\u0301 \u3164 a', ['a']],
  ['a soft hyphen', 'infor\u00ADmation information', ['information', 'information']],
  ['the non-joiner of Persian', 'می\u200Cروم', ['می\u200Cروم']],
  ['the joiner of Sinhala', 'ශ්\u200Dරී', ['ශ්\u200Dරී']],
  ['invisible characters at the edges', '\u200Dup\u200D \u200Eup\u200F', ['up', 'up']],
  ['a zero-width space', 'one\u200Btwo', ['one', 'two']],
  ['quotes', "'tis ''a'' b''c d'", ['tis', 'a', 'b', 'c', 'd']],
])('reads %s', (_what, text, words) => expect(wordsOf(text)).toEqual(words))

it.each(['ΟΔΟΣ', 'Σ', 'ΣΟΦΟΣ', 'ΑΣΣ', 'ΟΔΟ\u0301Σ', 'ΑΣ\u0301Α', "ΑΣ'Α", 'אΣ'])(
  'lower-cases the sigmas of %s',
  (word) => expect(wordsOf(word)).toEqual([word.toLowerCase()]),
)

it('cuts a long text into at most 18 blocks without losing a word', () => {
  const { blocks, truth } = corpusOf({ config: { text: 'constructor raven\r\n'.repeat(10_000) }, labVersion: 2 })
  expect([blocks, truth.get('constructor'), truth.get('raven')]).toEqual([18, 10_000, 10_000])
})

it('refuses a text that is too long or has no words, and bad arguments', () => {
  expect(textProblem('é'.repeat(125_001))).toContain('at most 250 kB')
  expect(textProblem('1 2 3')).toContain('at least one word')
  expect(() => taskOfWord('raven', 0, 'rdd')).toThrow('tasks: expected')
})
