import { pairs, range } from 'd3'
import { type Route, segmentsCross } from '../../../../ui/index.ts'
import type { Call, NewcomerView } from '../../view-model/view-types.ts'
import type { PartProps } from '../picture-props.ts'
import { callsOf } from '../record/spread-counts.ts'
import type { GossipLayout } from './layout.ts'
import { pathTo } from './pointed.ts'

export interface CallArrow extends Pick<Call, 'from' | 'to'> {
  id: string
  kind: Call['outcome'] | 'wasted' | 'traced' | 'unanswered'
  /** The rumour that it carries, if not the newest. */
  rival?: string | undefined
}

/** The held pushes and pulls of a round that has yet to end. */
export const heldCalls = ({ view, world }: PartProps) =>
  callsOf(
    world.flights,
    view.servers.flatMap(({ id, knows }) => (knows ? id : [])),
  )

const arrow = ({ seq, from, to, outcome }: Call): CallArrow => ({ id: `${seq}`, from, to, kind: outcome })

/** The messages that have just made a newcomer known. Its lost requests stay until it has an answer. */
const joinCalls = ({ calls, listed }: NewcomerView, { view, at: now }: PartProps): CallArrow[] =>
  calls.filter(({ at }) => listed === null || now - at < 0.8 * view.settings.newsInterval).map(arrow)

/** A message that carries both rival writes is drawn once, as the winner's. */
function recordedCalls({ view: { record } }: PartProps): CallArrow[] {
  if (record === null) return []
  const { calls, loser } = record
  const rivals = (loser?.calls ?? []).filter(({ seq }) => !calls.some((one) => one.seq === seq))
  return [...rivals.map((call) => ({ ...arrow(call), rival: loser?.id })), ...calls.map(arrow)]
}

/** Unanswered pings are drawn only while no news is spreading. */
const unansweredPings = ({ view, guide }: PartProps): CallArrow[] =>
  (guide === 'beats' || view.isRepeated ? [] : (view.retries?.open ?? [])).map((ping) => ({
    ...ping,
    id: `ping ${ping.from}`,
    kind: 'unanswered',
  }))

/** The calls of the present round, the useful ones on top, and the path of the news to the pointed server. */
export function arrowsOf(props: PartProps): CallArrow[] {
  const { view, layout, pointed, picture, inquiry } = props
  if (props.hidesArrows) return []
  if (view.newcomer !== null) return joinCalls(view.newcomer, props)
  const calls =
    picture === 'calls'
      ? heldCalls(props).map((call): CallArrow => ({ ...call, kind: call.isUseful ? 'useful' : 'wasted' }))
      : props.subject === 'news'
        ? recordedCalls(props)
        : []
  const tells = ({ kind }: CallArrow) => kind === 'useful' || kind === 'anti-entropy'
  const showsWaste = picture === 'calls' || (layout.isGroup && inquiry === null)
  // The sides of a cut have little room, so only the record counts their repeats.
  const isSpared = ({ kind }: CallArrow) => kind === 'repeated' && view.sides.length > 0
  return [
    ...(showsWaste ? unansweredPings(props) : []),
    ...calls.filter((call) => showsWaste && !tells(call) && !isSpared(call)),
    ...calls.filter(tells),
    ...pairs(pathTo(view, pointed), (from, to): CallArrow => ({ id: `${from} ${to}`, from, to, kind: 'traced' })),
  ]
}

/** The way that a call went. A lost one ends halfway, and a cut ends it at its line. */
export function wayOf({ from, to, kind }: Omit<CallArrow, 'id'>, layout: GossipLayout): Route | null {
  const route = layout.route(from, to)
  if (route === null || (kind !== 'lost' && kind !== 'cut' && kind !== 'unanswered')) return route
  const crosses = (share: number) =>
    layout.cutLines.some((line) => segmentsCross(route(share), route(share + 0.02), ...line))
  const end = (kind === 'cut' ? range(0.02, 1, 0.02).find(crosses) : undefined) ?? 0.5
  return (share) => route(share * end)
}
