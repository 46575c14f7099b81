import { create } from 'zustand'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import { MS, SECOND, type Micros } from '../../../../base/units.ts'
import type { ProcessId } from '../../../../kernel/types.ts'
import { carrying, type LaneMessage, type Lanes } from '../../../../features/narration/lanes.ts'
import type { Flying } from '../../../../features/narration/world-view.ts'
import { join, nextAsk, since, until } from '../../../../ui/lanes/geometry/join.ts'
import { MOST_LANES } from '../../../../ui/lanes/geometry/rows.ts'
import type { Frame } from '../../../../engine/messages.ts'
import { inIdleFrame } from '../../../core/worker/idle-frames.ts'
import { client } from '../../../core/time/playback.ts'
import type { PageState } from '../../../core/state.ts'
import { useStore } from '../../../core/store.ts'

/** Minimum interval between updates during playback. */
const PERIOD_MS = 250
/** Target engine time per request. The requested interval adapts to it. */
const ANSWER_MS = 80
const FIRST_ASK: Micros = 2 * SECOND
/** More lines than this would only cover each other. */
const MOST_MESSAGES = 6_000
/** Messages that ended this long before the displayed instant leave the in-flight list. */
const LONG_AGO: Micros = 5 * SECOND
/** Wider windows always aggregate messages. */
export const WIDEST_WITH_MESSAGES: Micros = 60 * SECOND

export interface Known {
  lanes: Lanes | null
  /** There were too many messages to draw. */
  crowded: boolean
}

/**
 * Caches lane data for the diagram's interval. The past does not change, so it fetches only missing ranges, in chunks
 * that the engine answers quickly. A fork discards the data after it.
 */
export class LaneFeed {
  readonly known = create<Known>()(() => ({ lanes: null, crowded: false }))
  /** The data is outdated but stays visible until the first reply. */
  #stale = false
  #wanted: Interval = { from: 0, to: 0 }
  #epoch = 0
  /** In a large cluster, the one process to fetch, or '' for none. Null fetches all. */
  #only: ProcessId | null = null
  /** The inputs of `#only`. Many frames share one large process list. */
  #looked: { processes: unknown; selected: ProcessId | null } | null = null
  #asking = false
  #askedAt = 0
  /** Cancels the scheduled request. */
  #due: (() => void) | null = null
  /** Maximum simulated time per request. */
  #most: Micros = FIRST_ASK
  #flying = new Map<string, LaneMessage>()
  /** Ids of messages whose end is known. */
  #ended: ReadonlySet<string> = new Set()

