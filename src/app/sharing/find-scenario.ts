import { type EarlierPlans, planWith } from '../../lab/saved-runs/earlier-plans.ts'
import { digestOf, type SharedPlan } from '../../lab/saved-runs/shared-run.ts'
import { readScenario } from '../../lab/scenario/scenario.ts'
import { hasSides, readSides } from '../../lab/comparison/sides.ts'
import { planOfSides } from '../../lab/comparison/sides-goal.ts'
import { scenarioFile } from '../open/catalogue.ts'
import { engineLoaders } from '../open/engines.ts'

/** The plan of a ready-made scenario, by its name and digest; null if there is none that can be read. */
export async function findScenario(id: string, digest: string): Promise<SharedPlan | null> {
  const today = await planOfToday(id)
  if (today !== null && digestOf(today) === digest) return today
  return planWith(id, digest, today, (await EARLIER[`../../labs/${id.split('/')[0]}/earlier-plans.json`]?.()) ?? null)
}

const EARLIER = import.meta.glob<EarlierPlans>('../../labs/*/earlier-plans.json', { import: 'default' })

async function planOfToday(id: string): Promise<SharedPlan | null> {
  const file = await scenarioFile(id)
  if (file === null) return null
  if (hasSides(file)) {
    const sided = await readSides(engineLoaders, file)
    return sided.ok ? planOfSides(id, sided.value) : null
  }
  const read = await readScenario(engineLoaders, file)
  if (!read.ok) return null
  const { title, about, until, script, steps, recap, challenge, expectations, question, answers } = read.value.scenario
  const scene = { answers, ...(question !== undefined && { question }) }
  return { id, title, about, until, script, expectations, steps, recap, challenge, scene }
}
