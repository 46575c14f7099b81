import type { ConfigContext, ConfigFile } from '../../features/definition/config-file.ts'
import { readScenarioFile } from '../../files/scenario/scenario-file.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import type { ScenarioFile } from '../../files/scenario/scenario-schema.ts'
import { BadInput, orBadInput } from '../bad-input.ts'
import { nameOf, openFile, scenarioIn, STDIN } from '../files.ts'
import { configReaders, labsOnDisk } from '../loaders.ts'

/** `--config FILE`: reads the settings of a real system with the reader of the scenario's lab. */
export async function configFor(config: string, scenario: string, file: string): Promise<ConfigFile> {
  if (config === STDIN && file === STDIN)
    throw new BadInput('--config: expected a file, found standard input, which has the scenario')
  const { lab } = await scenarioIn(scenario, file)
  const readers = configReaders()
  const reader = await readers[lab.id]?.()
  if (reader === undefined)
    throw new BadInput(`--config: expected a scenario of ${Object.keys(readers).join(' or ')}, found one of ${lab.id}`)
  const opened = await openFile(config, `a file with settings of ${reader.system}`)
  // An unusual YAML file looks like a scenario, and a .txt file like a history.
  if (
    !('text' in opened) ||
    (opened.type !== 'config' && (/^[ \t]*"?lab"?\s*:/m.test(opened.text) || !reader.recognises(opened.text)))
  )
    throw new BadInput(`${nameOf(config)}: expected settings of ${reader.system}, such as key=value`)
  const parsed = readScenarioText(scenario, file)
  const own = (parsed.ok && (parsed.value.value as ScenarioFile).setup?.config) || {}
  return await fitted(scenario, file, (ignore) =>
    orBadInput(reader.read(opened.text, nameOf(config), { config: own, ...(ignore && { ignore }) })),
  )
}

/**
 * Reads the settings so that the scenario stays valid. If one setting makes it invalid, as `num.partitions=1` does for a
 * script that writes to a second partition, the scenario keeps its own value and the report says why.
 */
async function fitted(
  scenario: string,
  file: string,
  read: (ignore?: ConfigContext['ignore']) => ConfigFile,
): Promise<ConfigFile> {
  const apply = (configFile: ConfigFile) => readScenarioFile(labsOnDisk(), scenario, nameOf(file), { configFile })
  const whole = read()
  const applied = await apply(whole)
  if (applied.ok) return whole
  const problem = applied.error.slice(nameOf(file).length).replace(/^\S* /, '')
  for (const { key } of whole.taken) {
    const without = read({ key, why: `the scenario cannot run with it, and keeps its own value (${problem})` })
    if ((await apply(without)).ok) return without
  }
  const settings = whole.taken.map(({ key, line }) => `${key} (line ${line})`).join(', ')
  throw new BadInput(`${applied.error}\nThe scenario is valid without ${whole.name}, which sets ${settings}.`)
}
