import { amended, FREE, runModeOf, unguided, withRunMode } from './mode.ts'
import type { Detour, Guided, PageState, PlannedScenario } from './state.ts'
import { type PageStore, pageStore } from './store.ts'
import { remember } from './preferences.ts'

/** A comparison waits behind these. Any other dialog is about the page's own run, and ends it. */
const OVER_COMPARISON: readonly PageState['dialog'][] = [
  null,
  'course',
  'exercises',
  'manual',
  'share',
  'runs',
  'offline',
]

/** The changes of mode that keep the run on screen. The controller's `enter` makes those that open another. */
export const modesOf = ({ use: { getState: get }, update }: PageStore) => ({
  /** Covers the page's run with two labs. */
  compare: (id: string, title: string): void =>
    update({ mode: { type: 'comparison', id, title, behind: runModeOf(get().mode) }, playing: false }),
  endComparison: (): void => update({ mode: runModeOf(get().mode) }),
  openDialog(dialog: PageState['dialog']): void {
    const { mode, notices } = get()
    const next = OVER_COMPARISON.includes(dialog) ? mode : runModeOf(mode)
    // Clear the plain notice, so that it does not cover the dialog.
    update({ dialog, mode: next, menu: null, notices: { ...notices, plain: null } })
  },

  /** Changes the scenario's steps or words and keeps the run, as when a story adds its answer to the reader's action. */
  retell: (scenario: PlannedScenario, playing = get().playing): void =>
    update({ mode: amended(get().mode, { scenario }), playing }),
  markStep: (step: number): void => update({ mode: amended(get().mode, { step }) }),
  markWrongMove: (wrong: Guided['wrong'], aside = get().aside): void =>
    update({ mode: amended(get().mode, { wrong, aside }) }),

  /** Goes on in free play. `detour` is the way back, and `question` stays above the stage. */
  leaveGuide: (detour: Detour | null, question: string | undefined, playing: boolean): void =>
    update({ mode: unguided(get().mode, detour), question, playing }),
  /** Gives a restored free run its way back. */
  resumeDetour: (detour: Detour): void => update({ mode: withRunMode(get().mode, { type: 'free', detour }) }),
  /** Turns free play into an experiment. */
  experiment(): void {
    const { mode, detour } = get()
    if (runModeOf(mode).type === 'free')
      update({ mode: withRunMode(mode, { type: 'experiment', detour }), question: undefined })
  },
  /** Replaces the first visit's headline with the ordinary frame. */
  endWelcome(): void {
    if (!get().welcome) return
    update({ welcome: false })
    remember('welcome', 'seen')
  },
  present: (presenting: PageState['presenting']): void => update({ presenting }),
  closeEditor: (): void => update({ mode: withRunMode(get().mode, FREE) }),

  /** Closes the exercise that opened this run, and offers the way back to it. */
  comeFrom: (cameFrom: NonNullable<PageState['cameFrom']>): void => update({ dialog: null, cameFrom }),
})

export const modes = modesOf(pageStore)
