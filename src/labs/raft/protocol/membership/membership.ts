import type { Env, Place, ProcessId } from '../../../../kit/index.ts'
import { since4, since7 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { advanceCommit } from '../commit.ts'
import { lastIndex, makeEntry, termAt } from '../log/entry.ts'
import { isMajority } from '../quorum.ts'
import { append, broadcastEntries, broadcastHeartbeat } from '../replication.ts'
import { becomeFollower } from '../role.ts'
import type { ServerState } from '../state.ts'
import { quorumValue } from '../voters.ts'
import { applyConfChange, type ClusterConfig, type ConfigRequest } from './conf-change.ts'
import { isVoter, membersOf } from './config-entry.ts'
import { isBeingRemoved, onConfigLogged } from './configuration.ts'
import type { PlacedConfig } from './placed-configs.ts'

/**
 * Why this server cannot change the configuration, or null. A leader makes one change at a time (thesis §4.1), and only
 * after it has committed an entry of its own term (Ongaro's correction of 2015, raft-dev).
 */
export function changeRefusal(self: ServerState, request: ConfigRequest, place: Place<Raft>): string | null {
  const { config } = place
  if (self.role !== 'leader') return 'only a leader changes the configuration'
  if (self.transfer !== null) return `it hands over to ${self.transfer}`
  const last = self.configs.at(-1) as PlacedConfig
  const waits = waitsForRemoval(self, request, place)
  if (isChanging(self, place) && !waits) return `the change before, entry ${last.index}, is not committed yet`
  if (termAt(self.log, self.commitIndex) !== self.currentTerm && !config.mistakes.changeBeforeOwnTerm)
    return `the leader has not committed an entry of its own term ${self.currentTerm} yet`
  const known = place.peers('server')
  const unknown = request.changes?.find(({ id }) => !known.includes(id))
  if (unknown !== undefined) return `there is no server called ${unknown.id}`
  const outcome = applyConfChange(last.config, request, lastIndex(self.log))
  if ('error' in outcome) return outcome.error
  if (!config.strictReconfigCheck) return null
  return healthRefusal(waits ? { ...self, config: last.config } : self, outcome.config, place)
}

/** Whether the next change must wait for the last one. */
function isChanging(self: ServerState, { config }: Place<Raft>): boolean {
  const settled = config.configTakesEffect === 'apply' ? self.lastApplied : self.commitIndex
  return (self.configs.at(-1) as PlacedConfig).index > settled && !config.mistakes.overlappingChanges
}

/**
 * Whether this request adds the member that is being removed. That is how an operator of etcd replaces a disk, and the
 * second command runs when the first has returned. So the leader holds it until the removal is committed.
 */
function waitsForRemoval(self: ServerState, { op, changes = [] }: ConfigRequest, place: Place<Raft>): boolean {
  const [change, another] = changes
  if (!since7.hasStrictMembers(place) || op !== 'simple' || !change || another || change.type === 'remove') return false
  return self.nextChange === null && isChanging(self, place) && isBeingRemoved(self, change.id)
}

/** Why this leader cannot remove a member and add it again, or null. */
export function replaceRefusal(self: ServerState, id: ProcessId, place: Place<Raft>): string | null {
  const removal = { op: 'simple', changes: [{ type: 'remove', id }] } as const
  const refusal = changeRefusal(self, removal, place)
  const outcome = applyConfChange(self.config, removal, lastIndex(self.log))
  if (refusal !== null || 'error' in outcome || !place.config.strictReconfigCheck) return refusal
  return healthRefusal({ ...self, config: outcome.config }, self.config, place)
}

/** The voters that have not answered this leader for an election timeout. */
export const silentVoters = ({ config, answered, round }: ServerState, place: Pick<Place<Raft>, 'self' | 'config'>) =>
  config.voters.filter(
    (id) => id !== place.self && round - (answered[id] ?? -Infinity) > place.config.electionTimeoutMin,
  )

/** The share of the leader's log that a learner needs for its promotion. */
const READY = 0.9

/** etcd's `isLearnerReady`, `mayAddMember` and `mayRemoveMember`. A silent voter may always be removed. */
function healthRefusal(self: ServerState, next: ClusterConfig, place: Place<Raft>): string | null {
  const promoted = self.config.learners.filter((id) => next.voters.includes(id))
  const lagging = promoted.find((id) => (self.progress.get(id)?.match ?? 0) < READY * self.commitIndex)
  if (lagging !== undefined) return `the learner ${lagging} has not caught up`
  const silent = silentVoters(self, place)
  if (silent.length === 0) return null
  const unhealthy = `unhealthy cluster (no answer from ${silent.join(', ')})`
  const members = membersOf(self.config)
  if (membersOf(next).some((id) => !members.includes(id))) return `${unhealthy}; remove dead members before adding one`
  const losesLiveVoter = self.config.voters.some((id) => !silent.includes(id) && !next.voters.includes(id))
  const live = next.voters.filter((id) => !silent.includes(id))
  return losesLiveVoter && !isMajority(live.length, next.voters.length)
    ? `${unhealthy}; no majority would be left`
    : null
}

/** Logs a change of the configuration and sends it out. A new voter may have to catch up as a learner first. */
export function changeConfig(self: ServerState, request: ConfigRequest, env: Env<Raft>): void {
  if (waitsForRemoval(self, request, env)) {
    self.nextChange = request
    return
  }
  const asked = env.config.catchUpFirst ? learnersFirst(self, request) : request
  const last = self.configs.at(-1) as PlacedConfig
  const outcome = applyConfChange(last.config, asked, lastIndex(self.log))
  if ('error' in outcome) return
  const { config } = outcome
  if (since4.cancelsPromotions(env))
    self.promoting = self.promoting.filter((id) => isStillPromoted(id, request, config))
  const { op, changes = [] } = asked
  const entry = makeEntry(lastIndex(self.log) + 1, self.currentTerm, { type: 'config', op, changes, config })
  env.note({ type: 'configProposed', term: self.currentTerm, index: entry.index, op, changes, config })
  append(self, entry, env)
  onConfigLogged(self, entry, config, env)
  broadcastEntries(self, env)
}

/** A pending promotion remains unless this request removes the server or adds it as a learner. */
function isStillPromoted(id: string, { changes = [] }: ConfigRequest, { learners }: ClusterConfig): boolean {
  return learners.includes(id) && !changes.some((change) => change.id === id && change.type !== 'addVoter')
}

/** Promotes learners that are waiting to become voters and have all committed entries (thesis §4.2.1). */
function promoteCaughtUp(self: ServerState, env: Env<Raft>): void {
  for (const id of self.promoting) {
    const progress = self.progress.get(id)
    if (progress === undefined || progress.match < self.commitIndex) continue
    const request = { op: 'simple', changes: [{ type: 'addVoter', id }] } as const
    if (changeRefusal(self, request, env) !== null) continue
    self.promoting = self.promoting.filter((other) => other !== id)
    return changeConfig(self, request, env)
  }
}

/**
 * The leader's membership tasks after a possible commit: promote learners, leave a joint configuration, and step down
 * if the committed configuration excludes it (thesis §4.2.2).
 */
export function advanceMembership(self: ServerState, env: Env<Raft>): void {
  if (self.role !== 'leader') return
  if (self.promoting.length > 0) promoteCaughtUp(self, env)
  if (!self.unsettled) return
  // With fewer voters, more may be committed than before.
  advanceCommit(self, durableQuorumIndex(self, env), env)
  const last = self.configs.at(-1) as PlacedConfig
  if (last.index > self.commitIndex || last.config !== self.config) return
  if (termAt(self.log, self.commitIndex) === self.currentTerm) settle(self, last, env)
}

function settle(self: ServerState, { index, config }: PlacedConfig, env: Env<Raft>): void {
  if (index > self.settledConfig) {
    self.settledConfig = index
    env.note({ type: 'configCommitted', term: self.currentTerm, index, config })
  }
  if (!isVoter(config, env.self)) {
    // Announce the commit before stepping down.
    broadcastHeartbeat(self, env)
    becomeFollower(self, null, env)
  } else if (!config.autoLeave) {
    self.unsettled = false
    makeNextChange(self, env)
  }
  // Nothing is appended during a transfer. The next leader ends the joint configuration, or this one if the transfer
  // fails.
  else if (!since4.checksAutomaticChanges(env) || changeRefusal(self, LEAVE, env) === null)
    changeConfig(self, LEAVE, env)
}

function makeNextChange(self: ServerState, env: Env<Raft>): void {
  const request = self.nextChange
  self.nextChange = null
  if (request !== null && changeRefusal(self, request, env) === null) changeConfig(self, request, env)
}

const durableQuorumIndex = (self: ServerState, env: Env<Raft>): number =>
  quorumValue(self, env, (id) => (id === env.self ? self.syncedIndex : (self.progress.get(id)?.match ?? 0)))

/** A simple change that adds one voter becomes one that adds a learner, which is promoted later. */
function learnersFirst(self: ServerState, request: ConfigRequest): ConfigRequest {
  const [change, another] = request.changes ?? []
  const { config } = self.configs.at(-1) as PlacedConfig
  if (request.op !== 'simple' || change === undefined || another !== undefined) return request
  if (change.type !== 'addVoter' || membersOf(config).includes(change.id)) return request
  self.promoting = [...self.promoting, change.id]
  return { op: 'simple', changes: [{ type: 'addLearner', id: change.id }] }
}

const LEAVE: ConfigRequest = { op: 'leaveJoint' }
