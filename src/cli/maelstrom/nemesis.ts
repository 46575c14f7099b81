import { Random, stream } from '../../base/random.ts'
import type { Micros } from '../../base/units.ts'
import type { Link } from '../../kernel/types.ts'
import type { Bridge } from './bridge.ts'
import type { Clients } from './clients.ts'
import type { Fault, Test } from './options.ts'

function shuffled(nodes: readonly string[], random: Random): string[] {
  const left = [...nodes]
  return nodes.map(() => left.splice(random.int(left.length), 1)[0] as string)
}

/** Cuts off one node, under a third or a minority, or leaves each node a different majority on a ring. */
export function partitionOf(nodes: readonly string[], random: Random): Link[] {
  const order = shuffled(nodes, random)
  const count = order.length
  const majority = Math.floor(count / 2) + 1
  const reach = Math.ceil((majority - 1) / 2)
  const sizes = [1, Math.max(1, Math.floor((count - 1) / 3)), Math.floor(count / 2)]
  // On a ring of three, each node would see all others.
  const size = sizes[random.int(count > 3 ? 4 : 3)]
  const isCut = (i: number, j: number): boolean =>
    size === undefined ? Math.min(Math.abs(i - j), count - Math.abs(i - j)) > reach : i < size !== j < size
  return order.flatMap((from, i) => order.flatMap((to, j) => (isCut(i, j) ? [{ from, to }] : [])))
}

/** One node or a minority either hears nobody else, or is heard by nobody else. */
export function oneWayOf(nodes: readonly string[], random: Random): Link[] {
  const others = shuffled(nodes, random)
  const few = others.splice(0, random.pick([1, nodes.length >> 1]))
  const [senders, receivers] = random.chance(0.5) ? [few, others] : [others, few]
  return senders.flatMap((from) => receivers.map((to) => ({ from, to })))
}

const CUTS: Partial<Record<Fault, typeof partitionOf>> = { partition: partitionOf, 'one-way': oneWayOf }

/**
 * When a fault begins and ends in turn, 0 to 2 intervals apart. As in Jepsen, the first cut begins at once. A node has
 * nothing to lose by then, so the first kill or pause and its healing each come within a third of the test.
 */
export function faultTimes(fault: Fault, test: Pick<Test, 'seed' | 'faultInterval' | 'timeLimit'>): Micros[] {
  const { seed, faultInterval, timeLimit } = test
  const random = new Random(stream(seed, `nemesis ${fault} times`))
  const gap = (most = Infinity): Micros => random.unit() * Math.min(most, 2 * faultInterval)
  const isCut = fault in CUTS
  const first = isCut ? 0 : gap(timeLimit / 3)
  // A first cut that hits no request would let any program pass.
  const length = isCut ? Math.max(gap(), Math.min(faultInterval, timeLimit) / 2) : gap(timeLimit / 3)
  const times = [first]
  for (let at = first + length; at < timeLimit; at += gap()) times.push(at)
  return times
}

/** A time in which a node was killed, paused or starting again. For a cut, `node` is null. */
export interface Outage {
  node: string | null
  from: Micros
  until: Micros
}

/** Starts and ends each kind of fault in turn. */
export class Nemesis {
  /** The kinds of fault that hit something. */
  readonly happened = new Set<Fault>()
  readonly outages: Outage[] = []
  readonly #bridge: Bridge
  readonly #clients: Clients
  readonly #test: Test
  /** Kills and pauses leave a node alone until it has answered `init`. */
  readonly #starting = new Map<string, Promise<unknown>>()
  /** The cuts in force. Two kinds may share links. */
  readonly #cuts = new Map<Fault, readonly Link[]>()

  constructor(bridge: Bridge, clients: Clients, test: Test) {
    this.#bridge = bridge
    this.#clients = clients
    this.#test = test
  }

  /** Resolves at the time limit or before. Faults may then still be in force. */
  async run(): Promise<void> {
    const start = this.#bridge.now
    await Promise.all(this.#test.faults.map((fault) => this.#alternate(fault, start)))
  }

  async healAll(): Promise<void> {
    for (const fault of this.#test.faults) this.#heal(fault)
    await Promise.all(this.#starting.values())
  }

  async #alternate(fault: Fault, start: Micros): Promise<void> {
    const random = new Random(stream(this.#test.seed, `nemesis ${fault}`))
    for (const [i, at] of faultTimes(fault, this.#test).entries()) {
      if (at > 0) await this.#bridge.sleep(start + at - this.#bridge.now)
      if (i % 2 === 1) this.#heal(fault)
      else if (this.#inject(fault, random)) this.happened.add(fault)
    }
  }

  #inject(fault: Fault, random: Random): boolean {
    const { nodes } = this.#test
    const bridge = this.#bridge
    const links = CUTS[fault]?.(nodes, random)
    if (links !== undefined) return this.#cut(fault, links)
    const count = random.pick([1, Math.max(1, (nodes.length - 1) >> 1), (nodes.length >> 1) + 1, nodes.length])
    const hit = shuffled(nodes, random)
      .slice(0, count)
      .filter((node) => bridge.run.simulation.status(node) === 'up' && !this.#starting.has(node))
    for (const node of hit) {
      this.#beginOutage(node)
      bridge.apply({ type: fault === 'kill' ? 'crash' : 'pause', process: node })
    }
    return hit.length > 0
  }

  #cut(fault: Fault, links: readonly Link[]): boolean {
    if (links.length === 0) return false
    if (this.#cuts.size === 0) this.#beginOutage(null)
    this.#applyToUncut('cut', links)
    this.#cuts.set(fault, links)
    return true
  }

  /** Leaves out the links of the cuts in force. */
  #applyToUncut(type: 'cut' | 'mend', wanted: readonly Link[]): void {
    const taken = new Set([...this.#cuts.values()].flat().map(({ from, to }) => `${from} ${to}`))
    const links = wanted.filter(({ from, to }) => !taken.has(`${from} ${to}`))
    if (links.length > 0) this.#bridge.apply({ type, links })
  }

  #heal(fault: Fault): void {
    const bridge = this.#bridge
    if (fault in CUTS) {
      const links = this.#cuts.get(fault) ?? []
      this.#cuts.delete(fault)
      this.#applyToUncut('mend', links)
      if (this.#cuts.size === 0) this.#endOutage(null)
      return
    }
    for (const node of this.#test.nodes) {
      if (bridge.run.simulation.status(node) !== (fault === 'kill' ? 'down' : 'paused')) continue
      bridge.apply({ type: fault === 'kill' ? 'restart' : 'resume', process: node })
      if (fault === 'kill') this.#starting.set(node, this.#start(node))
      else this.#endOutage(node)
    }
  }

  async #start(node: string): Promise<void> {
    await this.#clients.init(node)
    this.#starting.delete(node)
    this.#endOutage(node)
  }

  #beginOutage(node: string | null): void {
    this.outages.push({ node, from: this.#bridge.now, until: Infinity })
  }

  #endOutage(node: string | null): void {
    const outage = this.outages.findLast((one) => one.node === node)
    if (outage !== undefined) outage.until = Math.min(outage.until, this.#bridge.now)
  }
}
