import { describe, expect, it } from 'vitest'
import { Random, stream } from '../../../base/random.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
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

  it('accepts the operations of its own workload', () => {
    const random = new Random(stream(1, 'requests'))
    const workload = { rate: 1, readShare: 0.5, keys: 3, distribution: 'uniform' } as const
    for (let n = 0; n < 30; n++) {
      const operation = lab.workload(random, n, workload, setup.config)
      expect(givenCommandProblem(lab, { type: 'invoke', client, operation }, setup)).toBeNull()
    }
  })
})
