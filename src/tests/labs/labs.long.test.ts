import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { home } from '../../cli/home.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { runToEnd } from '../../engine/script/run-scenario.ts'
import { EVENT_TYPES, eventSet } from '../../kernel/event.ts'
import { type Checkpoint, Simulation } from '../../kernel/simulation.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { readScenarioFile } from '../../files/scenario/scenario-file.ts'
import { defaultSetup } from '../../features/definition/setup.ts'
import { advice, readFingerprints } from './support/fingerprints.testing.ts'

const labs = labsOnDisk()

/** What every lab must hold to, found by its folder like everything else about it. */
describe.each(Object.keys(labs))('the %s lab', async (name) => {
  const lab = await (labs[name] as () => ReturnType<(typeof labs)[string]>)()
  const folder = join(home.labs, name, 'scenarios')
  const files = readdirSync(folder).filter((file) => /\.(json|ya?ml)$/.test(file))

  it('has its folder’s name', () => {
    expect(lab.id).toBe(name)
  })

  it.each(files)('comes to the stated outcome in %s', async (file) => {
    const read = await readScenarioFile(labs, readFileSync(join(folder, file), 'utf8'), file)
    if (!read.ok) throw new Error(read.error)
    const first = await runToEnd(read.value.lab, read.value.scenario, { strict: true })
    expect(first.result.warnings).toBeUndefined()
    expect(first.result.expectations.filter(({ ok }) => !ok)).toEqual([])
    expect(first.result.outcome).toBe('passed')
    // e2e/labs/scenarios.spec.ts runs every scenario twice more and compares the fingerprints.
    if (file === files[0]) expect((await runToEnd(read.value.lab, read.value.scenario)).result).toEqual(first.result)
    const recorded = readFingerprints(name)[read.value.lab.version]?.runs.map(({ run }) => run.fingerprint) ?? []
    expect(recorded, `${file} is new or runs differently. ${advice(name)}`).toContain(first.result.fingerprint)
    expect(first.fired).toHaveLength(read.value.scenario.script.length)
  })

  it('has no two scenarios of one name, in JSON and in YAML', () => {
    const names = files.map((file) => file.replace(/\.\w+$/, ''))
    expect(new Set(names).size).toBe(names.length)
  })

  it('gives one fingerprint whether anybody listens or not', () => {
    const setup = { ...defaultSetup<LabTypes>(lab, 5), workload: lab.defaults.workload }
    const alone = new Simulation<LabTypes>(lab, { setup, commands: [] })
    let heard = 0
    const observed = new Simulation<LabTypes>(lab, { setup, commands: [] }, undefined, {
      wants: eventSet(EVENT_TYPES),
      observe: () => heard++,
    })
    alone.advanceTo(3_000_000)
    observed.advanceTo(3_000_000)
    expect(observed.fingerprint()).toBe(alone.fingerprint())
    expect(heard).toBe(alone.seq)
  })

  it('is the same run with a checkpoint after every step: `copy` shares nothing that is changed in place', () => {
    const setup = { ...defaultSetup<LabTypes>(lab, 4), workload: { ...lab.defaults.workload, rate: 20 } }
    const end = lab.defaults.opensAt + 1_500_000
    const straight = new Simulation<LabTypes>(lab, { setup, commands: [] })
    straight.advanceTo(end)
    const checkpoints = [new Simulation<LabTypes>(lab, { setup, commands: [] }).checkpoint()]
    const last = (): Checkpoint<LabTypes> => checkpoints.at(-1) as Checkpoint<LabTypes>
    for (let sim = Simulation.from<LabTypes>(lab, last()); sim.step(end);) {
      checkpoints.push(sim.checkpoint())
      sim = Simulation.from<LabTypes>(lab, last())
    }
    // From some of them, after all that has come since.
    const every = Math.ceil(checkpoints.length / 40)
    for (const checkpoint of checkpoints.filter((_, i) => i % every === 0 || i === checkpoints.length - 1)) {
      const again = Simulation.from<LabTypes>(lab, checkpoint)
      again.advanceTo(end)
      expect(again.fingerprint()).toBe(straight.fingerprint())
    }
  })

  it('shows that a server is slow: what it is sent waits', () => {
    const deliveries = (factor: number): number => {
      const setup = { ...defaultSetup<LabTypes>(lab, 3), workload: { ...lab.defaults.workload, rate: 20 } }
      const [slow = ''] = setup.processes.map(({ id }) => id)
      let count = 0
      const sim = new Simulation<LabTypes>(lab, { setup, commands: [] }, undefined, {
        wants: eventSet(['delivered']),
        observe: (event) => (count += event.type === 'delivered' && event.process === slow ? 1 : 0),
      })
      sim.apply({ type: 'slow', process: slow, factor })
      sim.advanceTo(lab.defaults.opensAt + 2_000_000)
      return count
    }
    expect(deliveries(2_000)).toBeLessThan(deliveries(1) / 2)
  })

  it('gives another fingerprint for another seed', () => {
    const print = (seed: number): string => {
      const sim = new Simulation<LabTypes>(lab, {
        setup: { ...defaultSetup<LabTypes>(lab, seed), workload: lab.defaults.workload },
        commands: [],
      })
      sim.advanceTo(2_000_000)
      return sim.fingerprint()
    }
    expect(new Set([1, 2, 3, 4].map(print)).size).toBe(4)
  })

  it('names a monitor of its own for every mistake, and a setting for every field that it says can be set', () => {
    const monitors = lab.monitors.map((monitor) => monitor.name)
    for (const mistake of lab.mistakes) expect(monitors).toContain(mistake.caughtBy)
    for (const setting of lab.settings) expect(lab.defaults.config).toHaveProperty(setting.key)
  })
})
