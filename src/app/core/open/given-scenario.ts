import { fail, ok, type Result } from '../../../base/result.ts'
import { SCENARIO_DEFAULTS } from '../../../files/scenario/scenario-schema.ts'
import { actions } from '../actions.ts'
import { scenarioFile } from './catalogue.ts'

/**
 * Resolves a scenario that another program gives: the name of a built-in one, YAML or JSON text, or parsed content.
 * `id` is empty unless it is built in. `format`, `title`, `seed` and `until` may be left out.
 */
export async function givenScenario(given: unknown): Promise<Result<{ id: string; file: unknown }>> {
  if (typeof given !== 'string') return ownScenario(given)
  if (!/[:{\n]/.test(given)) {
    const file = await scenarioFile(given)
    if (file !== null) return ok({ id: given, file })
    const { didYouMeanScenario } = await import('../address/problems.ts')
    return fail(`there is no scenario called ${JSON.stringify(given)}${didYouMeanScenario(given)}`)
  }
  const { readScenarioText } = await import('../../../files/scenario/scenario-text.ts')
  const read = readScenarioText(given, 'scenario')
  if (!read.ok) return read
  const { value, warnings = [] } = read.value
  if (warnings.length > 0) actions.say({ text: `${warnings.join('. ')}.`, tone: 'plain' })
  return ownScenario(value)
}

const ownScenario = (file: unknown): Result<{ id: string; file: unknown }> =>
  typeof file === 'object' && file !== null && 'netsplit' in file && file.netsplit === 'run'
    ? fail(
        'expected a scenario, found a run file; visit the run’s link, or choose Share, then Scenario or Playwright test',
      )
    : ok({ id: '', file: withDefaults(file) })

const withDefaults = (file: unknown): unknown =>
  typeof file === 'object' && file !== null && !Array.isArray(file) && !hasStart(file)
    ? { ...SCENARIO_DEFAULTS, title: 'Your scenario', ...file }
    : file

/** The reader of files has defaults for these. */
const hasStart = ({ setup }: { setup?: { start?: unknown } | null }): boolean => setup?.start !== undefined
