import { useEffect, useEffectEvent, useLayoutEffect, useMemo, useRef } from 'react'
import { useLeading } from '../../frame/caption/beat.ts'
import { useStore } from '../../core/store.ts'
import type { Onward } from '../story/use-onward.ts'
import { type Page, pagesOf, type ToldStep } from '../../core/lesson/pages.ts'
import { keepAnswers, keptAnswers } from '../../core/keep/kept-answers.ts'
import { isInAddress, progressKey, rememberStep } from './progress.ts'
import {
  askAgain,
  decide,
  guess,
  type Holds,
  readLesson,
  type Reading,
  turnTo,
  UNREAD,
  useReading,
} from '../../core/lesson/reading.ts'
import type { WrongMove } from '../../../files/scenario/steps.ts'
import { useSuggestion } from '../../frame/dock/suggestion.ts'
import { makingOf } from '../../core/mode.ts'
import { nameBeat, nameStep } from '../../core/address/follow.ts'
import type { Playback } from '../../../files/scenario/playback.ts'

/** A lesson and the one or two runs that it plays. */
export interface PlayedLesson {
  /** The id of a built-in lesson, or empty. */
  id: string
  title: string
  steps: readonly ToldStep[]
  recap: readonly string[]
  playback: Playback
  /** Counted from 0. */
  step: number
  playing: boolean
  /** Null unless the run stands at the start of the step. It changes each time that the run arrives there. */
  arrival: number | null
  holds: Holds
  /** Plays towards the next step. */
  playOn(): void
  /** Jumps to where playback would stop, which by default is the next step. */
  skip?(): void
  toStep(step: number): void
  /** The reader's wrong move, once it has played out. */
  wrong?: Pick<WrongMove, 'title' | 'words' | 'why'> | undefined
  /** Where a story leads after its last beat. */
  onward?: Onward | undefined
  /** The caption while the step's picture is being computed. The step is not reached before that ends. */
  drawing?: string | undefined
}

export interface Paged {
  page: Page
  /** The step, in the words of its case. */
  step: ToldStep
  reading: Reading
  /** The right choices of the page's question; undefined until the run has answered. */
  found: readonly string[] | undefined
  /** The page after this one, within the step. */
  following: Page | undefined
  /** The words are not known yet. */
  isPending: boolean
  /** The words that stand in until the picture is complete. */
  drawing: string | undefined
  next: ((pressedAt: number) => void) | undefined
  back: (() => void) | undefined
  choose(choice: string): void
}

/** Turns the pages of a lesson, and moves its run from step to step. */
export function usePages(lesson: PlayedLesson): Paged {
  const { steps, recap, step: index, playing, arrival, wrong } = lesson
  const reading = useReading((now) => (now.lesson === steps ? now : UNREAD))
  const chosen = reading.cases[index]
  const told = useMemo(() => withCase(steps, index, chosen, wrong), [steps, index, chosen, wrong])
  const pages = useMemo(() => pagesOf(told, index, recap), [told, index, recap])
  const at = Math.min(pages.length - 1, reading.place.step === index ? reading.place.page : 0)
  const page = pages[at] as Page
  const step = told[index] as ToldStep
  const following = pages[at + 1]
  const { asked } = page
  const isOwn = page.kind === 'reveal' && asked?.by === Number.parseInt(asked?.key ?? '', 10)
  const found = isOwn ? [asked?.answer ?? ''] : reading.found[asked?.key ?? '']
  const isPending = arrival !== null && chosen === undefined && (step.cases !== undefined || page.kind === 'reveal')
  const drawing = playing || page.kind === 'recap' ? undefined : lesson.drawing
  useFollowing({ ...lesson, drawing })
  const ways = useWays(lesson, { at, page, following })
  const choose = (choice: string): void => {
    guess(asked?.key ?? '', choice)
    if (asked?.by === index) turnTo(index, at + 1)
  }
  const choices = page.kind === 'ask' && found === undefined ? asked?.choices : undefined
  useLeading({
    step: index + 1,
    steps: steps.length,
    page: at + 1,
    pages: pages.length,
    kind: page.kind,
    ...ways,
    onward: step.endsStory && lesson.onward?.isStory ? lesson.onward.open : undefined,
    isPlaying: playing,
    isWrong: wrong !== undefined,
    isStory: lesson.playback.isStory === true,
    isSettled: (wrong ?? arrival) !== null && !playing && !isPending && drawing === undefined,
    choose: (i) => choices?.[i] !== undefined && (choose(choices[i].text), true),
    notes: notesOf(step, page, following, steps[index + 1]),
    why: step.why,
    isSuggestion: step.suggests !== undefined && following === undefined,
    isEnd: step.endsStory === true && following === undefined && lesson.playback.type !== 'pauses',
    question: asked && { key: asked.key, found },
  })
  return { page, step, reading, found, following, isPending, drawing, choose, ...ways }
}

