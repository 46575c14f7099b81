import { describe, expect, it } from 'vitest'
import { attempt, exerciseOf, firstFailure, solutionOf } from '../../../../scripts/check/exercises.ts'
import { must } from '../../../base/assert.ts'
import { rewinds, runTest } from '../../../engine/search/exercise.ts'
import { EXERCISES } from '../protocol/exercise-names.ts'
import { commitsBeyondBatch, lateReplies, repeatedIds, unconfirmedCommits } from './subtle-programs.testing.ts'
import { type Edit, wrong } from './wrong-programs.testing.ts'

describe.each(EXERCISES)('the exercise %s', (name) => {
  // The long check runs 600 seeds.
  it('accepts its solution with the first seed of each test', async () => {
    const solved = await attempt(name, solutionOf(name))
    expect(firstFailure(solved, 1)).toBeNull()
    expect(rewinds(solved)).toBe(true)
  })

  it('has a starter that is a program and does not pass', async () => {
    const begun = await attempt(name, exerciseOf(name).starter)
    expect(firstFailure(begun, 3)).not.toBeNull()
  })

  it.each(wrong[name])('rejects a program that is wrong: $name', async (mistake) => {
    const failed = firstFailure(await attempt(name, solutionOf(name, mistake)), 20, mistake.shownBy)
    expect(mistake.caughtBy).toContain(failed?.monitor)
  })
})

describe.each([
  ['acts on a late reply from an earlier term', lateReplies],
  ['commits entries that the leader has not confirmed', [...unconfirmedCommits, ...commitsBeyondBatch]],
  ['repeats request ids', repeatedIds],
])('a program that %s', (_kind, programs) => {
  it.each(programs)('fails $exercise if it $name, and passes without that', async (program) => {
    const { name, exercise, design = [], mistake } = program
    const verdict = async (edits: readonly Edit[]): Promise<string | undefined> => {
      const tried = await attempt(exercise, solutionOf(exercise, { name, edits }))
      const test = must(
        tried.exercise.tests.find(({ title }) => title === program.test),
        program.test,
      )
      return runTest(tried, test, test.seeds.first).broken?.monitor
    }
    expect(await verdict(design)).toBeUndefined()
    expect(program.caughtBy).toContain(await verdict([...design, ...mistake]))
  })
})
