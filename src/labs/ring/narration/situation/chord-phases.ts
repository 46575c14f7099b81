import {
  actionPhase,
  failedPhase,
  type Phase,
  phase,
  phasesInOrder,
  plural,
  type SuggestionContext,
} from '../../../../kit/index.ts'
import { nameOf } from '../../protocol/chord/ids.ts'
import { hasRightFingers, knowsNeighbours } from '../../view-model/chord/observe.ts'
import type { ChordView } from '../../view-model/chord/view-types.ts'
import { linesOf } from '../facts.ts'

/** Each hop of a lookup, with those that got no answer, and then the reply. */
export function lookupPhases(
  { query, next, successor, isDone }: NonNullable<ChordView['lookup']>,
  { events, actedAt }: SuggestionContext,
  isLost: boolean,
): Phase[] {
  const since = events.filter(({ at }) => at >= actedAt)
  const path = query.path.map(nameOf)
  const way = next === null ? path : [...path, nameOf(next)]
  const sentBy = (id: string) => linesOf(since, 'forwarded').filter(({ about }) => about[0] === id)
  const hops = path.flatMap((from, i) => {
    const to = way[i + 1]
    const silent = new Set(sentBy(from).flatMap(({ about }) => (about[1] === to ? [] : about.slice(1))))
    const hasArrived = i + 1 < path.length
    return [
      ...Array.from(silent, (id) => failedPhase(`${from} ${id}`, `${id} is silent`)),
      to !== undefined &&
        (hasArrived || !isLost) &&
        phase(`${from} ${to}`, `${from} asks ${to}`, hasArrived && (sentBy(to)[0] ?? true)),
    ]
  })
  return phasesInOrder([
    ...hops,
    successor === null
      ? !isLost && phase('owner', 'a node names the owner')
      : phase('owner', `${path.at(-1)} names n${successor}`, true),
    isLost
      ? failedPhase('answer', 'no answer')
      : phase('answer', `answer to ${path[0]}`, isDone && (linesOf(since, 'lookedUp').at(-1) ?? true)),
  ])
}

/** Stabilisation repairs the neighbours, and then the fingers. */
export function pointerPhases({ nodes }: ChordView, context: SuggestionContext): Phase[] {
  const action = actionPhase(context)
  const repair = (id: string, isRight: typeof knowsNeighbours) => {
    const left = nodes.filter((node) => !isRight(node)).length
    return phase(id, left === 0 ? `all ${id} are right` : `${plural(left, 'node')} with old ${id}`, left === 0)
  }
  return action
    ? phasesInOrder([action, repair('neighbours', knowsNeighbours), repair('fingers', hasRightFingers)])
    : []
}
