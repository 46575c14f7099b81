import {
  defaultSetup,
  type Micros,
  ms,
  type ProcessId,
  Random,
  seconds,
  setupWith,
  Simulation,
  stream,
  uniform,
} from '../../../kit/index.ts'
import { Watch } from '../../../check/monitor.ts'
import { monitorsOf } from '../../../features/definition/monitors-of.ts'
import { lab } from '../lab.ts'
import { signatureOf } from '../protocol/byzantine/general.ts'
import { type GeneralsConfig, START, type Value } from '../protocol/config.ts'
import type { Message } from '../protocol/messages.ts'
import { PLANS } from '../protocol/state.ts'
import type { Generals } from '../types.ts'
import { decisions } from './decisions.ts'

/** How many generals, and how many traitors they withstand. */
export interface Council {
  problem: 'oral' | 'signed'
  generals: number
  traitors: number
}
const COUNCILS: readonly Council[] = [
  { problem: 'oral', generals: 4, traitors: 1 },
  { problem: 'oral', generals: 5, traitors: 1 },
  { problem: 'oral', generals: 7, traitors: 2 },
  { problem: 'signed', generals: 3, traitors: 1 },
  { problem: 'signed', generals: 4, traitors: 2 },
]

export interface CouncilRun {
  violations: readonly { monitor: string; text: string; at: Micros }[]
  /** The number of orders that traitors were given. */
  lies: number
  /** All loyal lieutenants have decided, and alike. */
  agreed: boolean
}

const VALUES: readonly Value[] = ['attack', 'retreat']

/** Runs one order with m traitors, who send random orders at random times. */
export function councilRun(seed: number, change: Partial<GeneralsConfig> = {}, drawn?: Council): CouncilRun {
  const random = new Random(stream(seed, 'generals council'))
  const { problem, generals, traitors } = drawn ?? random.pick(COUNCILS)
  const config = { ...lab.defaults.config, ...change, problem, traitors, order: random.pick(VALUES) }
  // Within a round.
  const latency = uniform(ms(1), ms(39))
  const watch = new Watch<Generals>(monitorsOf(lab, config))
  const setup = setupWith(lab, { seed, servers: generals, config, latency })
  const simulation = new Simulation<Generals>(lab, { setup, commands: [] }, undefined, watch)
  const everybody = simulation.ids('server')
  const loyal = everybody.slice()
  const liars = Array.from({ length: traitors }, () => loyal.splice(random.int(loyal.length), 1)[0] as ProcessId)
  let lies = 0
  for (const process of liars) {
    simulation.apply({ type: 'act', process, action: { type: 'traitor', plan: random.pick(PLANS) } })
    for (const to of everybody) {
      if (to === process || random.chance(0.4)) continue
      simulation.apply({ type: 'act', process, action: { type: 'tell', to, value: random.pick(VALUES) } })
      lies++
    }
  }
  for (let at = START + random.int(3 * config.bound); at < seconds(0.3); at += random.int(3 * config.bound)) {
    simulation.advanceTo(at)
    const from = random.pick(liars)
    const message = order(problem, from, random.pick(VALUES))
    simulation.apply({ type: 'inject', from, to: random.pick(loyal), message })
    lies++
  }
  simulation.advanceTo(seconds(1))
  const decided = new Set(decisions(simulation)?.map(({ value }) => value))
  return { violations: watch.violations, lies, agreed: decided.size === 1 }
}

/** An order that this general claims to have from the commander. The lab refuses it if it needs a forged signature. */
function order(problem: Council['problem'], from: ProcessId, value: Value): Message {
  const path = from === 'C' ? [from] : ['C', from]
  return problem === 'signed'
    ? { type: 'Signed', value, signatures: path.map((id) => signatureOf(id, value)) }
    : { type: 'Say', value, path }
}

/** A client sends jobs while the enemy captures two messengers in five. */
export function jobsRun(seed: number, change: Partial<GeneralsConfig> = {}): CouncilRun['violations'] {
  const config = { ...lab.defaults.config, ...change, problem: 'messengers', capture: 'random', taken: 40 } as const
  const watch = new Watch<Generals>(monitorsOf(lab, config))
  const workload = { rate: 5, readShare: 0, keys: 1, distribution: 'uniform' } as const
  const setup = { ...defaultSetup(lab, seed, 2, config), workload }
  new Simulation<Generals>(lab, { setup, commands: [] }, undefined, watch).advanceTo(seconds(1))
  return watch.violations
}
