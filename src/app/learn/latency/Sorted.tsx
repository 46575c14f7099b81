import { scaleLinear } from 'd3'
import { Stroke } from '../../../ui/stage/figures/Stroke.tsx'
import { clamp } from '../../../ui/stage/geometry.ts'
import { Label } from '../../../ui/stage/text/Label.tsx'
import type { Size } from '../../../ui/use-size.ts'
import { isNarrow } from '../../frame/tools/Drawing.tsx'
import { msText, type Request, summaryOf } from './requests.ts'

const MARKS = [
  [50, 'teal'],
  [90, 'violet'],
  [99, 'orange'],
] as const

/** The scale reaches this many medians, so that a few slow requests do not shrink the other bars. */
const HEADROOM = 6

/** The last 100 requests from the fastest to the slowest. A percentile is the height of one of them. */
export function Sorted({ room: { width, height }, requests }: { room: Size; requests: readonly Request[] }) {
  const sorted = requests.slice(-100).toSorted((a, b) => a.ms - b.ms)
  const { average } = summaryOf(sorted)
  const pitch = width / sorted.length
  const base = height - 26
  const narrow = isNarrow(width)
  const y = scaleLinear(
    [0, Math.max(HEADROOM * (sorted[sorted.length >> 1]?.ms ?? 0), sorted.at(-1)?.ms ?? 0)],
    [base, 84],
  )
  const marks = MARKS.map(([share, hue]) => ({
    name: `p${share}`,
    i: Math.ceil((sorted.length * share) / 100) - 1,
    color: `var(--${hue})`,
  }))
  const figures = [
    { name: 'average', ms: average, x: 1, color: 'var(--ink)' },
    ...marks.map((mark) => ({ ...mark, ms: sorted[mark.i]?.ms ?? 0, x: (mark.i + 0.5) * pitch })),
  ]
  if (sorted.length === 0) return <Label text="No request has ended yet." x={width / 2} y={height / 2} />
  return (
    <>
      {sorted.map(({ id, ms }, i) => (
        <rect
          key={id}
          x={(i + 0.1) * pitch}
          y={y(ms)}
          width={pitch * 0.8}
          height={base - y(ms)}
          rx={pitch / 4}
          fill={marks.find((mark) => mark.i === i)?.color ?? 'color-mix(in oklch, var(--blue) 35%, var(--panel))'}
        />
      ))}
      <path d={`M0,${y(average)}H${width}`} stroke="var(--ink)" strokeWidth={2} strokeDasharray="6 6" />
      {figures.map(({ name, ms, x, color }, k) => {
        const column = narrow ? 78 : 124
        const at = clamp(x, column / 2, width - (figures.length - k - 0.5) * column)
        return (
          <g key={name}>
            <Label text={name} x={at} y={10} size={17} weight={620} color={color} />
            <Label text={msText(ms)} x={at} y={38} size={narrow ? 18 : 28} weight={720} color={color} />
            <Stroke d={`M${at},58L${x},76V${y(ms) - 4}`} color={color} width={1.5} dash={k === 0 && '6 6'} />
          </g>
        )
      })}
      <Label
        text={`The last ${sorted.length} requests, fastest first`}
        x={width / 2}
        y={height - 10}
        color="var(--dim)"
      />
    </>
  )
}
