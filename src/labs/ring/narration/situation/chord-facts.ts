import { casesOver, idsOf, obstacle, sample, sidesOf, type SuggestionContext } from '../../../../kit/index.ts'
import { nameOf, successorOf } from '../../protocol/chord/ids.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { hasRightFingers, knowsNeighbours, ownerOf } from '../../view-model/chord/observe.ts'
import type { ChordView, NodeView } from '../../view-model/chord/view-types.ts'
import type { Facts } from '../../view-model/facts.ts'

/** All that Chord's headlines may depend on. */
type ChordFacts = ReturnType<typeof chordFacts>

export const headlineCase: ReturnType<typeof casesOver<ChordFacts>> = casesOver()

export function chordFacts(view: ChordView, context: SuggestionContext) {
  const { nodes, hasFingers, isAutomatic } = view
  const { world } = context
  const { peerTimeout } = world.config as RingConfig
  const confused = nodes.filter((node) => !knowsNeighbours(node))
  return {
    nodes,
    hasFingers,
    isAutomatic,
    /** Some node runs, and none is taken for dead because it is paused or its reply comes too late. */
    isResponsive:
      nodes.some(({ status }) => status === 'up') &&
      nodes.every(({ status }) => status !== 'paused') &&
      peerTimeout > 2 * sample(world.network.latency, 0.99),
    /** 0 without a cut, and 1 if the cut links leave the network in one piece. */
    sides: world.cuts.length > 0 ? Math.max(1, sidesOf(world).length) : 0,
    rings: ringsOf(nodes),
    outdated: (confused.length > 0 ? confused : nodes.filter((node) => !hasRightFingers(node))).map(({ name }) => name),
    lookup: lookupFacts(view, context),
  }
}

/** Null unless the user's last action was a lookup. */
function lookupFacts(view: ChordView, { world, last, actedAt }: SuggestionContext) {
  if (view.lookup === null || last?.type !== 'act' || (last.action as { type: string }).type !== 'lookup') return null
  const { query, next, successor, isDone } = view.lookup
  const path = query.path.map(nameOf)
  const [asker = '', holder = ''] = [path[0], path.at(-1)]
  const carried: Facts[] = world.flights.flatMap(({ facts, sentAt }) => (sentAt >= actedAt && facts ? facts : []))
  const isInFlight = carried.some(({ lookup }) => lookup === query.id)
  const to = nameOf(next ?? 0)
  const until = view.lookupTimeoutAt
  const blocked = until === null ? null : obstacle(world, holder, to)
  return {
    key: query.id,
    path,
    asker,
    holder,
    owner: nameOf(ownerOf(view, query.id)),
    /** The owner if no node were down. */
    usualOwner: nameOf(successorOf(query.id, idsOf(view.nodes))),
    answer: view.nodes.find(({ id }) => isDone && id === successor)?.name,
    /** The hop that the holder waits for, if it is blocked or its message is gone. */
    silent: until !== null && (blocked !== null || !isInFlight) ? { id: to, obstacle: blocked, until } : null,
    isInFlight,
  }
}

/** The number of cycles that the successor pointers form. */
function ringsOf(nodes: readonly NodeView[]): number {
  const next = new Map(nodes.map(({ id, fingers }) => [id, fingers[0]?.to]))
  const walkOf = new Map<number, number>()
  return nodes.filter((start) => {
    let id: number | null | undefined = start.id
    if (walkOf.has(id)) return false
    for (; typeof id === 'number' && !walkOf.has(id); id = next.get(id)) walkOf.set(id, start.id)
    return typeof id === 'number' && walkOf.get(id) === start.id
  }).length
}
