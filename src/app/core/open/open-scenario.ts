import { readScenario, type ScenarioRead } from '../../../files/scenario/scenario.ts'
import type { Sided } from '../../../files/comparison/sides.ts'
import { scenarioFile } from './catalogue.ts'
import { engineLoaders } from './engines.ts'
import type { PageState } from '../state.ts'
import { captureRun, offerUndo } from '../address/left-runs.ts'
import { wordsForSeed } from '../../../files/scenario/playback.ts'
import { withBeats } from './with-beats.ts'
import { guided } from '../mode.ts'
import { panels } from '../panels.ts'
import { features } from '../features.ts'
import { answerFieldsOf } from '../../../files/scenario/answer-fields.ts'
import type { Controller } from '../controller/controller.ts'
import { controller } from '../controller/page.ts'
import type { Identity } from '../keep/kept-runs.ts'

/** Opens a ready-made scenario, or says that there is none of this name. */
export async function openNamed(id: string, page = controller): Promise<void> {
  const file = await scenarioFile(id)
  if (file === null) page.notices.say({ text: `There is no scenario called “${id}”.`, tone: 'bad' })
  else await openScenario(file, id, {}, page)
}

/** Like `openNamed`. If the user has acted in this same story or lesson, it offers the way back. */
export async function openUndoably(id: string): Promise<void> {
  const left = captureRun()
  await openNamed(id)
  const { embedded, scenario } = controller.state
  if (left?.hasActed && left.place.scenario === id && !embedded && !scenario?.challenge) offerUndo(left)
}

/** Opens a scenario file. On error, shows a notice and keeps the current run. */
export async function openScenario(
  given: unknown,
  id = '',
  { chooseIdentity, ...change }: { seed?: number; chooseIdentity?: () => Identity } = {},
  page = controller,
): Promise<string | null> {
  const said = page.state.notices.bad
  const file = wordsForSeed(given, change.seed)
  if (typeof file === 'object' && file !== null && 'sides' in file) return await openTwo(file, id, change, page)
  const read = await readScenario(engineLoaders, file, change)
  if (!read.ok) return refuse(read.error, page)
  return await showScenario(read.value, id, said, page, chooseIdentity)
}

function refuse(error: string, page: Controller): string {
  if (page.state.lab === null) page.modes.endComparison()
  page.notices.say({ text: `This scenario cannot be opened. ${error}.`, tone: 'bad' })
  return error
}

/** Opens a two-lab comparison, loading its code on demand. */
async function openTwo(file: object, id: string, change: { seed?: number }, page: Controller): Promise<string | null> {
  // Cover the page first, so that the normal view does not flash.
  if (page.state.lab === null) page.modes.compare(id, 'Two labs')
  const { readSides } = await import('../../../files/comparison/sides.ts')
  const read = await readSides(engineLoaders, file, change)
  return read.ok ? await showSides(read.value, id) : refuse(read.error, page)
}

export async function showSides(sided: Sided, id: string): Promise<string | null> {
  const problem = await features.openSides(sided, id)
  return problem === null ? null : refuse(problem, controller)
}

/** Shows an imported history, or the run's own for null. `said` is the notice shown when the request began. */
export function showForeign(foreign: PageState['foreign'], said = controller.state.notices.bad): void {
  panels.showHistory(foreign)
  if (foreign !== null) controller.notices.hush('bad', said)
}

/** Shows a parsed scenario from its start. `said` is the notice shown when the request began. */
export async function showScenario(
  { lab: engine, scenario }: Extract<ScenarioRead, { ok: true }>['value'],
  id: string,
  said: string | null,
  page = controller,
  chooseIdentity?: () => Identity,
): Promise<string | null> {
  const lab = await page.host.loadLab(engine.id, { version: engine.version })
  if (lab === null) return `no view for ${engine.id}`
  const { title, about, run, runs, source, script, steps, recap, answers, challenge, expectations, until } = scenario
  const words = { title, about, ...answerFieldsOf(scenario) }
  const recorded = run.commands
  // The run on screen may have changed while the lab was loading.
  const identity = chooseIdentity?.()
  page.host.address.leaveLink()
  page.notices.hush('bad', said)
  page.enter(lab, {
    mode: guided(withBeats({ id, ...words, until, steps, recap, answers, challenge, runs, source, recorded }, script)),
    speed: scenario.speed ?? engine.defaults.speed,
    isAuto: id !== '' || scenario.conclusion === undefined || scenario.speed === undefined,
    playing: steps.length === 0 && challenge === null,
  })
  page.inputs.setState({ picture: scenario.picture })
  const [first] = steps
  // A lesson runs up to its first step, which may wait for a condition.
  const start = first !== undefined ? until : (challenge?.opensAt ?? 0)
  page.client.open(run, script, expectations, start, { identity, ...(first && { stopAtPart: first.part }) })
  return null
}
