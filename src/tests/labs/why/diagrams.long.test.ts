import { describe, expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { pageRecorders } from '../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import type { Scenario } from '../../../files/scenario/scenario.ts'
import { scenariosOf } from '../support/scenarios.testing.ts'
import { ask } from './asked.testing.ts'
import { expectGood } from './diagram-laws.testing.ts'

const all = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))
/** The reasons of a user's program are unknown, so its labs answer only in sentences. */
const labs = all.filter(({ id }) => id !== 'workbench' && id !== 'maelstrom')

const OTHER_SEEDS = [101, 102, 103, 104, 105, 106]
const LEAST_DRAWN = 3

/** The diagram of a scenario's answer, also if another seed gives the run another course. */
async function askAtAnswer(lab: AnyLab, { cause, run, script, until }: Scenario, seed = run.setup.seed) {
  const at = cause?.at ?? until
  const timeline = new Timeline(lab, { ...run, setup: { ...run.setup, seed } }, { script, recorders: pageRecorders })
  timeline.seek(at)
  const { diagram } = await ask(timeline, { type: 'moment', at, of: cause?.of })
  if (diagram !== null) expectGood(timeline, diagram)
  return diagram
}

const withDiagram = async ({ id }: AnyLab) =>
  [...(await scenariosOf(id))].filter(
    ([, { cause }]) => cause?.diagram !== false && (cause?.shown ?? cause?.of ?? cause?.at) !== undefined,
  )

describe.each(labs)('the diagrams of $id', (lab) => {
  it('are true and legible when the scenarios play with other seeds', async () => {
    let drawn = 0
    for (const seed of OTHER_SEEDS)
      for (const [, scenario] of await withDiagram(lab))
        if (drawn < LEAST_DRAWN && (await askAtAnswer(lab, scenario, seed)) !== null) drawn++
    expect(drawn).toBeGreaterThanOrEqual(LEAST_DRAWN)
  })

  it('are true and legible in each scenario that names a cause', async () => {
    for (const [name, scenario] of await withDiagram(lab))
      expect(await askAtAnswer(lab, scenario), `a diagram of ${name}`).not.toBeNull()
  })
})

it('draws the reply that lets the winner of a tie take the lock', async () => {
  const lab = must(
    labs.find(({ id }) => id === 'election'),
    'the lab',
  )
  const scenario = must((await scenariosOf(lab.id)).get('both-ask-at-once'), 'the scenario')
  const { lanes, arrows } = must(await askAtAnswer(lab, scenario), 'a diagram')
  const drawn = arrows.map(({ from, to, label }) => [lanes[from]?.name, lanes[to]?.name, label])
  expect(drawn).toContainEqual(['n3', 'n1', 'yes'])
})
