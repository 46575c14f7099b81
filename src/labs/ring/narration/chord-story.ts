import { type Event, linesByType, plural, say, type Sentence, type World } from '../../../kit/index.ts'
import { nameOf, successorOf } from '../protocol/chord/ids.ts'
import type { Ring } from '../types.ts'
import { liveIds } from '../view-model/chord/observe.ts'

export function chordStory(event: Event<Ring>, world: World<Ring>): Sentence | null {
  if (event.type !== 'noted') return null
  const { process: id, note } = event
  const told = tell(id, note, world)
  if (told === null) return null
  const sentence = { ...told, details: { type: note.type } }
  if (note.type === 'lookedUp') {
    const { id: key, path } = note.query
    const owner = nameOf(successorOf(key, liveIds(world)))
    const details: Lookup = { type: note.type, key, hops: path.length - 1, found: nameOf(note.successor), owner }
    return { ...told, details }
  }
  if (note.type === 'forwarded') return { ...sentence, brief: `${id} asked n${note.to}` }
  if (note.type === 'forgot') return { ...sentence, brief: `${id} dropped n${note.node}`, isTurn: true }
  return note.type === 'newSuccessor'
    ? { ...sentence, brief: `${id} now points at n${note.node}`, isTurn: true }
    : sentence
}

interface Lookup {
  type: 'lookedUp'
  key: number
  hops: number
  /** The node that the answer names, and the one that has the key. */
  found: string
  owner: string
}

export const lookupIn = ({ details }: Sentence) => (details?.type === 'lookedUp' ? (details as Lookup) : null)

const tell = linesByType<Ring>({
  forwarded: (id, note, world) =>
    say(
      `${id} passes the lookup of ${note.id} to n${note.to}, ${world.config.fingers ? `its last finger before ${note.id}` : 'its successor'}`,
      [id, nameOf(note.to)],
    ),
  lookedUp: (id, note, world) => {
    const { query, successor } = note
    const right = successorOf(query.id, liveIds(world))
    return successor === right
      ? say(
          `${id} finds key ${query.id} at n${right}, after ${plural(query.path.length - 1, 'hop')}`,
          [id, nameOf(right)],
          'good',
        )
      : say(
          `${id} is told that n${successor} has key ${query.id}, but it belongs to n${right}: n${query.path.at(-1)} had an outdated successor`,
          [id],
          'bad',
        )
  },
  newSuccessor: (id, { node }) =>
    nameOf(node) === id
      ? `${id} reaches no other node, and forms a ring of its own`
      : `${id} takes n${node} as its successor`,
  newPredecessor: (id, { node }) => `${id} takes n${node} as its predecessor`,
  newFinger: (id, { start, node }) => `${id} points its finger for ${start} at n${node}`,
  forgot: (id, { node }) => `${id} gets no answer from n${node}, and drops it from its tables`,
  default: null,
})
