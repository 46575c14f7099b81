import { shorten } from '../../base/text/shorten.ts'
import type { Random } from '../../base/random.ts'
import { type Micros, ms, SECOND, seconds } from '../../base/units.ts'
import { type Request, type Status, statusOf } from '../../check/maelstrom/history.ts'
import { type Body, brief, parseBody } from '../../check/maelstrom/json.ts'
import type { Bridge } from './bridge.ts'
import type { Test } from './options.ts'
import { topologyOf } from './topology.ts'

const INIT_TIMEOUT = seconds(10)
/** After a wait for an idle client, operations catch up on this much of their schedule. */
const CATCH_UP = ms(20)

/** The clients of a test. Client `i` asks the i-th node, counting round. */
export class Clients {
  readonly #bridge: Bridge
  readonly #test: Test

  constructor(bridge: Bridge, test: Test) {
    this.#bridge = bridge
    this.#test = test
  }

  get now(): Micros {
    return this.#bridge.now
  }

  sleep(duration: Micros): Promise<void> {
    return this.#bridge.sleep(duration)
  }

  /** The answer is empty after a timeout. */
  async ask(client: number, body: Body, how: Partial<Request> = {}): Promise<{ status: Status; answer: Body }> {
    const { timeout } = this.#test
    const reply = await this.#bridge.request(`c${client}`, { type: 'request', body, timeout, ...how })
    const answer = reply.body === null ? null : parseBody(reply.body)
    return { status: statusOf(answer), answer: answer ?? {} }
  }

  /** Prepares a node that has just started. Ends the test if it does not answer. */
  async init(node: string): Promise<void> {
    const { nodes, workload, topology } = this.#test
    const requests: Body[] = [{ type: 'init', node_id: node, node_ids: nodes }]
    if (workload === 'broadcast') requests.push({ type: 'topology', topology: topologyOf(topology, nodes) })
    for (const request of requests) {
      const { answer } = await this.ask(nodes.indexOf(node), request, { timeout: INIT_TIMEOUT })
      const type = String(request['type'])
      if (answer['type'] !== `${type}_ok`) return this.#refuse(node, type, answer)
    }
    this.#bridge.programs.get(node)?.markStarted()
  }

  #refuse(node: string, type: string, answer: Body): void {
    const bridge = this.#bridge
    const { unfinished = '', starvedAtStartMs: starvedMs = 0 } = bridge.programs.get(node) ?? {}
    if (Object.keys(answer).length > 0)
      bridge.stop('failed', `${node} answered ${type} with ${brief(answer)}; expected ${type}_ok.`, node)
    else if (unfinished.trim() !== '') bridge.stop('failed', withoutNewline(node, unfinished), node)
    else if (ms(starvedMs) > INIT_TIMEOUT / 2)
      bridge.stop('slow', `${node} waited ${Math.round(starvedMs)} ms for a core while it started.`)
    else
      bridge.stop(
        'failed',
        `${node} did not answer ${type} within 10 s. Does it flush its output after each line?`,
        node,
      )
  }

  /**
   * Starts operations until the time limit, with gaps that are uniform between 0 and 2/rate. Each goes to a random idle
   * client, or waits for one. Operations that the machine's lag delayed are made up for. Resolves when all have ended.
   */
  async generate(operate: (client: number) => Promise<unknown>, random: Random): Promise<void> {
    const { rate, concurrency, timeLimit } = this.#test
    const start = this.now
    const end = start + timeLimit
    const idle = Array.from({ length: concurrency }, (_, i) => i)
    let wake = (): void => {}
    const anyAnswer = () => new Promise<void>((resolve) => (wake = resolve))
    const work = async (client: number): Promise<void> => {
      await operate(client)
      idle.push(client)
      wake()
    }
    for (let due = rate > 0 ? start : end; due < end;) {
      void work(idle.splice(random.int(idle.length), 1)[0] as number)
      due += (random.unit() * 2 * SECOND) / rate
      if (due > this.now) await this.sleep(Math.min(due, end) - this.now)
      if (idle.length === 0) {
        await anyAnswer()
        due = Math.max(due, this.now - CATCH_UP)
      }
      if (this.now >= end) break
    }
    await this.sleep(end - this.now)
    while (idle.length < concurrency) await anyAnswer()
  }
}

export const withoutNewline = (node: string, output: string): string =>
  `${node} printed this without a newline after it: ${shorten(output, 200)}`
