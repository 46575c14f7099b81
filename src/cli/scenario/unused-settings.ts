import { scriptedChanges } from '../../features/survey/row-run.ts'
import type { Sided } from '../../files/comparison/sides.ts'
import type { ConfigFile } from '../../features/definition/config-file.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { whyUnused } from '../../features/definition/unused-settings.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import type { Scenario } from '../../files/scenario/scenario.ts'
import { tellNotes } from '../files.ts'
import { complain } from '../print.ts'

interface Loaded {
  lab: AnyLab
  scenario: Scenario
}

type WrittenSetup = { setup?: { config?: object } }

/** Warns about each setting in a scenario file that has no effect in the scenario's mode, after the reader's notes. */
export function warnOfUnusedSettings(name: string, text: string, read: Loaded | Sided): void {
  tellNotes(name, read)
  const parsed = readScenarioText(text, name)
  if (!parsed.ok) return
  const file = parsed.value.value as WrittenSetup & { sides?: WrittenSetup[] }
  const runs = 'sides' in read ? read.sides : [read]
  for (const [index, run] of runs.entries()) {
    const written = [file, file.sides?.[index]].map((part) => part?.setup?.config ?? {})
    const configs = configsOf(run)
    for (const key of new Set([...written, ...changesOf(run)].flatMap((fields) => Object.keys(fields)))) {
      const why = whyUnused(run.lab, key, configs)
      if (why !== null) complain(`warning: ${name} sets ${key}, but ${why}`)
    }
  }
}

/** Warns about each setting of `--config` that has no effect in the scenario's mode, and reports it as ignored. */
export function withoutUnusedSettings(configFile: ConfigFile, run: Loaded): ConfigFile {
  const configs = configsOf(run)
  const left = [...configFile.left]
  const taken = configFile.taken.filter(({ setting, key, line }) => {
    // Readers name a setting by its key or its label.
    const own = run.lab.settings.find((one) => one.key === setting || one.label === setting)
    const why = own === undefined ? null : whyUnused(run.lab, own.key, configs)
    if (why === null) return true
    complain(`warning: ${configFile.name}:${line} sets ${key}, but ${why}`)
    left.push({ key, line, why })
    return false
  })
  return { ...configFile, taken, left: left.toSorted((a, b) => a.line - b.line) }
}

/** The configuration at the start and after each change. */
function configsOf(run: Loaded): object[] {
  const configs = [run.scenario.run.setup.config]
  for (const change of changesOf(run)) configs.push({ ...configs.at(-1), ...change })
  return configs
}

/** The settings that exact commands and the script change during the run. */
function changesOf({ lab, scenario }: Loaded): object[] {
  const exact = scenario.run.commands.flatMap(({ command }) => (command.type === 'configure' ? [command.config] : []))
  return [...exact, ...scriptedChanges(lab, scenario.script)]
}
