import { getOrInsert } from '../../base/collections/maps.ts'
import type { Monitor } from '../../check/monitor.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { AnyLab } from './definition.ts'

/** The monitors for this configuration. Returns a stable array, because watch plans are cached per array. */
export function monitorsOf({ monitors, watches }: AnyLab, config: object): readonly Monitor<LabTypes>[] {
  if (watches === undefined) return monitors
  const chosen = monitors.filter(({ name }) => watches(name, config))
  const names = chosen.map(({ name }) => name).join('\n')
  const known = getOrInsert(lists, monitors, () => new Map())
  return getOrInsert(known, names, () => chosen)
}

const lists = new WeakMap<readonly Monitor<LabTypes>[], Map<string, readonly Monitor<LabTypes>[]>>()
