// Where the callers' lists differ from the instances that work.
import {
  blockerOf,
  briefObstacle,
  listOf,
  obstacle,
  type SuggestionContext as Context,
  who,
} from '../../../kit/index.ts'
import type { DiscoveryConfig } from '../protocol/config.ts'
import { processAt } from '../protocol/rules.ts'
import type { DiscoveryView, ListView } from '../view-model/view-types.ts'
import type { Mismatch } from './awaited.ts'

export const isDeserted = ({ instances }: DiscoveryView): boolean => instances.every(({ running }) => !running)

/** The addresses that this list gets wrong. Those that a repair can bring back come first. */
export function mismatches(view: DiscoveryView, { world }: Context, holder: ListView): Mismatch[] {
  const { instances, lookup, callers } = view
  const usable = holder.list.filter(({ ejected }) => !ejected)
  // With under half of its addresses left, a caller uses the ejected ones again.
  const used = 2 * usable.length < holder.list.length ? holder.list : usable
  const failing = used
    .toSorted((a, b) => Number(a.stale) - Number(b.stale))
    .flatMap(({ address, stale }) => {
      const instance = instances.find(({ id }) => id === processAt(address))
      const fails =
        stale ||
        obstacle(world, holder.id, processAt(address)) !== null ||
        ['unhealthy', 'fails requests'].includes(instance?.trouble ?? '')
      return fails ? { holder, address, instance, works: false } : []
    })
  const { tag, locality } = world.config as DiscoveryConfig
  const isFixed = lookup === 'hardcoded' || (lookup === 'balancer' && callers.includes(holder))
  if (isFixed || tag !== 'any' || locality === 'failover' || (lookup === 'dns' && holder.list.length >= 3))
    return failing
  const missing = instances.filter(
    ({ id, address, trouble: ill }) =>
      ill === null && obstacle(world, holder.id, id) === null && !holder.list.some((one) => one.address === address),
  )
  return [...failing, ...missing.map((instance) => ({ holder, address: instance.address, instance, works: true }))]
}

export const isAcrossCut = ({ holder, address, instance, works }: Mismatch, { world }: Context): boolean =>
  !works &&
  instance?.address === address &&
  instance.running &&
  blockerOf(world, holder.id, instance.id)?.state === 'cut off'

/** Whether no request of this list can arrive, at any of several addresses. */
const isUseless = ({ id, list }: ListView, { world }: Context): boolean =>
  list.length > 1 && list.every(({ address, stale }) => stale || obstacle(world, id, processAt(address)) !== null)

/** What is wrong with the list, as a clause. */
export function factOf({ instances }: DiscoveryView, context: Context, mismatch: Mismatch): string {
  const { holder, address, instance, works } = mismatch
  const { world } = context
  const name = who(holder.id)
  const id = processAt(address)
  if (works && holder.list.length > 0) return `${id} runs, but ${name} does not call it`
  if (works) {
    const running = instances.flatMap((one) => (one.running && one.status === 'up' ? one.id : []))
    return `${name} knows no address, although ${listOf(running, { max: 3 })} ${running.length === 1 ? 'runs' : 'run'}`
  }
  if (instance === undefined) return `${name}’s requests to ${id} fail: ${briefObstacle(world, holder.id, id)}`
  if (isUseless(holder, context)) return `no address on ${name}’s list works`
  if (instance.address !== address) return `${name} still calls ${id}’s old address`
  if (!instance.running) return `${name} still calls the dead ${id}`
  if (instance.status !== 'up') return `${name} still calls the ${instance.status} ${id}`
  const beyond = holder.list
    .map((one) => processAt(one.address))
    .filter((other) => blockerOf(world, holder.id, other)?.state === 'cut off')
  return obstacle(world, holder.id, id) === null
    ? `${id} fails ${name}’s requests`
    : `${name} calls ${listOf([...new Set(beyond)], { max: 3 })} across a cut`
}

/** A caller that is cut off from every instance. */
export function lonelyCaller({ lookup, instances, servers, callers }: DiscoveryView, { world }: Context) {
  const far = lookup === 'balancer' ? [...instances, ...servers] : instances
  return callers.find(({ id }) => far.every((one) => blockerOf(world, id, one.id)?.state === 'cut off'))
}