  get #lanes(): Lanes | null {
    return this.known.getState().lanes
  }

  /** Subscribes to the current run. Returns an unsubscribe function. */
  start(): () => void {
    const stop = useStore.subscribe((state, before) => this.#follow(state, before))
    return () => {
      stop()
      this.#due?.()
      this.#due = null
    }
  }

  /** The window moved, or more has happened. */
  want(interval: Interval): void {
    this.#wanted = interval
    this.#look()
    this.#ask()
  }

  /** In a large cluster only the selected server is fetched in detail, so a new selection invalidates the cache. */
  #look(): void {
    const { frame, selected } = useStore.getState()
    const processes = frame?.world.processes
    if (processes === this.#looked?.processes && selected === this.#looked?.selected) return
    this.#looked = { processes, selected }
    const servers = processes?.filter(({ beside }) => beside === null) ?? []
    const picked = servers.some(({ id }) => id === selected) ? selected : null
    const only = servers.length > MOST_LANES ? (picked ?? '') : null
    if (only === this.#only) return
    this.#only = only
    this.#epoch++
    this.#asking = false
    this.#flying.clear()
    this.#stale = true
    if (only === '') this.#show(null)
  }

  /** Messages under way at this frame and since the last answer: they are drawn to where they will arrive. */
  flyingAt({ world, moment, run }: Frame): readonly LaneMessage[] {
    // The diagram is redrawn less often than the stage, so its frame may belong to the previous run.
    if (run < useStore.getState().generation) return []
    if (!this.#keepsMessages()) this.#flying.clear()
    else for (const flight of world.flights) this.#flying.set(flight.id, inFlight(flight))
    for (const [id, { endedAt, arrivesAt }] of this.#flying)
      if (this.#ended.has(id) || Math.max(endedAt, arrivesAt) < moment.at - LONG_AGO) this.#flying.delete(id)
    return [...this.#flying.values()]
  }

  #follow(state: PageState, before: PageState): void {
    if (state.generation === before.generation) return
    this.#epoch++
    this.#asking = false
    this.#flying.clear()
    const lanes = this.#lanes
    if (state.frame === null) this.#show(null)
    else if (lanes !== null && state.reached > lanes.from) this.#show(until(lanes, state.reached - 1))
    else this.#stale = true
    this.#ask(true)
  }

  #ask(now = false): void {
    const { frame, playing } = useStore.getState()
    if (this.#asking || frame === null || this.#only === '') return
    const lanes = this.#stale ? null : this.#lanes
    const next = nextAsk(lanes, this.#wanted, this.#most)
    if (next === null) return
    const isNews = lanes !== null && next.from === lanes.to
    if (now || !playing || !isNews) {
      void this.#get(next)
      return
    }
    this.#due ??= inIdleFrame(Math.max(0, this.#askedAt + PERIOD_MS - performance.now()), () => {
      this.#due = null
      this.#ask(true)
    })
  }

  async #get(interval: Interval): Promise<void> {
    const epoch = this.#epoch
    this.#asking = true
    this.#askedAt = performance.now()
    const only = this.#only
    const answer = await client.ask({ type: 'lanes', ...interval, ...(only !== null && { only }) })
    if (epoch !== this.#epoch) return
    this.#asking = false
    const length = interval.to - interval.from
    const took = performance.now() - this.#askedAt
    if (took > 2 * ANSWER_MS) this.#most = Math.max(50 * MS, length / 2)
    else if (took < ANSWER_MS && length >= this.#most) this.#most *= 2
    if (answer.type !== 'lanes') return
    const before = this.#lanes?.to
    this.#take(answer.lanes)
    if (this.#lanes?.to !== before || answer.lanes.from < interval.to) this.#ask()
  }

  #take(news: Lanes): void {
    const lanes = this.#lanes
    const old = this.#stale ? null : lanes
    this.#stale = false
    const isApart = old !== null && (news.to < old.from - 1 || news.from > old.to + 1)
    const isOlder = old !== null && news.from < old.from
    const all = isApart ? news : isOlder ? join(news, old) : join(old, news)
    const width = this.#wanted.to - this.#wanted.from
    const kept = all.from < this.#wanted.from - width ? since(all, this.#wanted.from) : all
    this.#show(kept)
  }

  #show(lanes: Lanes | null): void {
    const crowded = lanes !== null && (lanes.truncated || lanes.messages.length > MOST_MESSAGES)
    const bare = lanes !== null && (crowded || !this.#keepsMessages())
    this.#ended = new Set(lanes?.messages.filter(({ fate }) => fate !== 'flying').map(({ id }) => id))
    this.known.setState({ lanes: bare ? { ...lanes, messages: [] } : lanes, crowded })
  }

  #keepsMessages(): boolean {
    return this.#wanted.to - this.#wanted.from <= 2 * WIDEST_WITH_MESSAGES
  }
}

const inFlight = ({ id, from, to, type, label, hue, payload, sentAt, arrivesAt, endsAt }: Flying): LaneMessage => ({
  id,
  from,
  to,
  type,
  label,
  hue,
  ...(useStore.getState().lab?.engine.payload !== undefined && carrying(payload)),
  sentAt,
  endedAt: endsAt,
  arrivesAt,
  fate: endsAt < arrivesAt ? 'loss' : 'flying',
})
