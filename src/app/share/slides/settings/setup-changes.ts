import { same } from '../../../../check/plain.ts'
import { configured, typedConfig } from '../../../../features/definition/config.ts'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import { serverCount, withConfig } from '../../../../features/definition/setup.ts'
import { configChange, diskChange, linkChange, workloadChange } from '../../../../features/narration/change-words.ts'
import { longestRoundTrip, serversAt } from '../../../../features/sites/sites.ts'
import type { LabTypes, Setup } from '../../../../kernel/types.ts'

type AnySetup = Setup<LabTypes>

/** A preset or a system: one choice that changes many settings. */
export interface Bundle {
  /** Follows “chose”. */
  name: string
  config: object
}

/** A bundle is named only if it stands for more settings than this. */
const MOST_LISTED = 3

const differences = (a: object, b: object): number =>
  Object.entries(b).filter(([key, value]) => !same(value, a[key as keyof object])).length

/**
 * How the user has changed a run's setup, in texts that follow “You”. `opened` has the setups that they may have begun
 * with, and the nearest one counts.
 */
export function setupChanges(
  lab: AnyLab,
  opened: readonly AnySetup[],
  setup: AnySetup,
  bundles: readonly Bundle[],
): string[] {
  const settingsFrom = (config: object) => differences(typedConfig(lab, config), typedConfig(lab, setup.config))
  const distance = (from: AnySetup) => settingsFrom(from.config) + differences(from, { ...setup, seed: from.seed })
  const [start = setup] = opened.toSorted((a, b) => distance(a) - distance(b))
  const [chosen] = bundles
    .map(({ name, config }) => ({ name, config: configured(lab, start.config, config) }))
    .filter(({ config }) => settingsFrom(config) + MOST_LISTED < settingsFrom(start.config))
    .toSorted((a, b) => settingsFrom(a.config) - settingsFrom(b.config))
  return [
    // Some settings decide the number of servers.
    serversChange(withConfig<LabTypes>(lab, start, setup.config), setup),
    chosen && `chose ${chosen.name}`,
    configChange(lab, { ...(chosen ?? start).config, ...followingDistances(lab, setup) }, setup.config),
    linkChange(start.network, setup.network, setup.sites !== undefined),
    diskChange(start.disk, setup.disk),
    workloadChange(start.workload ?? null, setup.workload ?? null),
  ].flatMap((text) => text ?? [])
}

/** The timeouts that the form of sites has derived from the round trips, and that the user has left so. */
function followingDistances(lab: AnyLab, setup: AnySetup): object {
  const suited = setup.sites && lab.sites?.config(longestRoundTrip(setup), lab.defaults.config, {})
  const isKept = ([key, value]: [string, unknown]) => typeof value === 'number' && value === setup.config[key as never]
  return Object.fromEntries(Object.entries(suited ?? {}).filter(isKept))
}

function serversChange(before: AnySetup, after: AnySetup): string | null {
  const planOf = (setup: AnySetup) => setup.sites?.map((site, i) => ({ ...site, servers: serversAt(setup, i).length }))
  const plan = planOf(after)
  if (plan && !same(plan, planOf(before)))
    return `set up the sites ${plan.map(({ name, servers }) => `${name} (${servers})`).join(', ')}`
  const from = serverCount(before.processes)
  const to = serverCount(after.processes)
  return from === to ? null : `changed the number of servers from ${from} to ${to}`
}
