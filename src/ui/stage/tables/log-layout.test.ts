import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Box, boxAround, overlaps, type Point, steps } from '../geometry.ts'
import { inset } from '../scene/layout.ts'
import { LEAST_SIZE } from '../text/fit.ts'
import { textWidth } from '../text/measure.ts'
import { layOutLogs, type LogFrame } from './log-layout.ts'

const idsOf = (count: number) => steps(1, count + 1, 1).map((n) => `n${n}`)
const between = (min: number, max: number) => fc.integer({ min, max })
const frames = fc.record({
  box: fc.record({ x: between(0, 50), y: between(0, 50), width: between(300, 1200), height: between(260, 700) }),
  first: between(0, 99_999),
  length: between(1, 12),
  isHeaded: fc.boolean(),
})
const around = (label: Point & { text: string }) =>
  boxAround(label, textWidth(label.text, LEAST_SIZE) / 2, LEAST_SIZE / 2)

it('entries, names and indexes stay apart and in the box, and each entry has room for legible text', async () => {
  const check = (count: number, frame: LogFrame) => {
    const { at, cell, names, indexes } = layOutLogs(idsOf(count), frame)
    const cells = steps(0, count, 1).flatMap((log) =>
      steps(0.5, frame.length, 1).map((place) => boxAround(at(log, place), cell.width / 2, cell.height / 2)),
    )
    const all = [...cells, ...[...names, ...indexes].map(around)]
    const { x, y, width, height } = inset(frame.box, -0.01)
    const isOutside = (one: Box) =>
      one.x < x || one.y < y || one.x + one.width > x + width || one.y + one.height > y + height
    expect(all.filter((one) => all.some((other) => other !== one && overlaps(one, other)))).toEqual([])
    expect([...cells, ...names.map(around)].filter(isOutside)).toEqual([])
    expect(indexes.map(around).filter(isOutside)).toEqual([])
    expect(Math.min(cell.width, cell.height)).toBeGreaterThanOrEqual(LEAST_SIZE)
  }
  await fc.assert(fc.property(between(1, 9), frames, check))
})

it.each([
  ['right', 1100, 240],
  ['down', 340, 420],
])('long logs run %s in a box of %i by %i', (direction, width, height) => {
  const box = { x: 0, y: 0, width, height }
  expect(layOutLogs(idsOf(3), { box, first: 1, length: 10 }).direction).toBe(direction)
})
