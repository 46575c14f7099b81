import type { Instant } from '../../features/cause/diagram.ts'

/** The least distance between two columns. */
export interface Need {
  from: number
  to: number
  length: number
}

/** Keeps any two steps apart, so that their order can be seen. */
const LEAST_GAP = 7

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

  /** The time that passes in each gap between two columns. */
  #times(): number[] {
    const at = (i: number) => this.#instants[Math.min(Math.max(i - 1, 0), this.last - 2)]?.at ?? 0
    return Array.from({ length: this.last }, (_, i) => at(i + 1) - at(i))
  }

  /** Positions in proportion to time, between two margins. */
  toScale(length: number, margin: number): number[] {
    const times = this.#times()
    const whole = sum(times) || 1
    const edge = (i: number) => (i === 0 || i === this.last - 1 ? margin : 0)
    return positionsOf(times.map((time, i) => edge(i) + (time / whole) * (length - 2 * margin)))
  }

  /** Positions that meet all needs, and may take more than `length`. Longer times get more of the spare room. */
  inOrder(length: number, needs: readonly Need[]): number[] {
    const times = this.#times()
    const longest = Math.max(1, ...times)
    // Steps of the same time stay close together.
    const isSameTime = (i: number) => times[i] === 0 && i > 0 && i < this.last - 1
    const weights = times.map((time, i) => (isSameTime(i) ? 0.02 : 0.25 + Math.sqrt(time / longest)))
    const gaps = times.map(() => LEAST_GAP)
    const widen = ({ from, to, length: wanted }: Need) => {
      const lack = Math.max(0, wanted - sum(gaps.slice(from, to)))
      const whole = sum(weights.slice(from, to))
      for (let i = from; i < to; i++) gaps[i] = (gaps[i] ?? 0) + (lack * (weights[i] ?? 0)) / whole
    }
    for (const need of needs.toSorted((a, b) => a.to - a.from - (b.to - b.from))) widen(need)
    widen({ from: 0, to: this.last, length })
    return positionsOf(gaps)
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

const positionsOf = (gaps: readonly number[]): number[] => [0, ...gaps.map((_, i) => sum(gaps.slice(0, i + 1)))]
