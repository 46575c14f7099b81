import { constant, type LabBase, type Micros, ms, SECOND, seconds, simulate, stateOfKind } from '../../../kit/index.ts'
import { type DiscoveryConfig, type Lookup } from '../protocol/config.ts'
import { addressOf } from '../protocol/rules.ts'
import type { Discovery } from '../types.ts'
import { listOf } from '../view-model/states.ts'

interface Comparison {
  lookup: Lookup
  /** Seconds from the death until nobody calls the dead instance; null if somebody still does at the limit. */
  forgotten: number | null
  failed: number
  /** Seconds from the death until everybody knows the replacement, or null. */
  known: number | null
}

const DEATH = seconds(20)
const STEP = ms(100)

/** A run on a network with a delay of 1 ms. */
export const quickRun = (lab: LabBase<Discovery>, seed: number, config: Partial<DiscoveryConfig>) =>
  simulate(lab, { seed, config, latency: constant(ms(1)) })

/** f2 dies. If `replaced`, a new machine replaces it 5 s later. */
export function measure(
  lab: LabBase<Discovery>,
  seed: number,
  config: Partial<DiscoveryConfig>,
  limit: Micros,
  replaced: boolean,
): Comparison {
  const run = quickRun(lab, seed, config)
  const { lookup, instances } = run.config
  const machine = `m${instances + 1}`
  const fresh = `f${instances + 1}`
  const holders = run.ids(lookup === 'balancer' ? 'balancer' : 'client')
  const holding = (id: string) =>
    holders.filter((holder) => listOf(run, holder)?.list.some(({ address }) => address === addressOf(id, 0)))
  const result: Comparison = { lookup, forgotten: null, failed: 0, known: null }
  const told = new Set<string>()
  run.advanceTo(DEATH)
  run.apply({ type: 'act', process: 'f2', action: { type: 'stop' } })
  for (let after = STEP; after <= limit; after += STEP) {
    run.advanceTo(DEATH + after)
    if (replaced && after === seconds(5)) {
      run.apply({ type: 'join', process: { id: machine, role: 'agent' } })
      run.apply({ type: 'join', process: { id: fresh, role: 'instance', beside: machine } })
    }
    for (const id of holding(fresh)) told.add(id)
    // With more than three instances, a DNS answer may omit the dead one by chance and name it again later.
    result.forgotten = holding('f2').length > 0 ? null : (result.forgotten ?? (after - STEP / 2) / SECOND)
    if (told.size === holders.length) result.known ??= (after - STEP / 2) / SECOND
    if (result.forgotten !== null && (!replaced || result.known !== null) && after > run.config.checkInterval + SECOND)
      break
  }
  result.failed = run.ids('client').reduce((sum, id) => sum + (stateOfKind(run, id, 'caller')?.failed ?? 0), 0)
  return result
}
