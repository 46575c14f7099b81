import { describe, expect, it } from 'vitest'
import { Random, stream } from '../../../base/random.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { seconds } from '../../../base/units.ts'
import { eventSet, Simulation } from '../../../index.ts'
import type { TimedCommand } from '../../../kernel/run.ts'
import { Simulation as UncheckedSimulation } from '../../../kernel/simulation.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { givenCommandProblem } from '../../../files/saved-runs/commands/new-command.ts'
import { readShared } from '../../../files/saved-runs/read.ts'
import { readScenario } from '../../../files/scenario/scenario.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'

const loaders = labsOnDisk()
const labs = await Promise.all(Object.entries(loaders).map(async ([name, load]) => ({ name, lab: await load() })))

const UNKNOWN = /\.type: expected one of /

// Users' programs define their own requests.
describe.each(labs.filter(({ lab }) => lab.withPrograms === undefined))('the $name lab', ({ name, lab }) => {
  const setup = defaultSetup<LabTypes>(lab, 1)
  const process = setup.processes[0]?.id
  const client = setup.processes.find(({ role }) => role === 'client')?.id ?? process

  it.each([
    { type: 'act', process, action: { type: 'nonsense' } },
    { type: 'invoke', client, operation: { type: 'nonsense' } },
  ])('refuses an unknown type of $type, in the API, a scenario and a run written by hand', async (command) => {
    expect(givenCommandProblem(lab, command, setup)).toMatch(UNKNOWN)
    const commands = [{ at: '1ms', command }]
    const read = await readScenario(loaders, { format: 1, lab: name, title: 'T', seed: 1, until: '1s', commands })
    expect(read.ok ? 'no error' : read.error).toMatch(UNKNOWN)
    const head = { netsplit: 'run', format: 1, engine: '1', lab: name, labVersion: lab.version, setup: { seed: 1 } }
    const run = { ...head, commands: [{ at: 1, command }], moment: { at: 2, steps: 0 } }
    const opened = await readShared(loaders, run, async () => null, 'It')
    expect(opened.ok ? 'no error' : opened.error).toMatch(UNKNOWN)
  })

  describe.each([
    { type: 'act', process, action: { type: 'nonsense' } },
    { type: 'invoke', client, operation: { type: 'nonsense' } },
  ])('an unknown type of $type that looks recorded', (command) => {
    const commands = [{ at: 1, within: 0, command }] as TimedCommand<LabTypes>[]
    const head = { netsplit: 'run', format: 3, engine: '1', lab: name, labVersion: lab.version, setup: { seed: 1 } }
    const moment = { at: 2, steps: 1 }
    const fingerprint = '0'.repeat(16)
    const open = (fields: object) => readShared(loaders, { ...head, moment, ...fields }, async () => null, 'It')

    it.each([
      ['commands[0]', { commands }],
      ['commands[0]', { commands: [{ at: 1, command }], fingerprint }],
      ['branches[0].commands[0]', { branches: [{ id: 1, name: 'Other', commands, reached: 2 }], fingerprint }],
      ['beside.commands[0]', { beside: { names: ['A', 'B'], commands, until: 2, moment, fingerprint } }],
    ])('is refused as %s of a run file (%#)', async (path, fields) => {
      const opened = await open(fields)
      expect(opened.ok ? 'no error' : opened.error).toContain(`: ${path}.command.`)
    })

    /** The run as a release without the check recorded it. Null if it threw, and so was never saved. */
    function recorded(): { moment: object; fingerprint: string } | null {
      const simulation = new UncheckedSimulation(lab, { setup, commands })
      try {
        simulation.advanceTo(seconds(11))
        lab.observe(simulation, {})
      } catch {
        return null
      }
      return { moment: { at: simulation.now, steps: simulation.steps }, fingerprint: simulation.fingerprint() }
    }

    it('keeps the fingerprint if an earlier release could record it, and else the library refuses it', async () => {
      const end = recorded()
      const reasons: string[] = []
      const simulation = new Simulation<LabTypes>(lab, { setup, commands }, undefined, {
        wants: eventSet(['refused']),
        observe: (event) => event.type === 'refused' && reasons.push(event.why),
      })
      simulation.advanceTo(seconds(11))
      if (end === null) return expect(reasons).toEqual([expect.stringMatching(UNKNOWN)])
      expect(simulation.fingerprint()).toBe(end.fingerprint)
      expect(await open({ commands, ...end })).toMatchObject({ ok: true })
    })
  })

  it('accepts the operations of its own workload', () => {
    const random = new Random(stream(1, 'requests'))
    const workload = { rate: 1, readShare: 0.5, keys: 3, distribution: 'uniform' } as const
    for (let n = 0; n < 30; n++) {
      const operation = lab.workload(random, n, workload, setup.config)
      expect(givenCommandProblem(lab, { type: 'invoke', client, operation }, setup)).toBeNull()
    }
  })
})
