import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { isTestedInFull } from '../../kit/testing/exhaustive.testing.ts'
import { ms, seconds } from '../../base/units.ts'
import { home } from '../../cli/home.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import type { AnyRun } from '../../engine/messages.ts'
import { runAtOnce } from '../../engine/script/run-scenario.ts'
import type { ScenarioFile } from '../../files/scenario/scenario-schema.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { labsWithFaultPlans } from '../labs/support/fault-plans.testing.ts'
import { NOT_SHOWN } from './not-shown.testing.ts'
import { parsedFile } from '../labs/support/scenarios.testing.ts'

const takes = (value: number) => ({ type: 'constant', value }) as const

const withDisks =
  (change: Partial<AnyRun['setup']['disk']>) =>
  (run: AnyRun): AnyRun[] => [{ ...run, setup: { ...run.setup, disk: { ...run.setup.disk, ...change } } }]

const atOneServer =
  (faults: (process: string) => Command<LabTypes>[]) =>
  (run: AnyRun): AnyRun[] =>
    run.setup.processes
      .filter(({ role }) => role === 'server')
      .slice(-5)
      .map(({ id }) => ({ ...run, commands: [...faults(id).map((command) => ({ at: 0, command })), ...run.commands] }))

/** Each gives variants of a run. One of them must show the violation. */
const CONDITIONS: Record<string, (run: AnyRun) => AnyRun[]> = {
  instant: withDisks({ sync: takes(0) }),
  slow: withDisks({ sync: takes(ms(30)) }),
  stalled: atOneServer((process) => [{ type: 'disk', process, sync: takes(seconds(10)) }]),
  lying: withDisks({ lying: true }),
  duplicates: (run) =>
    [0.3, 0.05].map((duplication) => ({
      ...run,
      setup: { ...run.setup, network: { ...run.setup.network, duplication } },
    })),
  crash: atOneServer((process) => [
    { type: 'crash', process },
    { type: 'restart', process },
  ]),
}

/** A condition slows a run down, so a scenario that shows nothing in its own time gets more. */
const moreTime = (condition: string) => seconds(condition === 'stalled' ? 45 : 3)

type Shows = (condition: string, longer: number) => boolean

/** For each mistake, a test for each of its scenarios. */
async function scenariosByMistake(id: string): Promise<Map<string, Shows[]>> {
  const folder = join(home.labs, id, 'scenarios')
  const found = new Map<string, Shows[]>()
  for (const name of readdirSync(folder)) {
    const file = parsedFile(join(folder, name)) as ScenarioFile
    const [mistake] = file.setup?.mistakes ?? []
    if (mistake === undefined || file.expect?.includes('always no violation')) continue
    const read = await readScenario(labsOnDisk(), file)
    if (!read.ok) throw new Error(read.error)
    const { lab, scenario } = read.value
    const caughtBy = lab.mistakes.find((one) => one.name === mistake)?.caughtBy
    const shows: Shows = (condition, longer) =>
      (CONDITIONS[condition]?.(scenario.run) ?? []).some((run) => {
        const { result } = runAtOnce(lab, { ...scenario, run, until: scenario.until + longer, expectations: [] })
        return result.violations.some(({ monitor }) => monitor === caughtBy)
      })
    found.set(mistake, [...(found.get(mistake) ?? []), shows])
  }
  return found
}

it.each(labsWithFaultPlans.filter(isTestedInFull))(
  'odd disks, duplicates and an early crash hide only the mistakes of %s that have a reason',
  async (id) => {
    const missed = [...(await scenariosByMistake(id))].flatMap(([mistake, scenarios]) =>
      Object.keys(CONDITIONS)
        .filter((one) => ![0, moreTime(one)].some((longer) => scenarios.some((shows) => shows(one, longer))))
        .map((condition) => `${mistake} ${condition}`),
    )
    const excused = Object.entries(NOT_SHOWN[id] ?? {}).flatMap(([mistake, reasons]) =>
      Object.keys(reasons).map((condition) => `${mistake} ${condition}`),
    )
    expect(missed.toSorted()).toEqual(excused.toSorted())
  },
)

it('gives reasons only for labs that it runs', () => {
  expect(labsWithFaultPlans).toEqual(expect.arrayContaining(Object.keys(NOT_SHOWN)))
})
