import { join } from 'node:path'
import { type Micros, MS, ms, toMs } from '../../base/units.ts'
import { isOperation, type Reply, type Request } from '../../check/maelstrom/history.ts'
import { typeOf } from '../../check/maelstrom/json.ts'
import type { Command } from '../../kernel/command.ts'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { complain } from '../print.ts'
import type { Test } from './options.ts'
import { readPrinted } from './printed-line.ts'
import { ProcessGroups } from './process-groups.ts'
import { Program } from './program.ts'
import { RecordedRun } from './recorded-run.ts'
import { Traffic } from './traffic.ts'

/** Why a test ended early. `slow` is the machine's fault, and `failed` the program's. */
export interface Stop {
  why: 'failed' | 'slow' | 'interrupted' | 'cannotStart'
  text: string
  /** The node whose program is at fault. */
  node?: string | undefined
}

/** How often the lag is measured, logs are recorded and waiting lines are counted. */
const CHECK_MS = 50
const MAX_WAITING = 100_000
const MAX_UNREAD_BYTES = 500_000_000
/** The share of a client's timeout at which the lag ends the test. */
const MAX_LAG = 0.8
const LOGGED_LINES = 4
/** Timers are this late even on an idle machine. */
const MIN_LAG = ms(20)

const isClient = (id: string): boolean => /^c\d+$/.test(id)

/** Connects real programs to the simulated network, whose time follows the wall clock. */
export class Bridge {
  readonly run: RecordedRun
  readonly traffic = new Traffic()
  readonly programs = new Map<string, Program>()
  readonly warnings = new Set<string>()
  /** Resolves if the test must end early. */
  readonly stopped: Promise<Stop>
  greatestLag: Micros = 0
  /** Each time that the network fell behind, by how much. */
  readonly lags: Micros[] = []
  readonly #test: Test
  readonly #folders: { cwd: string; logs: string }
  readonly #groups = new ProcessGroups()
  readonly #answers = new Map<string, (reply: Reply) => void>()
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #logsWritten: Promise<void>[] = []
  /** Lines that a paused node printed just before it stopped. */
  readonly #held = new Map<string, string[]>()
  /** For each node, how many log lines came after the last recorded ones. */
  readonly #newLogLines = new Map<string, number>()
  #resolveStop: (stop: Stop) => void = () => {}
  #onInvoked: (id: string) => void = () => {}
  #startedAt = 0
  #checkedAt: Micros = 0
  #wake: { at: Micros; timer: NodeJS.Timeout } | null = null
  #isFlushDue = false
  #isOver = false
  #delivered = 0

