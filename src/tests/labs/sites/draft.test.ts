import { expect, it } from 'vitest'
import { type Draft, draftOf, type DraftSite, EXAMPLES, readDraft, withNewSite } from '../../../app/play/sites/draft.ts'
import { readForm } from '../../../app/play/sites/system-draft.ts'
import { must } from '../../../base/assert.ts'
import { ms } from '../../../base/units.ts'
import { completeSetup } from '../../../features/definition/planned-run.ts'
import { freshRun } from '../../../features/definition/setup.ts'
import { type SitePlan, withPlan } from '../../../features/sites/plan.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { viewWorld } from '../../../engine/worker/world-view.ts'
import { lab } from '../../../labs/raft/lab.ts'
import { systems } from '../../../labs/raft/surveys/systems.ts'
import { lab as ring } from '../../../labs/ring/lab.ts'
import { systems as stores } from '../../../labs/ring/surveys/systems.ts'
import { hasExampleTrips } from '../../../ui/stage/sites/site-state.ts'

const read = (draft: Draft) => readDraft(lab, draft, lab.defaults.config)
const REGIONS = must(EXAMPLES['Three regions'], 'the example')

function isExample(plan: SitePlan): boolean {
  const { world } = new Timeline(lab, freshRun(lab, withPlan(lab, completeSetup(lab, {}), plan)))
  return hasExampleTrips(viewWorld(lab, world, []))
}

it.each(Object.entries(EXAMPLES))('“%s” is a valid plan that the map calls an example', (_, draft) => {
  const { plan, problem } = read(draft)
  expect(problem).toBeNull()
  expect(read(draftOf(plan)).plan).toEqual(plan)
  const own = read(draft.map((site) => ({ ...site, name: `Hall ${site.id}` }))).plan
  expect([isExample(plan), isExample(own)]).toEqual([true, false])
})

it('keeps the other distances when a site is removed, and asks for those of a new one', () => {
  const { plan } = read(REGIONS.slice(1))
  expect([plan.roundTrips[0], plan.leaderIn]).toEqual([[0, ms(70)], null])
  expect(read(withNewSite(REGIONS.slice(0, 2))).problem?.field).toBe('trip 0 2')
})

it.each<[Partial<DraftSite>, string, string]>([
  [{ name: 'Frankfurt' }, 'site 1', 'Site 2: “Frankfurt” is used twice'],
  [{ name: ' ' }, 'site 1', 'Site 2: expected a name'],
  [{ servers: { 1: 'leader' } }, 'server 1 1', 'Server 2 in Dublin: “leader” is reserved'],
  [{ client: '<b>' }, 'client 1', 'Client in Dublin: a name cannot contain “<”'],
  [{ trips: ['far'] }, 'trip 0 1', 'Frankfurt - Dublin: expected a number of milliseconds'],
  [{ trips: ['2 s'] }, 'trip 0 1', '1 ms to 500 ms, found 2 s'],
])('finds the field of %j', (change, field, text) => {
  const { problem } = read(REGIONS.map((site) => (site.id === 1 ? { ...site, ...change } : site)))
  expect(problem).toEqual({ field, text: expect.stringContaining(text) })
})

const PAPER = withPlan(lab, completeSetup(lab, {}), read(REGIONS).plan)
const ETCD = must(systems[0], 'etcd')
const asEtcd = (typed = {}) => readForm({ lab, setup: PAPER }, systems, REGIONS, { system: ETCD, typed })

it('gives etcd its preset, derives its timeouts, and finds the way back to the paper', () => {
  expect(asEtcd().next.config).toMatchObject(
    must(lab.presets?.find(({ name }) => name === 'etcd')?.config, 'the preset'),
  )
  const { next } = asEtcd({ electionTimeoutMin: '2.5 s', heartbeatInterval: '250' })
  expect(next.config).toMatchObject({
    electionTimeoutMax: ms(5000),
    heartbeatInterval: ms(250),
    clientTimeout: ms(10_000),
  })
  const again = systems.map((system) => readForm({ lab, setup: next }, systems, REGIONS, { system, typed: {} }).next)
  expect(again).toEqual([next, PAPER])
})

it('warns of a timeout below ten round trips, and names one that it cannot use', () => {
  const config = { ...PAPER.config, ...ETCD.config }
  expect([100, 150].map((trip) => ETCD.warning(config, ms(trip)))).toEqual([
    null,
    expect.stringContaining('at least 1.5 s'),
  ])
  for (const heartbeatInterval of ['', 'soon', '0', '99999'])
    expect(asEtcd({ heartbeatInterval }).problem?.text).toMatch(/^Heartbeat: expected/)
})

it('gives Cassandra copies per site and levels, and takes them away for Dynamo', () => {
  const cassandra = must(stores[0], 'Cassandra')
  const dynamo = must(stores[1], 'Dynamo')
  const usual = completeSetup(ring, {})
  const ofTopic = { ...usual, config: { ...usual.config, versions: 'lastWrite' as const } }
  const setup = withPlan(ring, ofTopic, { ...read(REGIONS).plan, leaderIn: null })
  const { next, problem } = readForm({ lab: ring, setup }, stores, REGIONS, {
    system: cassandra,
    typed: { w: 'QUORUM' },
  })
  expect(problem).toBeNull()
  expect(next.config).toMatchObject({ copies: '2 2 1', n: 5, w: 3, writeLevel: 'QUORUM', readLevel: 'LOCAL_QUORUM' })
  expect(readForm({ lab: ring, setup: next }, stores, REGIONS, { system: dynamo, typed: {} })).toMatchObject({
    next: setup,
    problem: null,
  })
})

it('takes near sites for the zones of one data centre, unless the user says otherwise', () => {
  const zones = must(EXAMPLES['Three zones of one region'], 'the example')
  const setup = withPlan(ring, completeSetup(ring, {}), { ...read(REGIONS).plan, leaderIn: null })
  const system = must(stores[0], 'Cassandra')
  const apply = (from: typeof setup, draft: Draft, areZones?: boolean) =>
    readForm({ lab: ring, setup: from }, stores, draft, { system, typed: {}, areZones }).next
  const real = { downAfter: ms(18_000), antiEntropyInterval: 0, writeLevel: 'LOCAL_QUORUM' }
  expect(apply(setup, zones).config).toMatchObject({ ...real, copies: '', n: 3, w: 2 })
  expect(apply(setup, zones, false).config).toMatchObject({ ...real, copies: '1 1 1', w: 1 })
  expect(apply(apply(setup, REGIONS) as typeof setup, REGIONS, true).config).toMatchObject({
    ...real,
    copies: '',
    n: 3,
    w: 2,
  })
})
