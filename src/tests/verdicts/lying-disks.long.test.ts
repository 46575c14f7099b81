import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { isTestedInFull } from '../../kit/testing/exhaustive.testing.ts'
import { home } from '../../cli/home.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { runAtOnce, type ScenarioRun } from '../../engine/script/run-scenario.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import { labsWithFaultPlans, READ_DISKS } from '../labs/support/fault-plans.testing.ts'
import { parsedFile } from '../labs/support/scenarios.testing.ts'

const verdictsOf = ({ result, lost }: ScenarioRun): string[] => [
  ...new Set(result.violations.map(({ monitor }) => monitor).filter((name) => !READ_DISKS.includes(name))),
  ...lost.map(({ operation }) => String(operation)),
]

it.each(labsWithFaultPlans.filter(isTestedInFull))(
  'without a crash, lying disks change no verdict of %s',
  { timeout: 120_000 },
  async (id) => {
    const folder = join(home.labs, id, 'scenarios')
    for (const name of readdirSync(folder)) {
      const text = readFileSync(join(folder, name), 'utf8')
      if (/\b(crash\w*|kill)"?:/.test(text)) continue
      const read = await readScenario(labsOnDisk(), parsedFile(join(folder, name)))
      if (!read.ok) throw new Error(read.error)
      const { lab, scenario } = read.value
      const { setup } = scenario.run
      if (setup.processes.length > 30) continue
      const honest = runAtOnce(lab, { ...scenario, expectations: [] })
      const run = { ...scenario.run, setup: { ...setup, disk: { ...setup.disk, lying: true } } }
      expect.soft(verdictsOf(runAtOnce(lab, { ...scenario, run, expectations: [] })), name).toEqual(verdictsOf(honest))
    }
  },
)
