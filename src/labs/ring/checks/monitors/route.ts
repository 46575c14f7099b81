import type { Event, EventOf, World } from '../../../../kit/index.ts'
import { valuesOf } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import type { Leg, RequestRoute } from '../../view-model/view-types.ts'

export const ROUTE_EVENTS = ['invoked', 'sent', 'delivered', 'completed', 'commanded'] as const

export function routeAfter(route: RequestRoute | null, event: Event<Ring>, world: World<Ring>): RequestRoute | null {
  if (event.type === 'invoked') {
    const { what, at } = event
    if (!('key' in what) || world.workload !== null) return null
    const operation = route?.at === at ? null : event.operation
    return { operation, at, key: what.key, isRead: what.type === 'get', isDecided: false, isDone: false, legs: [] }
  }
  if (route === null || route.operation === null) return route
  if (event.type === 'commanded') return route.isDone ? null : route
  if (event.type === 'completed') return event.operation === route.operation ? { ...route, isDone: true } : route
  if (event.type === 'sent') return withLeg(route, event, world)
  return event.type === 'delivered' ? withAnswer(route, event) : route
}

function withLeg(
  route: RequestRoute,
  { process: from, to, message }: EventOf<Ring, 'sent'>,
  world: World<Ring>,
): RequestRoute {
  const blocker: Leg['blocker'] = world.isCut(from, to)
    ? 'cut'
    : world.has(to) && world.status(to) === 'down'
      ? 'down'
      : null
  const add = (request: string | null) => ({
    ...route,
    legs: [
      ...route.legs.filter((leg) => leg.from !== from || leg.to !== to),
      { from, to, request, blocker, answer: null, isLate: false },
    ],
  })
  if (message.type === 'Get' || message.type === 'Put') return message.operation === route.operation ? add(null) : route
  if (message.type === 'GetReply' || message.type === 'PutReply' || message.type === 'Refusal')
    return message.operation === route.operation ? { ...route, isDecided: true } : route
  if (message.type !== 'ReadReplica' && (message.type !== 'WriteReplica' || message.repair)) return route
  const state = world.state(from)
  return state?.kind === 'server' && state.open.get(message.request)?.operation === route.operation
    ? add(message.request)
    : route
}

function withAnswer(route: RequestRoute, { process, from, message }: EventOf<Ring, 'delivered'>): RequestRoute {
  // A server may restart while the request is on its way.
  if ((message.type === 'Get' || message.type === 'Put') && message.operation === route.operation)
    return {
      ...route,
      legs: route.legs.map((leg) => (leg.from === from && leg.to === process ? { ...leg, blocker: null } : leg)),
    }
  if (message.type !== 'ReplicaValue' && message.type !== 'ReplicaStored') return route
  const answer = message.type === 'ReplicaStored' ? 'stored' : valuesOf(message.versions).join(' | ') || 'no value'
  const awaits = (leg: Leg) =>
    leg.answer === null && leg.request === message.request && leg.from === process && leg.to === from
  return {
    ...route,
    legs: route.legs.map((leg) => (awaits(leg) ? { ...leg, answer, blocker: null, isLate: route.isDecided } : leg)),
  }
}
