import { formatInstant } from '../../base/units.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { defaultSetup, freshRun } from '../../features/definition/setup.ts'
import { labIds, loadLab } from './open/catalogue.ts'
import { client, displayedMoment, moveCursor, returnToFrame } from './time/playback.ts'
import { chosenServer, ownChoice } from './chosen-server.ts'
import { remember } from './preferences.ts'
import type { PageActions } from './state.ts'
import { useStore, update } from './store.ts'
import { enterLab } from './open/enter-lab.ts'
import { willOpen } from './open/pending.ts'
import { say, hush } from './notices.ts'
import type { Command } from '../../kernel/command.ts'
import { amended } from './mode.ts'
import { modes } from './mode-actions.ts'
import { takerOf, isTurnBackTaken } from './worker/filters.ts'
import { leaveLink } from './address/entries.ts'
import { autoplay } from './time/autoplay.ts'
import { DEFAULT_SEED } from './address/place.ts'

const get = useStore.getState

/** The last frame requested before Play was pressed. Stops up to that frame must not pause playback again. */
let playedAt = 0

/** The step at which a scenario paused for the user. Acting there lets the run play on. */
let waitsAt: number | null = null

export const MIN_SPEED = 0.01

export const actions: PageActions = {
  play() {
    playedAt = client.turn
    autoplay.isHeldBack = false
    update({ playing: true })
  },
  pause() {
    waitsAt = null
    autoplay.isHeldBack = false
    update({ playing: false })
    returnToFrame()
  },
  toggle: () => (get().playing ? actions.pause() : actions.play()),
  setSpeed(chosen) {
    const { isAuto, speed, usualSpeed } = get()
    update({ speed: Math.max(MIN_SPEED, chosen), isAuto: false, usualSpeed: isAuto ? speed : usualSpeed, pace: null })
  },
  setAuto() {
    const { isAuto, usualSpeed, lab } = get()
    if (!isAuto && lab !== null) update({ isAuto: true, speed: usualSpeed ?? lab.engine.defaults.speed })
  },
  seek(at) {
    autoplay.isHeldBack = false
    const whole = Math.max(0, Math.round(at))
    moveCursor(whole)
    client.show(whole, true)
  },
  step(by) {
    autoplay.isHeldBack = false
    update({ playing: false })
    client.step(by)
  },
  dispatch: (command) => actions.dispatchAll([command]),
  dispatchAll: (commands) => send(commands),
  apply: (commands) => send(commands, 'challenge'),
  undo: () => void (isTurnBackTaken() || client.turnBack('undo')),
  redo: () => void (isTurnBackTaken() || client.turnBack('redo')),
  switchBranch(id) {
    update({ playing: false })
    client.switchTo(id)
  },
  deleteBranch: (id) => client.prune(id),
  restoreBranch: () => client.restore(),
  nameBranch: (id, name) => client.rename(id, name.trim().slice(0, 60)),
  openLab: (id, change = {}) => willOpen(openLab(id, change)),
  goOn: () => willOpen(lesson().then(({ goOn }) => goOn())),
  goBack: () => willOpen(lesson().then(({ goBack }) => goBack())),
  toStep: (step) => willOpen(lesson().then(({ openStep }) => openStep(step))),
  startAfresh: (setup) => willOpen(afresh().then((begin) => begin.startAfresh(setup))),
  beginWith: (change, control) => willOpen(afresh().then((begin) => begin.beginWith(change, control))),
  select: (selected) => update({ selected }),
  openMenu: (process, at) => update({ menu: { process, ...at }, selected: process }),
  openServer(server, algorithm) {
    if (server === null) update({ opened: null })
    else update({ opened: { choice: { server }, step: get().step, algorithm }, selected: server, details: false })
  },
  closeMenu: () => update({ menu: null }),
  openDialog: (dialog) => modes.openDialog(dialog),
  setPanel: (panel) => update({ panel }),
  showDetails: (details) => update({ details }),
  keepOpen(part, open) {
    update({ [part]: open })
    if (!get().embedded) remember(part, open ? 'open' : 'closed')
  },
  endWelcome() {
    if (!get().welcome) return
    update({ welcome: false })
    remember('welcome', 'seen')
  },
  setTheme(theme) {
    document.documentElement.dataset['theme'] = theme
    update({ theme })
    remember('theme', theme)
  },
  setSize(size) {
    document.documentElement.dataset['size'] = size
    update({ size })
    remember('size', size)
  },
  setPresenting: (presenting) => update({ presenting }),
  say,
  hush: (tone) => hush(tone),
  setWindow: (change) => client.look(change),
  setStopAtViolation: (stopAtViolation) => update({ stopAtViolation }),
  setMix: (mix) => update({ mix }),
  setProgram: (program) => update({ program }),
  setJumpTarget: (jumpTo) => update({ jumpTo }),
}

