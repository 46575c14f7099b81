import { afterEach, expect, it, vi } from 'vitest'
import type { Exercise } from '../../../kit/programs.ts'
import { keptPrograms } from '../../../ui/index.ts'
import { forgetAll } from '../../../ui/keep/stored-value.ts'
import { stubStorage } from '../../../ui/keep/storage.testing.ts'
import { exercises } from './exercise-files.ts'
import { addExercise, isExerciseVersion, usePrograms } from './program-store.ts'

afterEach(() => {
  forgetAll()
  vi.unstubAllGlobals()
})

it('sets aside the exercise that a file of the same title replaces', () => {
  stubStorage()
  const first = { ...(exercises[0] as Exercise), title: 'Mine' }
  const second = { ...first, starter: '// Begin here' }
  for (const exercise of [first, second, second]) addExercise(exercise)
  expect(usePrograms.getState().own).toEqual([second])
  expect(keptPrograms.earlier.value.filter((one) => isExerciseVersion('Mine', one))).toMatchObject([{ value: first }])
})
