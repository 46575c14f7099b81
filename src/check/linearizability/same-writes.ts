import type { Fact } from '../consistency/fact.ts'

/** All writes of one value to one key. A read may come from any that was invoked before it returned. */
export class SameWrites {
  readonly #writes: Fact[] = []
  /** For each prefix in call order: the write that took effect last, and the effect time of the second-last. */
  #latest: { write: Fact; other: number }[] | null = null

  add(write: Fact): void {
    this.#writes.push(write)
  }

  /** Call after adding all writes. */
  sort(): void {
    this.#writes.sort((a, b) => a.call - b.call)
  }

  /** The number of possible sources of a read, and the source if it is unique. */
  sources(reader: Fact): { count: number; only: Fact | null } {
    const called = this.#calledBy(reader.end)
    const count = called - (this.#holds(reader) ? 1 : 0)
    const only = count === 1 ? this.#writes.slice(0, called).find((write) => write !== reader) : undefined
    return { count, only: only ?? null }
  }

  /** The latest effect time among a read's possible sources. */
  lastEffect(reader: Fact): number {
    const latest = (this.#latest ??= this.#findLatest())[this.#calledBy(reader.end) - 1]
    if (latest === undefined) return Number.NEGATIVE_INFINITY
    return latest.write === reader ? latest.other : latest.write.effective
  }

  #findLatest(): { write: Fact; other: number }[] {
    const found: { write: Fact; other: number }[] = []
    for (const write of this.#writes) {
      const last = found.at(-1)
      if (last === undefined) found.push({ write, other: Number.NEGATIVE_INFINITY })
      else if (write.effective > last.write.effective) found.push({ write, other: last.write.effective })
      else found.push({ write: last.write, other: Math.max(last.other, write.effective) })
    }
    return found
  }

  /** A compare-and-swap may write what it has read. */
  #holds({ writes, read, written }: Fact): boolean {
    return writes && written !== null && read !== null && read.includes(written)
  }

  #calledBy(time: number): number {
    let from = 0
    let to = this.#writes.length
    while (from < to) {
      const middle = (from + to) >>> 1
      if ((this.#writes[middle] as Fact).call <= time) from = middle + 1
      else to = middle
    }
    return from
  }
}
