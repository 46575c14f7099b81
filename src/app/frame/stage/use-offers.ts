import { useMemo } from 'react'
import type { LabView, Offers } from '../../../ui/lab-view.ts'
import { afterFirstPaint, useLate } from '../../../ui/later.ts'

type Load = LabView<unknown>['actions']

const loaded = new WeakMap<Load, Offers<unknown>>()
const NO_OFFERS: Offers<unknown> = () => []

/** The lab's items for a server's menu. There are none until they have loaded. */
export function useOffers({ actions }: { actions: Load }): Offers<unknown> {
  const load = useMemo(() => afterFirstPaint(async () => loaded.set(actions, await actions()).get(actions)), [actions])
  return useLate(load, true) ?? loaded.get(actions) ?? NO_OFFERS
}
