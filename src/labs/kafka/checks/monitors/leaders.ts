import { monitor, type ProcessId, who } from '../../../../kit/index.ts'
import type { Kafka } from '../../types.ts'
import { metadataOf } from '../../view-model/world.ts'

/** Remembers the fenced brokers. */
export const liveLeader = monitor<Kafka, Set<ProcessId>>({
  name: 'A Leader Who Lives',
  says: 'The controller never elects a fenced broker.',
  source: 'KAFKA-19522',
  on: ['noted', 'started'],
  begin: () => new Set(),
  watch(fenced, event, world) {
    // A crash of the controller takes back the decisions that it had not synced.
    if (event.type === 'started' && world.ids('controller').includes(event.process)) {
      fenced.clear()
      for (const broker of metadataOf(world).brokers) if (broker.fenced) fenced.add(broker.id)
    }
    if (event.type !== 'noted') return null
    const { note } = event
    if (note.type === 'fenced' || note.type === 'registered') fenced.add(note.broker)
    else if (note.type === 'unfenced') fenced.delete(note.broker)
    else if (note.type === 'elected' && note.leader !== null && fenced.has(note.leader)) {
      return {
        text: `${who(note.leader)} is elected for ${who(note.partition)}, and it is fenced`,
        nodes: [note.leader],
      }
    }
    return null
  },
})
