import {
  act,
  byPattern,
  joinVerb,
  noServerRuns,
  type Predicate,
  serverVerb,
  type Verb,
  withServer,
} from '../../../kit/index.ts'
import { chordSize, idOf, isNodeName } from '../protocol/chord/ids.ts'
import { givenRing } from '../protocol/store/positions.ts'
import type { Ring } from '../types.ts'
import { hasRightFingers, knowsNeighbours, latestLookup, nodeState, viewNodes } from '../view-model/chord/observe.ts'

const join = joinVerb<Ring>('A node joins. Its name gives its id.')

export const verbs: readonly Verb<Ring>[] = [
  {
    name: 'lookup',
    says: 'Chord: the node `via`, or else the first, looks for the successor of an id, or of a key that `setup.start` names.',
    example: { lookup: '54', via: 'n1' },
    options: ['via'],
    read(key, { via }, world) {
      const named = givenRing(world.config)?.keys.find(([name]) => name === key)?.[1]
      const id = named ?? (/^0x[\da-f]+$/i.test(key) ? Number(key) : key)
      return isNodeName(`n${id}`, world.config)
        ? withServer(via ?? world.ids('server')[0] ?? '', world, (process) =>
            act(process, { type: 'lookup', id: Number(id) }),
          )
        : { error: `expected an id from 0 to ${chordSize(world.config) - 1} or a given key, found “${key}”` }
    },
  },
  serverVerb('stabilize', 'n1', 'Chord: a node checks its successor and predecessor now.'),
  serverVerb('fixFingers', 'n1', 'Chord: a node refreshes all its fingers now.'),
  {
    ...join,
    read: (name, options, world) =>
      isNodeName(name, world.config)
        ? join.read(name, options, world)
        : { error: `expected a name from n0 to n${chordSize(world.config) - 1}, found “${name}”` },
  },
]

export const predicates: readonly Predicate<Ring>[] = byPattern({
  'the successor of SERVER is SERVER': {
    says: 'Chord: by the first node’s own pointer.',
    holds: (world, [id, other]) => nodeState(world, id)?.successors[0] === idOf(other),
  },
  'the predecessor of SERVER is SERVER': {
    says: 'Chord: by the first node’s own pointer.',
    holds: (world, [id, other]) => nodeState(world, id)?.predecessor === idOf(other),
  },
  'finger NUMBER of SERVER is SERVER': {
    says: 'Chord: finger 1 aims at the node’s id + 1, finger 2 at + 2, finger 3 at + 4, and so on.',
    holds: (world, [i, id, other]) => nodeState(world, id)?.fingers[Number(i) - 1] === idOf(other),
  },
  'SERVER has an outdated finger': {
    says: 'Chord: one of its fingers is not the first running node at or after the id that it aims at.',
    holds: (world, [id]) => viewNodes(world).some((node) => node.name === id && !hasRightFingers(node)),
  },
  'SERVER waits for its successor': {
    says: 'Chord: it has sent its successor a question, and has no answer yet.',
    holds(world, [id]) {
      const self = nodeState(world, id)
      return self?.calls.some(({ to }) => to === self.successors[0]) ?? false
    },
  },
  'all nodes know their neighbours': {
    says: 'Chord: every running node has the right successor and predecessor.',
    vacuous: noServerRuns,
    holds: (world) => viewNodes(world).every(knowsNeighbours),
  },
  'all fingers are right': {
    says: 'Chord: no running node has an outdated finger.',
    vacuous: noServerRuns,
    holds: (world) => viewNodes(world).every(hasRightFingers),
  },
  'the lookup has reached SERVER': {
    says: 'Chord: this node has handled the latest lookup.',
    holds: (world, [id]) => latestLookup(world)?.query.path.includes(idOf(id)) ?? false,
  },
  'the lookup of NUMBER found SERVER': {
    says: 'Chord: the latest lookup was for this id, and has ended with this answer.',
    holds(world, [key, id]) {
      const lookup = latestLookup(world)
      return lookup?.isDone === true && lookup.query.id === Number(key) && lookup.successor === idOf(id)
    },
  },
  'the lookup took NUMBER hops': {
    says: 'Chord: the latest lookup has ended, and was passed on exactly this often.',
    holds(world, [hops]) {
      const lookup = latestLookup(world)
      return lookup?.isDone === true && lookup.query.path.length - 1 === Number(hops)
    },
  },
})
