import { expect, test } from 'vitest'
import { Walk } from './walk.ts'

function walkOf({ first = 1, isRefusing = false } = {}) {
  const asked: number[] = []
  const toStep = async (step: number): Promise<void> => {
    asked.push(step)
    if (isRefusing) throw new Error('the scenario ends before that step')
  }
  const walk = new Walk({ toStep, play: async () => null, rest: async () => null }, () => first)
  return { walk, asked, clicks: (...all: (1 | -1)[]) => all.map((by) => walk.click(by)) }
}

test('quick clicks each count, and the deck gets those beyond either end', () => {
  const { walk, asked, clicks } = walkOf({ first: 2 })
  walk.begin({ step: 2, steps: 4 })
  expect(clicks(1, 1, 1)).toEqual([true, true, false])
  walk.hear({ step: 3, steps: 4 })
  expect(clicks(-1, -1, -1)).toEqual([true, true, false])
  expect(asked).toEqual([3, 4, 3, 2])
})

test('a click during the last step shows its outcome, and the next moves the deck', async () => {
  const { walk, asked, clicks } = walkOf()
  walk.begin({ step: 1, steps: 2 })
  walk.click(1)
  await new Promise((resolve) => setTimeout(resolve))
  walk.hear({ step: 2, steps: 2, arriving: true })
  expect([clicks(1, 1), asked]).toEqual([
    [true, false],
    [2, 2],
  ])
})

test('a click goes on from a step that was taken in the lab', () => {
  const { walk, asked } = walkOf()
  walk.begin({ step: 1, steps: 5 })
  walk.hear({ step: 3, steps: 5 })
  walk.click(1)
  expect(asked).toEqual([4])
})

test('clicks during loading count from the end at which the speaker came', () => {
  const { walk, asked, clicks } = walkOf()
  walk.enter(-1)
  expect(clicks(1, -1)).toEqual([false, true])
  walk.begin({ step: 1, steps: 5 })
  expect(asked).toEqual([4])
})

test('a lab that never loads, or has failed, does not hold the deck', () => {
  const { walk, clicks } = walkOf()
  expect(clicks(1, 1, 1, 1)).toEqual([true, true, true, false])
  walk.end({ hasFailed: true })
  walk.enter(1)
  expect(clicks(1)).toEqual([false])
})

test('a step that cannot be reached does not hold the deck', async () => {
  const { walk } = walkOf({ isRefusing: true })
  walk.begin({ step: 1, steps: 2 })
  walk.click(1)
  await new Promise((resolve) => setTimeout(resolve))
  walk.hear({ step: 1, steps: 2 })
  expect(walk.click(1)).toBe(false)
})

test('a free run stays as the speaker left it', () => {
  const { walk, asked, clicks } = walkOf()
  walk.begin({ step: 1, steps: 1 })
  walk.enter(-1)
  expect([clicks(1, -1), asked]).toEqual([[false, false], []])
})