/** The path of every command of the user's: through the filters, and then to the engine. */
function send(commands: readonly Command<LabTypes>[], skipped?: 'challenge'): void {
  const [first, ...also] = commands
  const moment = displayedMoment()
  if (moment === null || first === undefined) return
  // A program's command leaves the clock alone.
  const leavesLink = skipped === undefined && autoplay.linkedRun === get().generation
  if (leavesLink) hush('plain')
  const taker = takerOf(commands, skipped)
  if (taker === 'challenge') return
  returnToFrame()
  if (taker === undefined) client.command(first, moment, also)
  // A presentation starts paused, and a request gets its answer only while time passes.
  const isAsked = ['invoke', 'act'].includes(first.type) && get().presenting !== null
  if (waitsAt === moment.steps || isAsked || leavesLink || autoplay.isHeldBack) actions.play()
  waitsAt = null
}

useStore.subscribe((state) => {
  client.choose(chosenServer(state))
  if (state.opened !== null && ownChoice(state) === null) update({ opened: null })
})

const lesson = async () => await import('./lesson/lesson-controller.ts')
const afresh = async () => await import('./open/afresh.ts')

/** Pause when the engine stops at a lesson step or a violation, and report the violation. */
client.onFrame((moment) => {
  const { frame, scenario } = get()
  if (frame?.arrived !== undefined) {
    const steps = scenario?.steps ?? []
    const step = steps.findIndex(({ part, run }) => part === frame.arrived && run === steps[get().step]?.run)
    const played = frame.turn <= playedAt && get().playing
    update({ playing: played, ...(step >= 0 && { mode: amended(get().mode, { step }) }) })
    if (!played) moveCursor(moment.at)
    if (!played && step < 0) waitsAt = moment.steps
  } else if (moment.steps !== waitsAt) waitsAt = null
  const stoppedAt = frame?.stoppedAt
  if (stoppedAt === undefined) return
  const { monitor, at, text } = stoppedAt
  update({ playing: false, panel: 'checks', details: true })
  moveCursor(moment.at)
  actions.say({
    text: `Stopped at ${formatInstant(at)}: the rule “${monitor}” is broken. ${asSentence(text)}`,
    tone: 'bad',
  })
})

const asSentence = (text: string): string => (text.endsWith('.') ? text : `${text}.`)

/** Opens a fresh run of a lab, shortly after its start. */
export async function openLab(
  id: string,
  change: { servers?: number; seed?: number; welcome?: '' } = {},
): Promise<boolean> {
  leaveLink()
  const lab = await loadLab(id)
  if (lab === null) {
    actions.say({ text: `There is no lab called “${id}”; there are ${labIds.join(', ')}.`, tone: 'bad' })
    return false
  }
  const { defaults } = lab.engine
  const setup = defaultSetup<LabTypes>(lab.engine, change.seed ?? DEFAULT_SEED, change.servers ?? defaults.servers)
  enterLab(lab, { speed: defaults.speed, playing: true, ...('welcome' in change && { welcome: true }) }, change)
  client.open(freshRun<LabTypes>(lab.engine, setup), [], [], defaults.opensAt)
  return true
}
