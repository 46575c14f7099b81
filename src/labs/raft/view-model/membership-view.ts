import type { ProcessId, World } from '../../../kit/index.ts'
import { isQuorum, newestCluster } from '../checks/monitors/memory.ts'
import { transferRefusal } from '../protocol/leadership/transfer.ts'
import type { ClusterConfig, ConfigChange, ConfigRequest } from '../protocol/membership/conf-change.ts'
import { isBeingRemoved } from '../protocol/membership/configuration.ts'
import { changeRefusal, replaceRefusal } from '../protocol/membership/membership.ts'
import { type PlacedConfig, placedConfigs } from '../protocol/membership/placed-configs.ts'
import { decode } from '../protocol/snapshots/snapshot-value.ts'
import type { ServerState, Stable } from '../protocol/state.ts'
import type { Raft } from '../types.ts'
import type { MembershipView } from './view-types.ts'

/** Uses the same checks as the commands themselves (`membership.ts`, `transfer.ts`). */
export function membershipOf(world: World<Raft>, leader: ProcessId, state: ServerState): MembershipView {
  const { labVersion } = world
  const place = { self: leader, config: world.configOf(leader), labVersion, peers: (role: string) => world.ids(role) }
  const why = (request: ConfigRequest): string | null => changeRefusal(state, request, place)
  const one = (type: ConfigChange['type'], id: ProcessId) => why({ op: 'simple', changes: [{ type, id }] })
  const refusalsOf = (id: ProcessId) => ({
    // The menu wipes its disk first, which may hold a copy that a majority still needs.
    addVoter: one('addVoter', id) ?? (isBeingRemoved(state, id) ? 'its removal is not committed yet' : null),
    addLearner: one('addLearner', id),
    remove: one('remove', id),
    replace: replaceRefusal(state, id, place),
    transfer: transferRefusal(state, id),
  })
  return {
    config: (state.configs.at(-1) as PlacedConfig).config,
    promoting: state.promoting,
    servers: Object.fromEntries(world.ids('server').map((id) => [id, refusalsOf(id)])),
    enterJoint: why({ op: 'enterJoint', changes: [] }),
    leaveJoint: why({ op: 'leaveJoint' }),
  }
}

/**
 * The latest configuration that one of these servers uses. If none runs, their disks tell it. A removed server may
 * not know of its removal, so a later configuration counts too if a majority of its voters has it on disk.
 */
export function membersAmong(world: World<Raft>, ids: readonly ProcessId[]): ClusterConfig | undefined {
  const since = newestCluster(world)?.since ?? 0
  const used = ids.flatMap((id) => {
    const state = world.state(id) as ServerState | null
    return state?.configs.find(({ config, index }) => config === state.config && index >= since) ?? []
  })
  const onDisk = new Map(ids.flatMap((id) => (world.status(id) === 'down' ? [[id, configOnDisk(world, id)]] : [])))
  const isStored = (placed: PlacedConfig) => isQuorum(placed, (id) => onDisk.get(id)?.index === placed.index)
  const all = [...used, ...[...onDisk.values()].filter((placed) => !used[0] || isStored(placed))]
  return all.toSorted((a, b) => b.index - a.index)[0]?.config
}

/** Finding a disk's configuration reads its whole log. */
const lastConfigs = new WeakMap<Stable, PlacedConfig>()

function configOnDisk(world: World<Raft>, id: ProcessId): PlacedConfig {
  const disk = world.durable(id)
  const known = disk && lastConfigs.get(disk)
  if (known && known.index > 0) return known
  const { log = null, snapshot } = disk ?? {}
  const voters = world.ids('server').slice(0, world.config.initialVoters || undefined)
  const first = { voters, outgoing: [], learners: [], learnersNext: [], autoLeave: false }
  if (known) return { index: 0, config: first }
  const start = { index: snapshot?.index ?? 0, config: snapshot ? decode(snapshot.data).config : first }
  const last = placedConfigs(log, start).at(-1) as PlacedConfig
  if (disk) lastConfigs.set(disk, last)
  return last
}
