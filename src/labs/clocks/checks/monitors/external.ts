import { formatDuration, type Micros, monitor, type OperationId, who } from '../../../../kit/index.ts'
import type { Version } from '../../protocol/conflicts.ts'
import type { Clocks } from '../../types.ts'

interface Memory {
  /** The decision with the highest stamp that a client has been told of. */
  last: Version | null
  /** The value of `last` when each open operation began. */
  open: Map<OperationId, Version | null>
}

const wall = (version: Version | null): Micros => version?.stamps.wall ?? Number.NEGATIVE_INFINITY

export const externalConsistency = monitor<Clocks, Memory>({
  name: 'External Consistency',
  says: 'With commit wait, a decision that was answered before another was asked for has the lower stamp.',
  source: 'Corbett et al. 2012 §4.1.2',
  on: ['invoked', 'completed'],
  begin: () => ({ last: null, open: new Map() }),
  watch(memory, event, { config }) {
    if (event.type === 'invoked' && event.what.type === 'decide' && config.commitWait)
      memory.open.set(event.operation, memory.last)
    if (event.type !== 'completed') return null
    const before = memory.open.get(event.operation) ?? null
    if (!memory.open.delete(event.operation) || event.outcome.type !== 'decided') return null
    const { version } = event.outcome
    // The promise covers only decisions that were requested and answered with commit wait on.
    if (!config.commitWait) return null
    if (wall(version) > wall(memory.last)) memory.last = version
    if (before === null || wall(before) < wall(version)) return null
    const by = formatDuration(wall(before) - wall(version))
    const text = `${who(version.writer)} stamps ${version.value} ${by} earlier than ${who(before.writer)} stamped ${before.value}, which had been answered before`
    return { text, nodes: [before.writer, version.writer] }
  },
})
