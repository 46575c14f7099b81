import {
  assert,
  constant,
  type Micros,
  networkWith,
  type ProcessSetup,
  SECOND,
  type SetupChange,
  simulate,
  uniform,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Raft } from '../types.ts'

/** One election among servers whose timers start together, on a network without loss and disks without delay. */
export interface ElectionSetup {
  seed: number
  servers: number
  /** The number of servers that are down from the start. */
  down: number
  /** The range of election timeouts, excluding the upper bound. */
  timeout: readonly [Micros, Micros]
  /** The range of one-way latencies. */
  latency: readonly [Micros, Micros]
}

export interface Election {
  /** When the first timer expired. */
  firstTimeout: Micros
  /** When a server had the votes of a majority. */
  elected: Micros
  /** How many terms it took. */
  terms: number
}

/** Runs the engine until a leader is elected. There are no clients, so a million elections take about a minute. */
export function election(of: ElectionSetup): Election {
  const result: Election = { firstTimeout: -1, elected: -1, terms: 0 }
  const simulation = simulate(lab, setupOf(of), {
    noted({ note, at }) {
      if (note.type === 'becameCandidate' && result.firstTimeout < 0) result.firstTimeout = at
      if (note.type !== 'becameLeader' || result.elected >= 0) return
      result.elected = at
      result.terms = note.term
    },
  })
  for (let i = 1; i <= of.down; i++) simulation.apply({ type: 'crash', process: `n${i}` })
  while (result.elected < 0) assert(simulation.step(LIMIT), `nobody was elected, seed ${of.seed}`)
  return result
}

/** The servers `n1` to `nN`, without clients. */
export const serversOnly = (count: number): ProcessSetup[] =>
  Array.from({ length: count }, (_, i) => ({ id: `n${i + 1}`, role: 'server' }))

const setupOf = ({ seed, servers, timeout: [min, max], latency }: ElectionSetup): SetupChange<Raft> => ({
  seed,
  processes: serversOnly(servers),
  config: { electionTimeoutMin: min, electionTimeoutMax: max },
  network: networkWith(uniform(...latency)),
  sync: constant(0),
})

const LIMIT: Micros = 1_000 * SECOND
