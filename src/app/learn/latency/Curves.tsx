import type { ScaleLinear } from 'd3'
import { Stroke } from '../../../ui/stage/figures/Stroke.tsx'
import { SECOND } from '../../../base/units.ts'
import { Label } from '../../../ui/stage/text/Label.tsx'
import { bySecond, type Request } from './requests.ts'

type Scale = ScaleLinear<number, number>

const METRICS = [
  ['average', 'var(--ink)'],
  ['p99', 'var(--orange)'],
] as const

interface CurvesProps {
  requests: readonly Request[]
  x: Scale
  y: Scale
  alert: number | undefined
}

/** The average and p99 of each second. With an `alert` in ms, the seconds whose p99 exceeds it are marked. */
export function Curves({ requests, x, y, alert }: CurvesProps) {
  const seconds = bySecond(requests)
  const [left = 0] = x.range()
  const [base = 0, top = 0] = y.range()
  const wide = x(SECOND) - x(0)
  const last = seconds.at(-1)
  if (last === undefined) return null
  const ends = { average: y(last.average), p99: Math.min(y(last.p99), y(last.average) - 22) }
  return (
    <g pointerEvents="none">
      {seconds
        .filter(({ p99 }) => p99 > (alert ?? Infinity))
        .map(({ from }) => (
          <g key={from} data-alert>
            <rect
              x={x(from) + 1}
              y={top - 14}
              width={wide - 2}
              height={base - top + 14}
              rx={6}
              fill="var(--gold)"
              opacity={0.16}
            />
            <Label
              text={['alert', '!']}
              x={x(from) + wide / 2}
              y={top - 3}
              width={wide}
              weight={720}
              color="var(--warn)"
            />
          </g>
        ))}
      {alert !== undefined && <Limit left={left} right={x(last.from) + wide} y={Math.max(top, y(alert))} />}
      {METRICS.map(([name, color]) => (
        <g key={name}>
          <Stroke
            d={`M${seconds.map((one) => `${x(one.from)},${y(one[name])}h${wide}`).join('L')}`}
            color={color}
            width={3}
          />
          <Label text={name} x={x(last.from) + wide + 8} y={ends[name]} anchor="start" weight={700} color={color} />
        </g>
      ))}
    </g>
  )
}

function Limit({ left, right, y }: { left: number; right: number; y: number }) {
  return (
    <>
      <path d={`M${left},${y}H${right}`} stroke="var(--accent)" strokeWidth={2.5} strokeDasharray="7 7" />
      <Label text="limit" x={left + 6} y={y + 12} anchor="start" weight={700} color="var(--accent)" />
    </>
  )
}
