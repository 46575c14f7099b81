import { expect, test } from 'vitest'
import { labsOnDisk } from '../cli/loaders.ts'
import { recorders } from '../engine/timeline/recorders.ts'
import { Timeline } from '../engine/timeline/timeline.ts'
import { readScenario } from '../files/scenario/scenario.ts'
import {
  type Facts,
  featureOf,
  flowOf,
  isAnswered,
  latenciesOf,
  leadershipOf,
  slowestFrom,
  toldFeature,
  triesOf,
} from './facts.ts'
import { calculators } from './formulas.ts'
import { clusterTrial, electionTrial, littleTrial, retriesTrial, rolloutTrial, syncTrial } from './trials.ts'
import { metricsOf } from '../engine/metrics/metrics-view.ts'

/** Plays a scenario to its end, and returns what the calculators would see. */
async function measure(file: unknown): Promise<Facts> {
  const read = await readScenario(labsOnDisk(), file)
  if (!read.ok) throw new Error(read.error)
  const { lab } = read.value
  const { run, script, until } = read.value.scenario
  const timeline = new Timeline(lab, run, { script, spacing: 0, recorders, metrics: true })
  timeline.seek(until)
  const { processes, config, network, disk } = run.setup
  return {
    lab,
    metrics: metricsOf(timeline),
    operations: timeline.chronicle.history.records,
    servers: processes.filter(({ role }) => role === 'server').map(({ id }) => id),
    config,
    latency: network.latency,
    sync: disk.sync,
  }
}

test.each([
  [1, [false]],
  [4, [false, false, true, false]],
  [5, [true, false, true, true, false]],
])('a cluster of %d answers while it has a majority', async (servers, answers) => {
  const facts = await measure(clusterTrial(servers))
  expect(facts.operations.map((one) => isAnswered(facts, one))).toEqual(answers)
})

test('Little’s law holds within 1 %, also when many outcomes are unknown', async () => {
  const calm = littleTrial(50, 0.1)
  const setup = { network: { loss: 0.2 } }
  for (const file of [calm, { ...calm, setup }]) {
    const facts = await measure({ ...file, servers: 3, until: '60s' })
    const { rate, time, counted } = flowOf(facts) ?? { rate: 0, time: 0, counted: 0 }
    expect(Math.abs((rate * time) / counted - 1)).toBeLessThan(0.01)
    expect(facts.metrics.latency.unknown > 100).toBe(file !== calm)
    // The samples are those of the Metrics panel.
    expect(slowestFrom(latenciesOf(facts), 0.05) * 1e6).toBeCloseTo(facts.metrics.latency.all?.p95 ?? 0)
  }
})

test.each([0, 0.001, 0.01, 0.05])('with a sync of %d s a write takes four trips and that sync', async (sync) => {
  const { metrics } = await measure(syncTrial(0.001, sync))
  expect(metrics.latency.all?.p50).toBeCloseTo(calculators.writeLatency(0.001, sync) * 1e6)
})

test('the time with a leader is as estimated, until the round trip exceeds the timeout', async () => {
  const crashing = leadershipOf(await measure(electionTrial(0.02, 0.15, 2)))
  expect(Math.abs((crashing?.share ?? 0) - calculators.leaderShare(0.02, 0.15, 2))).toBeLessThan(0.04)
  expect(leadershipOf(await measure(electionTrial(0.3, 0.15, 1e6)))?.share).toBe(0)
})

test.each([1, 3, 6])('a client with time for %d tries sends that many requests', async (tries) => {
  expect(triesOf(await measure(retriesTrial(tries)))).toBe(tries)
})

test('callers have a feature if their bucket is within the percentage', async () => {
  const facts = await measure(rolloutTrial('search', 60))
  expect(featureOf(facts)).toEqual({ group: 'search', share: 0.6 })
  const told = facts.operations.slice(1).map(({ outcome }) => facts.lab.outcomeText(outcome).text)
  const states = ['c1', 'c2', 'c3'].map((id) => (calculators.rolloutBucket('search', id) <= 60 ? 'on' : 'off'))
  expect(told).toEqual(states.map((state) => expect.stringContaining(`search ${state}`)))
  expect(['c1', 'c2', 'c3'].map((id) => toldFeature(facts, id, 'search'))).toEqual(states.map((one) => one === 'on'))
})
