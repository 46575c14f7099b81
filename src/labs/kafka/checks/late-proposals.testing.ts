import { type Command, ms, type ProcessId, type Random, type World } from '../../../kit/index.ts'
import type { LinkSettings } from '../../../kernel/types.ts'
import type { FaultRun } from '../../../kit/testing/fault-runs.ts'
import { partitionIn } from '../protocol/cluster.ts'
import type { Note } from '../protocol/notes.ts'
import type { Kafka } from '../types.ts'
import { brokerState, metadataOf } from '../view-model/world.ts'

/* Faults that let a proposal outlive the state in which it was made, and a check of the followers that join. */

/** Followers soon leave the ISR, and a leader may commit alone. */
export const LATE_PROPOSALS = { lagMax: '30ms', minInsync: 1, partitions: 3 }

/** Some messages take longer than a session, and their copies overtake them. */
export const SLOW_LINK: Partial<LinkSettings> = {
  latency: { type: 'logNormal', median: ms(30), sigma: 1.2 },
  duplication: 0.3,
  fifo: false,
}

export function setControllerLinks({ simulation }: FaultRun<Kafka>, settings: Partial<LinkSettings>): void {
  const [controller] = simulation.ids('controller') as [ProcessId]
  for (const broker of simulation.ids('server')) {
    const link = { from: broker, to: controller }
    simulation.apply({ type: 'link', link, also: [{ from: controller, to: broker }], settings })
  }
}

/** Gets a broker fenced, keeps it from copying, or restarts it. */
export function followerFault(random: Random, world: World<Kafka>): Command<Kafka> {
  const brokers = world.ids('server')
  const down = brokers.find((id) => world.status(id) === 'down')
  if (down !== undefined) return { type: 'restart', process: down }
  const cuts = world.cuts()
  if (cuts.length > 0 && random.chance(0.5)) return { type: 'mend', links: [random.pick(cuts)] }
  const target = random.pick(brokers)
  if (random.chance(0.1)) return { type: 'crash', process: target }
  const other = random.pick([...world.ids('controller'), ...brokers.filter((id) => id !== target)])
  return { type: 'cut', links: [{ from: target, to: other }] }
}

/** A follower that joins the ISR has every committed record. The monitors notice a gap only if it is elected in time. */
export function incompleteJoiner(note: Note, world: World<Kafka>): string | null {
  if (note.type !== 'isr') return null
  const metadata = metadataOf(world)
  const partition = partitionIn(metadata, note.partition)
  const leader = brokerState(world, partition?.leader ?? '')?.replicas.get(note.partition)
  if (leader?.role !== 'leader' || leader.known?.leaderEpoch !== partition?.leaderEpoch) return null
  for (const { id, epoch } of metadata.brokers) {
    const joiner = brokerState(world, id)
    const joins = note.isr.includes(id) && leader.known?.isr.includes(id) === false
    // The controller cannot know of a restart before the broker has registered.
    if (!joins || joiner?.brokerEpoch !== epoch) continue
    const end = joiner.replicas.get(note.partition)?.log.length ?? 0
    if (end < leader.highWatermark)
      return `${id} joins the ISR of ${note.partition} with ${end} of ${leader.highWatermark} committed records`
  }
  return null
}
