import { MS, SECOND, type Micros } from '../../base/units.ts'
import type { ComparedSide, FromEngine } from '../../engine/messages.ts'
import type { Pair, Stride } from '../../files/comparison/comparison.ts'
import type { Moment } from '../../contract/run/moment.ts'
import { serverCount } from '../../contract/definition/setup.ts'
import { MOST_LANES } from '../../ui/lanes/geometry/rows.ts'
import type { Interval } from '../../ui/lanes/geometry/window.ts'
import { keepsIds } from '../core/names.ts'
import { openPort, type Port } from '../core/worker/port.ts'
import { useStore } from '../core/store.ts'
import { Player } from '../core/time/player.ts'
import { arrivalOf } from './arrival.ts'
import { changed, type CompareSide, NOTHING_COMPARED, SIDES, useCompare } from './compare-state.ts'
import { pageAfter, windowAround } from './compare-window.ts'
import { NOTHING_TOLD, SideEngine } from './side-engine.ts'

/** A run to compare, and what to call it. */
export interface Contender extends ComparedSide {
  name: string
  branch: number | null
  /** The furthest instant reached. */
  reached: Micros
}

/** The minimum duration of a comparison. */
const LEAST: Micros = 2 * SECOND
/** Speed limit: at full speed, playback would be too short to watch. */
const FASTEST = 20

/** Each run's exact moment when stopped partway through an instant; otherwise null. */
let stood: Pair<Moment> | null = null
let judge: Port | null = null
/** Whether a step is pending. */
let striding = false
/** The shared data, kept until it has been verified. */
let promised: (Promised & { here: Pair<string | null> }) | null = null

const player = new Player<SideEngine>({ isPlaying: () => useCompare.getState().playing, advance })

/** The instant that both runs are at. */
export const compareCursor = player.cursor

/** The moment of each run at which a comparison was shared, and the fingerprints that they had there. */
export interface Promised {
  moments: Pair<Moment>
  fingerprints: Pair<string | null>
}

/**
 * Opens each run in its own engine and compares them in a third. A shared comparison stays at its shared moment; others
 * seek to the first difference.
 */
export function startComparing(contenders: Pair<Contender>, at: Micros, shared: Promised | null = null): void {
  stopComparing()
  promised = shared && { ...shared, here: [null, null] }
  const until = Math.max(LEAST, at, ...contenders.map(({ reached }) => reached))
  const sides = contenders.map(({ name, branch, value, script, fired }): CompareSide => {
    return { name, branch, value, script, fired, frame: null, lanes: null, counts: null, happened: null }
  }) as [CompareSide, CompareSide]
  useCompare.setState({ ...NOTHING_COMPARED, sides, until, window: windowAround(null, until) })
  player.engines = SIDES.map((i) => openEngine(i, sides[i], until))
  if (shared === null) seekBoth(at)
  else move(at, shared.moments)
  lookAt(windowAround(shared === null ? null : at, until))
  judge = openPort({ hear, died: (why) => fail(why) })
  const [a, b] = contenders
  judge.post({ type: 'compare', run: 0, job: { sides: [sideOf(a), sideOf(b)], until, hasNames: !keepsIds() } })
}

/** Shuts the engines down and clears the state. */
export function stopComparing(): void {
  for (const engine of player.engines) engine.close()
  judge?.close()
  player.engines = []
  judge = null
  promised = null
  striding = false
  useCompare.setState(NOTHING_COMPARED)
}

/** Shows both at an instant. */
export function seekBoth(at: Micros): void {
  const { until } = useCompare.getState()
  move(Math.round(Math.min(Math.max(0, at), until)))
}

/** Steps to the next or previous event of either run and pauses. */
export function strideBoth(by: 1 | -1): void {
  if (judge === null || useCompare.getState().comparison === null || striding) return
  striding = true
  const at = Math.floor(player.now)
  const [a, b] = stood ?? [{ at }, { at }]
  judge.post({ type: 'stride', run: 0, from: [a, b], by })
}

/** Plays both runs in sync at the page's speed. Restarts if already at the end. */
export function playBoth(playing: boolean): void {
  const { until } = useCompare.getState()
  if (playing && player.now >= until) seekBoth(0)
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
  const [a, b] = [sides?.[0].frame, sides?.[1].frame]
  const [one = null, other = null] = await Promise.all(player.engines.map((engine) => engine.fingerprint()))
  return a && b ? { moments: [a.moment, b.moment], fingerprints: [one, other] } : null
}

