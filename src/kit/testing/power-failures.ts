import type { Lab } from '../../features/definition/definition.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import { type FaultOptions, type FaultPlan, faultRun } from './fault-runs.ts'

export interface PowerFailures<T extends LabTypes> extends FaultOptions<T> {
  seeds: readonly number[]
  /** What the view shows as voted, promised or saved, in any words. It need only include what this server holds. */
  claims(view: T['view'], server: ProcessId): readonly string[]
  /** Set it if the view shows nothing of a server that is down. */
  restarts?: boolean
}

/** Each run is tested at no more than this many steps. */
const MOST_FAILURES = 150

/**
 * Plays runs under random faults. After each step at which a server has an unsynced write, a copy of the run cuts that
 * server's power. Returns the claims that this took back, and how many were tested.
 */
export function takenBack<T extends LabTypes>(
  lab: Lab<T>,
  plan: FaultPlan<T>,
  { seeds, claims, restarts = false, ...options }: PowerFailures<T>,
): { lost: string[]; tested: number } {
  const lost: string[] = []
  let tested = 0
  for (const seed of seeds) {
    const { run, until } = faultRun(lab, plan, seed, options)
    const world = new Simulation<T>(lab, run)
    for (let failures = 0; failures < MOST_FAILURES && world.step(until);) {
      for (const process of world.ids('server').filter((id) => world.unsynced(id) > 0)) {
        failures++
        const before = claims(lab.observe(world, {}), process)
        const copy = new Simulation<T>(lab, run, world.checkpoint())
        copy.apply({ type: 'crash', process })
        if (restarts) copy.apply({ type: 'restart', process })
        const after = new Set(claims(lab.observe(copy, {}), process))
        tested += before.length
        for (const claim of before.filter((one) => !after.has(one)))
          lost.push(`seed ${seed}, step ${world.steps}: the crash of ${process} takes back “${claim}”`)
      }
    }
  }
  return { lost, tested }
}