  constructor(lab: AnyLab, test: Test, folders: { cwd: string; logs: string }) {
    this.#test = test
    this.#folders = folders
    this.stopped = new Promise((resolve) => (this.#resolveStop = resolve))
    this.run = new RecordedRun(lab, test, (event) => this.#observe(event))
  }

  get now(): Micros {
    return Math.round((performance.now() - this.#startedAt) * MS)
  }

  /** Starts the programs, and then the clock. */
  start(): void {
    for (const node of this.#test.nodes) this.#launch(node)
    this.#startedAt = performance.now()
    this.#timers.add(setInterval(() => this.#check(), CHECK_MS))
  }

  stop(why: Stop['why'], text: string, node?: string): void {
    this.#isOver = true
    this.#resolveStop({ why, text, node })
  }

  /** Like `sleep`, it never resolves once the test is over. */
  request(client: string, request: Request): Promise<Reply> {
    return new Promise((resolve) => {
      this.#onInvoked = (id) => this.#answers.set(id, resolve)
      this.apply({ type: 'invoke', client, operation: request })
    })
  }

  sleep(duration: Micros): Promise<void> {
    return new Promise((resolve) => {
      if (this.#isOver) return
      const wait = Math.max(0, toMs(duration))
      const timer = setTimeout(() => this.#timers.delete(timer) && !this.#isOver && resolve(), wait)
      this.#timers.add(timer)
    })
  }

  /** Applies a command now. A fault of a node also hits its program. */
  apply(command: Command<LabTypes>): void {
    if (!this.#goesOn()) return
    const node = 'process' in command && typeof command.process === 'string' ? command.process : ''
    if (command.type === 'restart') this.#launch(node)
    if (command.type === 'pause') this.programs.get(node)?.signal('SIGSTOP')
    if (command.type === 'resume') this.programs.get(node)?.signal('SIGCONT')
    this.run.apply([this.now, command])
    if (command.type === 'crash') this.#kill(node)
    if (command.type === 'pause') this.#held.set(node, [])
    if (command.type === 'resume') this.#release(node)
    this.#flushSoon()
  }

  async close(): Promise<void> {
    this.#isOver = true
    for (const timer of this.#timers) clearTimeout(timer)
    clearTimeout(this.#wake?.timer)
    for (const node of this.#test.nodes) this.#kill(node)
    await Promise.all([this.#groups.close(), ...this.#logsWritten])
  }

  #launch(node: string): void {
    const places = { cwd: this.#folders.cwd, log: join(this.#folders.logs, `${node}.log`) }
    const program = new Program(this.#test, this.#groups, places, {
      line: (line) => this.#hear(node, line),
      log: (lines) => {
        if (this.#test.logs.stderr) complain(lines.map((line) => `${node}: ${line}`).join('\n'))
        this.#newLogLines.set(node, (this.#newLogLines.get(node) ?? 0) + lines.length)
      },
      failed: (what) => this.#programFailed(node, what),
      cannotStart: (code) => this.stop('cannotStart', code),
    })
    this.programs.set(node, program)
  }

  #kill(node: string): void {
    this.#logsWritten.push(this.programs.get(node)?.kill() ?? Promise.resolve())
    for (const map of [this.programs, this.#held, this.#newLogLines]) map.delete(node)
  }

  #release(node: string): void {
    const lines = this.#held.get(node) ?? []
    this.#held.delete(node)
    for (const line of lines) this.#hear(node, line)
  }

  #hear(node: string, line: string): void {
    if (!this.#goesOn()) return
    const held = this.#held.get(node)
    if (held !== undefined) return void held.push(line)
    const read = readPrinted(line, (id) => this.run.simulation.has(id))
    if (!read.ok) return this.stop('failed', `${node} printed ${read.error}`, node)
    const { src, dest, body, text } = read.value
    if (isClient(dest) && typeof body['in_reply_to'] !== 'number' && this.warnings.size < 5)
      this.warnings.add(`A client ignored ${typeOf(body)}, because it has no number in "in_reply_to".`)
    // A program that writes to a peer may wait for the answer.
    if (this.#test.nodes.includes(dest)) this.programs.get(node)?.release()
    this.run.apply(src === node ? [this.now, node, dest, text] : [this.now, node, dest, text, src])
    this.#flushSoon()
  }

  /** Deliveries are only queued here. They are written after the simulation's step. */
  #observe(event: Event<LabTypes>): void {
    if (event.type === 'invoked') this.#onInvoked(event.operation)
    else if (event.type === 'completed') {
      this.#answers.get(event.operation)?.(event.outcome as Reply)
      this.#answers.delete(event.operation)
    } else if (event.type === 'lost') this.traffic.remove(event.to)
    else if (event.type === 'sent') {
      const { process: from, to, message, at } = event
      this.traffic.add(message.type, to, at, !isClient(from) && !isClient(to))
      if (this.#test.logs.send) complain(`send ${lineOf(from, to, message, null)}`)
    } else if (event.type === 'delivered') {
      const line = lineOf(event.from, event.process, event.message, this.#delivered++)
      this.traffic.remove(event.process)
      this.programs.get(event.process)?.send(line, this.#needsStart(event.from, event.message.type))
      if (this.#test.logs.receive) complain(`recv ${line}`)
    }
  }

  /** Only `init`, `topology` and the answers of services reach a node that is starting. */
  #needsStart(from: string, type: string): boolean {
    return isClient(from) ? isOperation({ type }) : this.#test.nodes.includes(from)
  }

  #flushSoon(): void {
    if (this.#isFlushDue) return
    this.#isFlushDue = true
    queueMicrotask(() => this.#flush())
  }

  /** Writes to the programs, and sleeps until the next event of the simulation. */
  #flush(): void {
    this.#isFlushDue = false
    if (this.#isOver) return
    for (const program of this.programs.values()) program.flush()
    const at = this.run.simulation.nextAt()
    if (at >= (this.#wake?.at ?? Infinity)) return
    clearTimeout(this.#wake?.timer)
    const advance = (): void => {
      this.#wake = null
      if (this.#goesOn()) this.run.simulation.advanceTo(this.now)
      this.#flush()
    }
    this.#wake = { at, timer: setTimeout(advance, Math.max(0, Math.ceil(toMs(at - this.now)))) }
  }

  /** Ends the test if the lag is too great, before time advances and clients give up. */
  #goesOn(): boolean {
    if (this.#isOver) return false
    const lag = this.now - this.#checkedAt - ms(CHECK_MS)
    this.greatestLag = Math.max(this.greatestLag, lag)
    if (lag < this.#test.timeout * MAX_LAG) return true
    this.stop(
      'slow',
      `The network fell ${Math.round(toMs(lag))} ms behind, and clients wait ${toMs(this.#test.timeout)} ms.`,
    )
    return false
  }

  #check(): void {
    if (!this.#goesOn()) return
    const lag = this.now - this.#checkedAt - ms(CHECK_MS)
    if (lag > MIN_LAG) this.lags.push(lag)
    this.#checkedAt = this.now
    for (const [node, count] of this.#newLogLines) {
      if (this.#held.has(node)) continue
      const tail = this.programs.get(node)?.logTail.last(Math.min(count, LOGGED_LINES)) ?? []
      const action = { type: 'log', text: tail.join('\n') }
      this.apply({ type: 'act', process: node, action })
      this.#newLogLines.delete(node)
    }
    this.#boundWaiting()
  }

  #boundWaiting(): void {
    const { traffic } = this
    const running = [...this.programs].filter(([node]) => !this.#held.has(node))
    const waiting = running.reduce((sum, [node, program]) => sum + program.unread + traffic.inFlightTo(node), 0)
    const bytes = running.reduce((sum, [, program]) => sum + program.unreadBytes, 0)
    if (waiting <= MAX_WAITING && bytes <= MAX_UNREAD_BYTES) return
    const { text, isEndless } = this.#flood()
    this.stop(isEndless ? 'failed' : 'slow', `${waiting} messages are waiting. ${text}`)
  }

  /** A flood can pile up inside a program and end it, while little is waiting here. */
  #programFailed(node: string, what: string): void {
    const { text, isEndless } = this.#flood()
    const cause = isEndless && this.traffic.sent > MAX_WAITING ? `${text} ` : ''
    this.stop('failed', `${cause}${node} ${what}`, node)
  }

  #flood(): { text: string; isEndless: boolean } {
    const { sent, commonestType } = this.traffic
    const requests = this.run.history.filter((entry) => 'request' in entry).length
    const nodes = this.#test.nodes.length
    // Flooding a value to all nodes, with acknowledgements, takes 2n² messages.
    const isEndless = sent / requests >= Math.max(100, 4 * nodes * nodes)
    const text = `The nodes sent ${sent} messages for ${requests} requests. The commonest type is "${commonestType}".`
    return { text: isEndless ? `${text} Is it passed on for ever?` : text, isEndless }
  }
}

function lineOf(from: string, to: string, message: object, id: number | null): string {
  const { body, src = from } = message as { body: string; src?: string }
  return `{${id === null ? '' : `"id":${id},`}"src":"${src}","dest":"${to}","body":${body}}`
}
