import { create } from 'zustand'
import type { Micros } from '../../../base/units.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { Explanation } from '../../../features/narration/explain.ts'
import { actions } from '../actions.ts'
import { useStore } from '../store.ts'
import { cursor } from '../time/playback.ts'

/** The caption at which somebody asks. */
export interface AskedCaption {
  text: string
  /** The reason that a scenario's or a lesson's author gives. It stands above the answer. */
  authors?: string | undefined
  /** The lab's words for its headline. They are the answer if the lab has no steps for the subject. */
  labs?: string | undefined
  /** The question is from the list, so its answer stands beside that, also if it has only words. */
  isListed?: boolean
}

interface Asked {
  /** Null if the caption's words are the whole answer. */
  subject: Subject | null
  /** The answer, an error message, or null while pending. */
  answer: Explanation | string | null
  caption: AskedCaption | null
  /** Whether the events show below the reason. It lasts while the panel is open. */
  isUnfolded: boolean
  /** A handle of its diagram is chosen. The diagram then follows the run, and the handle closes it. */
  followsMoves: boolean
}

/** The latest question, shared by the panel and the diagram. */
export const useWhy = create<Asked>()(() => ({
  subject: null,
  answer: null,
  caption: null,
  isUnfolded: false,
  followsMoves: false,
}))

/** The instant at which the first question paused playback. */
let playedAt: { at: Micros; generation: number } | null = null

/** Opens the panel with this question. Pauses, because the answer is about the current moment. */
export function askWhy(subject: Subject | null, caption: AskedCaption | null = null): void {
  const { playing, generation, dialog } = useStore.getState()
  if (dialog !== 'why') playedAt = playing ? { at: cursor.now(), generation } : null
  // A story that waits for an action must still play on after it.
  if (playing) actions.pause()
  actions.closeMenu()
  useWhy.setState({ subject, answer: null, caption })
  actions.openDialog('why')
}

/** Resumes playback after the panel closes, unless the run was changed in the meantime. */
export function playOn(): void {
  const { generation, dialog } = useStore.getState()
  if (dialog === 'why' || playedAt === null) return
  if (playedAt.generation === generation) {
    if (cursor.now() !== playedAt.at) actions.seek(playedAt.at)
    actions.play()
  }
  playedAt = null
}

/** Closes the answer and stays at one of its moments. */
export function leaveWhyAt(at: Micros): void {
  playedAt = null
  actions.openDialog(null)
  actions.seek(at)
}

/** Asks about the selected process, or else presses the caption's own button. */
export function askWhyHere(): void {
  const { selected } = useStore.getState()
  if (selected !== null) askWhy({ type: 'process', process: selected })
  else document.querySelector<HTMLElement>('.caption-why')?.click()
}

/**
 * Closes *Why?* when its answer is out of date, so that a diagram does not hide what happens next. An answer is valid
 * for one run, and a scenario's reason for one caption.
 */
useStore.subscribe((state, before) => {
  if (state.dialog !== 'why') return
  const { caption, answer, followsMoves } = useWhy.getState()
  const isDrawn = caption?.isListed === true || (typeof answer === 'object' && Boolean(answer?.diagram))
  const movesOn = state.playing && !before.playing && (caption !== null || isDrawn)
  const hasMoved = isDrawn && (state.generation !== before.generation || state.frame?.seq !== before.frame?.seq)
  if (hasMoved) playedAt = null
  if (movesOn || (hasMoved && !followsMoves) || (state.frame === null && before.frame !== null))
    actions.openDialog(null)
})