/** *Next* and *Back* from page `at` of the lesson's step. */
function useWays(lesson: PlayedLesson, { at, page, following }: { at: number } & Pick<Paged, 'page' | 'following'>) {
  const { steps, recap, step: index, playing, arrival, wrong, skip = () => lesson.toStep(index + 1) } = lesson
  const isLate = useLatePress(index, playing)
  const suggested = useSuggestion(({ found }) => (steps[index]?.suggests === undefined ? undefined : found))
  // The dock finds a suggested control a moment later, and the button must keep the focus until then.
  const isSought = useSuggestion(
    ({ sought }) => sought !== undefined && steps[index]?.suggests !== undefined && sought !== steps[index].suggests,
  )
  const hasNext = index + 1 < steps.length && steps[index + 1]?.answer?.isTaken !== false
  // Programs press a story's button as soon as it appears.
  const takesEveryPress = useStore(
    (s) => lesson.playback.type === 'pauses' || (lesson.playback.isStory && !s.presenting),
  )
  const next = (pressedAt: number): void => {
    if (isLate(pressedAt) && !takesEveryPress) return
    if (playing && hasNext) skip()
    else if (following !== undefined) turnTo(index, at + 1)
    else if (wrong !== undefined) lesson.toStep(index)
    else if (suggested !== undefined) suggested.press()
    else lesson.playOn()
  }
  const back = (): void => {
    if (arrival === null && page.kind !== 'recap') lesson.toStep(index)
    else if (at > 0) return turnTo(index, at - 1)
    else lesson.toStep(index - 1)
    turnTo(arrival === null ? index : index - 1, arrival === null ? at : pagesOf(steps, index - 1, recap).length - 1)
  }
  return {
    next: hasNext || (isSought && arrival !== null) || (following ?? suggested) !== undefined ? next : undefined,
    back: index === 0 && at === 0 && arrival !== null ? undefined : back,
  }
}

function withCase(
  steps: readonly ToldStep[],
  index: number,
  chosen = -1,
  wrong?: PlayedLesson['wrong'],
): readonly ToldStep[] {
  const step = steps[index]
  if (step !== undefined && wrong !== undefined) {
    const { why: _, ...task } = step
    return steps.with(index, { ...task, title: wrong.title, words: wrong.words, ...(wrong.why && { why: wrong.why }) })
  }
  const other = step?.cases?.[chosen]
  if (step === undefined || other === undefined) return steps
  const { title = step.title, say: words = step.words, why = step.why } = other
  return steps.with(index, { ...step, title, words, ...(why !== undefined && { why }) })
}

function notesOf({ title, notes }: ToldStep, page: Page, following: Page | undefined, after: ToldStep | undefined) {
  const choices = page.kind === 'ask' ? page.asked?.choices.map(({ text }, i) => `${i + 1}. ${text}`) : undefined
  const words = [page.words, ...(choices ?? page.items?.map((item) => `- ${item}`) ?? [])].join('\n')
  const coming = following === undefined ? after?.title : following.title || following.words || 'What to remember'
  return { heading: page.title || (page.asked?.ask ?? title), words, notes, next: coming === undefined ? [] : [coming] }
}

/** Keeps answers and progress in step with the run. */
function useFollowing({ id, title, steps, step, arrival, holds, drawing, playback }: PlayedLesson): void {
  const presenting = useStore((s) => s.presenting !== null)
  const embedded = useStore((s) => s.embedded)
  const ask = useEffectEvent(holds)
  const isDraft = useStore((s) => makingOf(s) !== null)
  const key = embedded || isDraft || playback.type === 'pauses' ? null : progressKey({ id, title })
  useLayoutEffect(() => {
    readLesson(steps, key === null ? {} : keptAnswers(key, steps))
    return key === null ? undefined : keepAnswers(key, steps)
  }, [key, steps])
  useEffect(() => {
    if (arrival !== null) void decide(steps, step, (condition, side) => ask(condition, side))
  }, [steps, step, arrival])
  useEffect(() => {
    if (presenting) askAgain(steps, step)
  }, [presenting, steps, step])
  useEffect(() => {
    // A new lesson gets its history entry right after the change that opened it.
    if (key === null || drawing !== undefined) return
    const isStory = id !== '' && playback.isStory
    queueMicrotask(() => (isStory ? nameBeat(step) : noteStep(key, step + 1, steps.length)))
  }, [id, key, step, steps, drawing, playback])
}

/** A press within this many milliseconds of playback reaching a step was meant to skip to that step. */
const GRACE = 500

/** Returns a test for a press that came too late to skip. Such a press does not advance further. */
function useLatePress(step: number, playing: boolean): (pressedAt: number) => boolean {
  const seen = useRef({ step, playing, cameAt: -Infinity })
  useLayoutEffect(() => {
    const before = seen.current
    const hasCome = before.playing && !playing && step > before.step
    seen.current = { step, playing, cameAt: hasCome ? performance.now() : -Infinity }
  }, [step, playing])
  return (pressedAt) => {
    const isLate = pressedAt < seen.current.cameAt + GRACE
    seen.current.cameAt = -Infinity
    return isLate
  }
}

function noteStep(lesson: string, step: number, of: number): void {
  rememberStep(lesson, step, of)
  if (isInAddress(lesson, step)) nameStep(step)
}
