import type { ForeignHistory } from '../../../check/formats/foreign-history.ts'

/** Operations per message. Larger messages would block rendering. */
export const SLICE = 5_000

type Lists = Pick<ForeignHistory, 'operations' | 'failed' | 'lines' | 'ends' | 'times'>

/** A history on its way between a worker and the page. */
export type HistorySlice =
  { type: 'slice'; lists: Lists } | { type: 'end'; rest: Omit<ForeignHistory, keyof Lists>; timed: boolean }

/** Takes a history apart. */
export function* slicesOf(history: ForeignHistory): Generator<HistorySlice> {
  const { operations, failed, lines, ends, times, ...rest } = history
  for (let from = 0; from < Math.max(operations.length, failed.length); from += SLICE) {
    const part = <T>(list: readonly T[]): T[] => list.slice(from, from + SLICE)
    yield {
      type: 'slice',
      lists: {
        operations: part(operations),
        failed: part(failed),
        lines: part(lines),
        ends: part(ends),
        times: times === null ? null : part(times),
      },
    }
  }
  yield { type: 'end', rest, timed: times !== null }
}

/** Puts a history together again, slice by slice. */
export class HistoryBuilder {
  readonly #slices: Lists[] = []

  /** Returns the whole history after the last slice, otherwise null. */
  add(slice: HistorySlice): ForeignHistory | null {
    if (slice.type === 'slice') {
      this.#slices.push(slice.lists)
      return null
    }
    return {
      ...slice.rest,
      operations: this.#slices.flatMap(({ operations }) => operations),
      failed: this.#slices.flatMap(({ failed }) => failed),
      lines: this.#slices.flatMap(({ lines }) => lines),
      ends: this.#slices.flatMap(({ ends }) => ends),
      times: slice.timed ? this.#slices.flatMap(({ times }) => times ?? []) : null,
    }
  }
}
