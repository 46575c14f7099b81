import type { Env, ProcessId } from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'
import { compareWith } from '../anti-entropy.ts'
import { isSuspected } from '../failure-detection.ts'
import type { RequestId } from '../messages.ts'
import { placementOf } from '../placement.ts'
import { distinct } from '../quorum.ts'
import type { ServerState } from '../state.ts'

/**
 * An operator's repair, as with `nodetool repair --full`: all owners of this server's keys end up with the same
 * versions. The server collects the versions from one neighbour after another, and then visits the earlier ones again. It
 * does not begin if a neighbour seems down (Cassandra, `ActiveRepairService.prepareForRepair`).
 */
export function beginRepair(self: ServerState, env: Env<Ring>): void {
  const neighbours = neighboursOf(self, env)
  const down = neighbours.find((id) => isSuspected(self, id, env))
  if (down === undefined) compareWithFirst(self, [...neighbours, ...neighbours.slice(0, -1)], env)
  else env.note({ type: 'repairFailed', server: down })
}

/** The servers that own a range together with this one. */
function neighboursOf({ disk: { view } }: ServerState, env: Env<Ring>): ProcessId[] {
  const members = Object.keys(view).filter((id) => view[id]?.status !== 'left')
  const ranges = env.config.mistakes.moduloPlacement
    ? [members]
    : members.flatMap((id) => view[id]?.tokens ?? []).map((token) => placementOf(env, view, '', token).owners)
  return distinct(ranges.filter((owners) => owners.includes(env.self)).flat())
    .filter((id) => id !== env.self)
    .toSorted()
}

/** A comparison takes three round trips. */
const ROUND_TRIPS = 3

function compareWithFirst(self: ServerState, partners: readonly ProcessId[], env: Env<Ring>): void {
  const [partner] = partners
  if (partner === undefined) {
    self.repairing = null
    env.cancelTimer('repair')
    return env.note({ type: 'repairDone' })
  }
  self.repairing = { request: compareWith(self, partner, env, true), partners }
  const timeout = Math.max(env.config.requestTimeout, ROUND_TRIPS * env.config.replicaTimeout)
  env.setTimer('repair', timeout, { from: partner, types: ['Tree', 'Exchange'], asked: ['Tree', 'Exchange'] })
}

/** A partner has sent its versions. */
export function onCompared(self: ServerState, request: RequestId, env: Env<Ring>): void {
  if (self.repairing?.request === request) compareWithFirst(self, self.repairing.partners.slice(1), env)
}

export function onRepairTimeout(self: ServerState, env: Env<Ring>): void {
  const server = self.repairing?.partners[0]
  self.repairing = null
  if (server !== undefined) env.note({ type: 'repairFailed', server })
}
