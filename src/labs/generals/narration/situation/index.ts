import type { Situate } from '../../../../kit/index.ts'
import type { GeneralsView } from '../../view-model/view-types.ts'
import { ofArmies, ofCall } from './armies.ts'
import { ofCouncil } from './council.ts'
import { ofMonitors } from './monitors.ts'
import { ofReplicas } from './replicas.ts'

export const situate: Situate<GeneralsView> = (view, context) => {
  const { armies, wall, council, log } = view
  if (armies !== null) return armies.call ? ofCall(view, armies.call, context) : ofArmies(view, armies, context)
  if (wall !== null) return ofMonitors(view, wall, context)
  if (council !== null) return ofCouncil(view, council, context)
  return ofReplicas(view, log as NonNullable<typeof log>, context)
}
