import { type Command, linksBetween, type ProcessId, type Random, type World } from '../../../kit/index.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { ConfigChange, ConfigRequest } from '../protocol/membership/conf-change.ts'
import { membersOf } from '../protocol/membership/config-entry.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'
import { isNewInTerm } from './hunt.ts'
import { drawInOrder } from '../../../kit/testing/setting-values.ts'
import { lab } from '../lab.ts'

/** Random compaction and membership settings. */
export function membershipSwitches(random: Random, servers: number): Partial<RaftConfig> {
  return {
    ...drawInOrder(lab, random, [
      'snapshotThreshold',
      'trailingEntries',
      'snapshotChunkBytes',
      'maxBytesPerMessage',
      'configTakesEffect',
      'catchUpFirst',
    ]),
    initialVoters: random.pick([0, 0, 0, Math.max(2, servers - 2)]),
  }
}

/** A random configuration change for the current leader; null if there is no leader. */
export function membershipFault(random: Random, world: World<Raft>): Command<Raft> | null {
  const process = currentLeader(world)
  const config = process === null ? null : (serverState(world, process)?.configs.at(-1)?.config ?? null)
  if (process === null || config === null) return null
  const strangers = world.ids('server').filter((id) => !membersOf(config).includes(id))
  if (config.outgoing.length > 0 && random.chance(0.8)) return change(process, { op: 'leaveJoint' })
  const dice = random.unit()
  if (dice < 0.15 && strangers.length > 0) {
    const asker = random.pick(strangers)
    if (world.status(asker) === 'up')
      return { type: 'act', process: asker, action: { type: 'askToJoin', as: random.pick(['voter', 'learner']) } }
  }
  const several = drawnChanges(random, world, config.voters, 3)
  if (dice < 0.4) return change(process, { op: 'enterJoint', changes: several, autoLeave: random.chance(0.5) })
  return change(process, { op: 'simple', changes: several.slice(0, 1) })
}

/**
 * A leader that has committed nothing in its term is cut off with a few others and changes the configuration. Otherwise
 * repartitions the network or starts an election.
 */
export function hastyChange(random: Random, world: World<Raft>): Command<Raft>[] {
  const servers = world.ids('server')
  const hasty = servers.find((id) => isNewInTerm(world, id))
  if (hasty === undefined || random.chance(0.2)) {
    const campaigns = random.chance(0.6)
    if (campaigns) return [{ type: 'act', process: random.pick(servers), action: { type: 'campaign' } }]
    return fallApart(random, world, [])
  }
  const voters = serverState(world, hasty)?.configs.at(-1)?.config.voters ?? []
  const stranger = servers.find((id) => !voters.includes(id))
  const one: ConfigChange =
    stranger === undefined ? { type: 'remove', id: random.pick(voters) } : { type: 'addVoter', id: stranger }
  return [...fallApart(random, world, [hasty]), change(hasty, { op: 'simple', changes: [one] })]
}

/** Replaces all cuts with one two-way partition that keeps `together` on the same side. */
function fallApart(random: Random, world: World<Raft>, together: readonly ProcessId[]): Command<Raft>[] {
  const servers = world.ids('server')
  const side = servers.filter((id) => together.includes(id) || random.chance(0.4))
  const rest = servers.filter((id) => !side.includes(id))
  return [
    { type: 'mend', links: world.cuts() },
    { type: 'cut', links: linksBetween(side, rest, world) },
  ]
}

/** Random membership changes that keep at least two voters. */
function drawnChanges(random: Random, world: World<Raft>, voters: readonly ProcessId[], most: number): ConfigChange[] {
  const changes: ConfigChange[] = []
  let left = voters.length
  for (const id of world.ids('server')) {
    if (changes.length >= most || random.chance(0.5)) continue
    if (!voters.includes(id)) changes.push({ type: random.pick(['addVoter', 'addVoter', 'addLearner']), id })
    else if (left > 2) {
      changes.push({ type: random.pick(['remove', 'addLearner']), id })
      left--
    }
  }
  return changes
}

const change = (process: ProcessId, request: ConfigRequest): Command<Raft> => ({
  type: 'act',
  process,
  action: { type: 'changeConfig', ...request },
})
