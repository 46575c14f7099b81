import { byServers, plural, type ProcessId, rowsOf, serversOf, type Survey } from '../../../kit/index.ts'
import type { RingConfig } from '../protocol/config.ts'
import { placeOfPosition, ringSize } from '../protocol/store/positions.ts'
import { presentCircle, ringOf } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { viewCircle } from '../view-model/circle-view.ts'
import { ownerHue } from '../view-model/owner-hue.ts'
import { shownShares } from '../view-model/shares.ts'
import type { CircleView } from '../view-model/view-types.ts'

const circleOf = (ids: readonly ProcessId[], config: RingConfig) => viewCircle(presentCircle(ringOf(ids, config)), ids)

const percentages = (circle: CircleView, servers: number, size: number): number[] =>
  shownShares(circle, servers, size).map((share) => Number((100 * share).toFixed(4)))

export const balance: Survey<Ring> = {
  id: 'balance',
  title: 'How much does the busiest server get?',
  does: 'each server’s virtual nodes fall on the ring at random',
  axis: '% of the ring that the busiest server owns',
  unit: '%',
  missing: 'no value',
  costs: [{ id: 'joinMovesPercent', label: 'moved by a join', unit: '%' }],
  look: { dot: 'var(--teal)' },
  topic: 'hashing',
  lessons: ['consistent-hashing'],
  fixed: { protocol: 'dynamo', layout: 'ring' },
  inputs: { picture: 'ring', record: 'load' },
  seedSetting: 'placementSeed',
  comparisons: [
    {
      id: 'virtual-nodes',
      label: 'Virtual nodes',
      rows: rowsOf('tokens', [1, 4, 16, 64]),
      name: ({ config }) => plural(config.tokens, 'virtual node'),
    },
    byServers(2, 4, 8, 16),
  ],
  why: [
    'Virtual nodes fall at random, and cut the ring into uneven arcs. With one for each server, the largest of n shares is (1 + 1/2 + … + 1/n) / n on average: 52 % for 4 servers, where 25 % would be fair.',
    'With v virtual nodes, a server’s share is the sum of v arcs, so long and short ones even out. Four times as many roughly halve the excess. The price is a larger routing table.',
    'A new server takes 1 / (n + 1) of the ring on average, with any number of virtual nodes. Shares of the ring are shares of the load only if there are many keys, all equally popular.',
  ],
  fair: ({ processes }) => 100 / serversOf(processes).length,
  arcs({ processes, config }) {
    const { at, owner } = circleOf(serversOf(processes), config)
    return Array.from(at, (place, i) => ({ end: place / placeOfPosition(1, 1), hue: ownerHue(owner[i] ?? 0) }))
  },
  play({ world }) {
    const [ids, { config }] = [world.ids('server'), world]
    const sharesAmong = (all: readonly ProcessId[]) => percentages(circleOf(all, config), all.length, ringSize(config))
    return { value: Math.max(...sharesAmong(ids)), costs: sharesAmong([...ids, `n${ids.length + 1}`]).slice(-1) }
  },
  shown({ view, last }) {
    if (view.layout !== 'ring' || view.circle === null || (last && last.command.type !== 'join')) return null
    if (view.servers.some(({ member }) => member !== 'normal')) return null
    return Math.max(...percentages(view.circle, view.servers.length, view.size))
  },
}
