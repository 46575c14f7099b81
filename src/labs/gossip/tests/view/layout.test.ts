import { cross, range } from 'd3'
import { expect, it } from 'vitest'
import { add, distance, overlaps } from '../../../../ui/stage/geometry.ts'
import { outlineOf } from '../../view/stage/ground.ts'
import { layoutOf } from '../../view/stage/layout.ts'

const ROOMS = [
  { width: 1230, height: 510, narrow: false },
  { width: 860, height: 340, narrow: false },
  { width: 390, height: 470, narrow: true },
  { width: 390, height: 365, narrow: true },
]
const idsOf = (count: number) => range(count).map((i) => `g${i + 1}`)

it.each([...cross([1, 2, 6, 15, 20], ROOMS), ...cross([21, 30, 60], ROOMS.slice(0, 1))])(
  'no call passes behind one of %d servers, and no cut moves one, in %o',
  (count, room) => {
    const ids = idsOf(count)
    const layout = layoutOf(room, ids, [])
    const places = [...layout.places.values()]
    const points = cross(ids, ids).flatMap(([a, b]) =>
      range(0, 1.01, 0.1).flatMap((share) => layout.route(a, b)?.(share) ?? []),
    )
    expect(points.filter((point) => places.some((one) => distance(point, one) < one.r * 1.1))).toEqual([])
    expect(layoutOf(room, ids, [ids.slice(0, 1), ids.slice(1)]).places).toEqual(layout.places)
  },
)

it.each(cross([15, 30, 100, 1000], ROOMS))(
  '%d servers keep clear of the record and the clients, in %o',
  (count, room) => {
    const { places, record, clients } = layoutOf(room, idsOf(count), [])
    const taken = [record, ...clients.map(({ box }) => box)]
    expect([...places.values()].filter((one) => taken.some((box) => overlaps(outlineOf(one), box)))).toEqual([])
  },
)

it.each(cross([12, 15, 20], [...ROOMS, { width: 700, height: 380, narrow: false }]))(
  'the scissors touch no power button of %d servers, in %o',
  (count, room) => {
    const layout = layoutOf(room, idsOf(count), [])
    const buttons = [...layout.places].map(([id, place]) => add(place, layout.powerAt(id)))
    expect(buttons.filter((button) => layout.gaps.some(({ at }) => distance(at, button) < 28))).toEqual([])
  },
)
