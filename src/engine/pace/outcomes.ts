import { type Micros, SECOND } from '../../base/units.ts'
import { isWrong } from '../../check/answers/judged-answer.ts'
import type { Outcome, Viewer } from '../../contract/pace/stretch.ts'
import { isOwnCommand } from '../../contract/situation/happened.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import { findStretch } from './find-stretch.ts'
import { type Narrator, situationNow } from './situation-now.ts'

/** How far to follow the last action beyond the moment on screen, in real seconds at the topic's speed. */
const SECONDS_AHEAD = { situation: 240, events: 6 }
/**
 * In real seconds: the `latest` event after a caption that still belongs to it, the `lull` at which to stop in a run that
 * never gets calm, and the time until an event's `effect` is on a disk.
 */
const SECONDS_TO_REST = { latest: 6, lull: 1, effect: 0.1 }
/** Limits the work on an action whose caption never comes to rest. */
const MOST_STRETCHES = 60
const SLICE = 1_000

type Work<T> = Generator<number, T>

/**
 * Replays a run to find the moment before the user's first action, and the outcome of each action. Each call of the
 * result does about `steps` steps, and returns null until the answer is known.
 */
export async function lookForOutcomes(shown: Timeline, viewer: Viewer, speed: number) {
  const situate = await shown.lab.situation?.()
  const search = findOutcomes(shown, situate && { ...viewer, situate }, speed)
  return (steps: number): { type: 'outcomes'; outcomes: Outcome[] } | null => {
    for (let done = 0; done < steps; ) {
      const step = search.next()
      if (step.done === true) return { type: 'outcomes', outcomes: step.value }
      done += step.value
    }
    return null
  }
}

function* findOutcomes(shown: Timeline, narrator: Narrator | undefined, speed: number): Work<Outcome[]> {
  const [{ lab, moment }, run] = [shown, shown.run()]
  const actions = [...new Set(run.commands.filter((one) => isOwnCommand(lab, one)).map(({ at }) => at))]
  const [first] = actions
  if (first === undefined) return []
  const timeline = new Timeline(lab, run, { recorders: pageRecorders })
  if (first > 0) yield* seek(timeline, first - 1)
  const outcomes = [{ at: first, headline: narrator ? headlineNow(timeline, narrator) : lab.about.title }]
  const ahead = Math.round(SECONDS_AHEAD[narrator ? 'situation' : 'events'] * speed * SECOND)
  for (const [i, acted] of actions.entries()) {
    const next = actions[i + 1]
    const [seen, end] = next === undefined ? [moment.at, Math.max(moment.at, acted + ahead)] : [next - 1, next - 1]
    yield* seek(timeline, acted)
    if (narrator)
      yield* comeToRest(timeline, narrator, yield* lastCaption(timeline, narrator, seen, end), { seen, end, speed })
    const { at, headline } = narrator
      ? { at: timeline.moment.at, headline: headlineNow(timeline, narrator) }
      : yield* lastEvent(timeline, end)
    // A step stands before the commands of its instant.
    outcomes.push({ at: Math.max(at, acted + 1), headline })
  }
  return outcomes
}

function* seek(timeline: Timeline, at: Micros): Work<void> {
  while (!timeline.seek(at, SLICE)) yield SLICE
}

/** When the last caption that the user has `seen` began. An action still under way then is followed up to `end`. */
function* lastCaption(timeline: Timeline, narrator: Narrator, seen: Micros, end: Micros): Work<Micros> {
  let began = timeline.moment.at
  let hasRested = false
  for (let i = 0; i < MOST_STRETCHES; i++) {
    const { situation } = situationNow(timeline, narrator)
    const { state, isRoutine = false, phases = [] } = situation
    const isOpen =
      state === 'busy' || state === 'waiting' || (state === 'calm' && phases.some((one) => one.state === 'now'))
    hasRested = isRoutine || !isOpen
    const reach = (hasRested ? seen : end) - timeline.moment.at
    if (reach <= 0) break
    const { kind, next, until } = yield* findStretch(timeline, narrator, () => reach)
    if (next === null) yield* seek(timeline, until)
    else if (next.kind !== 'routine' || (kind !== 'routine' && !hasRested)) began = timeline.moment.at
  }
  // An action that the next one interrupts plays up to that one.
  return !hasRested && seen === end ? timeline.moment.at : began
}

/** Goes from the last caption on to the answers that the user has `seen`, and through the events close behind. */
function* comeToRest(
  timeline: Timeline,
  narrator: Narrator,
  captionAt: Micros,
  { seen, end, speed }: { seen: Micros; end: Micros; speed: number },
): Work<void> {
  const answers = timeline.chronicle.history.records.flatMap((one) => (one.byCommand ? (one.return ?? []) : []))
  let rest = Math.max(captionAt, ...answers.filter((at) => at <= seen))
  const span = (name: keyof typeof SECONDS_TO_REST) => Math.round(SECONDS_TO_REST[name] * speed * SECOND)
  const latest = Math.min(end, rest + span('latest'))
  yield* seek(timeline, latest)
  const { state, isRoutine } = situationNow(timeline, narrator).situation
  const lull = state === 'calm' && isRoutine !== true ? Infinity : span('lull')
  for (const { at } of timeline.chronicle.stories.filter((line) => line.isRoutine !== true))
    if (at > rest && at <= Math.min(latest, rest + lull)) rest = at
  yield* seek(timeline, rest > captionAt ? Math.min(end, rest + span('effect')) : rest)
}

/** As on the page, a wrong answer takes the place of a headline that does not tell it. */
function headlineNow(timeline: Timeline, narrator: Narrator): string {
  const { situation, context } = situationNow(timeline, narrator)
  const isTold = situation.state === 'broken' || situation.state === 'stuck' || situation.tells !== undefined
  const wrong = context.answers.findLast((answer) => isWrong(answer) && answer.at >= context.actedAt)
  return isTold || wrong === undefined ? situation.text : wrong.text
}

/** For a lab without a situation: the last success or loss up to `end`, or else the last event that is no routine. */
function* lastEvent(timeline: Timeline, end: Micros): Work<Outcome> {
  const acted = timeline.moment.at
  yield* seek(timeline, end)
  const lines = timeline.chronicle.stories.filter(({ at, isRoutine }) => at >= acted && isRoutine !== true)
  const line = lines.findLast(({ tone }) => tone === 'good' || tone === 'bad') ?? lines.at(-1)
  return { at: line?.at ?? end, headline: line?.named ?? line?.text ?? '' }
}
