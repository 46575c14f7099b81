import type { ProcessId, World } from '../../../kit/index.ts'
import { OFFSETS, partitionIn } from '../protocol/cluster.ts'
import { GROUP } from '../protocol/groups/group-log.ts'
import type { Membership } from '../protocol/consumer/state.ts'
import type { GroupState } from '../protocol/groups/state.ts'
import { coordinatorIn, groupIn, metadataOf, replicaOf } from './world.ts'
import type { Kafka } from '../types.ts'
import type { ConsumerView, GroupView, KafkaView, Processed } from './view-types.ts'

/** Adds the consumer group to a view. */
export function withGroup(world: World<Kafka>, view: KafkaView, processed: Processed): KafkaView {
  if (world.config.group === 'none') return view
  const group = groupIn(world)
  return {
    ...view,
    consumers: view.consumers.map((one) => asMember(world, one, group)),
    groups: [{ ...viewGroup(world, group), processed }],
  }
}

function asMember(world: World<Kafka>, view: ConsumerView, group: GroupState | null): ConsumerView {
  const state = world.state(view.id)
  const member = state?.kind === 'consumer' ? state.member : null
  const savedOf = (id: string): number | null => group?.saved.find(({ partition }) => partition === id)?.offset ?? null
  return {
    ...view,
    group: GROUP,
    state: member === null ? 'outside' : stateOf(member),
    generation: member?.generation ?? null,
    readings: view.readings.map((reading) => ({ ...reading, saved: savedOf(reading.partition) })),
  }
}

function stateOf({ state, assigned }: Membership): ConsumerView['state'] {
  if (state === 'reading' && assigned !== null) return 'revoking'
  return state === 'syncing' ? 'joining' : state
}

function viewGroup(world: World<Kafka>, group: GroupState | null): Omit<GroupView, 'processed'> {
  const coordinator = coordinatorIn(world)
  const protocol = world.config.group === 'consumer' ? 'consumer' : 'classic'
  const members = (group?.members ?? []).map(({ id, owns, target }) => {
    return { id, owns, target: protocol === 'consumer' ? target : owns }
  })
  const isMoving = members.some(({ owns, target }) => owns.toSorted().join() !== target.toSorted().join())
  return {
    id: GROUP,
    protocol,
    saves: world.config.saves,
    coordinator,
    generation: group?.generation ?? 0,
    state: group === null ? 'empty' : group.phase === 'stable' && isMoving ? 'reconciling' : group.phase,
    members,
    moves:
      coordinator === null || group?.phase !== 'stable' ? [] : movesOf(world, coordinator, group.generation, members),
    saved: group?.saved ?? savedInLog(world, coordinator),
  }
}

/** Saved positions share the log with assignments, so only this many records are searched. */
const RECENT_RECORDS = 120

/** While no coordinator runs, the committed offsets are only in its log. */
function savedInLog(world: World<Kafka>, coordinator: ProcessId | null): GroupView['saved'] {
  const metadata = metadataOf(world)
  const log = replicaOf(world, coordinator ?? partitionIn(metadata, OFFSETS)?.lastLeader ?? '', OFFSETS)?.log
  const records = log?.slice(Math.max(0, log.length - RECENT_RECORDS)) ?? []
  return metadata.partitions.flatMap(({ id: partition }) => {
    const record = records.findLast(({ key }) => key === `${GROUP} ${partition}`)
    return record ? { partition, offset: Number.parseInt(record.value) } : []
  })
}

/** Compares the target assignment with the last one of an earlier generation in the coordinator's log. */
function movesOf(world: World<Kafka>, coordinator: ProcessId, generation: number, members: GroupView['members']) {
  const log = replicaOf(world, coordinator, OFFSETS)?.log
  const record = log
    ?.slice(Math.max(0, log.length - RECENT_RECORDS))
    .findLast(({ key, value }) => key === GROUP && Number.parseInt(value) < generation)
  const shares = (record?.value.split(' ').slice(1) ?? []).map((share) => share.split(/[=+]/))
  return members.flatMap(({ id: to, target }) =>
    target.flatMap((partition) => {
      const from = shares.find((share) => share.includes(partition))?.[0]
      return from === undefined || from === to ? [] : [{ partition, from, to }]
    }),
  )
}
