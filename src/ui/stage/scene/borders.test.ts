import { expect, it } from 'vitest'
import { cutOffServers, divide, pairsAcross } from '../../../base/sides.ts'
import { cutInBrief } from '../../../contract/narration/link-text.ts'
import { partitionOf } from './borders.ts'

const servers = ['n1', 'n2', 'n3', 'n4']
const spots = new Map(servers.map((id, i) => [id, { x: 100 + 200 * i, y: 300, r: 30 }]))
const geometry = {
  width: 800,
  height: 600,
  centre: { x: 400, y: 300 },
  servers,
  loose: [],
  clients: [],
  places: spots,
  wayOf: () => [],
}
const cutsOf = (sides: string) => pairsAcross(sides.split(' | ').map((side) => side.split(' ')))

it.each([
  ['n1 n2 | n3 n4', [400], 1],
  ['n1 | n2 | n3 | n4', [200, 400, 600], 3],
  ['n1 n3 | n2 n4', [], 1],
])('%s has walls of full height at %j, or else letters, and %i Heal', (sides, xs, heals) => {
  const { lines, hasLetters, labels } = partitionOf(divide(servers, cutsOf(sides)), { spots }, geometry)
  expect(lines.map(([a, b]) => [a.x, b.x, Math.abs(a.y - b.y)].map(Math.round))).toEqual(xs.map((x) => [x, x, 600]))
  expect(hasLetters).toBe(xs.length === 0)
  expect(labels).toHaveLength(heals)
})

it.each([
  ['n1 n2 | n3 n4', ['n1', 'n2']],
  ['n3 n4 | n1 n2', ['n1', 'n2']],
  ['n1 n2 n4 | n3', ['n3']],
])('of %s, words and marks call %j cut off', (sides, named) => {
  const [cuts, processes] = [cutsOf(sides), servers.map((id) => ({ id, role: 'server' }))]
  expect(cutOffServers({ processes, cuts })).toEqual(named)
  expect(cutInBrief(cuts, processes)).toBe(`cut off ${named.join(' and ')}`)
})
