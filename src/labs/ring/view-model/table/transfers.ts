import type { ProcessId } from '../../../../kit/index.ts'
import { type Deliveries } from '../../checks/monitors/deliveries.ts'
import { placement, type PlacementInputs } from '../../protocol/placement.ts'
import { distinct } from '../../protocol/quorum.ts'
import type { RingView } from '../../protocol/store/view.ts'
import { copyOf } from '../standing.ts'
import type { KeyView, RingLabView, Transfer } from '../view-types.ts'

/** The copies that get a new server between two rings. */
export function transfersBetween(
  rules: PlacementInputs,
  rings: readonly [RingView, RingView],
  ids: readonly ProcessId[],
  keys: readonly KeyView[],
): Transfer[] {
  return keys.flatMap(({ key, place }) => {
    const [before = [], after = []] = rings.map((ring) => {
      const { owners, coming } = placement(rules, ring, ids, key, place)
      return distinct(coming ?? owners)
    })
    const former = before.filter((id) => !after.includes(id))
    return after.filter((id) => !before.includes(id)).map((to, i) => ({ key, from: former[i], to }))
  })
}

/** The copies that their owners lacked when a server was removed. */
export function copiesToRestore(
  rules: PlacementInputs,
  ring: RingView,
  keys: readonly KeyView[],
  held: NonNullable<Deliveries['held']>,
): Transfer[] {
  const ids = [...held.keys()]
  return keys.flatMap(({ key, place }) => {
    const holders = ids.filter((id) => held.get(id)?.has(key))
    if (holders.length === 0) return []
    const { owners, coming } = placement(rules, ring, ids, key, place)
    return distinct(coming ?? owners).flatMap((to) => (holders.includes(to) ? [] : { key, from: undefined, to }))
  })
}

/** The transfers of the latest change whose copy is on its new server's disk. */
export const arrivedOf = ({ change, keys }: RingLabView): Transfer[] =>
  change?.transfers.filter(({ key, to }) => keys.some((one) => one.key === key && copyOf(one, to) !== null)) ?? []

/** Whether copies of a removed server have yet to be restored. */
export const isRestoring = (view: RingLabView): boolean =>
  view.change?.isRemoval === true && arrivedOf(view).length < view.change.transfers.length
