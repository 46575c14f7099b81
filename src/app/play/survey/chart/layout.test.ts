import { expect, it } from 'vitest'
import { bandLayout, piledLayout } from './layout.ts'

const ROOM = { width: 600, height: 60 }
const rowOf = (runs: number, valueOf: (i: number) => number | null) =>
  Array.from({ length: runs }, (_, i) => ({ seed: i + 1, value: valueOf(i), costs: [], commands: [] }))

it.each([
  ['spread values with a far one', rowOf(100, (i) => (i === 0 ? 9000 : ((i * 37) % 211) + 0.5))],
  ['equal values', rowOf(1000, () => 2.5)],
  ['whole numbers and missing values', rowOf(20, (i) => i % 4 || null)],
  ['no values', rowOf(100, () => null)],
])('gives every run a place of its own inside the plot: %s', (_, dots) => {
  for (const { rows } of [piledLayout([dots], ROOM, dots.length, []), bandLayout([dots], ROOM, dots.length)]) {
    const inside = rows.flat().filter(({ x, y }) => x > 0 && x < ROOM.width && y > 0 && y < ROOM.height)
    expect(new Set(inside.map(({ x, y }) => `${x} ${y}`)).size).toBe(dots.length)
  }
})

it('puts the runs without an outcome behind the break', () => {
  const { rows, axis } = piledLayout([rowOf(20, (i) => i % 4 || null)], ROOM, 20, [])
  for (const { dot, x } of rows.flat()) expect(x > Number(axis?.breakAt)).toBe(dot.value === null)
})

it.each([[[]], [[333]]])('draws each dot near its value, and none below the least, with the marks %j', (marks) => {
  const { rows, axis } = piledLayout([rowOf(100, (i) => 143 + (i * i) / 7)], ROOM, 100, marks)
  for (const { dot, x } of rows.flat()) {
    expect(x).toBeGreaterThan(Number(axis?.x(143)))
    expect(Math.abs(x - Number(axis?.x(dot.value)))).toBeLessThan(20)
    for (const mark of marks) expect(x < Number(axis?.x(mark))).toBe(Number(dot.value) < mark)
  }
})
