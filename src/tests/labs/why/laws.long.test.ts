// The laws of *Why?* over random runs of every topic. `LAW_SEEDS=40` gives them more seeds.
import { describe, expect, it } from 'vitest'
import { labsOnDisk } from '../../../cli/loaders.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { pageRecorders } from '../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { readScenarioOf } from '../../../files/scenario/scenario.ts'
import { explore } from '../../../hunt/explore.ts'
import { sandboxesOf } from '../free-play/player.testing.ts'
import { ask } from './asked.testing.ts'
import { expectLawfulEnd, expectLawfulRun } from './random-run.testing.ts'

const all = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))

const SEEDS = Array.from({ length: Number(process.env['LAW_SEEDS'] ?? 1) }, (_, i) => i + 1)
const MOVES = 8
const MOST_HUNTED = 400

describe.each(all.flatMap(sandboxesOf))('Why? in $id', (sandbox) => {
  it.each(SEEDS)(
    'explains each claim and each listed question, during a run and after it, with seed %i',
    async (seed) => {
      await expectLawfulEnd(await expectLawfulRun(sandbox, seed, MOVES))
    },
  )
})

/** The first random run in which the mistake breaks a property, at the moment when it does. */
async function runBrokenBy(lab: AnyLab, mistake: string): Promise<Timeline> {
  const hints = (await lab.hunt?.()) ?? {}
  for (let seed = 1; seed <= MOST_HUNTED; seed++) {
    const { broken, file } = explore({ lab, hints, faults: null, mistake }, seed)
    const read = broken && readScenarioOf(lab, file)
    if (!read?.ok) continue
    const { run, script } = read.value.scenario
    const timeline = new Timeline(lab, run, { script, recorders: pageRecorders })
    timeline.seek(broken?.at ?? 0)
    if (timeline.chronicle.violations.length > 0) return timeline
  }
  throw new Error(`no run breaks a property with the mistake ${mistake}`)
}

const SHOW_MISTAKES = ['raft', 'gossip', 'ring', 'paxos', 'transactions', 'clocks', 'broadcast']
const mistakes = all
  .filter(({ id }) => SHOW_MISTAKES.includes(id))
  .flatMap((lab) => lab.mistakes.map(({ name }) => ({ lab, id: lab.id, name })))

it.each(mistakes)('Why? in $id has the step at which the mistake $name acts', async ({ lab, name }) => {
  const timeline = await runBrokenBy(lab, name)
  const [first] = timeline.chronicle.violations
  const { steps } = await ask(timeline, { type: 'event', seq: first?.seq ?? 0 })
  expect(steps.map(({ mistake }) => mistake)).toContain(name)
})
