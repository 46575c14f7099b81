import type { Ladder } from '../../../check/consistency/levels.ts'
import type { HistoryVerdict } from '../../../check/linearizability/linearizability.ts'
import type { Initial, ModelName } from '../../../check/models.ts'
import type { Operation } from '../../../check/operation.ts'
import { same } from '../../../check/plain.ts'
import { SLICE } from './history-slices.ts'
import { type FromJudge, Judge, type ToJudge } from './judge.ts'

/** A verdict and the operations it covers. */
export interface Judged {
  found: HistoryVerdict
  ladder: Ladder | null
  operations: readonly Operation[]
}

/** A history and the model to check it against. */
export interface Question {
  model: ModelName
  /** The initial value of each key; null for none. */
  initial: Initial | null
  operations: readonly Operation[]
}

/** The pause between checks: at least REST_MS, and at least REST_SHARE times the last check's duration. */
const REST_MS = 200
const REST_SHARE = 3

/** The page's client for the checker. Checks only the latest history, one request at a time. */
export class JudgeClient {
  #port: JudgePort | null = null
  readonly #onJudged: (judged: Judged) => void
  #sent: readonly Operation[] = []
  #wanted: Question | null = null
  #asked: { id: number; operations: readonly Operation[]; at: number } | null = null
  /** The last question that was sent. */
  #last: Question | null = null
  #resting: ReturnType<typeof setTimeout> | undefined
  #sending: ReturnType<typeof setTimeout> | undefined
  #id = 0

  constructor(onJudged: (judged: Judged) => void) {
    this.#onJudged = onJudged
  }

  ask(question: Question): void {
    const latest = this.#wanted ?? this.#last
    if (latest !== null && isSame(latest, question)) return
    this.#wanted = question
    if (this.#asked === null && this.#resting === undefined) this.#next()
  }

  /** Terminates the worker. The next request starts a new one. */
  close(): void {
    clearTimeout(this.#resting)
    clearTimeout(this.#sending)
    this.#port?.close()
    this.#port = null
    this.#resting = undefined
    this.#asked = this.#wanted = this.#last = null
    this.#sent = []
  }

  #next(): void {
    if (this.#wanted === null) return
    const question = this.#wanted
    this.#wanted = null
    this.#last = question
    const from = sharedLength(this.#sent, question.operations)
    this.#sent = question.operations
    this.#asked = { id: ++this.#id, operations: question.operations, at: performance.now() }
    this.#port ??= openJudge(
      (answer) => this.#hear(answer),
      () => this.#withoutWorker(),
    )
    this.#send(this.#port, question, from)
  }

  /** The worker failed to load: restart the check on the main thread. */
  #withoutWorker(): void {
    if (this.#asked === null) return
    this.#port?.close()
    this.#port = judgeHere((answer) => this.#hear(answer))
    clearTimeout(this.#sending)
    this.#wanted ??= this.#last
    this.#sent = []
    this.#asked = null
    this.#next()
  }

  /** Sends a long history in slices, so that the page can render in between. */
  #send(port: JudgePort, { model, initial, operations }: Question, from: number): void {
    const next = from + SLICE
    const more = next < operations.length
    port.send({ id: this.#id, model, initial, from, operations: operations.slice(from, next), more })
    if (more) this.#sending = setTimeout(() => this.#send(port, { model, initial, operations }, next), 0)
  }

  #hear({ id, found, ladder }: FromJudge): void {
    if (this.#asked?.id !== id) return
    const { operations, at } = this.#asked
    this.#asked = null
    const rest = Math.max(REST_MS, REST_SHARE * (performance.now() - at))
    this.#resting = setTimeout(() => {
      this.#resting = undefined
      this.#next()
    }, rest)
    this.#onJudged({ found, ladder, operations })
  }
}

interface JudgePort {
  send(message: ToJudge): void
  close(): void
}

/** Starts a worker, or falls back to the main thread. */
function openJudge(hear: (answer: FromJudge) => void, failed: () => void): JudgePort {
  try {
    const worker = new Worker(new URL('./judge-worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', (event: MessageEvent<FromJudge>) => hear(event.data))
    worker.addEventListener('error', failed)
    return { send: (message) => worker.postMessage(message), close: () => worker.terminate() }
  } catch {
    return judgeHere(hear)
  }
}

function judgeHere(hear: (answer: FromJudge) => void): JudgePort {
  const judge = new Judge(hear)
  let timer: ReturnType<typeof setTimeout> | undefined
  const go = (): void => {
    for (let i = 0; i < 4 && judge.busy; i++) judge.work()
    timer = judge.busy ? setTimeout(go, 0) : undefined
  }
  return {
    send: (message) => {
      judge.receive(message)
      timer ??= setTimeout(go, 0)
    },
    close: () => clearTimeout(timer),
  }
}

const isSame = (a: Question, b: Question): boolean =>
  a.model === b.model &&
  same(a.initial, b.initial) &&
  a.operations.length === b.operations.length &&
  sharedLength(a.operations, b.operations) === a.operations.length

/** The length of the common prefix, compared by identity. */
function sharedLength(a: readonly Operation[], b: readonly Operation[]): number {
  const length = Math.min(a.length, b.length)
  let i = 0
  while (i < length && a[i] === b[i]) i++
  return i
}
