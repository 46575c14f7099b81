import type { Distribution } from '../../base/random.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { MS, SECOND, type Micros } from '../../base/units.ts'
import { same } from '../../check/plain.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import type { Run } from '../../kernel/run.ts'
import { hasMistake, typedConfig } from '../../features/definition/config.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { firstDifference } from '../../features/narration/event-words.ts'
import { labAt } from '../../features/definition/versions.ts'
import { pictureProblem } from './beats/stage-choice.ts'
import { readScenario } from './scenario.ts'
import type { ScenarioFile } from './scenario-schema.ts'
import type { DistributionFile } from './schema/setup.ts'
import { serverCount } from '../../features/definition/setup.ts'
import { loadStart, writeStart } from '../../features/start/read-start.ts'
import { defined } from './scenario-read.ts'
import { withPresetOf } from './under-config-file.ts'
import { fieldsOf } from '../../features/sites/plan-fields.ts'
import { defaultsFor, planOf } from '../../features/sites/plan.ts'

/** The fields that a scenario needs in addition to the run. */
export interface ScenarioExportOptions {
  title: string
  about: string
  question?: string | undefined
  conclusion?: string | undefined
  /** The instant at which it ends. */
  until: Micros
  /** Monitors that found a violation by then. The scenario expects the same violations. */
  broken: readonly string[]
  /** The picture on screen. It is left out if it cannot draw the setup. */
  picture?: string | undefined
  /** Tells the commands of a script or a sandbox apart from the user's. */
  marksScripted?: boolean
}

/**
 * Exports a run as a scenario file, with commands at exact instants. Replaying it gives the same fingerprint. Fails if
 * the format cannot express part of the run.
 */
export async function writeScenario(
  newest: AnyLab,
  run: Recorded,
  options: ScenarioExportOptions,
): Promise<Result<string>> {
  const file = await scenarioOfRun(newest, run, options)
  return file.ok ? ok(`${JSON.stringify(file.value, null, 2)}\n`) : file
}

type Recorded = Pick<Run<LabTypes>, 'labVersion' | 'setup' | 'commands'>

/** The content of the file that `writeScenario` writes. */
export async function scenarioOfRun(
  newest: AnyLab,
  { labVersion, setup, commands }: Recorded,
  { title, about, question, conclusion, until, broken, picture, marksScripted = false }: ScenarioExportOptions,
): Promise<Result<ScenarioFile>> {
  const lab = labAt(newest, labVersion)
  await loadStart(lab)
  const file: ScenarioFile = {
    format: 1,
    lab: lab.id,
    rules: Number(lab.version),
    title,
    ...(about !== '' && { about }),
    ...defined({ question, conclusion }),
    seed: setup.seed,
    servers: serverCount(setup.processes),
    ...setupFile(lab, setup),
    ...(picture !== undefined && pictureProblem(lab, setup, picture) === null && { picture }),
    ...(commands.length > 0 && {
      commands: commands.filter(({ at }) => at <= until).map((one) => commandFile(one, marksScripted)),
    }),
    expect: broken.length === 0 ? ['always no violation'] : broken.map((name) => `violation of "${name}"`),
    until: timeText(until),
  }
  const lost = await whatIsLost(lab, file, setup)
  if (lost === null) return ok(file)
  return fail(`A scenario file cannot hold this run: ${lost}. Save the run instead, which holds all of it`)
}

/** A preset counts as this many settings. One that saves no more may match by chance, so naming it would mislead. */
const PRESET_SIZE = 2

/** The same file with the fewest settings. It names a preset in place of those that the preset holds. */
export async function withNamedPreset(lab: AnyLab, file: ScenarioFile, setup: Setup<LabTypes>): Promise<ScenarioFile> {
  const sizeOf = ({ setup: given }: ScenarioFile) =>
    Object.keys({ ...given?.config, ...given?.network, ...given?.disk }).length + (given?.preset ? PRESET_SIZE : 0)
  let best = await withoutImpliedSettings(lab, file, setup)
  for (const { name: preset } of lab.presets ?? []) {
    const named = { ...file, setup: { preset, ...setupFile(withPresetOf(lab, { preset }), setup).setup } }
    if ((await whatIsLost(lab, named, setup)) !== null) continue
    const short = await withoutImpliedSettings(lab, named, setup)
    if (sizeOf(short) < sizeOf(best)) best = short
  }
  return best
}

