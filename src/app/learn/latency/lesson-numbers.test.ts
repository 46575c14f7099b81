import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { must } from '../../../base/assert.ts'
import { calculators } from '../../../calculators/formulas.ts'
import { YEAR } from '../../../calculators/quantity.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { readScenarioFile } from '../../../files/scenario/scenario-file.ts'
import { bySecond, linesOf, requestsOf, summaryOf } from './requests.ts'

const textOf = (name: string) => readFileSync(`src/labs/raft/lessons/${name}.yaml`, 'utf8')

test('the lesson on metrics describes its pictures, and its log points at the crashed server', async () => {
  const read = await readScenarioFile(labsOnDisk(), textOf('metrics-and-logs'), 'metrics-and-logs.yaml')
  if (!read.ok) throw new Error(read.error)
  const { run, script, steps, until } = read.value.scenario
  const timeline = new Timeline(read.value.lab, run, { script })
  const at = (index: number) => {
    timeline.reach(must(steps[index], 'the beat').part, until)
    const requests = requestsOf(timeline.chronicle.history.records, until)
    return { requests, ...summaryOf(requests.slice(-100)) }
  }
  const before = at(1)
  const after = at(3)
  const last = at(4)
  expect.soft(after.average / before.average).toBeLessThan(1.3)
  expect.soft(after.p99 / before.p99).toBeGreaterThan(2)
  const alerts = (limit: number) =>
    bySecond(last.requests)
      .filter(({ p99 }) => p99 > limit)
      .map(({ from }) => from)
  expect.soft([alerts(100).length, alerts(400), alerts(700)]).toEqual([8, [6_000_000], []])
  const slow = after.requests.filter(({ ms }) => ms > 2 * before.p99)
  expect.soft(slow).toHaveLength(5)
  for (const request of slow) {
    const lines = linesOf(request, timeline.chronicle.stories, timeline.run().commands).map(({ text }) => text)
    expect.soft(lines.join('\n')).toContain('no result from n1')
    expect.soft(lines.join('\n')).not.toMatch(/crash/i)
  }
})

test('the lessons quote the numbers of their calculators', () => {
  const minutes = (servers: number) => Math.round((calculators.downtime(servers, 0.99) * YEAR) / 60)
  expect(textOf('calculators')).toContain(`three times that, ${minutes(3)} minutes`)
  expect(textOf('calculators')).toContain(`That makes ${minutes(5)} minutes`)
  expect(textOf('calculators')).toContain(`down ${Math.round((0.001 * YEAR) / 60 + minutes(5))} minutes`)
  expect(minutes(4) / minutes(3)).toBeCloseTo(2, 1)
  expect(textOf('metrics-and-logs')).toContain(`slow ${Math.round(100 * calculators.tail(0.01, 100))} % of the time`)
})
