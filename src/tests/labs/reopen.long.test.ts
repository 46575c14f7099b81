import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { home } from '../../cli/home.ts'
import { keepRun, keptRuns } from '../../app/core/keep/kept-runs.ts'
import { packRun } from '../../app/core/keep/pack-run.ts'
import { unpackRun } from '../../app/core/keep/unpack-run.ts'
import { stubStorage } from '../../storage/storage.testing.ts'
import { must } from '../../base/assert.ts'
import { Random, stream } from '../../base/random.ts'
import { ms } from '../../base/units.ts'
import { planOnDisk } from '../../cli/plans.ts'
import { labsWithPrograms, trustPrograms } from '../../cli/program/labs.ts'
import { runAtOnce } from '../../engine/script/run-scenario.ts'
import { Timeline } from '../../engine/timeline/timeline.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { changeRefusal } from '../../features/definition/config.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Setting } from '../../features/definition/parts/setting.ts'
import { labAt } from '../../features/definition/versions.ts'
import { defaultSetup, freshRun } from '../../features/definition/setup.ts'
import { topicOf } from '../../features/definition/topics.ts'
import { sharedOf } from '../../files/saved-runs/any-run.testing.ts'
import { writeRunFile } from '../../files/saved-runs/file.ts'
import { writeLink } from '../../files/saved-runs/link.ts'
import { readShared, type SharedRead } from '../../files/saved-runs/read.ts'
import { readLink } from '../../files/saved-runs/read-link.ts'
import type { SharedPlan, SharedRun } from '../../files/saved-runs/shared-run.ts'
import { readOpenedFile } from '../../files/scenario/opened-file.ts'
import { writeScenario } from '../../files/scenario/scenario-export.ts'
import { readScenarioFile } from '../../files/scenario/scenario-file.ts'
import { anyCommand } from '../../features/testing/any-command.testing.ts'
import { scenariosOf } from './support/scenarios.testing.ts'
import { isTestedInFull, oneIn } from '../../kit/testing/exhaustive.testing.ts'

trustPrograms()
const labs = labsWithPrograms()

/** A way to begin a run. */
interface Start {
  name: string
  run: Run<LabTypes>
  plan: SharedPlan | null
}

/** The default setup, and every combination of choices and switches that gives other processes, another variant or another topic. */
function modesOf(lab: AnyLab): Start[] {
  const modes = new Map<string, Start>()
  const queue: Record<string, unknown>[] = [{}]
  for (const change of queue) {
    const config = { ...lab.defaults.config, ...change } as Record<string, unknown>
    if (changeRefusal(lab, lab.defaults.config, change) !== null) continue
    const setup = defaultSetup<LabTypes>(lab, modes.size + 1, lab.defaults.servers, config)
    const mode = JSON.stringify([setup.processes, config[lab.variantSetting ?? ''], topicOf(lab, setup)?.id])
    if (modes.has(mode)) continue
    modes.set(mode, { name: JSON.stringify(change), run: freshRun<LabTypes>(lab, setup), plan: null })
    for (const { key, kind } of lab.settings as readonly Setting<LabTypes>[]) {
      const values = kind.type === 'choice' ? kind.among : kind.type === 'switch' ? [false, true] : []
      for (const value of values) queue.push({ ...change, [key]: value })
    }
  }
  return [...modes.values()]
}

async function builtInStarts(lab: string): Promise<Start[]> {
  const starts: Start[] = []
  for (const folder of ['scenarios', 'lessons', 'challenges']) {
    if (!existsSync(join(home.labs, lab, folder))) continue
    for (const [name, { run, title, about, until, script, expectations }] of await scenariosOf(lab, folder))
      starts.push({ name, run, plan: { id: `${lab}/${name}`, title, about, until, script, expectations } })
  }
  return starts
}

/** Plays the start of a run and gives random commands on the way. */
function play(lab: AnyLab, { name, run, plan }: Start): SharedRun {
  const random = new Random(stream(1, name))
  const line = new Timeline(lab, run, { script: plan?.script ?? [] })
  const pause = run.setup.processes.length > 100 ? ms(1) : ms(100)
  const commands = { ...lab, defaults: { ...lab.defaults, config: run.setup.config } }
  for (let i = 0; i < 6; i++) {
    line.seek(line.moment.at + 1 + random.int(pause))
    line.act(anyCommand(commands, line.world, random))
  }
  line.seek(line.moment.at + pause)
  return sharedOf(line, plan)
}

/** The fingerprint of a run that was read back, or why it could not be read. */
function replay(read: SharedRead): string {
  if (!read.ok) return read.error
  const { lab, shared, doubts } = read.value
  const line = new Timeline(lab, shared.run, { script: shared.plan?.script ?? [], fired: shared.fired })
  line.seek(shared.moment.at)
  return [...doubts, line.fingerprint()].join(' ')
}

const WAYS: Record<string, (lab: AnyLab, shared: SharedRun) => Promise<string>> = {
  async file(lab, shared) {
    const opened = readOpenedFile(Buffer.from(writeRunFile(lab, shared)), 'a.run.json')
    if (!opened.ok || opened.value.type !== 'run') return 'not recognised as a run'
    return replay(await readShared(labs, opened.value.data, planOnDisk, 'The file'))
  },
  link: async (lab, shared) => replay(await readLink(labs, writeLink(lab, shared), planOnDisk)),
  async reload(lab, shared) {
    stubStorage()
    keepRun(
      packRun(lab, { ...shared, fingerprint: null }, { id: 'a', title: '', savedAt: 0, query: '', hasActed: true }),
    )
    return replay(await unpackRun(must(keptRuns()[0], 'a kept run'), labs, async () => shared.plan))
  },
  async scenario(lab, { run, moment }) {
    const text = await writeScenario(lab, run, { title: 'T', about: '', until: moment.at, broken: [] })
    const read = text.ok ? await readScenarioFile(labs, text.value, 'a.json') : text
    return read.ok ? runAtOnce(read.value.lab, read.value.scenario).result.fingerprint : read.error
  },
}

describe.each(Object.keys(labs).filter(isTestedInFull))('a run of the %s lab with random commands', (id) => {
  it.each([
    ['mode', async (lab: AnyLab) => modesOf(lab)],
    ['scenario, lesson and challenge', async () => oneIn(4, await builtInStarts(id))],
  ])('reopens as a file, a link, after a reload and as a scenario, in every %s', async (_, startsOf) => {
    const newest = await must(labs[id], id)()
    const starts = await startsOf(newest)
    const problems: string[] = []
    for (const start of starts) {
      const lab = labAt(newest, start.run.labVersion)
      const shared = play(lab, start)
      for (const [way, reopen] of Object.entries(WAYS)) {
        const found = await reopen(lab, shared)
        if (found !== shared.fingerprint) problems.push(`${start.name}, as ${way}: ${found}`)
      }
    }
    expect(starts.length).toBeGreaterThan(0)
    expect(problems).toEqual([])
  })
})
