import { byPattern, type Predicate, type ProcessId, shownBy, type World } from '../../../kit/index.ts'
import { writingLeaders } from '../checks/takes-writes.ts'
import { keptPromises } from '../checks/monitors/kept-promises.ts'
import { clusterAt, isQuorum } from '../checks/monitors/memory.ts'
import type { ClusterConfig } from '../protocol/membership/conf-change.ts'
import { isVoter, membersOf } from '../protocol/membership/config-entry.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'

/** Scenario predicates for configurations and snapshots. Membership refers to the leader's configuration. */
export const membershipPredicates: readonly Predicate<Raft>[] = byPattern({
  'SERVER is a voter': {
    says: 'The leader’s configuration has it as a voter, in either set.',
    holds: (world, [id]) => ofLeader(world, (config) => isVoter(config, id)),
  },
  'SERVER is a learner': {
    says: 'The leader’s configuration has it as a learner.',
    holds: (world, [id]) => ofLeader(world, (config) => config.learners.includes(id)),
  },
  'SERVER is no member': {
    says: 'The leader’s configuration does not have it.',
    holds: (world, [id]) => ofLeader(world, (config) => !membersOf(config).includes(id)),
  },
  'NUMBER of NUMBER voters are down': {
    says: 'The leader’s configuration has exactly this many voters, and this many of them have crashed.',
    holds: (world, [down, all]) =>
      ofLeader(world, ({ voters }) => {
        const crashed = voters.filter((id) => world.has(id) && world.status(id) === 'down')
        return voters.length === Number(all) && crashed.length === Number(down)
      }),
  },
  'a majority is connected': {
    says: 'Some running voter reaches a majority of its voters both ways, counting itself.',
    holds: (world) => world.ids('server').some((id) => reachesMajority(world, id)),
  },
  'two clusters take writes': {
    says: 'A forced cluster and an earlier one each have a leader that reaches its majority.',
    holds: (world) => new Set(writingLeaders(world).map((id) => clusterAt(world, id))).size > 1,
  },
  'NUMBER writes are given up': {
    isAboutLoss: true,
    says: 'Forcing a new cluster has lost exactly this many acknowledged writes.',
    holds: (_world, [count], seen) => (shownBy(seen, keptPromises)?.givenUp.length ?? 0) === Number(count),
  },
  'the configuration is joint': {
    says: 'The leader’s configuration has two sets of voters.',
    holds: (world) => ofLeader(world, ({ outgoing }) => outgoing.length > 0),
  },
  'the configuration is settled': {
    says: 'The leader’s configuration is committed and not joint.',
    holds: (world) => {
      const leader = leaderState(world)
      const last = leader?.configs.at(-1)
      if (!leader || !last) return false
      return last.config === leader.config && last.index <= leader.commitIndex && last.config.outgoing.length === 0
    },
  },
  'SERVER has compacted NUMBER entries': {
    says: 'At least this many entries are gone from its log, and a snapshot stands for them.',
    holds: (world, [id, count]) => (serverState(world, id)?.log.first ?? -1) >= Number(count),
  },
})

function reachesMajority(world: World<Raft>, id: ProcessId): boolean {
  const state = serverState(world, id)
  const reaches = (other: ProcessId) =>
    world.has(other) &&
    world.status(other) === 'up' &&
    clusterAt(world, other) === clusterAt(world, id) &&
    !world.isCut(id, other) &&
    !world.isCut(other, id)
  return state !== null && reaches(id) && isVoter(state.config, id) && isQuorum(state, reaches)
}

function leaderState(world: World<Raft>) {
  const leader = currentLeader(world)
  return leader === null ? null : serverState(world, leader)
}

function ofLeader(world: World<Raft>, holds: (config: ClusterConfig) => boolean): boolean {
  const leader = leaderState(world)
  return leader !== null && holds(leader.config)
}
