import { type Event, type EventOf, type ProcessId, siteOf, type Status, type World } from '../../../../kit/index.ts'
import { countOf, heardBy } from '../../protocol/quorum.ts'
import { valuesOf } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { serverState } from '../../view-model/cluster.ts'
import { asSaved } from '../../view-model/request-view.ts'
import type { Leg, Omission, RequestRoute } from '../../view-model/view-types.ts'
import { numberQuotas, quotasOf } from '../../protocol/levels.ts'

export const ROUTE_EVENTS = ['invoked', 'sent', 'delivered', 'lost', 'completed', 'commanded'] as const

export function routeAfter(route: RequestRoute | null, event: Event<Ring>, world: World<Ring>): RequestRoute | null {
  if (event.type === 'invoked') {
    const { what, at } = event
    if (!('key' in what) || world.workload !== null) return null
    const operation = route?.at === at ? null : event.operation
    return {
      operation,
      at,
      key: what.key,
      isRead: what.type === 'get',
      isDecided: false,
      isDone: false,
      legs: [],
      omissions: [],
      tally: null,
      quotas: [],
      heard: [],
    }
  }
  if (route === null || route.operation === null) return route
  if (event.type === 'commanded') return route.isDone ? null : route
  if (event.type === 'sent') return withTally(withLeg(route, event, world), event.process, world)
  if (event.type === 'delivered') return withTally(withAnswer(route, event), event.process, world)
  if (route.isDone) return route
  if (event.type === 'lost') return withOmission(route, event)
  if (event.type !== 'completed' || event.operation !== route.operation) return route
  return { ...route, isDone: true, omissions: [...route.omissions, ...silentOn(route, (id) => world.status(id))] }
}

/** The stopped servers that owe the request an answer. One that has passed it on owes none. */
export const silentOn = ({ legs, isDecided, tally }: RequestRoute, statusOf: (id: ProcessId) => Status): Omission[] =>
  legs.flatMap(({ from, to, request, answer }) => {
    const why = statusOf(to)
    const hasPassedOn = to !== tally?.coordinator && legs.some((leg) => leg.from === to)
    return why === 'up' || answer !== null || (request === null && (isDecided || hasPassedOn)) ? [] : { from, to, why }
  })

function withOmission(route: RequestRoute, { process: from, to, message, why }: EventOf<Ring, 'lost'>): RequestRoute {
  const isOwn =
    'operation' in message
      ? message.operation === route.operation
      : 'request' in message && route.legs.some(({ request }) => request === message.request)
  return isOwn ? { ...route, omissions: [...route.omissions, { from, to, why }] } : route
}

function withTally(route: RequestRoute, coordinator: ProcessId, world: World<Ring>): RequestRoute {
  if (route.isDone || route.isDecided) return route
  const open = [...(serverState(world, coordinator)?.open.values() ?? [])]
  const found = open.find(({ operation }) => operation === route.operation)
  if (found === undefined) return route
  const request = asSaved(world, coordinator, found)
  const count = countOf(request, { labVersion: world.labVersion, config: world.configOf(coordinator) }, (id) =>
    siteOf(world, id),
  )
  const coming = request.type === 'put' ? request.coming : null
  return {
    ...route,
    quotas: count.quotas,
    heard: heardBy(request),
    tally: { coordinator, owners: request.owners, coming, hasLevel: request.quotas !== null, ...count },
  }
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
  if (message.type === 'GetReply' || message.type === 'PutReply' || message.type === 'Refusal') {
    if (message.operation !== route.operation || route.isDecided) return route
    const heard = message.type === 'GetReply' ? message.from : message.type === 'PutReply' ? message.acks : route.heard
    const config = world.configOf(from)
    const use = route.isRead ? 'r' : 'w'
    // A request keeps the level that it began with, but follows a change of the number.
    const quotas = route.tally?.hasLevel
      ? route.quotas
      : route.tally
        ? numberQuotas(config, use)
        : quotasOf(config, use, siteOf(world, from))
    return { ...route, isDecided: true, isRefused: message.type === 'Refusal', quotas, heard }
  }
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
