// The parts of the engine that load on first use.
import { must } from '../../base/assert.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Answer, JobMessage, Question, TrialJob } from '../messages.ts'
import type { Timeline } from '../timeline/timeline.ts'
import type { Host } from './job.ts'
import type { Search } from './task.ts'

export const tellStep = async (timeline: Timeline) => (await import('../rules/tell-step.ts')).tellStep(timeline)

/** The questions that playback, *Timeline*, *Metrics* and a drag ask again and again. */
export type FoundQuestion = Extract<Question, { type: 'lanes' | 'stretch' | 'metrics' | 'move' }>

/** Begins the work on a question, which then goes on in slices. */
export type Finder<Type = FoundQuestion['type']> = (
  timeline: Timeline,
  question: FoundQuestion & { type: Type },
) => (steps: number) => Answer | null

const FINDERS: { [Type in FoundQuestion['type']]: (lab: AnyLab) => Promise<Finder<Type>> } = {
  async lanes() {
    const { LaneReplay } = await import('../diagram/lane-replay.ts')
    return (timeline, { from, to, only }) => {
      const replay = new LaneReplay(timeline, from, to, only)
      return (steps) => {
        const lanes = replay.goOn(steps)
        return lanes && { type: 'lanes', lanes }
      }
    }
  },
  async stretch(lab) {
    const loadSituation = must(lab.situation, 'a lab with a situation')
    const [situate, { lookForStretch }] = await Promise.all([loadSituation(), import('../pace/find-stretch.ts')])
    return (timeline, { viewer, from, speed }) => lookForStretch(timeline, { ...viewer, situate }, from, speed)
  },
  async metrics() {
    const { metricsOf } = await import('../metrics/metrics-view.ts')
    return (timeline) => () => ({ type: 'metrics', metrics: metricsOf(timeline) })
  },
  move: async (lab) => await (await import('../move/answer.ts')).loadMoves(lab),
}

export const loadFinder = (lab: AnyLab, type: FoundQuestion['type']) => FINDERS[type](lab) as Promise<Finder>

export const loadTrials = async ({ lab }: Timeline, job: TrialJob) =>
  await (await import('../what-if/trial-stream.ts')).streamTrials(lab, job)

export const beginJob = async (message: JobMessage, host: Host) =>
  await (await import('./job.ts')).beginJob(message, host)

export const loadOpener = async (timeline: Timeline) =>
  await (await import('../rules/server-opener.ts')).ServerOpener.of(timeline)

export async function loadSearch(timeline: Timeline, question: Extract<Question, { by: unknown }>): Promise<Search> {
  if (question.type === 'jump' && question.to === 'change') {
    const { viewer } = question
    const situate = viewer && (await timeline.lab.situation?.())
    const narrator = viewer && situate && { ...viewer, situate }
    return new (await import('../explain/change-search.ts')).ChangeSearch(timeline, question, narrator)
  }
  if (question.type === 'jump') return new (await import('../explain/jump.ts')).Search(timeline, question)
  return new (await import('../rules/decision-search.ts')).DecisionSearch(timeline, question)
}

/** Begins the work on a question that a replay answers. It then goes on in slices. */
export async function loadReplay(
  timeline: Timeline,
  question: Extract<Question, { type: 'cuts' | 'result' | 'outline' | 'outcomes' | 'summary' | 'test' }>,
): Promise<(steps: number) => Answer | null> {
  switch (question.type) {
    case 'cuts': {
      const replay = await (await import('../diagram/cut-replay.ts')).replayForCuts(timeline)
      return (steps) => {
        const history = replay(steps)
        return history && { type: 'cuts', history }
      }
    }
    case 'result':
      return (await import('../script/look-ahead.ts')).lookAhead(timeline, question.script, question.watch)
    case 'outline':
      return await import('../pace/find-outline.ts').then(
        ({ lookForOutline }) => lookForOutline(timeline, question),
        // Offline, a scenario still plays, at a constant speed.
        () => () => ({ type: 'outline', outline: null }) as const,
      )
    case 'outcomes':
      return await (await import('../pace/outcomes.ts')).lookForOutcomes(timeline, question.replay)
    case 'summary':
      return await (await import('../pace/summary.ts')).lookForSummary(timeline, question)
    case 'test':
      return await (await import('../test-export/write-test.ts')).lookForTest(
        timeline,
        question.replay,
        question.titles,
      )
  }
}
