import { expect, it } from 'vitest'
import { boxAround, overlaps, polar } from '../../../../ui/index.ts'
import { angleOf, CIRCLE } from '../../view/arcs.ts'
import { platesOf } from '../../view/picture/key-plates.ts'

const PHONE = [85, 25] as const

it('spells out keys with almost the same hash, in their order and clear of each other', () => {
  const keys = ['alice', 'bob', 'carol', 'dave', 'ella'].map((key, i) => ({ key, place: CIRCLE / 2 + i }))
  const plates = platesOf(keys, ...PHONE).toSorted((a, b) => a.place - b.place)
  expect(plates.map(({ name }) => name?.text)).toEqual(keys.map(({ key }) => key))
  const boxes = plates.map(({ place, name }) =>
    boxAround(polar({ x: 0, y: 0 }, angleOf(place), PHONE[0]), (name?.width ?? 0) / 2, (name?.height ?? 0) / 2),
  )
  expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([])
})

it('keeps round plates where the names have no room', () => {
  const keys = Array.from({ length: 24 }, (_, i) => ({ key: `customer ${i}`, place: (i * CIRCLE) / 24 }))
  expect(platesOf(keys, ...PHONE).map(({ name }) => name)).toEqual(keys.map(() => undefined))
})
