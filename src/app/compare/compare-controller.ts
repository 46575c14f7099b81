import type { Interval } from '../../base/space-time/time-scale.ts'
import { MS, type Micros } from '../../base/units.ts'
import type { ComparedSide, FromEngine } from '../../engine/messages.ts'
import type { Pair, Stride } from '../../files/comparison/comparison.ts'
import type { Moment } from '../../features/run/moment.ts'
import { serverCount } from '../../features/definition/setup.ts'
import { MOST_LANES } from '../../ui/lanes/geometry/rows.ts'
import type { Cursor } from '../../ui/lab-view.ts'
import type { Inputs } from '../../features/controls/control.ts'
import type { CauseDiagram } from '../../features/cause/diagram.ts'
import type { Subject } from '../../features/cause/subject.ts'
import type { Luck } from '../../features/what-if/luck.ts'
import { stageInstant, type TwinVerdict } from '../../features/what-if/verdict.ts'
import { setInputs, useInputs } from '../../ui/controls/row/inputs.ts'
import { actions } from '../core/actions.ts'
import { beforeLeaving } from '../core/open/enter-lab.ts'
import type { PageState } from '../core/state.ts'
import { AutoClock } from '../core/time/auto-clock.ts'
import { halt } from '../core/time/playback.ts'
import { askTwins } from './what-if/ask-twins.ts'
import { keepsIds, spelled } from '../core/names.ts'
import type { Port } from '../core/worker/port.ts'
import { useStore } from '../core/store.ts'
import { arrivalOf } from './arrival.ts'
import { changed, type CompareSide, marksOf, NOTHING_COMPARED, SIDES, useCompare } from './compare-state.ts'
import { pageAfter, windowAround } from './compare-window.ts'
import type { CoverView } from '../core/controller/cover.ts'
import { controller } from '../core/controller/page.ts'
import { MAX_LEAD_MS } from '../core/time/player.ts'
import { NOTHING_TOLD, type ShownRun } from '../core/worker/engine-client.ts'
import { tracked } from '../../ui/unsettled.ts'
import { startJob } from '../core/worker/job.ts'

/** A run to compare, and what to call it. */
export type Contender = ComparedSide & Pick<CompareSide, 'name' | 'branch' | 'reached'>

/** Speed limit: at full speed, playback would be too short to watch. */
const FASTEST = 20

/** What one pair of twins needs beside its state on screen. */
interface Twins {
  /** Each run's exact moment when stopped partway through an instant; otherwise null. */
  stood: Pair<Moment> | null
  /** Compares the runs event by event, once Timeline has opened. */
  judge?: Port
  /** Whether a step of the judge is pending. */
  isStriding?: boolean
  stopJudging?: () => void
  answeredAt: number
  /** The user's own picks on the stage, while the two stages show others. */
  ownInputs?: Inputs
  /** Gives both runs the pace of the first. */
  auto?: AutoClock
  pace: PageState['pace']
}

const { cover: player } = controller

const noTwins = (): Twins => ({ stood: null, answeredAt: 0, pace: null })
let twins = noTwins()

const view: CoverView = { isPlaying: () => useCompare.getState().playing, advance, shown, failed: fail, ended }

/** The instant that both runs are at. */
export const compareCursor = player.cursor

/** The instant that one stage draws. */
export function sideCursor(side: 0 | 1): Cursor {
  const own = (at: Micros) => twins.stood?.[side].at ?? stageInstant(useCompare.getState().verdict, side, at)
  return {
    now: () => own(compareCursor.now()),
    subscribe: (listener) => compareCursor.subscribe((at) => listener(own(at))),
  }
}

/** The moment of each run at which a comparison was shared, and the fingerprints that they had there. */
export interface Promised {
  moments: Pair<Moment>
  fingerprints: Pair<string | null>
}

/** Shows two runs, each in its own engine. A shared pair stays at its moment; others go to their difference. */
export function startComparing(
  contenders: Pair<Contender>,
  at: Micros,
  known: { shared?: Promised; verdict?: TwinVerdict; luck?: Luck } = {},
): void {
  const { shared, verdict, luck = null } = known
  halt()
  const horizon = Math.max(...contenders.map(({ reached }) => reached))
  const until = Math.max(1, at, horizon)
  const staged = (i: 0 | 1): CompareSide => ({
    ...contenders[i],
    ...NOTHING_TOLD,
    own: { cursor: sideCursor(i) },
    lanes: null,
    counts: null,
  })
  const sides = [staged(0), staged(1)] as const
  // Each run is played to the end once, so that all of it can be drawn.
  player.open(
    view,
    sides.map(({ value: run, script, fired }) => [
      { run, script, fired, expected: [] },
      { at: 0, through: until },
    ]),
  )
  useCompare.setState({ sides, until, luck, isJudging: luck === null, window: windowAround(at, until) })
  const [first] = player.engines
  if (first) twins.auto = new AutoClock(first, (pace) => (twins.pace = pace))
  if (verdict) showVerdict(verdict)
  move(at, shared?.moments)
  if (shared) void tracked(checkArrival(shared))
  if (luck === null) judgeOutcomes(sides, horizon, shared === undefined)
  actions.openDialog('compare')
}

