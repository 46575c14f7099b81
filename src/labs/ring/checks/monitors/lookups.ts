import { monitor } from '../../../../kit/index.ts'
import { successorOf } from '../../protocol/chord/ids.ts'
import type { Ring } from '../../types.ts'
import { liveIds, nodeState } from '../../view-model/chord/observe.ts'

export const lookupsFindSuccessor = monitor<Ring, { hasChanged: boolean }>({
  name: 'Lookups find the successor',
  says: 'Until a node joins, fails or is taken for failed, every lookup ends at the first node at or after its id.',
  source: 'Stoica et al. 2003 §IV-D',
  on: ['noted', 'crashed', 'started'],
  begin: () => ({ hasChanged: false }),
  unpromised: ({ hasChanged }) =>
    hasChanged ? 'The ring has changed, and a lookup can meet an outdated successor.' : null,
  unpromisedLabel: 'lookups may err',
  watch(memory, event, world) {
    if (event.type === 'started')
      memory.hasChanged ||= nodeState(world, event.process)?.successors.length === 0 || event.at > 0
    if (event.type === 'crashed' || (event.type === 'noted' && event.note.type === 'forgot')) memory.hasChanged = true
    if (memory.hasChanged || event.type !== 'noted' || event.note.type !== 'lookedUp') return null
    const { query, successor } = event.note
    const right = successorOf(query.id, liveIds(world))
    return successor === right
      ? null
      : {
          text: `${event.process} was told that n${successor} has ${query.id}, which belongs to n${right}`,
          nodes: [event.process],
        }
  },
})