const sideOf = ({ value, script, fired }: ComparedSide): ComparedSide => ({ value, script, fired })

function move(at: Micros, moments: Pair<Moment> | null = null): void {
  stood = moments
  if (moments === null && useCompare.getState().stride !== null) useCompare.setState({ stride: null })
  if (useCompare.getState().end !== null) useCompare.setState({ end: null })
  player.moveCursor(at)
  const { window, until } = useCompare.getState()
  if (at < window.from || at > window.to) lookAt(pageAfter(window, at, until))
  for (const i of SIDES) player.engines[i]?.show(moments?.[i] ?? { at: Math.floor(at) })
}

function advance(elapsedMs: number): void {
  const { until } = useCompare.getState()
  // Neither runs ahead of the other: both wait for the slower one.
  if (!player.waiting) move(Math.min(until, player.now + elapsedMs * MS * Math.min(FASTEST, useStore.getState().speed)))
  if (player.now >= until) useCompare.setState({ playing: false })
}

function hear(message: FromEngine): void {
  if (message.type === 'comparing') useCompare.setState({ compared: message.at })
  else if (message.type === 'broken') fail(message.text)
  else if (message.type === 'strode') strode(message.stride, message.by)
  else if (message.type === 'compared') {
    const { comparison } = message
    const { until, arrival } = useCompare.getState()
    useCompare.setState({ comparison, compared: until })
    // A shared comparison stays at its moment, whether or not its fingerprints have been checked yet.
    if (promised !== null || arrival !== null) return
    lookAt(windowAround(comparison.first?.at ?? null, until))
    seekBoth(comparison.first?.at ?? player.now)
  }
}

function strode(stride: Stride | null, by: 1 | -1): void {
  striding = false
  useCompare.setState({ playing: false })
  if (stride === null) {
    useCompare.setState({ end: by })
    return
  }
  move(stride.at, stride.moments)
  useCompare.setState({ stride })
}

function fail(problem: string): void {
  useCompare.setState({ problem, playing: false })
}

/** Called when a run reaches the shared moment. */
function arrived(index: 0 | 1, fingerprint: string | null): void {
  if (promised === null) return
  const [a, b] = promised.here
  const here: Pair<string | null> = index === 0 ? [fingerprint, b] : [a, fingerprint]
  promised = { ...promised, here }
  const { fingerprints } = promised
  const [one, other] = here
  if (one === null || other === null) return
  promised = null
  useCompare.setState({ arrival: arrivalOf([one, other], fingerprints) })
}

/** Maximum columns per diagram. */
const COLUMNS = 500

/** Each run is played to the end once, so that all of it can be drawn. */
function openEngine(index: 0 | 1, { value: run, script, fired }: CompareSide, until: Micros): SideEngine {
  const engine: SideEngine = new SideEngine({ ...NOTHING_TOLD, run, script, fired, expected: [] }, { at: 0 }, until, {
    failed: fail,
    put({ frame, stories, violations }, isWanted) {
      if (player.engines[index] !== engine) return
      const isFirst = useCompare.getState().sides?.[index].frame === null
      put(index, { frame, ...(isFirst && { happened: { stories, violations } }) })
      if (isFirst) void drawLanes(index)
      if (isWanted && promised !== null && stood === promised.moments)
        void engine.fingerprint().then((fingerprint) => arrived(index, fingerprint))
    },
  })
  return engine
}

/** Fetches individual messages, or aggregates if there are too many servers or messages. */
async function drawLanes(index: 0 | 1, isAddedUp = false): Promise<void> {
  const { sides, window, until } = useCompare.getState()
  const engine = player.engines[index]
  if (sides === null || sides[index].frame === null || engine === undefined) return
  const span = { from: window.from, to: Math.min(window.to, until) }
  const isMany = isAddedUp || serverCount(sides[index].value.setup.processes) > MOST_LANES
  const answer = await engine.ask(isMany ? { type: 'overview', ...span, columns: COLUMNS } : { type: 'lanes', ...span })
  if (player.engines[index] !== engine || useCompare.getState().window !== window) return
  if (answer.type === 'overview') put(index, { lanes: answer.overview.lanes, counts: answer.overview.counts })
  else if (answer.type === 'lanes' && answer.lanes.truncated) await drawLanes(index, true)
  else if (answer.type === 'lanes') put(index, { lanes: answer.lanes, counts: null })
}

function put(index: 0 | 1, news: Partial<CompareSide>): void {
  const { sides } = useCompare.getState()
  if (sides !== null) useCompare.setState({ sides: changed(sides, index, news) })
}
