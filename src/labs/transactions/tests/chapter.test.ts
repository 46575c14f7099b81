// What the chapter says about snapshots and sagas, beyond the claims of its figures.
import { expect, it } from 'vitest'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { readScenarioFile } from '../../../files/scenario/scenario-file.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { lab } from '../lab.ts'
import { play } from './database/schedule.testing.ts'

const withSnapshots = (schedule: string) =>
  play(schedule, { level: 'repeatable read', method: 'versions' }, 'x = 50, y = 50').told

it('a snapshot misses the latest write, so write skew can follow every arrow of the real order', () => {
  const first = 'T1 begin; T1 read x; T1 read y; T1 write y = -40; T1 commit'
  expect(withSnapshots(`T2 begin; T2 read x; ${first}; T2 read y; T2 write x = -40; T2 commit`).slice(-4)).toEqual([
    'T1 commit: done',
    'T2 read: y=50',
    'T2 write: done',
    'T2 commit: done',
  ])
})

it.each([
  ['commit', /^T2 write: aborted/],
  ['rollback', /^T2 write: done/],
])('the second writer of a row waits for the first one’s %s', (end, outcome) => {
  const told = withSnapshots(`T1 begin; T2 begin; T1 write x = 1; T2 write x = 2; T1 ${end}`)
  expect(told.slice(-2)).toEqual([expect.stringMatching(/^T1 \w+: done/), expect.stringMatching(outcome)])
})

const NO_BEANS = `
format: 1
lab: transactions
title: No beans
seed: 1
setup: { config: { layout: shop, commit: saga, guests: 0, beans: 0 } }
script: [{ at: 1ms, do: { order: latte, client: c1 } }]
until: 2s
`

it('a refusal of the stock sends the bar no cup, but the desk cancels there', async () => {
  const read = await readScenarioFile({ transactions: async () => lab }, NO_BEANS, 'case.yaml')
  if (!read.ok) throw new Error(read.error)
  const { lab: shop, scenario } = read.value
  const timeline = new Timeline(shop, scenario.run, { script: scenario.script })
  timeline.seek(scenario.until)
  const senders = new Set<string>()
  const simulation = new Simulation<LabTypes>(shop, timeline.run(), undefined, {
    wants: -1,
    observe: (event) => void (event.type === 'delivered' && event.process === 'bar' && senders.add(event.from)),
  })
  simulation.advanceTo(scenario.until)
  expect([...senders]).toEqual(['desk'])
})
