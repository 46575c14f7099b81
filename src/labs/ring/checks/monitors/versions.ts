import { monitor, who, nameIds } from '../../../../kit/index.ts'
import { dotText } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'
import type { Activity, RequestRoute } from '../../view-model/view-types.ts'
import { activityAfter, NO_ACTIVITY } from './activity.ts'
import { type Deliveries, deliveriesAfter, NO_DELIVERIES } from './deliveries.ts'
import { ROUTE_EVENTS, routeAfter } from './route.ts'
import { copyWrites, follows, learn, type Writes } from './writes.ts'

/** The stage draws these. Only the writes decide a finding. */
interface Past {
  writes: Writes
  route: RequestRoute | null
  lastRoute: RequestRoute | null
  activity: Activity
  deliveries: Deliveries
}

/** Siblings must be concurrent: neither writer had seen the other version. */
export const siblingsAreConcurrent = monitor<Ring, Past, Past>({
  name: 'Siblings are concurrent',
  says: 'Of two versions that stand side by side, neither was written by a client that had seen the other.',
  source: 'Preguiça et al. 2012; DeCandia et al. 2007 §4.4',
  on: ['noted', 'crashed', 'wiped', ...ROUTE_EVENTS],
  begin: () => ({
    writes: new Map(),
    route: null,
    lastRoute: null,
    activity: NO_ACTIVITY,
    deliveries: NO_DELIVERIES,
  }),
  copy: (past) => ({ ...past, writes: copyWrites(past.writes) }),
  key: ({ writes }) => writes,
  shows: (past) => past,
  watch(memory, event, world) {
    memory.route = routeAfter(memory.route, event, world)
    memory.lastRoute = memory.route ?? memory.lastRoute
    memory.activity = activityAfter(memory.activity, event, memory.route, world.config.n)
    memory.deliveries = deliveriesAfter(memory.deliveries, event, world)
    learn(memory.writes, event)
    if (event.type !== 'noted' || !('key' in event.note)) return null
    const { key } = event.note
    const siblings = copyOn(world, event.process, key)?.siblings ?? []
    for (const a of siblings) {
      for (const b of siblings) {
        if (a === b || !follows(memory.writes, key, a.dot, b.dot)) continue
        const text = `${who(event.process)} keeps ${key} = ${a.value} (${nameIds(dotText(a.dot))}) beside ${b.value} (${nameIds(dotText(b.dot))}), which its writer had seen`
        return { text, nodes: [event.process] }
      }
    }
    return null
  },
})
