import { range } from 'd3'
import { memo } from 'react'
import { add, Arrow, Cross, distance, pathOf, pathThrough, type Route, Stroke, unit } from '../../../../ui/index.ts'
import type { PartProps } from '../picture-props.ts'
import { colourOf, NEWS_COLOURS, newestColour } from '../colours.ts'
import { arrowsOf, type CallArrow, wayOf } from './call-arrows.ts'
import type { GossipLayout } from './layout.ts'

/** An arrow for each call of the present round. Its shape tells how the call ended. */
export function Calls(props: PartProps) {
  const { view, layout } = props
  const color = `var(${view.newcomer ? NEWS_COLOURS.alive : newestColour(view)})`
  return (
    <g className="gossip-calls" style={{ color }} aria-hidden="true">
      {arrowsOf(props).map(({ id, from, to, kind, rival }) => (
        <g key={id} style={{ color: rival && `var(${colourOf(view, rival)})` }}>
          <OneCall {...{ from, to, kind, layout }} />
        </g>
      ))}
    </g>
  )
}

const OneCall = memo(function OneCall({ layout, ...call }: Omit<CallArrow, 'id'> & { layout: GossipLayout }) {
  const route = wayOf(call, layout)
  return (
    route && <CallShape route={route} kind={call.kind} girth={layout.field.width > 600 && layout.isGroup ? 5 : 3.5} />
  )
})

export function CallShape({ route, kind, girth }: { route: Route; kind: CallArrow['kind']; girth: number }) {
  return (
    <g data-call={kind}>
      {(kind === 'useful' || kind === 'traced') && <path d={cometPath(route, girth)} fill="currentColor" />}
      {(kind === 'repeated' || kind === 'wasted') && <Arrow route={route} color="currentColor" width={1.4} dashed />}
      {kind === 'anti-entropy' && <Arrow route={route} color="currentColor" width={3.5} dashed />}
      {(kind === 'lost' || kind === 'cut' || kind === 'down' || kind === 'unanswered') && (
        <>
          <Stroke d={pathOf(route)} color="currentColor" width={1.4} opacity={0.55} />
          <Cross {...route(1)} color="currentColor" r={5} />
        </>
      )}
    </g>
  )
}

/** An arrow like a comet: fine at the teller, and `girth` wide behind its head. */
function cometPath(route: Route, girth: number): string {
  const neck = 1 - Math.min(0.4, (0.03 * (2 * girth + 5)) / distance(route(0.97), route(1)))
  const edge = (share: number, half: number) => {
    const way = unit(route(share - 0.01), route(share + 0.01))
    return add(route(share), { x: -way.y, y: way.x }, half)
  }
  const flank = (sign: number) => [
    ...range(33).map((i) => edge((neck * i) / 32, sign * girth * (0.16 + (0.34 * i) / 32))),
    edge(neck, sign * (girth + 2)),
  ]
  return `${pathThrough([...flank(1), edge(1, 0), ...flank(-1).toReversed()])}Z`
}
