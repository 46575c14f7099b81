import { getOrInsert } from '../../base/collections/maps.ts'
import type { AnyLabBase, Defaults } from './definition.ts'
import { isSwitches } from './switches.ts'

/**
 * The lab with the behaviour and defaults of an earlier version, so that old runs replay unchanged. Returns
 * the lab itself for an unknown version.
 */
export function labAt<L extends AnyLabBase>(lab: L, version: string | undefined): L {
  if (version === undefined || version === lab.version || !knowsVersion(lab, version)) return lab
  const made = getOrInsert(MADE, lab, () => new Map())
  const known = made.get(version)
  if (known !== undefined) return known as L
  const { handling = lab.handling } = lab.earlier?.[version] ?? {}
  const earlier = { ...lab, version, defaults: defaultsAt(lab, version), ...(handling !== undefined && { handling }) }
  made.set(version, earlier)
  return earlier
}

/** Whether runs of this version can be played as they were made. */
export const knowsVersion = (lab: AnyLabBase, version: string): boolean =>
  version === lab.version || Object.hasOwn(lab.earlier ?? {}, version)

/** The versions that a run may follow, the oldest first. */
export const versionsOf = (lab: AnyLabBase): readonly string[] => [
  ...new Set([...Object.keys(lab.earlier ?? {}), lab.version]),
]

function defaultsAt({ defaults, earlier }: AnyLabBase, version: string): Defaults<never> {
  const { config, network, disk, workload } = earlier?.[version] ?? {}
  return {
    ...defaults,
    config: merged(defaults.config as object, config) as never,
    network: { ...defaults.network, ...network },
    disk: { ...defaults.disk, ...disk },
    workload: { ...defaults.workload, ...workload },
  }
}

/** Switches in an object, such as the mistakes, are merged one by one. */
function merged(now: object, then: object = {}): object {
  const all: Record<string, unknown> = { ...now }
  for (const [key, value] of Object.entries(then)) {
    const known = all[key]
    all[key] = isSwitches(value) && isSwitches(known) ? { ...known, ...value } : value
  }
  return all
}

/** Cache, so that each version of a lab has a stable identity. */
const MADE = new WeakMap<AnyLabBase, Map<string, AnyLabBase>>()
