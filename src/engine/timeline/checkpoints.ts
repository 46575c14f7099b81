import { firstWhere } from '../../base/collections/binary-search.ts'
import { must } from '../../base/assert.ts'
import type { Micros } from '../../base/units.ts'
import type { Checkpoint } from '../../kernel/simulation.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import type { Memory } from './witness.ts'

/** A simulation checkpoint and the witness's state at that moment. */
export interface SavedMoment {
  readonly checkpoint: Checkpoint<LabTypes>
  readonly memory: Memory
  readonly commandsDone: number
}

/** A run's checkpoints, in order. Their number is bounded, so they are thinned out as the run grows. */
export class Checkpoints {
  #checkpoints: SavedMoment[] = []
  readonly #spacing: number

  constructor(spacing: number) {
    this.#spacing = spacing
  }

  /** Whether to take a checkpoint at this step count. Never true before the last checkpoint. */
  isDue(steps: number): boolean {
    const last = this.#checkpoints.at(-1)
    return this.#spacing > 0 && steps >= (last?.checkpoint.steps ?? 0) + this.#spacing
  }

  add(saved: SavedMoment): void {
    this.#checkpoints.push(saved)
    if (this.#checkpoints.length > MOST) this.#thin()
  }

  /** The last checkpoint at or before `at`. */
  before(at: Micros): SavedMoment {
    return this.#last((saved) => saved.checkpoint.at <= at)
  }

  beforeStep(steps: number): SavedMoment {
    return this.#last((saved) => saved.checkpoint.steps <= steps)
  }

  /** The last checkpoint before `at` that depends only on the first `shared` commands. */
  beforeChange(shared: number, at: Micros): SavedMoment {
    return this.#last(({ commandsDone, checkpoint }) => commandsDone <= shared && checkpoint.at < at)
  }

  /** The last checkpoint before a client began the operation with this number. */
  beforeOperation(client: ProcessId, number: number): SavedMoment {
    return this.#last(({ checkpoint }) => {
      const machine = checkpoint.machines.find(({ id }) => id === client)
      return (machine?.operations ?? 0) < number
    })
  }

  /** The last checkpoint before event `seq`, or the first checkpoint for the run's initial events. */
  beforeSeq(seq: number): SavedMoment {
    return this.#last((saved) => saved.checkpoint.core.seq < seq)
  }

  /** The event number of the next checkpoint after `seq`, or Infinity. */
  afterSeq(seq: number): number {
    return (
      this.#checkpoints.find((saved) => saved.checkpoint.core.seq > seq)?.checkpoint.core.seq ??
      Number.POSITIVE_INFINITY
    )
  }

  dropAfter(steps: number): void {
    this.#checkpoints = this.#checkpoints.filter((saved, i) => i === 0 || saved.checkpoint.steps <= steps)
  }

  get size(): number {
    return this.#checkpoints.length
  }

  #last(fits: (saved: SavedMoment) => boolean): SavedMoment {
    const next = firstWhere(1, this.#checkpoints.length, (i) => !fits(this.#checkpoints[i] as SavedMoment))
    return must(this.#checkpoints[next - 1], 'the checkpoint at the start of a run')
  }

  /** Removes the checkpoint whose removal leaves the smallest gap. */
  #thin(): void {
    let least = 1
    let shortest = Number.POSITIVE_INFINITY
    for (let i = 1; i < this.#checkpoints.length - RECENT; i++) {
      const way = this.#steps(i + 1) - this.#steps(i - 1)
      if (way < shortest) [least, shortest] = [i, way]
    }
    this.#checkpoints.splice(least, 1)
  }

  #steps(i: number): number {
    return (this.#checkpoints[i] as SavedMoment).checkpoint.steps
  }
}

const MOST = 250
/** The newest checkpoints are never thinned out, because most rewinds are short. */
const RECENT = 20
