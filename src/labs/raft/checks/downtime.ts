import {
  type Command,
  type Distribution,
  type Lab,
  type Micros,
  ms,
  type ProcessId,
  simulate,
  toMs,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { ETHERNET, LONGEST, worstCase } from '../surveys/figure-16.ts'
import type { Raft } from '../types.ts'
import { serversOnly } from './elections.ts'

const SERVERS = 5

/** A range of election timeouts in ms, and any departure from our setup for Figure 16. */
export interface Benchmark {
  min: number
  max: number
  latency?: Distribution
  sync?: Distribution
  engine?: Lab<Raft>
}

/** One trial of Figure 16: the ms from the leader's crash until all others hear from a new one, up to `LONGEST`. */
export function downtime(seed: number, benchmark: Benchmark): number {
  const { min, max, latency = ETHERNET, engine = lab } = benchmark
  const config = { electionTimeoutMin: ms(min), electionTimeoutMax: ms(max) }
  const heard = new Set<ProcessId>()
  const change = { seed, processes: serversOnly(SERVERS), config, latency }
  const world = simulate(engine, change, {
    delivered({ message, process }) {
      if (message.type === 'AppendEntries' && message.term > 1) heard.add(process)
    },
  })
  const { setup } = world.run
  const wait = (time: Micros) => world.advanceTo(world.now + time)
  function prepare(command: Command<Raft>): void {
    wait(0)
    world.apply(command)
  }
  prepare({ type: 'crash', process: worstCase({ setup, world, prepare, wait }, benchmark.sync) })
  const crashed = world.now
  // The new leader sends nothing to itself, and the old one is down.
  while (heard.size < SERVERS - 2 && world.now < crashed + LONGEST) world.step()
  return toMs(Math.min(LONGEST, world.now - crashed))
}