function judgeOutcomes([a, b]: Pair<CompareSide>, until: Micros, goesThere: boolean): void {
  twins.stopJudging = askTwins(
    { sides: [sideOf(a), sideOf(b)], until },
    (news) => {
      if (news.type === 'luck') useCompare.setState({ luck: news.luck })
      if (news.type === 'done') useCompare.setState({ isJudging: false })
      if (news.type !== 'judged' || useCompare.getState().verdict !== null) return
      showVerdict(news.verdict)
      if (goesThere) seekBoth(news.verdict.at)
      else if (twins.stood) for (const i of SIDES) player.engines[i]?.follow(twins.stood[i])
    },
    fail,
  )
}

function showVerdict(verdict: TwinVerdict): void {
  twins.ownInputs = useInputs.getState()
  setInputs(verdict.inputs)
  for (const engine of player.engines) engine.window = verdict.window
  useCompare.setState(({ until }) => ({ verdict, until: Math.max(until, verdict.at) }))
}

/** Opens or closes the two diagrams. A third engine compares the runs event by event. */
export function showTimeline(hasTimeline: boolean): void {
  const { sides, until } = useCompare.getState()
  useCompare.setState({ hasTimeline })
  lookAt(windowAround(player.now, until))
  if (twins.judge || sides === null) return
  const job = { sides: [sideOf(sides[0]), sideOf(sides[1])] as const, until, hasNames: !keepsIds() }
  twins.judge = startJob({ type: 'compare', run: 0, job }, hear, fail)
}

/** The reason for one side's result, or else for its headline. Its diagram takes the other side's `lanes`. */
export async function explainSide(
  index: 0 | 1,
  about: Subject | null | undefined,
  lanes: readonly string[] = [],
): Promise<{ sentences: readonly string[]; diagram: CauseDiagram | null }> {
  const { verdict } = useCompare.getState()
  const decided = verdict?.told[0]?.sides[index].at ?? 0
  const at = Math.max(verdict?.at ?? 0, decided)
  playBoth(false)
  seekBoth(at)
  if (stageInstant(verdict, index, at) < decided) player.engines[index]?.follow({ at: decided })
  await player.settled()
  const subject = about ?? { type: 'moment', at }
  const answer = await player.ask(index, { type: 'why', subject, lanes, keepsIds: keepsIds() })
  if (answer.type !== 'why')
    return { sentences: [answer.type === 'error' ? `No answer: ${answer.text}.` : 'No answer.'], diagram: null }
  const { steps, chain, diagram } = answer.explanation
  return { sentences: [...steps.map(({ text }) => text), ...chain.summary].map((one) => spelled(one)), diagram }
}

// Another dialog or another run ends the view, and the user's own run waits behind it.
useStore.subscribe(({ dialog, playing }, before) => {
  if (before.dialog !== 'compare') return
  if (dialog !== 'compare') player.close(view)
  else if (playing) halt()
})
beforeLeaving.add(closeDialog)

function closeDialog(): void {
  if (useStore.getState().dialog === 'compare') actions.openDialog(null)
}

function ended(): void {
  twins.judge?.close()
  twins.stopJudging?.()
  if (twins.ownInputs) useInputs.setState(twins.ownInputs, true)
  twins = noTwins()
  useCompare.setState(NOTHING_COMPARED)
  // Two labs have taken the engines.
  if (!player.has(view)) closeDialog()
}

/** Shows both at an instant. */
export function seekBoth(at: Micros): void {
  const { until } = useCompare.getState()
  if (player.has(view)) move(Math.round(Math.min(Math.max(0, at), until)))
}

/** Pauses, and steps to the next or previous mark. With Timeline, it steps through every event. */
export function stepBoth(by: 1 | -1): void {
  const { hasTimeline, sides, verdict } = useCompare.getState()
  if (hasTimeline) return strideBoth(by)
  const marks = marksOf([sides?.[0].stories, sides?.[1].stories], verdict).filter(
    ({ at }) => by * (at - player.now) >= 1,
  )
  playBoth(false)
  seekBoth(marks.at(by === 1 ? 0 : -1)?.at ?? by * Infinity)
}

function strideBoth(by: 1 | -1): void {
  if (!twins.judge || useCompare.getState().comparison === null || twins.isStriding) return
  twins.isStriding = true
  const at = Math.floor(player.now)
  const [a, b] = twins.stood ?? [{ at }, { at }]
  twins.judge.post({ type: 'stride', run: 0, from: [a, b], by })
}

/** At the difference or the end, it plays from the action that led to the difference. */
export function playBoth(playing: boolean): void {
  const { until, verdict } = useCompare.getState()
  if (playing && (player.now >= until || player.now === verdict?.at)) seekBoth((verdict?.from ?? 0) - 1)
  useCompare.setState({ playing })
  if (playing) player.start()
}

