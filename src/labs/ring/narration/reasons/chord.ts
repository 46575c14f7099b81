import {
  defineReasons,
  type Fact,
  grounds,
  type ProcessId,
  type Scene,
  type Standing,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import { idOf, nameOf, successorOf } from '../../protocol/chord/ids.ts'
import type { ChordState } from '../../protocol/chord/types.ts'
import type { Ring } from '../../types.ts'

const { has, trigger, away } = grounds

const liveIds = ({ world }: Scene<Ring, ChordState>): number[] =>
  world
    .ids('server')
    .filter((id) => world.status(id) !== 'down')
    .map(idOf)
    .toSorted((a, b) => a - b)

const successor = (node: number): Fact<Ring, ChordState> => ({
  name: `the successor n${node}`,
  holds: ({ successors }) => successors[0] === node,
  bar: ({ successors: [next] }) =>
    next === undefined ? null : { label: `successor n${next}`, hue: null, kind: 'holds' },
})

/** A node whose successor is not the next running node. */
function outdated(on: ProcessId, scene: Scene<Ring, ChordState>): Standing<Ring, ChordState> | false {
  const [next] = scene.world.status(on) === 'down' ? [] : (scene.stateOf(on)?.successors ?? [])
  const right = successorOf(idOf(on) + 1, liveIds(scene))
  if (next === undefined || next === right) return false
  return {
    on,
    question: `Why does ${who(on)} still point at n${next}?`,
    label: `should be n${right}`,
    says: `The next node is n${right}. ${who(on)} learns of a change only when it next stabilises.`,
    grounds: [
      away(nameOf(next), nameOf(right)),
      has(successor(next)),
      has({ name: 'a ring', holds: ({ successors }) => successors.length > 0 }, nameOf(right)),
    ],
  }
}

export const chordReasons = defineReasons<Ring, ChordState>({
  notes: {
    forwarded: ({ id, to }, { self, config }) => ({
      question: `Why did ${who(self)} pass the lookup of ${id} to n${to}?`,
      label: '',
      says: `${who(self)} passes the lookup to n${to}, ${config.fingers ? `its last finger before ${id}` : 'its successor'}.`,
      series: `lookup of ${id}`,
    }),
    lookedUp({ query: { id, path }, successor: found }, { self, scene }) {
      const right = successorOf(id, liveIds(scene))
      const last = nameOf(path.at(-1) ?? 0)
      return {
        question: `Why was key ${id} found at n${found}?`,
        label: `n${found}, in ${path.length - 1} ${path.length === 2 ? 'hop' : 'hops'}`,
        says: `${id} lies between ${who(last)} and its successor n${found}, so ${who(self)} is told that n${found} has it.${found === right ? '' : ` It belongs to n${right}.`}`,
        grounds: [trigger, found !== right && away(nameOf(found)), found !== right && has(successor(found), last)],
        card: [
          { name: 'path', cells: path.slice(-5).map((node) => ({ text: `n${node}` })) },
          valueRow('answer', `n${found}`, 'decides'),
        ],
        verdict: found === right ? 'fine' : 'allowed',
      }
    },
    newSuccessor: ({ node }, { self, trigger: event }) => ({
      question: `Why did ${who(self)} take n${node} as its successor?`,
      label: `successor n${node}`,
      says:
        event.type === 'delivered'
          ? `${who(event.from)} names n${node}, which lies closer. ${who(self)} takes it as its successor.`
          : `${who(self)} takes the next node on its list, n${node}.`,
    }),
    newPredecessor: ({ node }, { self }) => ({
      question: `Why did ${who(self)} take n${node} as its predecessor?`,
      label: `predecessor n${node}`,
      says: `n${node} says that ${who(self)} is its successor, and is the closest to say so.`,
    }),
    forgot: ({ node }, { self, waited }) => ({
      question: `Why did ${who(self)} drop n${node}?`,
      label: `drops n${node}`,
      says: `n${node} has not answered for ${waited}, so ${who(self)} drops it from its tables.`,
      about: [nameOf(node)],
      series: `drops ${node}`,
    }),
  },
  standing: (id, scene) => [outdated(id, scene)],
  target(subject, scene) {
    if (subject.type !== 'headline') return null
    const [on = ''] = subject.about ?? []
    const isLookup = ({ handled }: ChordState) => handled?.isDone === true && `${handled.query.id}` === subject.key
    return subject.id === 'lookup' ? { on, got: { name: 'a lookup', holds: isLookup } } : outdated(on, scene)
  },
})
