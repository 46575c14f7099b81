import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since4 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { type Entry, lastIndex } from '../log/entry.ts'
import { probe } from '../log/progress.ts'
import { clusterIdOf, type ForcedCluster } from '../recovery/cluster.ts'
import { type ServerState, stableOf } from '../state.ts'
import type { ClusterConfig } from './conf-change.ts'
import { isVoter, membersOf } from './config-entry.ts'
import type { Identity } from './identity.ts'
import { placeAfter, type PlacedConfig, placedConfigs } from './placed-configs.ts'

/* Which configuration a server uses. How a leader changes it is in `membership.ts`. */

/** The initial configuration: the first `initialVoters` servers, or all servers if that is 0, or a forced cluster's founder. */
export function firstConfig(
  env: Pick<Env<Raft>, 'config' | 'founders'>,
  cluster?: ForcedCluster | null,
): ClusterConfig {
  const { initialVoters } = env.config
  const founders = cluster ? [cluster.founder] : env.founders('server')
  const voters = initialVoters === 0 ? founders : founders.slice(0, initialVoters)
  return { ...NO_CONFIG, voters }
}

/** A newcomer uses this until its log has the removal of its predecessor. Earlier configurations do not mean it. */
export const NO_CONFIG: ClusterConfig = { voters: [], outgoing: [], learners: [], learnersNext: [], autoLeave: false }

/** Handles a configuration entry appended to the log. */
export function onConfigLogged(self: ServerState, entry: Entry, config: ClusterConfig, env: Env<Raft>): void {
  self.configs = [...self.configs, placeAfter(self.configs.at(-1) as PlacedConfig, entry, config)]
  switchConfig(self, env)
}

/** Drops the configurations of truncated entries, from index `from` on (thesis §4.1). */
export function onConfigsTruncated(self: ServerState, from: number, env: Env<Raft>): void {
  if ((self.configs.at(-1) as PlacedConfig).index < from) return
  // Keep the first: it is the initial or an applied configuration, which only a deliberate bug could truncate.
  self.configs = self.configs.filter(({ index }, place) => place === 0 || index < from)
  switchConfig(self, env)
}

/** Resets the configurations after a snapshot is installed. */
export function onConfigRestored(self: ServerState, first: PlacedConfig, env: Env<Raft>): void {
  self.configs = placedConfigs(self.log, first)
  self.isWiped = false
  switchConfig(self, env)
}

/** Handles an applied configuration. If configurations take effect on apply, persists its index to survive restarts. */
export function onConfigApplied(self: ServerState, index: number, env: Env<Raft>): void {
  if (since4.persistsAppliedConfig(env) && env.config.configTakesEffect === 'apply' && index > self.appliedConfig) {
    self.appliedConfig = index
    env.persist(stableOf(self))
  }
  switchConfig(self, env)
}

/** Switches to the configuration in effect. Called after the log changes or a configuration is applied. */
export function switchConfig(self: ServerState, env: Env<Raft>): void {
  const placed = inEffect(self, env.config.configTakesEffect)
  const next = knows(self, env.self, self.identity, placed) ? placed.config : NO_CONFIG
  if (next === self.config) return
  self.config = next
  if (next === NO_CONFIG) return
  env.trace?.('config.use', true, next)
  env.note({ type: 'configInEffect', term: self.currentTerm, config: next })
  if (self.role === 'leader') trackMembers(self, env.self)
}

/**
 * Whether this server may campaign. A removed server still may until it knows that the removal is committed, because
 * its log may be needed (thesis §4.2.2).
 */
export function mayCampaign(self: ServerState, id: ProcessId): boolean {
  if (self.config === NO_CONFIG || self.asksUntil !== null) return false
  // A new member of a forced cluster copies old configurations too, which give it no vote.
  if (self.cluster && (self.configs.at(-1) as PlacedConfig).index <= self.cluster.since)
    return self.cluster.founder === id && lastIndex(self.log) >= self.cluster.since
  if (isVoter(self.config, id)) return true
  const [before, last] = self.configs.slice(-2)
  if (last === undefined || before === undefined || last.index <= self.commitIndex) return false
  return isVoter(before.config, id) && knows(self, id, self.identity, before)
}

/**
 * Whether a configuration, by default the one in effect, means this server by its name. A configuration from before the
 * removal means the old member, whose votes and entries the newcomer does not have.
 */
export function knows(self: ServerState, id: ProcessId, identity: Identity | null, placed?: PlacedConfig): boolean {
  if (identity === null) return true
  if (identity.cluster !== clusterIdOf(self)) return identity.cluster < clusterIdOf(self)
  const { removals } = placed ?? self.configs.find(({ config }) => config === self.config) ?? {}
  return (removals?.[id]?.index ?? 0) >= identity.index
}

/** Whether the latest configuration in the log, committed or not, keeps this server as a voter. */
export function staysVoter({ configs }: ServerState, id: ProcessId): boolean {
  return (configs.at(-1) as PlacedConfig).config.voters.includes(id)
}

/** Whether the latest configuration in the log removes this server, and is not known to be committed. */
export function isBeingRemoved({ configs, commitIndex }: ServerState, id: ProcessId): boolean {
  const [before, last] = configs.slice(-2)
  if (before === undefined || last === undefined || last.index <= commitIndex) return false
  return membersOf(before.config).includes(id) && !membersOf(last.config).includes(id)
}

/** Updates the leader's progress map to track exactly the current members. `advanceMembership` does the rest later. */
export function trackMembers(self: ServerState, me: ProcessId): void {
  const members = membersOf(self.config)
  for (const id of self.progress.keys()) if (!members.includes(id)) self.progress.delete(id)
  for (const id of members)
    if (id !== me && !self.progress.has(id)) self.progress.set(id, probe(lastIndex(self.log) + 1, self.round))
  self.unsettled = true
}

/**
 * On append: the latest configuration in the log, committed or not (thesis §4.1). On apply (etcd raft): the latest if
 * it was applied, even before a restart. Otherwise the previous one, which must have been committed before the latest
 * could be logged.
 */
function inEffect({ configs, lastApplied, appliedConfig }: ServerState, when: 'append' | 'apply'): PlacedConfig {
  const last = configs.at(-1) as PlacedConfig
  if (when === 'append' || last.index <= Math.max(lastApplied, appliedConfig)) return last
  return configs.at(-2) ?? last
}
