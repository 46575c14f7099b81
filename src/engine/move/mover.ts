import type { Micros } from '../../base/units.ts'
import { same } from '../../check/plain.ts'
import type { MoveChoice, MovedCommands, Strip } from '../../features/move/strip.ts'
import { playedBy } from '../../features/what-if/variation.ts'
import type { Work } from '../pace/work.ts'
import type { Timeline } from '../timeline/timeline.ts'
import type { ModelledLab } from '../what-if/twin.ts'
import { horizonOf } from '../what-if/what-if.ts'
import type { MovedEvent } from './event.ts'
import { findingsOf } from './findings.ts'
import { MovedAction } from './moved-action.ts'
import { MovedArrival } from './moved-arrival.ts'
import { MoveRehearsal } from './rehearsal.ts'
import { type PlayedPosition, stretchesOf } from './stretches.ts'

/** Two neighbours that differ get a position between them until they are this share of the drawn time apart. */
const FINEST = 1 / 1_500
/** The most positions that are added in that way after each of the two batches. */
const MOST_ADDED = 20
const FIRST_BATCH = 10

/** Plays a run with one event at other times. The run on screen stays as it is. */
export class Mover {
  readonly choice: MoveChoice
  readonly #lab: ModelledLab
  readonly #event: MovedEvent
  readonly #start: Timeline
  readonly #end: Micros
  /** The hand must not wait for the strip, so each has its own rehearsal. */
  readonly #forHand: MoveRehearsal
  /** Null where the event cannot happen. */
  readonly #played = new Map<Micros, PlayedPosition | null>()
  /** The ids of the results that the strip should be about, best first. */
  #preferred: readonly string[] = []
  #isWhole = false

  constructor(shown: Timeline, lab: ModelledLab, choice: MoveChoice) {
    const { movable, from, to } = choice
    this.choice = choice
    this.#lab = lab
    this.#event = movable.type === 'action' ? new MovedAction(shown, movable.first) : new MovedArrival(shown, movable)
    this.#start = copyBefore(shown, Math.min(from, this.#event.at, movable.type === 'action' ? from : movable.sentAt))
    this.#forHand = new MoveRehearsal(this.#start)
    // The latest position needs the most time to settle.
    const latest = { ...shown.run(), commands: this.#event.commandsAt(to) }
    this.#end = roundedUp(horizonOf(lab, playedBy(latest, to), to))
  }

  /** The strip of the positions that have been played so far. */
  get strip(): Strip {
    return { ...stretchesOf(this.#reachable(), this.#preferred), end: this.#end, isWhole: this.#isWhole }
  }

  /** Plays a few positions and closes in on each change, so that the strip is soon readable. Then it does so with all. */
  *playPositions(): Work<void> {
    const { from, to, positions } = this.choice
    const rehearsal = new MoveRehearsal(this.#start)
    const wanted = [...new Set(positions)].filter((at) => at >= from && at <= to).toSorted((a, b) => a - b)
    const all = [this.#event.at, ...coarseFirst(wanted)]
    for (const batch of [all.slice(0, FIRST_BATCH), all.slice(FIRST_BATCH)]) {
      for (const at of batch) yield* this.#playPosition(rehearsal, at)
      yield* this.#closeIn(rehearsal)
    }
    this.#isWhole = true
  }

  *#closeIn(rehearsal: MoveRehearsal): Work<void> {
    const { from, to } = this.choice
    for (let added = 0; added < MOST_ADDED;) {
      const middles = this.#gaps()
        .filter(([a, b]) => b - a > Math.max(1, (to - from) * FINEST))
        .map(([a, b]) => Math.round((a + b) / 2))
        .slice(0, MOST_ADDED - added)
      if (middles.length === 0) return
      for (const at of middles) yield* this.#playPosition(rehearsal, at)
      added += middles.length
    }
  }

  /** The moved run, played through the drawn stretch of time. It lasts until the next call. */
  *playDrawn(at: Micros): Work<Timeline> {
    yield* this.#forHand.play(this.#event.commandsAt(at), this.choice.to)
    return this.#forHand.timeline
  }

  /** The commands of the moved run. */
  *commandsAt(at: Micros): Work<MovedCommands> {
    return yield* this.#forHand.withoutLostEdits(this.#event.commandsAt(at))
  }

  *#playPosition(rehearsal: MoveRehearsal, at: Micros): Work<void> {
    const [low, high] = this.#limits()
    if (this.#played.has(at) || at <= low || at >= high) return
    const { timeline } = rehearsal
    yield* rehearsal.play(this.#event.commandsAt(at), this.#end)
    const outcome = findingsOf(timeline, this.#lab.parts)
    const own = this.#event.inspect(timeline, at, outcome)
    this.#played.set(at, own && { at, findings: [...new Set([...outcome, ...own])] })
    if (at !== this.#event.at) return
    const subject = this.choice.drawn?.subject
    const asked = outcome.filter((result) => subject !== undefined && same(result.subject, subject))
    this.#preferred = [...asked, ...(own ?? [])].map(({ id }) => id)
  }

  /** The nearest positions on both sides at which the event cannot happen. The handle cannot pass them. */
  #limits(): [Micros, Micros] {
    const { at } = this.#event
    const impossible = [...this.#played].flatMap(([position, played]) => (played === null ? position : []))
    return [Math.max(-1, ...impossible.filter((one) => one < at)), Math.min(...impossible.filter((one) => one > at))]
  }

  #reachable(): PlayedPosition[] {
    const [low, high] = this.#limits()
    return [...this.#played.values()]
      .flatMap((played) => (played !== null && played.at > low && played.at < high ? played : []))
      .toSorted((a, b) => a.at - b.at)
  }

  /** The pairs of neighbouring positions between which something changes, the widest first. */
  #gaps(): [Micros, Micros][] {
    const [low, high] = this.#limits()
    const runs = [
      ...(low < 0 ? [] : [[low]]),
      ...this.strip.stretches.map(({ positions }) => positions),
      ...(high === Infinity ? [] : [[high]]),
    ]
    return runs
      .slice(1)
      .map((run, i): [Micros, Micros] => [runs[i]?.at(-1) ?? 0, run[0] ?? 0])
      .toSorted((a, b) => b[1] - b[0] - (a[1] - a[0]))
  }
}

/** An independent timeline without a script, which begins just before this instant. */
function copyBefore(shown: Timeline, at: Micros): Timeline {
  const now = shown.moment
  if (at > 0) shown.seek(Math.min(at - 1, shown.reached))
  else shown.goTo({ at: 0, steps: 0 })
  const copy = shown.copy([])
  shown.seek(now.at)
  shown.goTo(now)
  return copy
}

/** The ends first, then the middle, then the quarters and so on, so that an unfinished strip already spans the diagram. */
function coarseFirst(positions: readonly Micros[]): Micros[] {
  const coarsenessOf = (i: number) => (i === 0 || i === positions.length - 1 ? positions.length : i & -i)
  return [...positions.entries()].toSorted(([a], [b]) => coarsenessOf(b) - coarsenessOf(a)).map(([, at]) => at)
}

const TENTH_OF_A_SECOND = 100_000

const roundedUp = (at: Micros): Micros => Math.ceil(at / TENTH_OF_A_SECOND) * TENTH_OF_A_SECOND
