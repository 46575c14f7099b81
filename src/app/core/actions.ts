import { controller } from './controller/page.ts'
import { remember } from './preferences.ts'
import { update, useStore } from './store.ts'
import { openLab } from './open/open-lab.ts'
import { willOpen } from './open/pending.ts'
import { isTurnBackTaken } from './worker/filters.ts'
import type { Command } from '../../kernel/command.ts'
import type { JumpKind } from '../../engine/messages.ts'
import type { LabTypes, ProcessId, Setup, Workload } from '../../kernel/types.ts'
import type { NewRun } from '../../features/controls/control.ts'
import type { OpenedProgram } from '../../ui/lab-view.ts'
import type { PageSize, Theme } from './state.ts'

export { openLab }

const get = useStore.getState
const { client, time, modes, notices } = controller

export const MIN_SPEED = 0.01

type Commands = readonly Command<LabTypes>[]

/** User actions, shared by keys, buttons, menus and tests. */
export const actions = {
  play: time.play,
  pause: time.pause,
  toggle: (): void => (get().playing ? actions.pause() : actions.play()),
  /** Chooses a constant speed. */
  setSpeed(chosen: number): void {
    const { isAuto, speed, usualSpeed } = get()
    update({ speed: Math.max(MIN_SPEED, chosen), isAuto: false, usualSpeed: isAuto ? speed : usualSpeed, pace: null })
  },
  setAuto(): void {
    const { isAuto, usualSpeed, lab } = get()
    if (!isAuto && lab !== null) update({ isAuto: true, speed: usualSpeed ?? lab.engine.defaults.speed })
  },
  seek: time.seek,
  step: time.step,
  dispatch: (command: Command<LabTypes>): void => actions.dispatchAll([command]),
  /** Several commands at one instant, undone as one. */
  dispatchAll: (commands: Commands) => controller.dispatch(commands),
  /** Like `dispatchAll`, even if a challenge forbids them. Programs use it, and are judged afterwards. */
  apply: (commands: Commands) => controller.dispatch(commands, 'challenge'),
  undo: (): void => void (isTurnBackTaken() || client.turnBack('undo')),
  redo: (): void => void (isTurnBackTaken() || client.turnBack('redo')),
  /** Switches branch at the same instant. */
  switchBranch(id: number): void {
    update({ playing: false })
    client.switchTo(id)
  },
  deleteBranch: (branch: number) => client.request({ type: 'prune', branch }),
  /** Puts back the branch that `tree.deleted` names. */
  restoreBranch: () => client.request({ type: 'restore' }),
  /** Renames a branch. Null means the current one. */
  nameBranch: (branch: number | null, name: string) =>
    client.request({ type: 'rename', branch, name: name.trim().slice(0, 60) }),
  /** Opens a lab afresh: with another number of servers or another seed, if given. */
  openLab: (id: string, change: { servers?: number; seed?: number } = {}) => willOpen(openLab(id, change)),
  /** Goes to the start of this step, counted from 0. */
  toStep: (step: number) => willOpen(lesson().then(({ openStep }) => openStep(step))),
  /** Restarts the current lab with this setup. */
  startAfresh: (setup: Setup<LabTypes>) => willOpen(afresh().then((begin) => begin.startAfresh(setup))),
  /** Restarts with the current settings and this change. `control` is the id of the control that asks for it. */
  beginWith: (change: NewRun, control?: string) => willOpen(afresh().then((begin) => begin.beginWith(change, control))),
  select: (selected: ProcessId | null) => update({ selected }),
  openMenu: (process: ProcessId, at: { x: number; y: number }) =>
    update({ menu: { process, ...at }, selected: process }),
  /** Shows a server's variables and rules beside the stage. Null closes them. `algorithm` puts that one in front. */
  openServer(server: ProcessId | null, algorithm?: string): void {
    if (server === null) update({ opened: null })
    else update({ opened: { choice: { server }, step: get().step, algorithm }, selected: server, details: false })
  },
  closeMenu: () => update({ menu: null }),
  openDialog: modes.openDialog,
  closeDialog: () => modes.openDialog(null),
  setPanel: (panel: string) => update({ panel }),
  /** Opens or closes Inspect for this visit. */
  showDetails: (details: boolean) => update({ details }),
  /** Opens or closes Inspect or Timeline, on this and on later visits. */
  keepOpen(part: 'details' | 'timeline', open: boolean): void {
    update({ [part]: open })
    if (!get().embedded) remember(part, open ? 'open' : 'closed')
  },
  endWelcome: modes.endWelcome,
  setTheme(theme: Theme): void {
    document.documentElement.dataset['theme'] = theme
    update({ theme })
    remember('theme', theme)
  },
  setSize(size: PageSize): void {
    document.documentElement.dataset['size'] = size
    update({ size })
    remember('size', size)
  },
  setPresenting: modes.present,
  say: notices.say,
  hush: notices.hush,
  setWindow: (change: Record<string, number>) => client.look(change),
  setStopAtViolation: (stopAtViolation: boolean) => update({ stopAtViolation }),
  setMix: (mix: Workload) => update({ mix }),
  setProgram: (program: OpenedProgram) => update({ program }),
  setJumpTarget: (jumpTo: JumpKind) => update({ jumpTo }),
}

const lesson = async () => (await import('./lesson/page-lesson.ts')).pageLesson
const afresh = async () => await import('./open/afresh.ts')
