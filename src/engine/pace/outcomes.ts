import { type Micros, SECOND } from '../../base/units.ts'
import {
  actionsOf,
  forAudience,
  isSetting,
  keptCommands,
  type Outcome,
  type Replay,
} from '../../features/pace/played.ts'
import { resultText } from '../../features/outcome/result.ts'
import { firstViolations } from '../../features/run/damage.ts'
import { headlineOf } from '../../features/situation/headline.ts'
import type { Situate } from '../../features/situation/situation.ts'
import type { Answer } from '../messages.ts'
import { loadOutcomeParts, type OutcomeParts } from '../outcome/outcome.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import { badHeadline, findBadNews, type NewsReader } from './bad-news.ts'
import { findStretch } from './find-stretch.ts'
import { contextNow, type Narrator, situationNow } from './situation-now.ts'
import { tellAction } from './tell-action.ts'
import { inSlices, seek, type Work } from './work.ts'

/** How far to follow the last action beyond the moment on screen, in real seconds at the topic's speed. */
const SECONDS_AHEAD = { situation: 240, events: 6 }
/**
 * In real seconds: the `latest` event after a caption that still belongs to it, the `lull` at which to stop in a run that
 * never gets calm, the time until an event's `effect` is on a disk, and the wait for a `calm` picture.
 */
const SECONDS_TO_REST = { latest: 6, lull: 1, effect: 0.1, calm: 4 }
/** Limits the work on an action whose caption never comes to rest. */
const MOST_STRETCHES = 60
/** Limits the search for a calm picture in a busy cluster. */
const MOST_INSTANTS = 200

/**
 * Replays a run to find the moment before the user's first action, and the outcome of each action. Each call of the
 * result does about `steps` steps, and returns null until the answer is known.
 */
export const lookForOutcomes = async (shown: Timeline, replay: Replay) =>
  inSlices(findOutcomes(shown, await loadOutcomeParts(shown.lab), replay))

export const narratorAt = (situate: Situate<unknown>, { inputs }: Replay, acted: Micros): Narrator => ({
  situate,
  selected: null,
  window: {},
  inputs: inputs[acted] ?? {},
})

export function* findOutcomes(
  shown: Timeline,
  parts: OutcomeParts,
  replay: Replay,
): Work<Extract<Answer, { type: 'outcomes' }>> {
  const { lab, reached } = shown
  const run = shown.run()
  const { situate } = parts
  const { speed, removed } = replay
  const all = actionsOf(lab, run.commands, replay)
  const actions = all.filter(({ id }) => !removed.includes(id))
  const commands = keptCommands(lab, run.commands, replay)
  const timeline = new Timeline(lab, { ...run, commands }, { recorders: pageRecorders })
  const ahead = Math.round(SECONDS_AHEAD[situate ? 'situation' : 'events'] * speed * SECOND)
  const outcomes: Outcome[] = []
  for (const [i, action] of actions.entries()) {
    const narrator = situate && narratorAt(situate, replay, action.at)
    if (action.at > 0) yield* seek(timeline, action.at - 1)
    const before = narrator ? headlineNow(timeline, narrator) : lab.about.title
    if (i === 0) outcomes.push({ at: action.at, headline: before })
    const acted = action.commands.at(-1)?.at ?? action.at
    const told = yield* tellAction(timeline, { ...run, commands }, action)
    const deed = forAudience(`You ${told.text}.`)
    if (actions[i + 1]?.at === acted) {
      outcomes.push({ at: acted, headline: deed, action: told })
      continue
    }
    // The user stopped watching at their next action, even if that is removed.
    const seen = (all.find(({ at }) => at > acted)?.at ?? replay.seen + 1) - 1
    const end = (actions[i + 1]?.at ?? Math.max(seen, acted + ahead) + 1) - 1
    const { at, headline } = yield* followAction(timeline, { parts, narrator }, { seen, end, speed })
    // A setting also ends the news of the action before it, and an earlier headline then returns.
    const isOld = headline === before || outcomes.some((one) => one.headline === headline)
    const isUneventful = narrator && isOld && action.commands.every(isSetting) && !badHeadline(timeline, narrator)
    // A step stands before the commands of its instant.
    outcomes.push({ at: Math.max(at, acted + 1), headline: isUneventful ? deed : headline, action: told })
  }
  const until = Math.max(reached, outcomes.at(-1)?.at ?? 0)
  yield* seek(timeline, until)
  const broken = timeline.chronicle.violations.filter(({ at }) => at <= until).map(({ monitor }) => monitor)
  return { type: 'outcomes', outcomes, until, broken: [...new Set(broken)] }
}