/** With sites, some defaults follow other settings. So this drops each setting without which the file reads the same. */
async function withoutImpliedSettings(lab: AnyLab, file: ScenarioFile, setup: Setup<LabTypes>): Promise<ScenarioFile> {
  if (setup.sites === undefined) return file
  let short = file
  for (const key of Object.keys(file.setup?.config ?? {}).toReversed()) {
    const { [key]: _, ...config } = short.setup?.config ?? {}
    const shorter = { ...short, setup: { ...short.setup, config } }
    if ((await whatIsLost(lab, shorter, setup)) === null) short = shorter
  }
  return short
}

/** Reads the file back and reports any part of the setup that did not survive. */
async function whatIsLost(lab: AnyLab, file: ScenarioFile, setup: Setup<LabTypes>): Promise<string | null> {
  const read = await readScenario({ [lab.id]: async () => lab }, file)
  if (!read.ok) return read.error
  const again = read.value.scenario.run.setup
  if (same(again, { ...setup, workload: setup.workload ?? null })) return null
  const { field = '', values = ['', ''] } = firstDifference(again, setup) ?? {}
  if (lab.sites && /^processes\.\d+\.id$/.test(field))
    return `it has ${values[1]} as an id. To name servers and keep every export, write a scenario with “sites: { Home: [fra-1, fra-2, fra-3] }” in its setup (see “Sites and names” in the manual)`
  return `its setup has ${values[1]} as ${field}, and a scenario only ${values[0]}`
}

function setupFile(lab: AnyLab, setup: Setup<LabTypes>): Pick<ScenarioFile, 'setup'> {
  const { config, network, disk, clocks, workload } = setup
  const plan = planOf(setup)
  const usual = plan ? defaultsFor(lab, plan) : lab.defaults
  const chosen = differences(config, usual.config)
  const { latency, ...links } = differences(network, usual.network)
  const { sync, ...rest } = differences(disk, usual.disk)
  const mistakes = lab.mistakes.filter((mistake) => hasMistake(lab, config, mistake)).map(({ name }) => name)
  const parts = {
    ...(plan && fieldsOf(plan)),
    // With sites, one timeout's default depends on the others.
    config: configFile(lab, !plan || same(defaultsFor(lab, plan, chosen), usual) ? chosen : config),
    start: writeStart(lab, config),
    mistakes,
    network: { ...links, ...(latency !== undefined && { latency: distributionFile(latency) }) },
    disk: { ...rest, ...(sync !== undefined && { sync: distributionFile(sync) }) },
    clocks: clocks === undefined ? {} : { offset: timeText(clocks.offset), driftPpm: clocks.driftPpm },
    workload: workload ?? {},
  }
  const said = Object.fromEntries(Object.entries(parts).filter(([, part]) => Object.keys(part).length > 0))
  return Object.keys(said).length === 0 ? {} : { setup: said }
}

/** Some settings, as a file gives them. */
export function configFile(lab: AnyLab, config: object): Record<string, unknown> {
  const said: Record<string, unknown> = {}
  const typed = typedConfig(lab, config)
  for (const { key, kind } of lab.settings) {
    const value = typed[key]
    if (value !== undefined) said[key] = kind.type === 'duration' ? timeText(value as Micros) : value
  }
  return said
}

function commandFile(
  { at, within, command, scripted }: Run<LabTypes>['commands'][number],
  marksScripted: boolean,
): NonNullable<ScenarioFile['commands']>[number] {
  return {
    at: timeText(at),
    ...(within !== undefined && { within }),
    command: { ...command },
    ...(marksScripted && scripted && { scripted }),
  }
}

function distributionFile(of: Distribution): DistributionFile {
  switch (of.type) {
    case 'constant':
      return timeText(of.value)
    case 'uniform':
      return { uniform: [timeText(of.min), timeText(of.max)] }
    case 'normal':
      return { normal: { mean: timeText(of.mean), deviation: timeText(of.deviation) } }
    case 'logNormal':
      return { logNormal: { median: timeText(of.median), sigma: of.sigma } }
    case 'exponential':
      return { exponential: { floor: timeText(of.floor), mean: timeText(of.mean) } }
  }
}

/** Formats a time exactly, as an integer in the largest possible unit or as decimal seconds. */
export function timeText(t: Micros): string {
  if (t % SECOND === 0) return `${t / SECOND}s`
  if (t % MS === 0 && t < 1_000 * SECOND) return `${t / MS}ms`
  if (t < SECOND) return `${t}us`
  return `${Math.floor(t / SECOND)}.${String(t % SECOND).padStart(6, '0')}s`
}

function differences<V extends object>(now: V, usual: V): Partial<V> {
  const changed = Object.entries(now).filter(([key, value]) => !same(value, (usual as Record<string, unknown>)[key]))
  return Object.fromEntries(changed) as Partial<V>
}
