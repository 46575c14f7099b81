import { type ChildProcess, fork } from 'node:child_process'
import { createRequire } from 'node:module'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath, pathToFileURL } from 'node:url'

export interface TaskRunner<Task, Answer> {
  run(task: Task): Promise<Answer>
  close(): void
}

/** Runs tasks one after another in this process, which saves starting a child for `--jobs 1`. */
export function inlinePool<Task, Answer>(execute: (task: Task) => Promise<Answer>): TaskRunner<Task, Answer> {
  let queue: Promise<unknown> = Promise.resolve()
  return {
    run(task) {
      // Node handles Ctrl-C only between turns of the event loop.
      const answer = queue.then(() => setImmediate()).then(() => execute(task))
      queue = answer
      return answer
    },
    close() {},
  }
}

/** Where tsx is, because a child looks for a bare name only from its working folder. */
const loader = (): string => pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href

export function forkProgram(program: URL): ChildProcess {
  // A test runner loads TypeScript in its own way, which children do not inherit.
  const needsLoader = program.pathname.endsWith('.ts') && !process.execArgv.some((arg) => arg.includes('tsx'))
  const execArgv = needsLoader ? ['--import', loader()] : process.execArgv
  return fork(fileURLToPath(program), { serialization: 'advanced', execArgv })
}

/**
 * A pool of child processes. Threads are not used because they cannot load TypeScript. Each child sends `ready` when it
 * can take a task, and answers each task with one message.
 */
export class Pool<Task extends object, Answer> {
  readonly #all: ChildProcess[]
  readonly #idle: ChildProcess[] = []
  readonly #waiting: (() => void)[] = []

  constructor(program: URL, jobs: number) {
    this.#all = Array.from({ length: jobs }, () => {
      const child = forkProgram(program)
      child.once('message', () => this.#free(child))
      return child
    })
  }

  /** Runs a task in the next free process. Rejects if the process dies. */
  async run(task: Task): Promise<Answer> {
    const child = await this.#take()
    const answer = await new Promise<Answer>((resolve, reject) => {
      const died = (code: number | null): void => reject(new Error(`a process of the pool ended with ${code}`))
      child.once('exit', died)
      child.once('message', (said) => {
        child.off('exit', died)
        resolve(said as unknown as Answer)
      })
      child.send(task)
    })
    this.#free(child)
    return answer
  }

  close(): void {
    for (const child of this.#all) child.kill()
  }

  #free(child: ChildProcess): void {
    this.#idle.push(child)
    this.#waiting.shift()?.()
  }

  async #take(): Promise<ChildProcess> {
    while (this.#idle.length === 0) await new Promise<void>((resolve) => this.#waiting.push(resolve))
    return this.#idle.pop() as ChildProcess
  }
}

/** Makes this process a child of a `Pool`. */
export function answerTasks(execute: (task: never) => Promise<unknown>): void {
  // Ctrl-C reaches children too. The parent decides when to exit.
  process.on('SIGINT', () => {})
  process.on('disconnect', () => process.exit())
  process.on('message', (task) => {
    execute(task as never).then(
      (answer) => process.send?.(answer, undefined, {}, () => {}),
      (error: unknown) => {
        console.error(error)
        process.exit(1)
      },
    )
  })
  process.send?.('ready')
}