/** The user has `seen` an action up to one instant, and it may be followed up to `end`. */
interface Watch {
  seen: Micros
  end: Micros
  speed: number
}

/** Plays from an action to where it comes to rest. The outcome always has the bad news that the user saw last. */
function* followAction(timeline: Timeline, reader: NewsReader, watch: Watch): Work<Outcome> {
  const { narrator } = reader
  const { seen, end, speed } = watch
  const acted = timeline.moment.at
  if (narrator) yield* comeToRest(timeline, narrator, yield* lastCaption(timeline, narrator, seen, end), watch)
  else yield* seek(timeline, (yield* lastEvent(timeline, acted, end)).at)
  const precision = SECONDS_TO_REST.effect * speed * SECOND
  const { at, untold } =
    seen > acted ? yield* findBadNews(timeline, reader, seen, precision) : { at: timeline.moment.at, untold: undefined }
  yield* seek(timeline, at)
  const headline = narrator ? headlineNow(timeline, narrator) : (yield* lastEvent(timeline, acted, at)).headline
  return { at, headline: untold ? `${headline} ${resultText(untold)}` : headline }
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

/** Goes from the last caption on to the answers and failures that the user has `seen`, and through the events close behind. */
function* comeToRest(
  timeline: Timeline,
  narrator: Narrator,
  captionAt: Micros,
  { seen, end, speed }: Watch,
): Work<void> {
  yield* seek(timeline, Math.max(captionAt, seen))
  const { failedAt = 0 } = situationNow(timeline, narrator).headline
  const answers = timeline.chronicle.history.records.flatMap((one) => (one.byCommand ? (one.return ?? []) : []))
  const broken = firstViolations(timeline.chronicle.violations, timeline.seq)
  let rest = Math.max(captionAt, failedAt, broken.at(-1)?.at ?? 0, ...answers.filter((at) => at <= seen))
  const span = (name: keyof typeof SECONDS_TO_REST) => Math.round(SECONDS_TO_REST[name] * speed * SECOND)
  const latest = Math.min(end, rest + span('latest'))
  yield* seek(timeline, latest)
  const { state, isRoutine } = situationNow(timeline, narrator).situation
  const lull = state === 'calm' && isRoutine !== true ? Infinity : span('lull')
  for (const { at } of timeline.chronicle.stories.filter((line) => line.isRoutine !== true))
    if (at > rest && at <= Math.min(latest, rest + lull)) rest = at
  // A run that is stuck tries again for ever, and its next attempt is no part of the outcome.
  const next = timeline.chronicle.stories.find((line) => state === 'stuck' && line.isRoutine !== true && line.at > rest)
  yield* seek(timeline, rest > captionAt ? Math.min(end, rest + span('effect')) : rest)
  const calmBy = Math.min(end, (next?.at ?? Infinity) - 1, timeline.moment.at + span('calm'))
  yield* seek(timeline, yield* calmest(timeline, narrator, calmBy, span('effect')))
}

/** The first instant up to `end` with the fewest messages in flight, as long as the headline stays. */
function* calmest(timeline: Timeline, narrator: Narrator, end: Micros, pause: Micros): Work<Micros> {
  const headline = headlineNow(timeline, narrator)
  const now = () => {
    const { at } = timeline.moment
    // An event within `pause` counts as a message, because a reply may only be waiting for a disk.
    return { at, flights: [...timeline.world.flights()].length + Number(timeline.nextAt() < at + pause) }
  }
  let best = now()
  for (let i = 0; i < MOST_INSTANTS && best.flights > 0 && timeline.stepForward(end); i++) {
    yield* seek(timeline, timeline.moment.at)
    const here = now()
    yield here.flights
    if (here.flights >= best.flights) continue
    if (headlineNow(timeline, narrator) !== headline) break
    best = here
  }
  return best.at
}

export const headlineNow = (timeline: Timeline, narrator: Narrator): string =>
  situationNow(timeline, narrator).headline.text

/** For a lab without a situation: its bad news up to `end`, the last success or loss, or the last event that is no routine. */
function* lastEvent(timeline: Timeline, acted: Micros, end: Micros): Work<Outcome> {
  yield* seek(timeline, end)
  const news = headlineOf(undefined, contextNow(timeline, { inputs: {}, selected: null }))
  if (news !== undefined) return { at: news.at ?? end, headline: news.text }
  const lines = timeline.chronicle.stories.filter(({ at, isRoutine }) => at >= acted && at <= end && isRoutine !== true)
  const line = lines.findLast(({ tone }) => tone === 'good' || tone === 'bad') ?? lines.at(-1)
  return { at: line?.at ?? end, headline: line?.named ?? line?.text ?? '' }
}
