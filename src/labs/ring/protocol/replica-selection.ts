import type { Env, ProcessId } from '../../../kit/index.ts'
import { since4, since5, since7, since8 } from '../legacy/versions.ts'
import type { Ring } from '../types.ts'
import { viewForWrites } from './cassandra/eviction.ts'
import { hasLevel, isSloppy } from './config.ts'
import { keepHint, localVersions, mergeItems } from './disk.ts'
import { isSuspected, suspect } from './failure-detection.ts'
import { within } from './levels.ts'
import { hasLeft } from './membership.ts'
import type { RequestId } from './messages.ts'
import { placementOf, standIns } from './placement.ts'
import { includesReplica, targetsOf } from './quorum.ts'
import { awaitReplicas, progress, sitesIn } from './request.ts'
import type { Asked, PutRequest, Request, ServerState } from './state.ts'
import { viewDigest } from './store/view.ts'

/** Replica selection: a key's owners, with stand-ins for those that do not answer. */

/** Sends the request to an owner, or to a stand-in if the owner is suspected. */
export function askOwner(self: ServerState, id: RequestId, request: Request, owner: ProcessId, env: Env<Ring>): void {
  if (owner !== env.self && isSuspected(self, owner, env) && askStandIn(self, id, request, owner, env)) return
  ask(self, id, request, owner, null, env)
}

/**
 * Replans open writes after a ring change: they also go to the new owners, and only the new ring counts. A quorum of
 * the old ring is not enough (Cassandra's `ReplicaPlan.stillAppliesTo`, CEP-21).
 */
export function replanWrites(self: ServerState, env: Env<Ring>): void {
  if (env.config.layout !== 'ring') return
  for (const [id, request] of self.open) {
    if (request.type !== 'put' || request.replied) continue
    const { owners, coming } = placementOf(env, viewForWrites(self, env), request.key, request.place)
    request.owners = owners
    request.coming = coming
    const asked = request.asked.map(({ server, inSteadOf }) => inSteadOf ?? server)
    const others = targetsOf(request).filter((owner) => !asked.includes(owner))
    for (const owner of others) askOwner(self, id, request, owner, env)
    const servers = request.asked.slice(asked.length).map(({ server }) => server)
    if (servers.length > 0 && since5.notesReplannedWrites(env))
      env.note({ type: 'replanned', key: request.key, servers })
    if (others.length > 0 && request.judged > 0 && since4.triesNextStandIn(env)) awaitReplicas(id, env)
    progress(self, id, request, env)
  }
}

/** Marks silent replicas as unreachable. If stand-ins are allowed, asks them with a new timeout. */
export function onReplicaTimeout(self: ServerState, id: RequestId, env: Env<Ring>): void {
  const request = self.open.get(id)
  if (request === undefined) return
  const late = request.asked.slice(request.judged)
  request.judged = request.asked.length
  for (const asked of late) {
    if (asked.server === env.self || hasAnswered(request, asked)) continue
    suspect(self, asked.server, env)
    replace(self, id, request, asked, env)
  }
  if (request.type === 'get' && !request.replied && !env.config.readsAskAll) askTheRest(self, id, request, env)
  if (request.asked.length > request.judged && since4.triesNextStandIn(env)) awaitReplicas(id, env)
  progress(self, id, request, env)
}

/** A late read goes to the other owners that count too (Cassandra's speculative retry, `AbstractReadExecutor`). */
function askTheRest(self: ServerState, id: RequestId, request: Request, env: Env<Ring>): void {
  for (const owner of request.quotas?.flatMap((quota) => within(quota, request.owners, sitesIn(env))) ?? [])
    if (!request.asked.some(({ server }) => server === owner)) ask(self, id, request, owner, null, env)
}

/** Asks a stand-in in place of a silent server. An owner that was skipped as a suspect may be back, so it is asked too. */
function replace(self: ServerState, id: RequestId, request: Request, silent: Asked, env: Env<Ring>): void {
  const owner = silent.inSteadOf ?? silent.server
  if (since7.asksSuspectedOwner(env)) {
    if (silent.inSteadOf === null && request.asked.some(({ inSteadOf }) => inSteadOf === owner)) return
    if (!request.replied && !request.asked.some(({ server }) => server === owner))
      ask(self, id, request, owner, null, env)
  }
  if (!askStandIn(self, id, request, owner, env)) keepHintHere(self, request, owner, env)
}

function askStandIn(self: ServerState, id: RequestId, request: Request, owner: ProcessId, env: Env<Ring>): boolean {
  if (!mayStandIn(env)) return false
  const asked = request.asked.map(({ server }) => server)
  const candidates = standIns(self.disk.view, request.place, targetsOf(request), env)
  const standIn = candidates.find((server) => !asked.includes(server) && !isSuspected(self, server, env))
  env.trace?.('hint.standIn', standIn !== undefined, { owner, standIn })
  if (standIn === undefined) return false
  ask(self, id, request, standIn, owner, env)
  return true
}

/** Stores a hint on the coordinator. This adds no acknowledgement, because its own disk already counts. */
function keepHintHere(self: ServerState, request: Request, owner: ProcessId, env: Env<Ring>): void {
  const { hints, layout, mistakes } = env.config
  if (request.type !== 'put' || request.erase || layout !== 'ring' || mistakes.dropHints) return
  if (hasLeft(self, env) && since8.passesHintsOn(env)) return
  if (hints === 'coordinator' || hasLevel(env.config) || (mayStandIn(env) && since4.keepsHintWithoutStandIn(env))) {
    env.trace?.('hint.keep', true, { key: request.key, owner })
    keepHint(self, owner, request.key, request.versions, env)
  }
}

export function ask(
  self: ServerState,
  id: RequestId,
  request: Request,
  server: ProcessId,
  inSteadOf: ProcessId | null,
  env: Env<Ring>,
): void {
  request.asked.push({ server, inSteadOf })
  if (request.type === 'put') return send(self, id, request, { server, inSteadOf }, env)
  const { key, place } = request
  if (server !== env.self) return env.send(server, { type: 'ReadReplica', request: id, key })
  self.reads++
  request.answers.set(server, localVersions(self, key, place, env))
}

function send(self: ServerState, id: RequestId, request: PutRequest, to: Asked, env: Env<Ring>): void {
  const { key, versions, erase } = request
  const { server, inSteadOf: hintFor } = to
  if (server !== env.self) {
    const ring = viewDigest(self.disk.view)
    env.send(server, { type: 'WriteReplica', request: id, key, versions, hintFor, repair: false, erase, ring })
    return
  }
  self.writes++
  if (hintFor !== null) keepHint(self, hintFor, key, versions, env)
  else if (!erase) mergeItems(self, [{ key, versions }], env)
  // Later messages wait for the local sync, so the local copy can count immediately.
  request.acks.push(to)
}

/** Sloppy quorums apply only to the ring layout. */
export const mayStandIn = ({ config }: Env<Ring>): boolean => isSloppy(config) && config.layout === 'ring'

const hasAnswered = (request: Request, asked: Asked): boolean =>
  request.type === 'get' ? request.answers.has(asked.server) : includesReplica(request.acks, asked)
