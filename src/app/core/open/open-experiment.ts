import { experimentRun, experimentScenario, withSandbox } from '../../../features/definition/experiment.ts'
import type { LabTypes, Setup } from '../../../kernel/types.ts'
import { readScenario } from '../../../files/scenario/scenario.ts'
import { setInputs } from '../../../ui/controls/row/inputs.ts'
import { actions } from '../actions.ts'
import { loadLab, scenarioFile } from './catalogue.ts'
import { engineLoaders } from './engines.ts'
import { enterLab } from './enter-lab.ts'
import { useStore } from '../store.ts'
import { client } from '../time/playback.ts'
import { ownText } from './own-text.ts'
import { captureRun, offerUndo, SETTINGS_KEPT } from '../address/left-runs.ts'
import { EXPERIMENT } from '../mode.ts'
import type { Cluster } from '../address/place.ts'
import { leaveLink } from '../address/entries.ts'
import { serverCount } from '../../../features/definition/setup.ts'

/** Opens a topic's cluster without a script, playing. Without `topicId`, it is the lab's first topic. `kept` has the settings of the run that it replaces. */
export async function openExperiment(
  id: string,
  topicId: string | undefined,
  asked: Cluster | undefined,
  change: { servers?: number; seed?: number } = {},
  kept?: Setup<LabTypes>,
): Promise<void> {
  const lab = await loadLab(id)
  const found = lab?.engine.topics?.find((one) => one.id === (topicId ?? one.id))
  if (lab === null || found === undefined) return actions.openLab(id, change)
  const cluster = asked ?? { sandbox: found.namedSandbox?.name ?? '' }
  const topic = 'sandbox' in cluster ? withSandbox(found, cluster.sandbox) : found
  const { engine } = lab
  const { inputs = {}, speed, headStart = 0 } = topic.experiment ?? {}
  const read = await readScenario(engineLoaders, await scenarioFile(`${id}/${experimentScenario(topic)}`), {})
  if (!read.ok) return actions.say({ text: `This experiment cannot be opened. ${read.error}.`, tone: 'bad' })
  const { scenario } = read.value
  const config = { ...topic.experiment?.config, ...ownText(id) }
  const [given, experiment] = kept
    ? [kept, { commands: topic.experiment?.commands }]
    : [scenario.run.setup, { ...topic.experiment, config }]
  const run = experimentRun(engine, { ...topic, experiment }, given, change)
  const left = captureRun()
  leaveLink()
  enterLab(
    lab,
    { mode: EXPERIMENT, playing: true, speed: speed ?? topic.speed ?? scenario.speed ?? engine.defaults.speed },
    { ...(kept && useStore.getState().place), topic: topic.id, ...change, ...cluster },
  )
  setInputs(inputs)
  actions.endWelcome()
  client.open(run, [], [], engine.defaults.opensAt + headStart)
  offerUndo(left, kept && SETTINGS_KEPT)
  if (given.sites && (change.servers ?? serverCount(given.processes)) !== serverCount(given.processes))
    actions.say({ text: 'servers: this topic’s sites decide their number. Change the sites instead.', tone: 'bad' })
}
