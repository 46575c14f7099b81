import { withNames } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Comparison, ComparedFigure, Difference, Pair, Said, Stride } from '../../files/comparison/comparison.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { eventText, firstDifference } from '../../features/narration/event-words.ts'
import { namerOf } from '../../features/narration/namer.ts'
import type { Place } from '../../features/run/moment.ts'
import { pageRecorders, recorders } from '../timeline/recorders.ts'
import type { RunPast } from '../timeline/past.ts'
import { runMetrics } from '../../features/survey/run-metrics.ts'
import { measured } from '../metrics/measured.ts'
import { Timeline } from '../timeline/timeline.ts'
import type { CompareJob, ComparedSide } from './compare-job.ts'
import { Divergence, type Parting } from './divergence.ts'
import { stride } from './strides.ts'
import { firstStoryDifference } from './story-difference.ts'

/** Plays two runs in step, in slices, to find their first difference and their results. */
export class Comparer {
  readonly #lab: AnyLab
  readonly #job: CompareJob
  readonly #sides: Pair<Timeline>
  readonly #divergence: Divergence
  #told: Difference | null = null
  #done = false

  constructor(lab: AnyLab, job: CompareJob) {
    const timeline = ({ value, script, fired }: ComparedSide): Timeline =>
      new Timeline(lab, value, { script, fired, recorders: job.hasNames ? pageRecorders : recorders, metrics: true })
    this.#lab = lab
    this.#job = job
    this.#sides = [timeline(job.sides[0]), timeline(job.sides[1])]
    this.#divergence = new Divergence(this.#sides, job.until)
  }

  /** The instant that both have reached. */
  get at(): Micros {
    return this.#divergence.at
  }

  /** Advances each run by a limited number of steps. Returns the result when both have ended. */
  goOn(steps: number): Comparison | null {
    const { until } = this.#job
    if (!this.#named(() => this.#divergence.goOn(steps))) return null
    const { found } = this.#divergence
    const [a, b] = this.#sides
    // Avoid short-circuiting: both runs must advance.
    const isThere = a.seek(until, steps)
    const bothThere = b.seek(until, steps) && isThere
    if (found !== null) this.#told ??= firstStoryDifference([a, b], found.seq, bothThere)
    this.#done = bothThere
    return bothThere ? this.#result(found) : null
  }

  /** Steps one event forward or back; null if there is none or the runs are unfinished. */
  stride(from: Pair<Place>, by: 1 | -1): Stride | null {
    if (!this.#done) return null
    return this.#named(() => stride(this.#lab, this.#sides, from, by, this.#job.until))
  }

  #named<T>(write: () => T): T {
    const { hasNames, sides } = this.#job
    return withNames(hasNames ? namerOf(this.#lab, sides[0].value.setup) : null, write)
  }

  #result(found: Parting | null): Comparison {
    const [a, b] = this.#sides
    return {
      until: this.#job.until,
      events: [a.seq, b.seq],
      first: found === null ? null : this.#named(() => this.#difference(found)),
      told: this.#told,
      figures: this.#figures(),
    }
  }

  #difference({ events: [a, b], pasts }: Parting): Difference {
    const sides = [this.#said(a, pasts[0], 0), this.#said(b, pasts[1], 1)] as const
    const alike = a !== null && b !== null && a.at === b.at && sides[0]?.text === sides[1]?.text
    return {
      at: Math.min(a?.at ?? Number.POSITIVE_INFINITY, b?.at ?? Number.POSITIVE_INFINITY),
      sides,
      field: alike ? firstDifference({ ...a, causes: [] }, { ...b, causes: [] }) : null,
    }
  }

  #said(event: Event<LabTypes> | null, past: RunPast, side: 0 | 1): Said | null {
    if (event === null) return null
    const { seq, at } = event
    return { seq, at, ...eventText(this.#lab, event, past, this.#job.sides[side].value.setup.processes) }
  }

  #figures(): ComparedFigure[] {
    const [a, b] = this.#sides.map((side) => measured(side, this.#job.until)) as [(number | null)[], (number | null)[]]
    const answered = this.#sides.map(({ ledger }) => ledger.answered)
    return [
      { label: 'Operations answered', unit: 'count', values: answered as [number, number] },
      ...runMetrics(this.#lab).map(({ label, unit }, i) => ({
        label,
        unit,
        values: [a[i] ?? null, b[i] ?? null] as const,
      })),
    ]
  }
}
