import { inSlices, type Work } from '../pace/work.ts'
import type { Micros } from '../../base/units.ts'
import type { OperationRecord } from '../../check/history.ts'
import { arrivalText } from '../../features/narration/why-words.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { AnyEvent, Moment } from '../messages.ts'
import { findStretch } from '../pace/find-stretch.ts'
import { type Narrator, situationNow } from '../pace/situation-now.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { Search } from './jump.ts'
import { Spy } from './spy.ts'

const MAY_CHANGE = ['commanded', 'completed', 'sent', 'delivered', 'lost', 'expired', 'noted'] as const
const SLICE = 100

/**
 * The buttons beside *Play*. They go from phase to phase of the user's action, and otherwise to an event that changes
 * something. If only routine lies ahead, *Forward* goes to its next message or timer.
 */
export class ChangeSearch {
  /** False if it ends at a phase or a headline, which speak for themselves. */
  isTold = true
  readonly target: Micros
  /** Searches about `steps` more steps. Returns whether it found something, or null if it is not finished. */
  readonly goOn: (steps: number) => boolean | null
  readonly #timeline: Timeline
  readonly #narrator: Narrator | undefined
  /** The future is searched on copies, so that the run reaches no further than the user has seen. */
  #searched: Timeline

  /** @param narrator Given if the page shows the lab's situation. */
  constructor(timeline: Timeline, { by, limit }: { by: 1 | -1; limit: Micros }, narrator?: Narrator) {
    this.#timeline = this.#searched = timeline
    this.#narrator = narrator
    this.target = timeline.moment.at + (by === 1 ? limit : 0)
    this.goOn = inSlices(by === 1 ? this.#forward(limit) : this.#back())
  }

  get at(): Micros {
    return this.#searched.moment.at
  }

  *#forward(limit: Micros): Work<boolean> {
    const timeline = this.#timeline
    const phases = this.#phases()
    const stop = phases.find(({ stopsAt = 0 }) => stopsAt > timeline.moment.at)?.stopsAt
    if (stop !== undefined) {
      while (timeline.stepForward(stop)) yield 1
      timeline.seek(stop)
      this.isTold = false
      return true
    }
    const isUnderWay = phases.some(({ state }) => state === 'now')
    const phase = isUnderWay ? yield* this.#nextCaption(limit) : null
    const event = phase === null ? yield* this.#nextEvent(limit, changeSpy) : null
    const caption = isUnderWay ? phase : yield* this.#nextCaption(event ? event.at - timeline.moment.at - 1 : limit)
    const goal = caption ?? event ?? (yield* this.#nextEvent(limit, routineSpy))
    if (goal === null) return false
    while (timeline.moment.steps < goal.steps && timeline.stepForward()) yield 1
    // Routine does not replace the outcome of the user's action.
    this.isTold = caption === null && (event !== null || phases.length === 0) && !this.#isAtPhase()
    return true
  }

  *#back(): Work<boolean> {
    const timeline = this.#timeline
    const ended = this.#phases().flatMap(({ at = Infinity }) => (at < timeline.moment.at ? [at] : []))
    const isFound =
      ended.length > 0
        ? timeline.seek(Math.max(...ended))
        : yield* finish(new Search(timeline, { by: -1, limit: 0, to: changeSpy(timeline) }))
    this.isTold = ended.length === 0 && !this.#isAtPhase()
    return isFound
  }

  #isAtPhase(): boolean {
    return this.#phases().some(({ at, state }) => state === 'now' || at === this.#timeline.moment.at)
  }

  #phases() {
    const situation = this.#narrator && situationNow(this.#timeline, this.#narrator).situation
    return situation?.isRoutine === true ? [] : (situation?.phases ?? [])
  }

  *#nextCaption(limit: Micros): Work<Moment | null> {
    if (this.#narrator === undefined) return null
    const copy = (this.#searched = this.#timeline.copy())
    const { next } = yield* findStretch(copy, noticingStops(this.#narrator), () => limit)
    return next && copy.moment
  }

  *#nextEvent(limit: Micros, spyOn: (timeline: Timeline) => Spy): Work<Moment | null> {
    const copy = (this.#searched = this.#timeline.copy())
    return (yield* finish(new Search(copy, { by: 1, limit, to: spyOn(copy) }))) ? copy.moment : null
  }
}

/** To *Forward*, a phase that begins to name its stops is a new one. */
const noticingStops = (narrator: Narrator): Narrator => ({
  ...narrator,
  situate(view, context) {
    const situation = narrator.situate(view, context)
    const phases = situation.phases?.map((one) => (one.stopsAt === undefined ? one : { ...one, id: `${one.id} stops` }))
    return { ...situation, phases }
  },
})

function* finish(search: Search): Work<boolean> {
  for (;;) {
    const found = search.goOn(SLICE)
    if (found !== null) return found
    yield SLICE
  }
}

const routineSpy = (): Spy => new Spy(['delivered', 'lost', 'expired'], () => true)

/**
 * Watches for an event that is told, an answer, or an arrival that matters. While the user's last request is open, it
 * also stops at that client's messages, and skips other clients' answers.
 */
function changeSpy(timeline: Timeline): Spy {
  const { lab, chronicle } = timeline
  const told = new Set(chronicle.stories.filter(({ isRoutine }) => !isRoutine).map(({ seq }) => seq))
  const asked = chronicle.history.records.findLast(({ byCommand, callSeq }) => byCommand && callSeq <= timeline.seq)
  const follows = isOpen(asked, timeline.seq) ? asked?.client : undefined
  const isChange = (event: AnyEvent, world: World<LabTypes>): boolean => {
    if (event.type === 'commanded') return true
    if (event.type === 'completed') return event.process === (follows ?? event.process)
    const isOwn = event.type === 'delivered' && (event.process === follows || event.from === follows)
    if (event.type === 'delivered' && (isOwn || arrivalText(lab, event, world) !== null)) return true
    if (event.seq <= chronicle.known) return told.has(event.seq)
    if (event.type !== 'noted' && lab.isTold?.(event, world) !== true) return false
    const story = lab.story(event, world)
    return story !== null && story.isRoutine !== true
  }
  return new Spy(MAY_CHANGE, isChange)
}

const isOpen = (record: OperationRecord | undefined, seq: number): boolean =>
  record !== undefined && (record.returnSeq ?? Infinity) > seq
