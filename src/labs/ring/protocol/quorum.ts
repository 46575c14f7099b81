import type { ProcessId, Versioned } from '../../../kit/index.ts'
import { since9 } from '../legacy/versions.ts'
import type { Placement, PlacementInputs } from './placement.ts'
import type { Asked, Request } from './state.ts'
import { numberQuotas, type Quota, type SiteOf, totalOf, within } from './levels.ts'

/**
 * Counts a request's answers towards each of its quotas. While the ring changes, both current and future owners must
 * reach a write's quota, so the smaller count applies (ScyllaDB, `docs/dev/topology-over-raft.md`). A level also
 * needs one more answer for each pending owner.
 */
export function countOf(request: Request, at: PlacementInputs, siteOf: SiteOf) {
  const isRead = request.type === 'get'
  const heard = isRead ? request.asked.filter(({ server }) => request.answers.has(server)) : request.acks
  const rings = isRead || request.coming === null ? [request.owners] : [request.owners, request.coming]
  const wanted = request.quotas ?? numberQuotas(at.config, isRead ? 'r' : 'w')
  const pending = isRead || request.quotas === null ? [] : pendingOwners(request, at)
  const quotas = wanted.map((quota) => {
    const { need } = withPending(quota, pending, siteOf)
    const countIn = (owners: readonly ProcessId[]) => counted(heard, within(quota, owners, siteOf))
    const inEachRing = Math.min(...rings.map(countIn)) + need - quota.need
    const got = pending.length === 0 ? inEachRing : Math.min(inEachRing, countIn(targetsOf(request)))
    return { ...quota, need, got }
  })
  // Spare answers at one site do not make up for those that another lacks.
  const got = quotas.reduce((sum, one) => sum + (quotas.length > 1 ? Math.min(one.got, one.need) : one.got), 0)
  return { got, need: totalOf(quotas), quotas }
}

/** The future owners that are no owners yet. */
export const pendingOwners = ({ owners, coming }: Placement, at: Versioned): readonly ProcessId[] =>
  coming === null || !since9.countsPendingOwners(at) ? [] : coming.filter((id) => !owners.includes(id))

/** Cassandra, `ConsistencyLevel.blockForWrite`. */
export const withPending = (quota: Quota, pending: readonly ProcessId[], siteOf: SiteOf): Quota => ({
  ...quota,
  need: quota.need + within(quota, pending, siteOf).length,
})

/** The servers that have answered, whether they count or not. */
export const heardBy = (request: Request): ProcessId[] =>
  request.type === 'get' ? [...request.answers.keys()] : distinct(request.acks.map(({ server }) => server))

/** The servers that a request goes to: the owners and, for a write, the future owners. */
export function targetsOf(request: Request): ProcessId[] {
  return distinct(request.type === 'put' ? [...request.owners, ...(request.coming ?? [])] : request.owners)
}

export const includesReplica = (all: readonly Asked[], { server, inSteadOf }: Asked): boolean =>
  all.some((other) => other.server === server && other.inSteadOf === inSteadOf)

export const distinct = <T>(items: readonly T[]): T[] => [...new Set(items)]

/** A stand-in counts for the owner it replaces, unless it is an owner itself: one disk counts once. */
function counted(asked: readonly Asked[], owners: readonly ProcessId[]): number {
  const stood = asked
    .filter(({ server, inSteadOf }) => inSteadOf === null || !owners.includes(server))
    .map(({ server, inSteadOf }) => inSteadOf ?? server)
  return owners.filter((id) => stood.includes(id)).length
}
