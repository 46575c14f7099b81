import type { TimedCommand } from '../../../kernel/run.ts'
import type { LabTypes, Setup } from '../../../kernel/types.ts'
import { newRunOf } from '../../../features/controls/new-run.ts'
import { freshRun, withConfig } from '../../../features/definition/setup.ts'
import { sequelScript } from '../../../files/scenario/answers.ts'
import type { Script } from '../../../features/script/script.ts'
import { detourOf, keepsQuestion } from '../lesson/detour.ts'
import { sequelOf } from '../lesson/answers.ts'
import { keepOwnText } from './own-text.ts'
import type { PageState } from '../state.ts'
import { type Change, useStore, update } from '../store.ts'
import { startText } from '../../../features/start/start-of.ts'
import { keptStartProblem, loadStart } from '../../../features/start/read-start.ts'
import { amended, unguided } from '../mode.ts'
import { controller } from '../controller/page.ts'
import { captureRun, offerUndo } from '../address/left-runs.ts'
import { withUnanswered } from '../keep/unanswered.ts'
import type { NewRun } from '../../../features/controls/control.ts'

const get = useStore.getState

/** Starts a fresh run of the current lab. Leaves the scenario, unless it is a challenge with unlimited settings. */
export function startAfresh(
  setup: Setup<LabTypes>,
  commands: readonly TimedCommand<LabTypes>[] = [],
  at = 0,
  until?: string,
  page = controller,
): void {
  const { state, client } = page
  const { lab, scenario, run } = state
  if (lab === null) return
  const misfit = keptStartProblem(lab.engine, setup)
  if (misfit !== null) {
    startAfresh(withConfig<LabTypes>(lab.engine, setup, { ...setup.config, start: '' }), commands, at, until, page)
    const text = `This run starts without the state that you set up: ${misfit}.`
    return page.notices.say({ text, tone: 'plain' })
  }
  const topic = lab.engine.topics?.find((one) => one.includes(setup))
  const isOtherTopic = topic !== undefined && run !== null && !topic.includes(run.setup)
  const goesOn = scenario?.challenge?.tools.setting === null
  const change = {
    ...(!goesOn && withoutScenario(state)),
    ...(isOtherTopic && { question: undefined, ...suggestedSpeed(state, topic.speed) }),
    selected: null,
    menu: null,
    playing: !goesOn,
  }
  const fresh = { ...freshRun<LabTypes>(lab.engine, setup), commands }
  const isGiven = startText(setup.config) !== '' && commands.length === 0
  const script: Script =
    until === undefined || goesOn
      ? []
      : [{ at: null, when: until, delay: 1000, title: null, say: null, pause: true, do: [] }]
  const start = Math.max(at, goesOn || isGiven ? 0 : lab.engine.defaults.opensAt)
  client.open(fresh, script, goesOn ? client.expectations : [], start, { change })
}

/** Goes on with the same run, under a setup that differs only in its names. */
export function rename(setup: Setup<LabTypes>, page = controller): void {
  const { state, moment } = withUnanswered(page)
  const { run, tree, scenario, mode } = state
  if (run === null || moment === null) return
  page.client.open({ ...run, setup }, [], [], moment.at, {
    identity: page.client.identity,
    steps: moment.steps,
    tree: { ...tree, redoable: false },
    // A scenario's script and words have the old names.
    change: scenario === null ? {} : { mode: unguided(mode, null), question: undefined },
  })
}

/** The new run's own speed, unless the user has chosen one. */
const suggestedSpeed = ({ isAuto }: PageState, speed: number | undefined): Change =>
  speed === undefined ? {} : isAuto ? { speed } : { usualSpeed: speed }

/** A control that starts a run in the middle of beats leaves them. */
function withoutScenario(state: PageState): Change {
  const left = detourOf(state)
  const detour = left?.scenario.steps.length ? left : null
  const question = detour === null || keepsQuestion(detour) ? state.question : undefined
  return { mode: unguided(state.mode, detour), question }
}

/** Starts a fresh run with the current settings and these overrides. A story goes on there if it answers the control. */
export async function beginWith(change: NewRun, control?: string): Promise<void> {
  const engine = get().lab?.engine
  if (engine !== undefined && startText(change.config ?? {}) !== '') await loadStart(engine)
  const { lab, run, frame } = get()
  if (lab === null || run === null || frame === null) return
  const { setup, commands, from } = newRunOf(lab.engine, { run, world: frame.world, at: frame.moment.at }, change)
  const sequel = control === undefined ? undefined : sequelOf(get(), control)
  const left = change.prepared && captureRun()
  if (sequel === undefined) startAfresh(setup, commands, from, change.until)
  else {
    const at = Math.max(from, lab.engine.defaults.opensAt)
    const fresh = { ...freshRun<LabTypes>(lab.engine, setup), commands }
    controller.client.open(fresh, sequelScript(sequel.answer, at), [], at, {
      change: { mode: amended(get().mode, { scenario: sequel.scenario }), selected: null, menu: null, playing: true },
    })
  }
  keepOwnText(change.config)
  update(suggestedSpeed(get(), change.speed))
  if (change.paused) update({ playing: false })
  offerUndo(left)
}
