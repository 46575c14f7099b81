import type { Distribution } from '../../base/random.ts'
import type { Core } from '../core.ts'
import type { LabTypes, Site } from '../types.ts'

/** The one-way latency between two different sites. */
export function siteLatency(sites: readonly Site[] | undefined, from = -1, to = -1): Distribution | undefined {
  const roundTrip = from === to ? undefined : sites?.[from]?.roundTrips[to]
  return roundTrip === undefined ? undefined : { type: 'constant', value: Math.round(roundTrip / 2) }
}

/**
 * Gives a process's links the latencies of its site, or the present ones of a `neighbour` there. They are settings of
 * the links, so sending a message needs no look at sites.
 */
export function setDistances<T extends LabTypes>(core: Core<T>, index: number, neighbour?: number): void {
  if ((core.sites?.length ?? 0) < 2 && !core.hasGroups) return
  const like = (one: number): number => (one === index ? (neighbour ?? one) : one)
  function set(from: number, to: number): void {
    const latency =
      neighbour === undefined
        ? siteLatency(core.sites, core.machines[from]?.setup.site, core.machines[to]?.setup.site)
        : core.machines[like(from)]?.links?.get(like(to))?.own?.latency
    const link = core.linkTo(core.own(from), to)
    const { latency: before, ...rest } = link.own ?? {}
    if (latency !== before) link.own = { ...rest, ...(latency && { latency }) }
  }
  for (const other of core.machines.keys()) {
    if (other === index) continue
    set(index, other)
    set(other, index)
  }
}