/** Sets the visible time range of both runs. */
export function lookAt(window: Interval): void {
  useCompare.setState({ window })
  for (const i of SIDES) void drawLanes(i)
}

/** Pauses, waits for pending frames, and returns each run's moment and result. */
export async function standOfBoth(): Promise<Promised | null> {
  useCompare.setState({ playing: false })
  await player.settled()
  const { sides } = useCompare.getState()
  const a = sides?.[0].frame
  const b = sides?.[1].frame
  const [one = null, other = null] = await player.fingerprints()
  return a && b ? { moments: [a.moment, b.moment], fingerprints: [one, other] } : null
}

const sideOf = ({ value, script, fired }: ComparedSide): ComparedSide => ({ value, script, fired })

function move(at: Micros, moments: Pair<Moment> | null = null): void {
  twins.stood = moments
  if (moments === null && useCompare.getState().stride !== null) useCompare.setState({ stride: null })
  if (useCompare.getState().end !== null) useCompare.setState({ end: null })
  player.moveCursor(at)
  const { window, until, playing, sides, verdict } = useCompare.getState()
  if (at < window.from || at > window.to) lookAt(pageAfter(window, at, until))
  for (const i of SIDES) {
    const frame = sides?.[i].frame
    // Between two events, the stage moves with the cursor alone.
    const isCurrent =
      playing && frame && at >= frame.moment.at && (at < frame.until || Math.floor(at) === frame.moment.at)
    if (!isCurrent) player.engines[i]?.follow(moments?.[i] ?? { at: Math.floor(stageInstant(verdict, i, at)) })
  }
}

function advance(elapsedMs: number): void {
  const { until, verdict, sides } = useCompare.getState()
  const page = useStore.getState()
  const end = verdict !== null && player.now < verdict.at ? verdict.at : until
  if (!player.waiting) twins.answeredAt = performance.now()
  else if (performance.now() - twins.answeredAt > MAX_LEAD_MS) return
  const next =
    twins.auto && page.isAuto && page.lab?.engine.situation
      ? twins.auto.advance({ ...page, frame: sides?.[0].frame ?? null, pace: twins.pace }, player.now, elapsedMs)
      : player.now + elapsedMs * MS * Math.min(FASTEST, page.speed)
  if (next >= end) useCompare.setState({ playing: false })
  move(Math.min(end, next))
}

function hear(message: FromEngine): void {
  if (message.type === 'strode') strode(message.stride, message.by)
  else if (message.type === 'compared') useCompare.setState({ comparison: message.comparison })
}

function strode(stride: Stride | null, by: 1 | -1): void {
  twins.isStriding = false
  useCompare.setState({ playing: false })
  if (stride === null) {
    useCompare.setState({ end: by })
    return
  }
  move(stride.at, stride.moments)
  useCompare.setState({ stride })
}

function fail(problem: string): void {
  useCompare.setState({ problem, isJudging: false, playing: false })
}

/** Compares the fingerprints with the shared ones, unless the user has moved on. */
async function checkArrival({ moments, fingerprints }: Promised): Promise<void> {
  await player.settled()
  const [one, other] = twins.stood === moments ? await player.fingerprints() : []
  if (one && other && twins.stood === moments) useCompare.setState({ arrival: arrivalOf([one, other], fingerprints) })
}

/** Maximum columns per diagram. */
const COLUMNS = 500

function shown(index: number, { frame, stories, operations, violations }: ShownRun): void {
  const side = index as 0 | 1
  const isFirst = useCompare.getState().sides?.[side].frame === null
  put(side, { frame, stories, operations, violations })
  if (isFirst) void drawLanes(side)
}

/** Fetches individual messages, or aggregates if there are too many servers or messages. */
async function drawLanes(index: 0 | 1, isAddedUp = false): Promise<void> {
  const { sides, window, until, hasTimeline } = useCompare.getState()
  const { engines } = player
  const engine = engines[index]
  if (!hasTimeline || sides === null || sides[index].frame === null || engine === undefined) return
  const span = { from: window.from, to: Math.min(window.to, until) }
  const isMany = isAddedUp || serverCount(sides[index].value.setup.processes) > MOST_LANES
  const answer = await engine.ask(isMany ? { type: 'overview', ...span, columns: COLUMNS } : { type: 'lanes', ...span })
  if (player.engines !== engines || useCompare.getState().window !== window) return
  if (answer.type === 'overview') put(index, { lanes: answer.overview.lanes, counts: answer.overview.counts })
  else if (answer.type === 'lanes' && answer.lanes.truncated) await drawLanes(index, true)
  else if (answer.type === 'lanes') put(index, { lanes: answer.lanes, counts: null })
}

function put(index: 0 | 1, news: Partial<CompareSide>): void {
  const { sides } = useCompare.getState()
  if (sides !== null) useCompare.setState({ sides: changed(sides, index, news) })
}
