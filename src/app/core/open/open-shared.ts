import { formatInstant } from '../../../base/units.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Topic } from '../../../features/definition/parts/topic.ts'
import { readLink } from '../../../files/saved-runs/read-link.ts'
import type { ReadRun, SharedRead } from '../../../files/saved-runs/read.ts'
import type { SharedPlan } from '../../../files/saved-runs/shared-run.ts'
import { ENGINE_VERSION } from '../../../kernel/version.ts'
import { actions, openLab } from '../actions.ts'
import { loadLab } from './catalogue.ts'
import { engineLoaders } from './engines.ts'
import { client } from '../time/playback.ts'
import { setInputs } from '../../../ui/controls/row/inputs.ts'
import { useStore } from '../store.ts'
import { type RunOwner, addFilter } from '../worker/filters.ts'
import { findScenario } from './find-scenario.ts'
import { enterLab } from './enter-lab.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { withBeats } from './with-beats.ts'
import type { Cluster } from '../address/place.ts'
import { EXPERIMENT, FREE, guided } from '../mode.ts'
import { sayAndOffer } from '../notices.ts'
import { isFrozen } from '../frozen.ts'
import { features } from '../features.ts'
import { autoplay, mayAutoplay } from '../time/autoplay.ts'
import { willOpen } from './pending.ts'

/** Opens the run in a URL fragment and reports any problems. Returns true if at least the lab opened. */
export async function openLink(fragment: string): Promise<boolean> {
  const isOpen = await openRunOrLab(await readLink(engineLoaders, fragment, findScenario))
  const state = useStore.getState()
  if (isOpen && !autoplay.isOff && !state.embedded && !isFrozen(state)) autoplay.linkedRun = state.generation
  return isOpen
}

/** Opens a run, or else its lab with a notice that says why. Returns true if either opened. */
export async function openRunOrLab(read: SharedRead): Promise<boolean> {
  if (read.ok && read.value.sameVersion) return await openShared(read.value)
  const lab = read.ok ? read.value.lab : read.lab
  const opened = lab !== null && (await openFresh(lab))
  if (read.ok) offer(read.value)
  else actions.say({ text: `${sentence(read.error)}${opened ? ' The lab is open afresh.' : ''}`, tone: 'bad' })
  return opened
}

/** Opens a run from a file. On error, shows a notice and keeps the current run. */
export async function openRead(read: SharedRead): Promise<void> {
  if (!read.ok) actions.say({ text: sentence(read.error), tone: 'bad' })
  else if (read.value.sameVersion) await openShared(read.value)
  else offer(read.value)
}

/** A run from another version may replay differently, so ask the user first. */
function offer(read: ReadRun): void {
  const text = read.doubts.map(sentence).join(' ')
  sayAndOffer({ text, label: 'Play it here', take: () => willOpen(openShared(read)) }, 'bad')
}

/** A kept run may be the experiment of a topic, and the user's own work. */
interface Opened extends ReadRun {
  experiment?: Topic<LabTypes> | undefined
  cluster?: Cluster
  isOwn?: boolean
  /** Called right after the run opens, before its replay. */
  onOpen?: () => void
}

