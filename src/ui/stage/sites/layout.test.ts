import { range } from 'd3'
import { expect, test } from 'vitest'
import { must } from '../../../base/assert.ts'
import { boxAround, distance, overlaps } from '../geometry.ts'
import { boxOf } from '../scene/layout.ts'
import { layOutSites, leastRoom } from './layout.ts'

const sitesOf = (counts: readonly number[], name = 'n1') =>
  counts.map((count, site) => ({
    name: 'Frankfurt',
    servers: range(count).map((i) => ({ id: `n${site}${i}`, name })),
    clients: [{ id: `c${site}`, name: 'Cleo' }],
  }))

const PLANS = ['1+1', '3+2', '8+1', '2+2+1', '3+3+3', '1+1+7', '3+2+2+2', '6+1+1+1', '2+0+1']
const LAPTOP = { width: 1240, height: 514, narrow: false }

test.each(PLANS)('%s stays in the smallest and in a usual room, and nothing touches', (plan) => {
  for (const name of ['n1', 'etcd-fra-001']) {
    const sites = sitesOf(plan.split('+').map(Number), name)
    for (const room of [
      LAPTOP,
      { ...LAPTOP, height: 440 },
      ...[true, false].map((narrow) => ({ ...leastRoom(sites, narrow), narrow })),
    ]) {
      const { islands, cables, area, foot } = layOutSites(room, sites, room === LAPTOP ? 'offered' : 'none')
      const boxes = [
        ...islands.flatMap(({ servers, clients }) => [...servers, ...clients].map(boxOf)),
        ...cables.map(({ label }) => boxAround(label, 27, 12)),
      ]
      expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([])
      expect(
        boxes.filter(({ x, y, width, height }) => x < 0 || y < 0 || x + width > area.width || y + height > foot.y),
      ).toEqual([])
    }
  }
})

test('a message between two sites follows their cable, in both directions', () => {
  const layout = layOutSites(LAPTOP, sitesOf([3, 2, 2, 2]), 'none')
  expect(layout.cables).toHaveLength(6)
  for (const { a, b, way } of layout.cables)
    for (const point of way.slice(-2))
      for (const route of [layout.route?.(`c${a}`, `n${b}0`), layout.route?.(`n${b}1`, `n${a}0`)])
        expect(
          Math.min(...range(0, 1, 0.002).map((share) => distance(must(route, 'a route')(share), point))),
        ).toBeLessThan(3)
})

test('messages give way to every cable’s label', () => {
  const { cables, uncovered = [] } = layOutSites(LAPTOP, sitesOf([3, 2, 2, 2]), 'none')
  expect(cables.filter(({ label }) => !uncovered.some((box) => overlaps(box, boxAround(label, 1, 1))))).toEqual([])
})

test('the record folds away first, and then opens over the map', () => {
  const sites = sitesOf([2, 2, 1])
  const slide = { width: 860, height: 380, narrow: false }
  expect(layOutSites(LAPTOP, sites, 'offered').card).not.toBeNull()
  expect(layOutSites(slide, sites, 'offered').card).toBeNull()
  expect(layOutSites({ ...slide, width: 960, height: 415 }, sites, 'offered').card).toBeNull()
  expect(layOutSites(slide, sites, 'unfolded').isCovered).toBe(true)
})
