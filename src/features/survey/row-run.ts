import { fail, ok, type Result } from '../../base/result.ts'
import type { Command } from '../../kernel/command.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import { changeRefusal, configured, readFields, typedConfig } from '../definition/config.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { Script, ScriptPart } from '../script/script.ts'
import type { WhatIfModel } from '../what-if/model.ts'
import { type FixedSettings, overruled, overruledInScript } from '../what-if/overrule.ts'
import { withSettings } from './settings.ts'
import type { SurveySettings } from './survey.ts'

interface ScriptedRun {
  run: Run<LabTypes>
  script: Script
}

export interface RowRun extends ScriptedRun {
  /** The configuration at the start and after each change. */
  configs: readonly object[]
}

interface RowOptions {
  /** The settings of all rows, which the row's own override. */
  common?: SurveySettings
  model?: WhatIfModel<LabTypes> | undefined
}

/** The run of one row. The row's settings hold from start to end, whatever the commands and the script set. */
export function rowRun(
  lab: AnyLab,
  given: ScriptedRun,
  settings: SurveySettings,
  { common = {}, model }: RowOptions = {},
): Result<RowRun> {
  const started = startedWith(lab, given.run, common, settings)
  if (!started.ok) return started
  const { setup } = started.value
  const names = Object.keys({ ...common, ...settings })
  const named = (values: object) => Object.fromEntries(Object.entries(values).filter(([key]) => names.includes(key)))
  const fixed = { config: named(typedConfig(lab, setup.config)), network: named(setup.network) }
  const commands = started.value.commands.flatMap((timed) => {
    const rest = overruled(lab, timed.command, fixed)
    const command = rest && model?.adapt ? model.adapt(rest, fixed.config) : rest
    return command === null ? [] : { ...timed, command }
  })
  const script = given.script.map((part) => overruledPart(lab, part, fixed))
  const row = { run: { ...given.run, setup, commands }, script }
  const { configs, refusal } = configsOf(lab, row)
  // The run's own changes may contradict each other, too. That is no fault of the row.
  if (refusal !== null && configsOf(lab, given).refusal === null)
    return fail(`${names.join(', ')}: it does not fit a later change in the run (${refusal}); choose another value`)
  return ok({ ...row, configs })
}

const changeOf = (command: Command<LabTypes>): object | undefined =>
  command.type === 'configure' && command.process === undefined ? command.config : undefined

/** The run with the settings in its setup. If they are valid only after some of its changes, it starts with those too. */
function startedWith(
  lab: AnyLab,
  run: Run<LabTypes>,
  common: SurveySettings,
  settings: SurveySettings,
): Result<Run<LabTypes>> {
  const read = setupWith(lab, run.setup, common, settings)
  if (read.ok) return ok({ ...run, setup: read.value })
  let { config } = run.setup
  let { commands } = run
  for (const timed of run.commands) {
    const change = changeOf(timed.command)
    if (change === undefined) continue
    config = configured(lab, config, change)
    commands = commands.filter((one) => one !== timed)
    const later = setupWith(lab, { ...run.setup, config }, common, settings)
    if (later.ok) return ok({ ...run, setup: later.value, commands })
  }
  return read
}

/** An error should name the row's own setting. But common settings may be valid only together with it. */
function setupWith(lab: AnyLab, setup: Setup<LabTypes>, common: SurveySettings, settings: SurveySettings) {
  const base = withSettings(lab, setup, common)
  return base.ok ? withSettings(lab, base.value, settings) : withSettings(lab, setup, { ...common, ...settings })
}

/** A part that has nothing left to do also loses its words, which would announce the change. */
function overruledPart(lab: AnyLab, part: ScriptPart, fixed: FixedSettings): ScriptPart {
  const rest = part.do.map((said) => overruledInScript(lab, said, fixed)).filter((said) => said !== null)
  return { ...part, do: rest, ...(rest.length === 0 && part.do.length > 0 && { title: null, say: null }) }
}

/** The valid changes of the configuration that a script makes. */
export const scriptedChanges = (lab: AnyLab, script: ScriptedRun['script']): object[] =>
  script
    .flatMap((part) => part.do)
    .flatMap(({ configure }) => {
      const read = typeof configure === 'object' && configure !== null ? readFields(lab, configure) : null
      return read?.ok === true ? [read.value] : []
    })

/** The changes of the configuration that the commands make, and then those of the script. */
function changesIn(lab: AnyLab, { run, script }: ScriptedRun): object[] {
  return [...run.commands.flatMap(({ command }) => changeOf(command) ?? []), ...scriptedChanges(lab, script)]
}

/** The configuration at the start and after each change, and why the first invalid one is so. */
export function configsOf(lab: AnyLab, given: ScriptedRun): { configs: object[]; refusal: string | null } {
  let { config } = given.run.setup
  let refusal: string | null = null
  const configs = [config]
  for (const change of changesIn(lab, given)) {
    refusal ??= changeRefusal(lab, config, change)
    config = configured(lab, config, change)
    configs.push(config)
  }
  return { configs, refusal }
}
