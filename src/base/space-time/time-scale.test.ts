import { expect, it } from 'vitest'
import { linearScale, scaleThrough, timeAt, xOf } from './time-scale.ts'

it('continues a linear scale beyond its ends', () => {
  const scale = linearScale({ from: 100, to: 300 }, 10, 110)
  expect([0, 100, 200, 400].map((at) => xOf(scale, at))).toEqual([-40, 10, 60, 160])
  expect([-40, 60, 160].map((x) => timeAt(scale, x))).toEqual([0, 200, 400])
})

it('compresses a break, and lets time stand still between steps of one time', () => {
  const scale = scaleThrough([
    { at: 0, x: 0 },
    { at: 10, x: 100 },
    { at: 10, x: 120 },
    { at: 1010, x: 170 },
    { at: 1020, x: 270 },
  ])
  expect([5, 10, 510, 1015, 1030].map((at) => xOf(scale, at))).toEqual([50, 100, 145, 220, 370])
  expect([50, 100, 110, 120, 145, 220].map((x) => timeAt(scale, x))).toEqual([5, 10, 10, 10, 510, 1015])
})
