import { expect, test } from 'vitest'
import { merge, NOTHING, type Versions, write } from '../../protocol/store/versions.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { standingOf } from '../../view-model/standing.ts'

const SIBLINGS = { lastWrite: false, labVersion: 4 }
const LAST = { lastWrite: true, labVersion: 4 }

/** Compares the copies on n1, n2 and so on. Null means no copy. */
function standings(states: readonly (Versions | null)[], order = SIBLINGS): string[] {
  const owners = states.map((_, i) => `n${i + 1}`)
  const copies = states.flatMap((versions, i) =>
    versions === null ? [] : [{ server: `n${i + 1}`, versions, hintFor: null }],
  )
  const key: KeyView = { key: 'x', place: 0, owners, coming: null, copies, agreed: false }
  return owners.map((id) => standingOf(key, id, order))
}

const first = write(NOTHING, {}, 'a', 'n1', 1)
const [left, right, third] = ['n1', 'n2', 'n3'].map((by, i) => write(first, first.clock, `b${i}`, by, 2)) as [
  Versions,
  Versions,
  Versions,
]

test('of concurrent writes none is stale: neither is older', () => {
  expect(standings([left, right, third])).toEqual(['concurrent', 'concurrent', 'concurrent'])
})

test('a copy is stale beside one that has seen all of it and holds more', () => {
  expect(standings([first, left])).toEqual(['behind', 'current'])
  expect(standings([left, right, merge(left, right)])).toEqual(['behind', 'behind', 'current'])
  expect(standings([first, left, right, null])).toEqual(['behind', 'concurrent', 'concurrent', 'missing'])
})

test('where the last write wins the others are stale, at equal stamps by their values', () => {
  expect(standings([left, right, third], LAST)).toEqual(['behind', 'behind', 'current'])
  expect(standings([first, left], LAST)).toEqual(['behind', 'current'])
})
