import type { Env, ProcessId } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { hasLevel, isHealingOn, isLastWrite, watchesSilence } from './config.ts'
import { mergeItems, reconcile } from './disk.ts'
import type { RequestId } from './messages.ts'
import { countOf, distinct, includesReplica } from './quorum.ts'
import type { GetRequest, PutRequest, Request, ServerState } from './state.ts'
import { NOTHING, sameVersions, type Versions } from './store/versions.ts'
import { isRemoved, viewDigest } from './store/view.ts'
import { levelOf, type Quota, quotasOf, type SiteOf, unmet, type Use } from './levels.ts'

export const sitesIn =
  (env: Env<Ring>): SiteOf =>
  (id) =>
    env.siteOf?.(id)

/** What the level asks of a request that this server coordinates. Null without a level. */
export const quotasHere = (use: Use, env: Env<Ring>): Quota[] | null =>
  levelOf(env.config, use) ? quotasOf(env.config, use, env.siteOf?.(env.self)) : null

/**
 * Refuses a request whose level cannot be met (Cassandra, `ReplicaPlans.assureSufficientLiveReplicas`). An owner counts
 * as down from the time that it is suspected until it is heard from.
 */
export function refusesAsUnavailable(
  self: ServerState,
  { operation, client }: Pick<Request, 'operation' | 'client'>,
  use: Use,
  owners: readonly ProcessId[],
  env: Env<Ring>,
): boolean {
  const level = levelOf(env.config, use)
  if (!level) return false
  const short = unmet(
    quotasHere(use, env) ?? [],
    owners.filter((id) => !self.suspects.has(id)),
    sitesIn(env),
  )
  if (short === undefined) return false
  const why = `Unavailable at ${level}: ${short.need} needed, ${short.alive} alive`
  const unavailable = { level, ...short, ...(watchesSilence(env.config) && { isFinal: true }) }
  env.send(client, { type: 'Refusal', operation, why, maybe: false, unavailable })
  return true
}

/** Opens a request on its coordinator. It is answered when it reaches a quorum, and closed later. */
export function open(self: ServerState, request: Request, env: Env<Ring>): RequestId {
  const id = `${self.life}-${++self.requests}`
  self.open.set(id, request)
  awaitReplicas(id, env)
  const { readTimeout, requestTimeout } = env.config
  const hasOwnTimeout = request.type === 'get' && readTimeout > 0 && hasLevel(env.config)
  env.setTimer(`request ${id}`, hasOwnTimeout ? readTimeout : requestTimeout, REPLICAS_ANSWER)
  return id
}

/** Sets the timeout for the replicas that were asked. */
export const awaitReplicas = (id: RequestId, env: Env<Ring>): void =>
  env.setTimer(`replica ${id}`, env.config.replicaTimeout, REPLICAS_ANSWER)

/** Answers the client when the quorum is reached, and closes the request when all replicas have answered. */
export function progress(self: ServerState, id: RequestId, request: Request, env: Env<Ring>): void {
  if (request.type === 'get') {
    if (!request.replied && hasReadQuorum(request, env)) replyGet(request, env)
    if (request.replied && request.asked.every(({ server }) => request.answers.has(server))) {
      repair(self, id, request, env)
      close(self, id, env)
    }
    return
  }
  if (!request.replied && hasWriteQuorum(request, env)) replyPut(request, env)
  if (request.replied && request.asked.every((asked) => includesReplica(request.acks, asked))) close(self, id, env)
}

function hasReadQuorum(request: GetRequest, env: Env<Ring>): boolean {
  const { got, need } = countOf(request, env.config, sitesIn(env))
  env.trace?.('get.quorum', got >= need, {
    got,
    need,
    answers: [...request.answers],
    versions: newest(request, env),
    lastWrite: isLastWrite(env.config),
  })
  return got >= need
}

function hasWriteQuorum(request: PutRequest, env: Env<Ring>): boolean {
  const { got, need } = countOf(request, env.config, sitesIn(env))
  env.trace?.('put.quorum', got >= need, { got, need, servers: distinct(request.acks.map(({ server }) => server)) })
  return got >= need
}

export function onRequestTimeout(self: ServerState, id: RequestId, env: Env<Ring>): void {
  const request = self.open.get(id)
  if (request === undefined) return
  if (!request.replied) {
    const { got, need } = countOf(request, env.config, sitesIn(env))
    env.trace?.('request.timeout', true, { got, need })
    const what = request.type === 'get' ? 'answers' : 'acknowledgements'
    refuse(request.operation, request.client, `${got} of ${need} ${what} in time`, request.type === 'put', env)
  }
  if (request.type === 'get') repair(self, id, request, env)
  close(self, id, env)
}

export function refuse(operation: string, client: ProcessId, why: string, maybe: boolean, env: Env<Ring>): void {
  env.send(client, { type: 'Refusal', operation, why, maybe })
}

function replyGet(request: GetRequest, env: Env<Ring>): void {
  request.replied = true
  const from = [...request.answers.keys()]
  env.send(request.client, { type: 'GetReply', operation: request.operation, versions: newest(request, env), from })
}

function replyPut(request: PutRequest, env: Env<Ring>): void {
  request.replied = true
  const { operation, versions, dot } = request
  const acks = distinct(request.acks.map(({ server }) => server))
  env.send(request.client, { type: 'PutReply', operation, versions, dot, acks })
}

/** Read repair (§5): sends the merged versions to replicas that returned stale data. */
function repair(self: ServerState, id: RequestId, request: GetRequest, env: Env<Ring>): void {
  if (!env.config.readRepair || !isHealingOn(env.config) || env.config.layout !== 'ring') return
  if (isRemoved(self.disk.view, env.self)) return
  const versions = newest(request, env)
  const { key } = request
  const lacking = request.asked.filter(
    ({ server, inSteadOf }) => inSteadOf === null && lacks(request.answers.get(server), versions),
  )
  env.trace?.('get.repair', lacking.length > 0, {
    servers: lacking.map(({ server }) => server),
    versions,
    lastWrite: isLastWrite(env.config),
  })
  if (lacking.length === 0) return
  env.note({ type: 'repaired', key, servers: lacking.map(({ server }) => server) })
  for (const { server } of lacking) {
    // The coordinator's own copy may have changed after it was read, so merge instead of overwriting.
    if (server === env.self) mergeItems(self, [{ key, versions }], env)
    else {
      const ring = viewDigest(self.disk.view)
      const message = { type: 'WriteReplica', request: id, key, versions, ring } as const
      env.send(server, { ...message, hintFor: null, repair: true, erase: false })
    }
  }
}

const lacks = (answer: Versions | undefined, newest: Versions): boolean =>
  answer !== undefined && !sameVersions(answer, newest)

const newest = (request: GetRequest, env: Env<Ring>): Versions =>
  [...request.answers.values()].reduce((a, b) => reconcile(a, b, env), NOTHING)

function close(self: ServerState, id: RequestId, env: Env<Ring>): void {
  self.open.delete(id)
  env.cancelTimer(`replica ${id}`)
  env.cancelTimer(`request ${id}`)
}

/** The replies that a request's timers await. */
const REPLICAS_ANSWER = {
  types: ['ReplicaValue', 'ReplicaStored'],
  asked: ['ReadReplica', 'WriteReplica'],
} as const
