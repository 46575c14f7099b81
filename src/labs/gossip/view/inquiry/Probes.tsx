import { NIGHT } from '../colours.ts'
import type { PartProps } from '../picture-props.ts'
import { Arrow, Cross, distance, type Route, routeIn, StagePart } from '../../../../ui/index.ts'
import type { Inquiry } from '../../view-model/view-types.ts'
import { legsOf } from './legs.ts'

const ANSWERED = { color: 'var(--ok)', width: 4 }

/** The ping, the helpers' pings and the first ack. They stay drawn, so that one can see why a server was accused. */
export function Probes({ inquiry, world, layout, view }: PartProps & { inquiry: Inquiry }) {
  return (
    <StagePart name="probes">
      <g
        className="gossip-probes"
        data-step={inquiry.step}
        opacity={inquiry.step === 'dead' ? 0.6 : 1}
        aria-hidden="true"
      >
        {legsOf(inquiry, world, view.lossyLinks).map(({ from, to, state, isDirect }) => {
          const route = routeIn(layout, from, to)
          const look = state === 'answered' ? ANSWERED : { width: isDirect ? 4 : 2.5, dashed: state !== 'asked' }
          if (route === null) return null
          return (
            <g key={from + to} data-leg={state}>
              <Arrow route={route} color="var(--gossip-ping)" {...look} />
              {state === 'failed' && !(isDirect && inquiry.isLinkCut) && <Failure route={route} />}
            </g>
          )
        })}
      </g>
    </StagePart>
  )
}

/** The path is cut or lossy, or ends at a crashed server. */
function Failure({ route }: { route: Route }) {
  const { x, y } = route(Math.max(0.5, 1 - 70 / distance(route(0), route(1))))
  return (
    <g className="gossip-cross">
      <circle cx={x} cy={y} r={11} fill={NIGHT} />
      <Cross {...{ x, y }} r={5} />
    </g>
  )
}
