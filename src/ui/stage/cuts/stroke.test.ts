import { expect, test } from 'vitest'
import { crossings, extended, segmentsCross } from './stroke.ts'

const places = new Map([
  ['n1', { x: 0, y: 0 }],
  ['n2', { x: 100, y: 0 }],
  ['n3', { x: 50, y: 100 }],
])
const named = (links: readonly { from: string; to: string }[]) => links.map(({ from, to }) => from + to).toSorted()
const servers = ['n1', 'n2', 'n3']

test('segments that only touch at a shared end do not cross', () => {
  expect(segmentsCross({ x: 0, y: 0 }, { x: 9, y: 9 }, { x: 0, y: 9 }, { x: 9, y: 0 })).toBe(true)
  expect(segmentsCross({ x: 0, y: 0 }, { x: 9, y: 9 }, { x: 9, y: 9 }, { x: 9, y: 0 })).toBe(false)
})

test('a stroke around one server cuts all of its links, each once', () => {
  const around = [
    { x: -30, y: 30 },
    { x: 40, y: 60 },
    { x: 60, y: -30 },
  ]
  expect(named(crossings(around, servers, places))).toEqual(['n1n2', 'n1n3', 'n2n1', 'n3n1'])
})

test('a loop that nearly closes cuts those inside from those outside, and nothing that only passes through', () => {
  const ring = new Map([...places, ['n4', { x: 50, y: 300 }]])
  // Around n3, clockwise; the links from n1 and n2 to n4 pass through it, that from n1 to n3 through its gap.
  const loop = [
    { x: 45, y: 60 },
    { x: 80, y: 70 },
    { x: 100, y: 140 },
    { x: 0, y: 140 },
    { x: 10, y: 70 },
    { x: 25, y: 62 },
  ]
  const found = crossings(loop, ['n1', 'n2', 'n3', 'n4'], ring)
  expect(named(found)).toEqual(['n1n3', 'n2n3', 'n3n1', 'n3n2', 'n3n4', 'n4n3'])
})

test('a short stroke cuts one link, and its extension leaves two sides', () => {
  const down = [
    { x: 30, y: -20 },
    { x: 30, y: 20 },
  ]
  expect(named(crossings(down, servers, places))).toEqual(['n1n2', 'n2n1'])
  expect(named(crossings(extended(down), servers, places))).toEqual(['n1n2', 'n1n3', 'n2n1', 'n3n1'])
})

test('a stroke above a row cuts only the curved link that it crosses, and one through the row cuts across', () => {
  const row = new Map(['a', 'b', 'c'].map((id, i) => [id, { x: 100 * i, y: 0 }]))
  const arc = (from: string, to: string) => {
    const left = row.get(from)?.x ?? 0
    const right = row.get(to)?.x ?? 0
    return [
      { x: left, y: 0 },
      { x: (left + right) / 2, y: (left - right) / 2 },
      { x: right, y: 0 },
    ]
  }
  const cutBy = (top: number, bottom: number) =>
    crossings(
      [
        { x: 60, y: top },
        { x: 60, y: bottom },
      ],
      [...row.keys()],
      row,
      arc,
    ).flatMap(({ from, to }) => (from < to ? from + to : []))
  expect(cutBy(-50, -30)).toEqual(['ab'])
  expect(cutBy(-70, -50)).toEqual(['ac'])
  expect(cutBy(-20, 20)).toEqual(['ab', 'ac'])
})
