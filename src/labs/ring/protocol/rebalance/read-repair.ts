import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since9 } from '../../legacy/versions.ts'
import type { Ring } from '../../types.ts'
import { isHealingOn, isLastWrite } from '../config.ts'
import { mergeItems, reconcile } from '../disk.ts'
import type { RequestId } from '../messages.ts'
import type { GetRequest, ReadRepair, ServerState } from '../state.ts'
import { NOTHING, sameVersions, type Versions } from '../store/versions.ts'
import { isRemoved, viewDigest } from '../store/view.ts'

export const newest = (request: GetRequest, env: Env<Ring>): Versions =>
  [...request.answers.values()].reduce((a, b) => reconcile(a, b, env), NOTHING)

const mayRepair = (self: ServerState, { config, self: id }: Env<Ring>): boolean =>
  config.readRepair && isHealingOn(config) && config.layout === 'ring' && !isRemoved(self.disk.view, id)

const isAtLevel = (request: GetRequest, env: Env<Ring>): boolean => request.quotas !== null && since9.repairsFirst(env)

/** Dynamo §5: when a read is over, sends the merged versions to the replicas that returned stale data. */
export function repairAfterwards(self: ServerState, id: RequestId, request: GetRequest, env: Env<Ring>): void {
  if (isAtLevel(request, env) || !mayRepair(self, env)) return
  const versions = newest(request, env)
  const servers = stale(request, versions)
  trace(servers, versions, false, env)
  send(self, id, request.key, servers, versions, false, env)
}

/**
 * Cassandra, `BlockingReadRepair`: a read at a level compares its answers as soon as it has enough, and at no other time.
 * If they differ, it returns the newest only when enough owners hold it, so that no later read can go back. Returns null
 * if there is nothing to wait for.
 */
export function repairFirst(self: ServerState, id: RequestId, request: GetRequest, env: Env<Ring>): ReadRepair | null {
  if (!isAtLevel(request, env) || !mayRepair(self, env)) return null
  const versions = newest(request, env)
  const servers = stale(request, versions)
  trace(servers, versions, true, env)
  if (servers.length === 0) return null
  return withAnswers(self, id, request, { versions, from: [...request.answers.keys()], sentTo: [], holders: [] }, env)
}

/** Repairs the stale answers that have not been repaired yet. An owner that answers late can replace a silent one. */
export function withAnswers(
  self: ServerState,
  id: RequestId,
  request: GetRequest,
  repair: ReadRepair,
  env: Env<Ring>,
): ReadRepair {
  const isNew = (server: ProcessId) => !repair.sentTo.includes(server) && !repair.holders.includes(server)
  const servers = stale(request, repair.versions).filter(isNew)
  send(self, id, request.key, servers, repair.versions, true, env)
  // The reply waits for the coordinator's own disk, as every message does.
  const sentTo = servers.filter((server) => server !== env.self)
  const holders = [...request.answers.keys()].filter((server) => isNew(server) && !sentTo.includes(server))
  return { ...repair, sentTo: [...repair.sentTo, ...sentTo], holders: [...repair.holders, ...holders] }
}

const stale = ({ asked, answers }: GetRequest, versions: Versions): ProcessId[] =>
  asked.flatMap(({ server, inSteadOf }) => {
    const answer = answers.get(server)
    return inSteadOf === null && answer !== undefined && !sameVersions(answer, versions) ? server : []
  })

function trace(servers: readonly ProcessId[], versions: Versions, isBlocking: boolean, env: Env<Ring>): void {
  env.trace?.('get.repair', servers.length > 0, { servers, versions, lastWrite: isLastWrite(env.config), isBlocking })
}

function send(
  self: ServerState,
  request: RequestId,
  key: string,
  servers: readonly ProcessId[],
  versions: Versions,
  mustAnswer: boolean,
  env: Env<Ring>,
): void {
  if (servers.length === 0) return
  env.note({ type: 'repaired', key, servers })
  for (const server of servers) {
    // The coordinator's own copy may have changed after it was read, so merge instead of overwriting.
    if (server === env.self) mergeItems(self, [{ key, versions }], env)
    else {
      const message = { type: 'WriteReplica', request, key, versions, ring: viewDigest(self.disk.view) } as const
      env.send(server, { ...message, hintFor: null, repair: true, erase: false, ...(mustAnswer && { mustAnswer }) })
    }
  }
}
