import { expect, it } from 'vitest'
import { headPath } from './arrows.ts'
import { clipBar, rowPacker } from './bars.ts'
import { spreadLanes, spreadLines } from './lanes.ts'

it('keeps lanes that have too much room in its middle', () => {
  expect([0, 1].map(spreadLanes(2, 0, 400, 100).across)).toEqual([150, 250])
  expect([0, 1, 2].map(spreadLines(3, 0, 400).across)).toEqual([0, 200, 400])
})

it('gives a bar the first free row of its own lane', () => {
  const pack = rowPacker()
  expect([pack(0, 5), pack(1, null), pack(2, 3, 'other'), pack(5, 9), pack(6, 7)]).toEqual([0, 1, 0, 0, 2])
})

it('clips a bar, but not to nothing', () => {
  expect(clipBar(-20, 130, 1, 0, 100)).toEqual({ x: 0, width: 100 })
  expect(clipBar(40, 40, 1, 0, 100)).toEqual({ x: 40, width: 1 })
})

it('turns a head the way of its arrow', () => {
  expect(headPath({ x: 0, y: 0 }, { x: 0, y: 50 }, 10, 4)).toBe('M-4 40L0 50L4 40')
})
