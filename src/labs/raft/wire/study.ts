import { type AnyLabBase, ms, seconds, simulate, type StudyProgress } from '../../../kit/index.ts'
import { changeProblem, stepsOf } from '../../../kit/wire.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { Raft } from '../types.ts'
import { currentLeader } from '../view-model/observe.ts'
import { schema } from './schema.ts'
import { install, upgraded } from './versions.ts'

/** In per cent, while versions are mixed. */
export interface UpgradeResult {
  /** The share of the time with a leader. */
  led: number
  /** The share of writes that succeeded. */
  written: number
}

export interface UpgradeRequest {
  change: string
  seeds: readonly number[]
}

const COLUMNS: readonly Partial<RaftConfig>[] = [
  { wireFormat: 'json' },
  { wireFormat: 'json', wireReader: 'strict' },
  { wireFormat: 'tlv' },
  { wireFormat: 'protobuf' },
]
const FIRST_UPGRADE = seconds(2)
const BETWEEN = seconds(10)
const SAMPLE = ms(10)

/** Upgrades five servers, one every 10 s, under ten writes a second: in JSON, strict JSON, TLV and protobuf. */
export function* measureUpgrade(
  lab: AnyLabBase,
  { change, seeds }: UpgradeRequest,
): Generator<StudyProgress, UpgradeResult[]> {
  const problem = changeProblem(schema, change)
  if (problem !== null) throw new RangeError(problem)
  const results: UpgradeResult[] = []
  for (const [i, column] of COLUMNS.entries()) {
    yield { done: i / COLUMNS.length, doing: 'Upgrading' }
    const runs = seeds.map((seed) => upgradeAll(lab, { ...column, schemaChange: change }, seed))
    const mean = (key: keyof UpgradeResult) => Math.round(runs.reduce((sum, run) => sum + run[key], 0) / runs.length)
    results.push({ led: mean('led'), written: mean('written') })
  }
  return results
}

function upgradeAll(lab: AnyLabBase, config: Partial<RaftConfig>, seed: number): UpgradeResult {
  const counts = { ended: 0, written: 0, samples: 0, led: 0 }
  const sim = simulate<Raft>(
    lab,
    { seed, config, workload: { rate: 10, readShare: 0 } },
    {
      completed({ at, outcome }) {
        if (at < FIRST_UPGRADE) return
        counts.ended++
        if (outcome.type === 'ok') counts.written++
      },
    },
  )
  sim.advanceTo(FIRST_UPGRADE)
  // The versions are mixed until the last server is upgraded.
  const turns = stepsOf(sim.config.schemaChange).flatMap(() => sim.ids('server'))
  for (const id of turns.slice(0, -1)) {
    sim.apply(install(id, upgraded(sim.configOf(id)) as string, sim.now))
    for (const end = sim.now + BETWEEN; sim.now < end; counts.samples++) {
      sim.advanceTo(sim.now + SAMPLE)
      if (currentLeader(sim) !== null) counts.led++
    }
  }
  return { led: (100 * counts.led) / counts.samples, written: (100 * counts.written) / counts.ended }
}
