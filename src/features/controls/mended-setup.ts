import type { Micros } from '../../base/units.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { WorldView } from '../narration/world-view.ts'
import { activeFaults } from '../situation/active-faults.ts'

/**
 * The setup for *Start again*: the run's first servers with its present settings. The faults and planted mistakes that
 * were added during the run are gone, also those that are stored as settings, such as packet loss.
 */
export function mendedSetup(lab: AnyLab, run: Run<LabTypes>, world: WorldView, at: Micros): Setup<LabTypes> {
  const { setup } = run
  const repairs = activeFaults(lab, world, run, at).flatMap(({ undo }) => undo)
  const ofNetwork = repairs.flatMap((one) => (one.type === 'network' ? Object.keys(one.settings) : []))
  const ofDisk = repairs.flatMap((one) => (one.type === 'disk' && !one.process ? Object.keys(one) : []))
  return {
    ...setup,
    config: withFirst(world.config, setup.config, ['mistakes']),
    network: withFirst(world.network, setup.network, ofNetwork),
    disk: withFirst(world.disk, setup.disk, ofDisk),
    workload: world.workload,
  }
}

const withFirst = <T extends object>(now: T, first: T, keys: readonly string[]): T => ({
  ...now,
  ...Object.fromEntries(Object.entries(first).filter(([key]) => keys.includes(key))),
})
