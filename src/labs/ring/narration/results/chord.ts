import {
  amountOf,
  type Played,
  type ProcessId,
  resultsOf,
  type RunResult,
  subjects,
  type SuggestionContext,
  timeOf,
  toMs,
  type World,
} from '../../../../kit/index.ts'
import { nameOf } from '../../protocol/chord/ids.ts'
import type { Query } from '../../protocol/chord/types.ts'
import type { Ring } from '../../types.ts'
import { nodeState } from '../../view-model/chord/observe.ts'
import type { ChordView } from '../../view-model/chord/view-types.ts'
import { lookupIn } from '../chord-story.ts'
import { chordFacts } from '../situation/chord-facts.ts'

const topic = 'what the lookups find'

export function lookups({ actions, lines, world }: Played<Ring>): RunResult[] {
  const answered = new Set<number>()
  const counts = new Map<number, number>()
  const results = actions.flatMap(({ at, command }): RunResult[] => {
    if (command.type !== 'act' || command.action.type !== 'lookup') return []
    const asker = command.process
    const key = command.action.id
    const count = (counts.get(at) ?? 0) + 1
    counts.set(at, count)
    const id = `lookup at ${toMs(at)} ms${count > 1 ? ` (${count})` : ''}`
    const name = `${asker}’s lookup of key ${key}`
    const end = lines.find(
      (one) => one.at >= at && one.about[0] === asker && lookupIn(one)?.key === key && !answered.has(one.seq),
    )
    const lookup = end && lookupIn(end)
    if (!lookup) {
      // A long run keeps only its first and its latest event lines.
      if (!lines.some((one) => one.at === at)) return []
      const subject = subjects.headline('lookup', { about: [asker], key: `${key}` })
      const open = resultsOf({ id, topic, weight: 60, subject, at: undefined })
      return isOpen(world, asker, key)
        ? [open.setback('open', `${name} is still under way`)]
        : [open.allowed('unknown', `${name} gets no answer`, { kind: 'failed' })]
    }
    answered.add(end.seq)
    const ended = { topic, at: end.at, subject: subjects.event(end) }
    if (lookup.found !== lookup.owner) {
      const says = `${name} returns ${lookup.found}, but the key belongs to ${lookup.owner}`
      const generally = 'a lookup returns the wrong node'
      return [{ id, ...ended, state: 'wrong', kind: 'wrong', grade: 'allowed', weight: 100, says, generally }]
    }
    const hops = { title: 'Hops of the lookup', value: lookup.hops, unit: 'hops', margin: 1 }
    return [
      { id, state: 'found', weight: 40, ...ended, ...amountOf(`${asker} finds key ${key} after`, hops) },
      { id: `wait of ${id}`, weight: 20, ...ended, ...timeOf(`${name} takes`, 'Time of the lookup', end.at - at) },
    ]
  })
  return [...new Map(results.map((one) => [one.id, one])).values()]
}

/** Whether a message carries the lookup, or a node will pass it on again after a timeout. */
function isOpen(world: World<Ring>, asker: ProcessId, key: number): boolean {
  const isIt = (query: Query | null) =>
    query?.purpose === 'lookup' && query.id === key && nameOf(query.path[0] ?? -1) === asker
  return (
    world.flights().some(({ message }) => 'query' in message && isIt(message.query)) ||
    world.ids('server').some((id) => nodeState(world, id)?.calls.some(({ query }) => isIt(query)))
  )
}

/** Whether the nodes form one ring with the right pointers. Stabilisation repairs them, unless it is off or meets a cut. */
export function pointers(view: ChordView, context: SuggestionContext): RunResult | null {
  if (view.nodes.every(({ status }) => status === 'down')) return null
  const { rings, outdated, isAutomatic, sides } = chordFacts(view, context)
  const [first, second] = outdated
  const result = resultsOf({
    id: 'pointers',
    topic: 'whether the pointers are right',
    subject: first === undefined ? null : subjects.headline('pointers', { about: outdated }),
    weight: 5,
  })
  if (first === undefined) return result.fine('right', 'all running nodes form one ring, with the right pointers')
  const harm = isAutomatic && sides < 2 ? result.setback : result.stuck
  if (rings > 1) {
    const says = `the nodes form ${rings} separate rings`
    return harm('split', says, { weight: 55, generally: 'the nodes form separate rings' })
  }
  return harm('outdated', `${outdated.length} ${second ? 'nodes have' : 'node has'} outdated pointers`, {
    weight: 30,
    generally: 'some nodes have outdated pointers',
    amount: { title: 'Nodes with outdated pointers', value: outdated.length, unit: 'nodes', margin: 1 },
  })
}