/** Shows a run as it was shared, and checks its fingerprint. */
export async function openShared(read: Opened, owner?: RunOwner): Promise<boolean> {
  const { lab: engine, besideLab, shared, doubts, experiment, cluster } = read
  if (besideLab !== engine) return await features.openSharedSides(read)
  const lab = await loadLab(engine.id, { version: engine.version })
  if (lab === null) return false
  const { run, plan, fired, moment, view, fingerprint, futures } = shared
  // A link holds no file, but its speed tells whether the file set one.
  const source = view.auto && view.speed === engine.defaults.speed ? {} : undefined
  const change = {
    mode: plan
      ? guided(withBeats(scenarioOf(plan), plan.script, source), plan.beats?.step)
      : experiment
        ? EXPERIMENT
        : FREE,
    selected: view.selected,
    dialog: null,
    notices: { plain: null, bad: null },
    speed: view.speed,
    isAuto: view.auto === true && Number.isFinite(view.speed),
    panel: view.panel,
    playing: false,
    // A phone has no room for both the stage and Inspect.
    ...(view.panel !== null && innerWidth > 640 && { details: true }),
  }
  enterLab(
    lab,
    { ...change, origin: read.isOwn ? 'page' : 'shared' },
    experiment && { topic: experiment.id, ...cluster },
  )
  setInputs({ ...experiment?.experiment?.inputs, picture: view.picture })
  const here = { ...run, engine: ENGINE_VERSION, labVersion: engine.version }
  client.open(here, plan?.script ?? [], plan?.expectations ?? [], moment.at, {
    fired,
    steps: moment.steps,
    tree: { ...futures, redoable: false },
  })
  read.onOpen?.()
  if (owner !== undefined) addFilter('owner', owner)
  const { place } = useStore.getState()
  const reached = await fingerprintReached()
  if (useStore.getState().place !== place) {
    // The user has chosen another run meanwhile. The address does not follow by itself while its own run opens.
    const { namePlace } = await import('../address/follow.ts')
    namePlace(useStore.getState())
    return true
  }
  if (reached === null) return true
  if (reached === 'broken') {
    await openFresh(engine)
    actions.say({
      text: `This run stops the engine: it holds something that ${engine.about.title} cannot do. The lab is open afresh.`,
      tone: 'bad',
    })
    return true
  }
  if (shared.beside !== undefined) {
    // The comparison view reports the result of each run.
    await features.compareShared(shared)
    if (doubts.length > 0) actions.say({ text: doubts.map(sentence).join(' '), tone: 'plain' })
    return true
  }
  if (fingerprint === null && experiment === undefined && moment.at === 0 && moment.steps === 0) {
    if (!plan?.steps?.length && !plan?.challenge && mayAutoplay()) actions.play()
    return true
  }
  // In a frame, a notice would cover the picture.
  if (useStore.getState().embedded && doubts.length === 0 && reached === (fingerprint ?? reached)) return true
  if (fingerprint === null) {
    actions.say({ text: `The run is back where it was, at ${formatInstant(moment.at)}.`, tone: 'plain' })
    return true
  }
  const text = reached === fingerprint ? arrived(moment.at, doubts) : strayed(reached, fingerprint)
  actions.say({ text, tone: reached === fingerprint ? 'plain' : 'bad' })
  return true
}

function scenarioOf({ id, title, about, until, steps = [], recap = [], challenge = null, beats, scene }: SharedPlan) {
  return { id, title, about, until, steps, recap, challenge, runs: beats?.runs, ...scene }
}

function arrived(at: number, doubts: readonly string[]): string {
  const first = `This is the moment that was shared, ${formatInstant(at)}.`
  return [first, ...doubts.map(sentence)].join(' ')
}

function strayed(reached: string, fingerprint: string): string {
  return `Setup and commands are those that were shared, but the run came to another state: its fingerprint is ${reached} here, and was ${fingerprint}.`
}

/** The fingerprint at the first frame; null if the user navigated away, `broken` if the engine crashed. */
async function fingerprintReached(): Promise<string | null> {
  const { generation } = useStore.getState()
  const shown = await new Promise<boolean>((resolve) => {
    const stop = useStore.subscribe((state) => {
      if (state.generation === generation && state.frame === null) return
      stop()
      resolve(state.generation === generation)
    })
  })
  if (!shown) return useStore.getState().frame === null && useStore.getState().notices.bad !== null ? 'broken' : null
  const answer = await client.ask({ type: 'fingerprint' })
  return answer.type === 'fingerprint' ? answer.fingerprint : null
}

async function openFresh({ id }: AnyLab): Promise<boolean> {
  return await openLab(id)
}

const sentence = (text: string): string => (/[.!?]$/.test(text) ? text : `${text}.`)
