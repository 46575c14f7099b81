import { judgeLevels, type Ladder } from '../../../check/consistency/levels.ts'
import type { HistoryCheck } from '../../../check/linearizability/history-check.ts'
import { type HistoryVerdict, startCheck } from '../../../check/linearizability/linearizability.ts'
import { type Initial, type ModelName, models, modelNamed } from '../../../check/models.ts'
import type { AnyModel, Operation } from '../../../check/operation.ts'

/** A history to judge: what changed since the last one that was sent. */
export interface ToJudge {
  id: number
  model: ModelName
  initial: Initial | null
  /** Operations before this index are unchanged. */
  from: number
  operations: readonly Operation[]
  /** Whether the checker should wait for more slices. */
  more: boolean
}

export interface FromJudge {
  id: number
  found: HistoryVerdict
  /** Null if the model is not a store. */
  ladder: Ladder | null
}

/** Checks the latest history incrementally. */
export class Judge {
  readonly #post: (answer: FromJudge) => void
  readonly #operations: Operation[] = []
  #model: AnyModel = models.register
  #check: HistoryCheck<unknown, unknown, unknown> | null = null
  #id = 0

  constructor(post: (answer: FromJudge) => void) {
    this.#post = post
  }

  get busy(): boolean {
    return this.#check !== null
  }

  receive({ id, model, initial, from, operations, more }: ToJudge): void {
    this.#id = id
    // Any check in progress is out of date.
    this.#check = null
    this.#operations.length = from
    for (const operation of operations) this.#operations.push(operation)
    if (more) return
    this.#model = modelNamed(model, initial)
    this.#check = startCheck(this.#model, this.#operations)
  }

  work(): void {
    const check = this.#check
    if (check === null) return
    if (!check.done) check.work()
    if (!check.done) return
    this.#check = null
    const found = check.result()
    this.#post({ id: this.#id, found, ladder: judgeLevels(this.#model, this.#operations, found) })
  }
}
