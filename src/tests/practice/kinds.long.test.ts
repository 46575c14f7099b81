import { beforeAll, describe, expect, it } from 'vitest'
import { markQuestion } from '../../practice/answer.ts'
import type { Question } from '../../practice/question.ts'
import { DIGESTS } from './digests.testing.ts'
import { digestOf, expectJudgeAgrees, expectRunAgrees, VERSIONS } from './questions.testing.ts'
import { IS_EXHAUSTIVE, oneIn } from '../../kit/testing/exhaustive.testing.ts'

/** The mean score of a student who answers every question like this one: the same numbers, the options in the same places. */
function scoreOfCopying(model: Question, questions: readonly Question[]): number {
  const scores = questions.map((question) => {
    const responses = question.parts.map((part, i) => {
      const copied = model.parts[i]
      const right = copied?.right.map(String) ?? []
      return [
        part.id,
        ('options' in part && copied && 'options' in copied
          ? part.options.filter((_, place) => right.includes(copied.options[place] ?? ''))
          : right
        ).join(', '),
      ]
    })
    return markQuestion(question, Object.fromEntries(responses)).score
  })
  return scores.reduce((sum, score) => sum + score) / scores.length
}

describe.each(oneIn(8, VERSIONS))('$name', { timeout: 120_000 }, ({ name, draw }) => {
  let levels: Question[][] = []
  beforeAll(async () => void (levels = await draw(1_000)), 120_000)

  it('agrees with a second judge on 1,000 seeds of each difficulty', () => levels.flat().forEach(expectJudgeAgrees))

  it('gives the released questions', () => expect(digestOf(levels.flat())).toBe(DIGESTS[name]?.[1]))

  it('pays less than half the marks for always the same answer', () => {
    for (const questions of levels)
      expect(
        Math.max(...questions.slice(0, 25).map((model) => scoreOfCopying(model, questions.slice(0, 300)))),
      ).toBeLessThan(0.5)
  })

  it('has enough different questions for the largest export', () => {
    for (const questions of levels)
      expect(
        new Set(
          questions.map(({ text, figure, parts }) => JSON.stringify([text, figure, parts.map(({ label }) => label)])),
        ).size,
      ).toBeGreaterThan(680)
  })
})

it.each(VERSIONS)('$name has its answers confirmed by their runs', async ({ draw }) => {
  for (const questions of await draw(IS_EXHAUSTIVE ? 100 : 3))
    for (const question of questions.filter(({ story }) => story !== undefined).slice(0, 25))
      await expectRunAgrees(question, `n${question.variant.seed % 6}`)
})
