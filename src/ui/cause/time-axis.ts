import { sum } from 'd3'
import { scaleThrough, type TimeScale } from '../../base/space-time/time-scale.ts'
import type { Micros } from '../../base/units.ts'
import type { Instant } from '../../features/cause/diagram.ts'
import type { Spacing } from './spacing.ts'

/** The instants of a diagram as columns. The first and the last column are the edges, which have no instant. */
export class TimeAxis {
  readonly last: number
  readonly #instants: readonly Instant[]

  constructor(instants: readonly (Instant | null)[]) {
    const known = new Map(instants.flatMap((one) => (one === null ? [] : [[one.seq, one] as const])))
    this.#instants = [...known.values()].toSorted((a, b) => a.seq - b.seq)
    this.last = this.#instants.length + 1
  }

  column(instant: Instant): number {
    return this.#instants.findIndex(({ seq }) => seq === instant.seq) + 1
  }

  span({ from, to }: { from: Instant | null; to: Instant | null }): { from: number; to: number } {
    return { from: from === null ? 0 : this.column(from), to: to === null ? this.last : this.column(to) }
  }

  /** An edge has the time of the instant beside it. */
  timeOf(column: number): Micros {
    return this.#instants[Math.min(Math.max(column - 1, 0), this.last - 2)]?.at ?? 0
  }

  /** The time that passes in each gap between two columns. */
  times(): Micros[] {
    return Array.from({ length: this.last }, (_, i) => this.timeOf(i + 1) - this.timeOf(i))
  }

  /** The position of each column, and the scale through them. It continues into the margins, but not before time 0. */
  place({ sizes, k }: Spacing, start: number): { columns: number[]; scale: TimeScale } {
    const columns = [start, ...sizes.map((_, i) => start + sum(sizes.slice(0, i + 1)))]
    const stops = columns.map((x, column) => {
      const margin = column === 0 ? -(sizes[0] ?? 0) : column === this.last ? (sizes.at(-1) ?? 0) : 0
      return { x, at: Math.max(0, this.timeOf(column) + (k > 0 ? Math.round(margin / k) : 0)) }
    })
    return { columns, scale: scaleThrough(stops[0]?.at === stops[1]?.at ? stops.slice(1) : stops) }
  }
}
