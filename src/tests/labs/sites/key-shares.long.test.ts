import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { SECOND } from '../../../base/units.ts'
import { surveyPlayer } from '../../../engine/survey/play.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { viewWorld } from '../../../engine/worker/world-view.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { completeSetup } from '../../../features/definition/planned-run.ts'
import { freshRun } from '../../../features/definition/setup.ts'
import { folded, type Outage, outagesOf, siteJobs, siteRows } from '../../../features/survey/site-table.ts'
import { cellText, rowName } from '../../../features/survey/site-words.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { Setup } from '../../../kernel/types.ts'
import { lab as ring } from '../../../labs/ring/lab.ts'
import { keyPlace, placement } from '../../../labs/ring/protocol/placement.ts'
import { tokensFor } from '../../../labs/ring/protocol/store/view.ts'
import { CASSANDRA_5 } from '../../../labs/ring/scripting/presets.ts'
import { servedAt } from '../../../labs/ring/surveys/ranges.ts'
import type { Ring } from '../../../labs/ring/types.ts'
import { commonView } from '../../../labs/ring/view-model/cluster.ts'

const lab: AnyLab = ring
const KEYS = Array.from({ length: 20_000 }, (_, i) => `key${i}`)
const crash = (process: string) => ({ type: 'crash', process }) as const

const zones = ([A, B, C]: number[], config: object) =>
  completeSetup(ring, { sites: { A, B, C }, roundTrips: '2ms', config: { ...CASSANDRA_5, ...config } } as object)

async function tableOf(setup: Setup<Ring>, done: Outage['commands'] = []) {
  const run = { ...freshRun(lab, setup), commands: done.map((command) => ({ at: 5 * SECOND, command })) }
  const timeline = new Timeline(lab, run)
  timeline.seek(5 * SECOND)
  const outages = outagesOf(viewWorld(lab, timeline.world, []), 'Now')
  const players = await Promise.all(siteJobs(run, outages, true).map((job) => surveyPlayer(lab, job)))
  return siteRows(
    outages,
    players.map((play) => Array.from({ length: 20 }, (_, i) => play(i + 1))),
  )
}

/** The owners of each key, found without the lab's placement: clockwise, and first one server of each zone. */
function ownersOfKeys(sizes: readonly number[], config: Ring['config']): string[][] {
  const servers = sizes.flatMap((size, zone) => Array.from({ length: size }, () => zone))
  const tokens = servers
    .flatMap((zone, i) => tokensFor(`n${i + 1}`, config).map((at) => ({ at, zone, id: `n${i + 1}` })))
    .toSorted((a, b) => a.at - b.at)
  return KEYS.map((key) => {
    const place = keyPlace(config, key)
    const order = [...tokens.filter(({ at }) => at >= place), ...tokens.filter(({ at }) => at < place)]
    const firsts = [...Map.groupBy(order, ({ zone }) => zone).values()].map(([first]) => must(first, 'a token').id)
    return firsts.slice(0, config.n)
  })
}

