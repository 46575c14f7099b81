import type { AnyLab } from '../../../../features/definition/definition.ts'
import { experimentRun, experimentScenario, withSandbox } from '../../../../features/definition/experiment.ts'
import type { Topic } from '../../../../features/definition/parts/topic.ts'
import { defaultSetup } from '../../../../features/definition/setup.ts'
import { readScenario } from '../../../../files/scenario/scenario.ts'
import type { LabTypes, Setup } from '../../../../kernel/types.ts'
import { scenarioFile } from '../../../core/open/catalogue.ts'
import { engineLoaders } from '../../../core/open/engines.ts'
import type { PageState } from '../../../core/state.ts'
import { useStore } from '../../../core/store.ts'
import { setupChanges } from './setup-changes.ts'

type Setups = Promise<Setup<LabTypes>[]>

/** The settings that the user has changed by starting the page's run again, in texts that follow “You”. */
export async function setupChangesOnPage(): Promise<string[]> {
  const state = useStore.getState()
  const lab = state.lab?.engine
  const setup = state.run?.setup
  if (lab === undefined || setup === undefined) return []
  const systems = setup.sites ? ((await lab.sites?.survey())?.systems ?? []) : []
  const presets = (lab.presets ?? []).map(({ label, config = {} }) => ({ name: `the preset “${label}”`, config }))
  return setupChanges(lab, await openedSetups(lab, state), setup, [...systems, ...presets])
}

/** The setup that the user opened. A link or a saved talk does not tell, so then it may be that of any topic. */
async function openedSetups(lab: AnyLab, { place, scenario, detour, run }: PageState): Setups {
  const told = scenario ?? detour?.scenario
  const toldRun = scenario ? run : detour?.run
  if (told?.playback.isStory && told.id !== '') return await scenarioSetup(told.id)
  if (toldRun && told?.playback.pace !== 'replay') return [toldRun.setup]
  if (place.scenario !== undefined) return await scenarioSetup(String(place.scenario))
  const topics = lab.topics ?? []
  const topic = topics.find(({ id }) => id === place.topic)
  if (topic)
    return await topicSetup(lab, place.sandbox === undefined ? topic : withSandbox(topic, String(place.sandbox)))
  const all = topics.flatMap((one) => [
    scenarioSetup(`${lab.id}/${one.opening}`),
    ...[one, withSandbox(one), withSandbox(one, one.namedSandbox?.name)].map((each) => topicSetup(lab, each)),
  ])
  return [...(await Promise.all(all)).flat(), defaultSetup<LabTypes>(lab, 0)]
}

async function scenarioSetup(id: string): Setups {
  const read = await readScenario(engineLoaders, await scenarioFile(id), {})
  if (!read.ok) throw new Error(read.error)
  return [read.value.scenario.run.setup]
}

const topicSetup = async (lab: AnyLab, topic: Topic<LabTypes>): Setups =>
  (await scenarioSetup(`${lab.id}/${experimentScenario(topic)}`)).map((given) => experimentRun(lab, topic, given).setup)
