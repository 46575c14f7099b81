import {
  acts,
  crashOf,
  obstacle,
  plural,
  repairs,
  sidesOf,
  type Situate,
  type Situation,
  type SuggestionContext,
} from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { nameOf, successorOf } from '../../protocol/chord/ids.ts'
import { hasRightFingers, knowsNeighbours } from '../../view-model/chord/observe.ts'
import type { ChordView } from '../../view-model/chord/view-types.ts'
import type { Facts } from '../../view-model/facts.ts'
import { lookupPhases, pointerPhases } from './chord-phases.ts'
import { list, verb } from './words.ts'

const LOOKUP = { control: 'lookup', label: 'Look the key up' }

export const situateChord: Situate<ChordView> = (view, context) => {
  const { nodes, lookup, hasFingers } = view
  const { world, last } = context
  if (nodes.every(({ status }) => status !== 'up'))
    return { state: 'stuck', text: 'No node is running.', why: 'Nobody is left to ask.', suggestions: repairs(world) }
  const asked = aboutLookup(view, context)
  const told: Situation = asked ??
    aboutPointers(view, context) ?? {
      state: 'calm',
      text: hasFingers
        ? 'A node passes a lookup to its last finger before the key.'
        : 'Without fingers, a lookup walks from successor to successor.',
      why: 'Click a key to look it up, or a node to see its table.',
      suggestions: [],
    }
  const hop = nodes.find(({ id, status }) => id === lookup?.query.path[1] && status === 'up')
  return {
    ...told,
    phases:
      asked && lookup
        ? lookupPhases(lookup, context, asked.state === 'calm' && !lookup.isDone)
        : told.state === 'stuck'
          ? undefined
          : pointerPhases(view, context),
    suggestions: [
      ...told.suggestions,
      last?.type !== 'act' && LOOKUP,
      hop && crashOf(hop.name, `Crash ${hop.name}, the first hop`),
      { control: 'add-node' },
      { control: 'fingers', label: hasFingers ? 'Do without fingers' : 'Use the fingers' },
    ],
  }
}

function aboutLookup(
  { nodes, lookup, isAutomatic }: ChordView,
  { world, last, actedAt }: SuggestionContext,
): Situation | null {
  if (lookup === null || last?.type !== 'act' || (last.action as { type: string }).type !== 'lookup') return null
  const { query, next, successor, isDone } = lookup
  const [asker, holder] = [nameOf(query.path[0] ?? 0), nameOf(query.path.at(-1) ?? 0)]
  if (isDone) {
    const live = nodes.flatMap(({ id, status }) => (status === 'down' ? [] : id))
    const right = successorOf(query.id, live)
    const isRight = successor === right
    const isDead = successor !== null && !live.includes(successor)
    return {
      state: 'calm',
      tone: isRight ? 'good' : 'allowed',
      text: isRight
        ? `${asker} found key ${query.id} at n${right}, after ${plural(query.path.length - 1, 'hop')}.`
        : `${asker} ${asker === holder ? 'believes' : 'was told'} that n${successor} has key ${query.id}, but ${isDead ? `n${successor} is down. The key` : 'it'} belongs to n${right}.`,
      why: isRight
        ? `The lookup went through ${query.path.map(nameOf).join(', ')}.`
        : `${holder} took n${successor} for its successor, and named it without asking it.\n${repairText(world.config as RingConfig)}`,
      suggestions: [!isRight && !isAutomatic && { control: 'stabilize', label: 'Let all nodes stabilise' }],
    }
  }
  const text = `${asker} looks for key ${query.id}. Each hop brings the lookup closer.`
  const to = next === null ? asker : nameOf(next)
  const timers = world.processes.find(({ id, status }) => id === holder && status === 'up')?.timers ?? []
  const [blocked, call] = [obstacle(world, holder, to), timers.findLast(({ timer }) => timer.startsWith('call '))]
  if (blocked !== null && call !== undefined && next !== null)
    return {
      state: 'waiting',
      text: `${holder} has passed the lookup of ${query.id} on, but ${blocked}.`,
      why: `After a timeout, ${holder} drops ${to} from its tables and takes another way.`,
      waitsUntil: call.dueAt,
      suggestions: [],
    }
  const isMoving = world.flights.some(({ facts, sentAt }) => sentAt >= actedAt && lookupOf(facts) === query.id)
  if (!isMoving)
    return {
      state: 'calm',
      tone: 'allowed',
      text: `${asker} has no answer to its lookup of ${query.id}.`,
      why: 'A lookup or an answer that is lost is not sent again.',
      suggestions: [LOOKUP],
    }
  return { state: 'busy', text, suggestions: [] }
}

const repairText = ({ successors }: RingConfig): string =>
  `A node keeps a list of ${plural(successors, 'successor')}. When one does not answer, it takes the next, and then its nearest finger. Only stabilisation checks a successor, and refills the list.`

function aboutPointers({ nodes, isAutomatic }: ChordView, { world }: SuggestionContext): Situation | null {
  const sides = sidesOf(world).length
  const still = nodes.find(({ status }) => status !== 'up' && status !== 'down')
  if (world.cuts.length > 0 || still !== undefined)
    return {
      state: 'stuck',
      text: still
        ? `${still.name} is ${still.status}, so the others take it for dead when they ask it.`
        : `${sides > 1 ? `The network is cut into ${sides} sides` : 'Some links are cut'}, so a lookup may name the wrong node.`,
      why: 'A node drops a peer that does not answer. It cannot tell a crash from a cut.',
      suggestions: [...repairs(world, still ? [still.name] : []), LOOKUP],
    }
  const confused = nodes.filter((node) => !knowsNeighbours(node))
  const wrong = (confused.length > 0 ? confused : nodes.filter((node) => !hasRightFingers(node))).map(
    ({ name }) => name,
  )
  if (wrong.length === 0) return null
  const unannounced = nodes.find(
    ({ id, status, fingers: [next] }) =>
      status === 'up' && next?.to !== null && nodes.find((one) => one.id === next?.to)?.predecessor.to !== id,
  )
  const what = confused.length > 0 ? 'an outdated neighbour' : 'outdated fingers'
  return {
    state: isAutomatic ? 'busy' : 'stuck',
    isRoutine: isAutomatic,
    text: isAutomatic
      ? 'Some pointers are outdated. Stabilisation will repair that.'
      : `${list(wrong)} ${verb(wrong, 'has', 'have')} ${what}. Stabilisation is off.`,
    about: wrong,
    why: 'To stabilise, a node asks its successor who comes before it, and refreshes one finger. An outdated finger only costs time, as long as the successors are right.',
    suggestions: isAutomatic
      ? []
      : [
          { control: 'stabilize', label: 'Let all nodes stabilise' },
          unannounced && {
            label: `Let ${unannounced.name} stabilise`,
            ...acts(unannounced.name, { type: 'stabilize' }),
          },
        ],
  }
}

const lookupOf = (facts: Facts | undefined) => facts?.lookup
