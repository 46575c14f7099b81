import { setImmediate } from 'node:timers/promises'
import { home } from '../home.ts'
import { Pool } from '../pool.ts'
import { type AnswerTo, carryOut, type Order } from './orders.ts'

/** A check that is over this soon is faster without child processes. */
const INLINE_MS = 1000

/** Runs the orders of one check: at first in this process, then on all cores. */
export class CheckRunner {
  readonly #jobs: number
  readonly #signal: AbortSignal
  readonly #aborted: Promise<null>
  readonly #begun = performance.now()
  #pool: Pool<Order, AnswerTo<Order>> | null = null

  /** Aborting drops the current runs. */
  constructor(jobs: number, signal: AbortSignal) {
    this.#jobs = jobs
    this.#signal = signal
    this.#aborted = new Promise((resolve) => signal.addEventListener('abort', () => resolve(null)))
  }

  /** Takes each order only when a process is free, so the iterator can depend on earlier answers. */
  async runAll<One extends Order>(
    orders: Iterator<One> | AsyncIterator<One>,
    onAnswer: (order: One, answer: AnswerTo<One>) => void,
  ): Promise<void> {
    const work = async (goesOn: () => boolean, run: (order: Order) => Promise<unknown>): Promise<void> => {
      while (goesOn() && !this.#signal.aborted) {
        const next = await orders.next()
        if (next.done === true) return
        const answer = await run(next.value).catch((error: unknown) => {
          if (!this.#signal.aborted) throw error
          return null
        })
        if (answer !== null) onAnswer(next.value, answer as AnswerTo<One>)
      }
    }
    const isInline = (): boolean => this.#jobs === 1 || performance.now() - this.#begun < INLINE_MS
    await work(isInline, (order) => this.#runInline(order))
    const inPool = (order: Order) => (this.#pool ??= new Pool(home.programs.check, this.#jobs)).run(order)
    await Promise.race([Promise.all(Array.from({ length: this.#jobs }, () => work(() => true, inPool))), this.#aborted])
  }

  close(): void {
    this.#pool?.close()
  }

  async #runInline(order: Order): Promise<unknown> {
    // Node handles Ctrl-C only between turns of the event loop.
    await setImmediate()
    return this.#signal.aborted ? null : await carryOut(order, { signal: this.#signal, breathe: setImmediate })
  }
}
