import {
  type ChoiceControl,
  deciding,
  hasSites,
  newServer,
  newServersSide,
  type ProcessId,
  type WorldView,
  who,
} from '../../../kit/index.ts'
import type { RaftConfig } from '../protocol/config.ts'
import { membersOf } from '../protocol/membership/config-entry.ts'
import { act, addAgain, whyNot } from './membership-actions.ts'
import { hasMajority, reachedBy } from './reach.ts'
import { moveTo, regularsOf } from './requests.ts'
import type { RaftView, ServerView } from './view-types.ts'

type Change = Pick<ChoiceControl['options'][number], 'commands' | 'disabled' | 'title'>

const MOST_SERVERS = 9

/** The members, and the servers that are asking to join. */
export function clusterOf(view: RaftView): ProcessId[] {
  const members = view.members && membersOf(view.members)
  return view.servers.flatMap(({ id, isJoining }) => (isJoining || (members?.includes(id) ?? true) ? id : []))
}

/** One server joins or leaves at a time (thesis §4.1), so the options are this size and its two neighbours. */
export function sizeControl(view: RaftView, world: WorldView): ChoiceControl {
  const { length } = clusterOf(view)
  const option = (size: number, change: Change) => ({ value: `${size}`, label: `${size} servers`, ...change })
  return {
    ...deciding('stepper', 'servers', 'Servers'),
    value: `${length}`,
    options: [
      ...(length > 1 ? [option(length - 1, removeServer(view, world))] : []),
      option(length, { disabled: 'the cluster has this size' }),
      ...(length < MOST_SERVERS ? [option(length + 1, addServer(view, world))] : []),
    ],
  }
}

/** A new server starts with its client, and asks to join. One that stands outside the cluster goes first. */
function addServer(view: RaftView, world: WorldView): Change {
  const cluster = clusterOf(view)
  const spare = view.servers.find(({ id }) => !cluster.includes(id) && !view.recovery.former.includes(id))
  if (spare !== undefined) return takeIn(spare, view)
  if (view.recovery.former[0] && view.servers.length >= MOST_SERVERS)
    return { disabled: 'add a removed server from its menu' }
  const number = Math.max(0, ...view.servers.map(({ id }) => Number(id.slice(1)) || 0)) + 1
  const id = `n${number}`
  const client = { id: `c${number}`, role: 'client', beside: id } as const
  const joins = [newServer(world, id), ...(hasSites(world) ? [] : [client])].map(
    (process) => ({ type: 'join', process, ...newServersSide(world) }) as const,
  )
  return { title: `Add a server, ${who(id)}`, commands: [...joins, act(id, { type: 'askToJoin', as: 'voter' })] }
}

/** The leader is asked directly: a removed server may still count itself a voter, and campaign while it looks for one. */
function takeIn({ id }: ServerView, view: RaftView): Change {
  if (runningLeader(view) === undefined) return { disabled: `only a running leader can take ${who(id)} in` }
  const { disabled, command, also = [] } = addAgain(view, id)
  return { title: `Add a server, ${who(id)}`, disabled, commands: [command, ...also] }
}

/**
 * The leader removes a follower that it cannot reach, or else the last one. That server is switched off, because it
 * would disturb the others with elections (thesis §4.2.3).
 */
function removeServer(view: RaftView, world: WorldView): Change {
  const { servers, membership } = view
  const leader = runningLeader(view)
  if (leader === undefined) return { disabled: 'only a running leader can remove a server' }
  const cluster = clusterOf(view)
  const reached = reachedBy(leader.id, servers, world)
  const followers = servers.filter(({ id }) => id !== leader.id && cluster.includes(id))
  const leaving = followers.findLast(({ id }) => !reached.includes(id)) ?? followers.at(-1) ?? leader
  const { id, status } = leaving
  const rest = servers.filter((one) => one !== leaving)
  const isNeeded = (world.config as RaftConfig).configTakesEffect === 'apply' && !hasMajority(leader, rest, world)
  const neighbour = cluster.findLast((one) => one !== id) ?? leader.id
  return {
    title: `Remove ${who(id)}, and switch it off`,
    disabled: isNeeded
      ? `without ${who(id)}, no majority can commit the change`
      : whyNot(view, membership?.servers[id]?.remove),
    commands: [
      ...regularsOf(world).flatMap((client) => (client.asks === id ? moveTo(client, neighbour) : [])),
      ...(status === 'down' ? [] : [{ type: 'crash', process: id } as const]),
      act(leader.id, { type: 'changeConfig', op: 'simple', changes: [{ type: 'remove', id }] }),
    ],
  }
}

const runningLeader = ({ servers, leader }: RaftView) =>
  servers.find(({ id, status }) => id === leader && status === 'up')
