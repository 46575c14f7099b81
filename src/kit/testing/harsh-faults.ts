import { getOrInsert } from '../../base/collections/maps.ts'
import { Random, stream } from '../../base/random.ts'
import { type Micros, ms } from '../../base/units.ts'
import type { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, ProcessId, Setup, World } from '../../kernel/types.ts'
import type { Lab } from '../../features/definition/definition.ts'
import { type Combinations, drawCombinations, type SettingLimits } from './setting-pairs.ts'

/** What a lab tolerates in a harsh run. Its README gives the reason for each limit. */
export interface Tolerance<T extends LabTypes> extends SettingLimits<T> {
  /** Whether this process may lose its disk now. `wiped` lists those that already have. */
  mayWipe(process: ProcessId, wiped: ReadonlySet<ProcessId>, world: World<T>): boolean
  /** The largest error of a wall clock. The default is half a second. */
  readonly clockOffset?: Micros
  /** Adds the faults of `page-faults.ts`, except the types that the plan exempts. */
  readonly pageFaults?: boolean
}

const combinationsByLab = new WeakMap<object, Combinations<LabTypes>>()

/** The settings of harsh runs, starting with seed 1. */
export function harshSettings<T extends LabTypes>(lab: Lab<T>, tolerance: Tolerance<T>): Combinations<T> {
  return getOrInsert(combinationsByLab, tolerance, () => drawCombinations(lab, tolerance))
}

/**
 * The faults that a harsh run adds to its plan: wrong clocks, crashes at 0 ms, one-way cuts between processes of any
 * role, and wiped disks. They have their own random stream.
 */
export class HarshFaults<T extends LabTypes> {
  readonly #tolerance: Tolerance<T>
  readonly #random: Random
  readonly #wiped = new Set<ProcessId>()
  #crashedAtStart: ProcessId[] = []

  constructor(tolerance: Tolerance<T>, seed: number) {
    this.#tolerance = tolerance
    this.#random = new Random(stream(seed, 'harsh faults'))
  }

  withWrongClocks(setup: Setup<T>): Setup<T> {
    const offset = this.#tolerance.clockOffset ?? ms(500)
    return this.#random.chance(0.5) ? { ...setup, clocks: { driftPpm: 0, ...setup.clocks, offset } } : setup
  }

  /** Crashes some processes before their first write is synced. */
  begin(simulation: Simulation<T>): void {
    const share = this.#random.pick([0, 0.2, 0.6, 1])
    this.#crashedAtStart = machinesOf(simulation).filter(() => this.#random.chance(share))
    for (const process of this.#crashedAtStart) simulation.apply({ type: 'crash', process })
  }

  /** Called after each of the plan's own faults, which might otherwise mend a cut at once. */
  step(simulation: Simulation<T>): void {
    for (const process of this.#crashedAtStart.splice(0))
      if (simulation.status(process) === 'down') simulation.apply({ type: 'restart', process })
    if (this.#random.chance(0.15)) this.#cutOneWay(simulation)
    if (this.#random.chance(0.1)) this.#wipe(simulation)
  }

  /** Cuts what one process sends, or what it receives, for some or all of the others. */
  #cutOneWay(simulation: Simulation<T>): void {
    const random = this.#random
    const ids = simulation.processes.map(({ id }) => id)
    const target = random.pick(ids)
    const share = random.pick([0.3, 1])
    const isOutgoing = random.chance(0.5)
    const links = ids
      .filter((id) => id !== target && random.chance(share))
      .map((id) => (isOutgoing ? { from: target, to: id } : { from: id, to: target }))
    if (links.length > 0) simulation.apply({ type: 'cut', links })
  }

  /** Wipes one disk, or at times all that the lab tolerates at once. */
  #wipe(simulation: Simulation<T>): void {
    const machines = machinesOf(simulation)
    const wiped: ProcessId[] = []
    for (const process of this.#random.chance(0.2) ? machines : [this.#random.pick(machines)]) {
      if (!this.#tolerance.mayWipe(process, this.#wiped, simulation)) continue
      if (simulation.status(process) !== 'down') simulation.apply({ type: 'crash', process })
      simulation.apply({ type: 'wipe', process })
      this.#wiped.add(process)
      wiped.push(process)
    }
    for (const process of wiped) simulation.apply({ type: 'restart', process })
  }
}

const machinesOf = <T extends LabTypes>({ processes }: Simulation<T>): ProcessId[] =>
  processes.filter(({ role }) => role !== 'client').map(({ id }) => id)