it.each([
  { sizes: [2, 2, 2], n: 3, w: 'LOCAL_QUORUM', need: 2, down: ['n1'], cell: 'stopped for 36% of keys' },
  { sizes: [3, 3, 3], n: 2, w: 'QUORUM', need: 2, down: [], cell: 'stopped for 73% of keys' },
  { sizes: [2, 2, 2], n: 2, w: 'QUORUM', need: 2, down: [], cell: 'stopped for 71% of keys' },
  { sizes: [3, 2, 1], n: 3, w: 'ALL', need: 3, down: [], cell: 'stopped' },
])('zones of $sizes with $n copies at $w fail for the keys that a count finds', async (plan) => {
  const { sizes, n, w, need, down } = plan
  const setup = zones(sizes, { n, w, r: w })
  const owners = ownersOfKeys(sizes, setup.config)
  const counted = ({ commands }: Outage) => {
    const failed = [...down, ...commands.flatMap((one) => (one.type === 'crash' ? one.process : []))]
    return owners.filter((ids) => ids.filter((id) => !failed.includes(id)).length < need).length / KEYS.length
  }
  const rows = await tableOf(setup, down.map(crash))
  const shown = folded(rows).filter(({ effect, outages }) => effect !== 'nothing' && outages[0]?.kind !== 'cable')
  expect(cellText(must(shown[0]?.cells.findLast(Boolean), 'a cell'))).toContain(plan.cell)
  for (const { outages, cells } of [...rows.filter((row) => row.outages[0]?.kind !== 'cable'), ...shown])
    for (const { failing, reads } of cells.flatMap((cell) => cell ?? [])) {
      const shares = outages.map(counted)
      expect(Math.abs(failing.least - Math.min(...shares)), rowName(outages)).toBeLessThan(0.01)
      expect(Math.abs(failing.most - Math.max(...shares)), rowName(outages)).toBeLessThan(0.01)
      expect(reads?.failing).toEqual(failing)
    }
})

it('gives the servers of unlike zones their own rows, and names reads that fail for other keys', async () => {
  const rows = folded(await tableOf(zones([3, 2, 1], { n: 3, w: 'ALL', r: 'ONE' })))
  const ofServers = rows.filter(({ outages }) => outages[0]?.kind === 'server')
  expect(ofServers.map(({ outages }) => outages.map(({ name }) => name))).toEqual([
    ['n4', 'n5'],
    ['n1', 'n2', 'n3'],
  ])
  const [, worst] = folded(await tableOf(zones([2, 2, 2], { n: 3, w: 'ALL', r: 'QUORUM' }), [crash('n1')])).filter(
    ({ outages }) => outages[0]?.kind !== 'site' && outages[0]?.kind !== 'cable',
  )
  expect(cellText(must(worst?.cells[0], 'a cell'))).toMatch(/^stopped.*; reads/)
})

const dynamo = (config: object) => completeSetup(ring, { sites: { A: 2, B: 2, C: 2 }, roundTrips: '9ms', config })

it.each([
  ['Cassandra', zones([2, 2, 2], { n: 2, w: 'QUORUM', r: 'ONE' })],
  ['Dynamo', dynamo({ n: 2, w: 2, r: 2, tokens: 4 })],
  ['a sloppy quorum', dynamo({ n: 3, w: 3, r: 3, tokens: 4, sloppyQuorum: true })],
])('in %s, the keys that count as failing are those whose simulated requests fail', (_, setup) => {
  const keys = KEYS.slice(0, 150)
  const outages = outagesOf(viewWorld(lab, new Simulation(lab, freshRun(lab, setup)), []), 'Now')
  for (const { name, commands } of outages.filter((one) => ['B', 'A – B', 'n3'].includes(one.name))) {
    const run = { setup, commands: [crash('n6'), ...commands].map((command) => ({ at: SECOND, command })) }
    const settled = new Simulation<Ring>(ring, run as never)
    settled.advanceTo(30 * SECOND)
    const checkpoint = settled.checkpoint()
    for (const use of ['w', 'r'] as const) {
      const failed = keys.filter((key) => {
        const world = Simulation.from<Ring>(ring, checkpoint)
        const operation = use === 'w' ? ({ type: 'put', key, value: '1' } as const) : ({ type: 'get', key } as const)
        world.apply({ type: 'invoke', client: 'c1', operation })
        world.advanceTo(30 * SECOND + setup.config.clientTimeout - 1)
        const client = world.state('c1')
        return client?.kind !== 'client' || client.receipt?.outcome.type !== (use === 'w' ? 'written' : 'read')
      })
      const serves = servedAt(settled, 0, use)
      const view = commonView(settled)
      const expected = keys.filter((key) => {
        const place = keyPlace(setup.config, key)
        return !serves({ place, ...placement(settled, view, settled.ids('server'), key, place) })
      })
      expect(failed, `${name}, ${use}`).toEqual(expected)
    }
  }
})
