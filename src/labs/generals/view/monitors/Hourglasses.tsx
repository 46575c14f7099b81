import { useLayoutEffect, useRef } from 'react'
import type { Micros } from '../../../../kit/index.ts'
import { clamp, Label, memoByValue, useStage } from '../../../../ui/index.ts'
import type { Verdict } from '../../protocol/monitoring.ts'
import { INK, paint, PAPER, RED } from '../figures/paint.ts'
import { colorOf } from './Equipment.tsx'
import type { Table } from './layout.ts'

interface HourglassesProps {
  monitor: string
  table: Table
  floor: number
  timeout: Micros
  beliefs: readonly { id: string; verdict: Verdict }[]
  /** A crashed monitor has empty glasses and believes nothing. */
  isOff: boolean
}

const TAG = 32

const SIGNS: Readonly<Record<Verdict, string>> = { up: '✓', down: '✕', unclear: '?' }

/** A monitor's table. Each server has an hourglass, and a tag with what the monitor believes. */
export const Hourglasses = memoByValue(function Hourglasses(props: HourglassesProps) {
  const { monitor, table, floor, timeout, beliefs, isOff } = props
  const { x, y, width, height } = table
  const count = beliefs.length
  const rows = Math.ceil(count / Math.floor(width / 26))
  const columns = Math.ceil(count / rows)
  const inset = width / columns > 60 ? 4 : 0
  const step = (width - 2 * inset) / columns
  return (
    <g data-beliefs={monitor}>
      <ellipse cx={x + width / 2} cy={floor} rx={width * 0.52} ry={5} style={paint('shade')} />
      <path d={`M${x + 6} ${y}h10V${floor}h-10zM${x + width - 16} ${y}h10V${floor}h-10z`} style={paint('wood-shade')} />
      <rect x={x - 1} y={y} width={width + 2} height={TAG + 14} rx={4} style={paint('wood-shade')} />
      <rect x={x - 3} y={y} width={width + 6} height={7} rx={3.5} style={paint('wood')} />
      {beliefs.map(({ id, verdict }, i) => (
        <g
          key={id}
          className="generals-tile"
          data-verdict={isOff ? undefined : verdict}
          opacity={isOff ? 0.55 : undefined}
          transform={`translate(${x + inset + ((i % columns) + 0.5) * step} ${y - Math.floor(i / columns) * 34})`}
        >
          {rows === 1 && <Hourglass {...{ monitor, timeout, isOff }} about={id} size={Math.min(height, step * 1.44)} />}
          <Tag width={step - Math.min(10, step * 0.06)} id={id} verdict={isOff ? null : verdict} />
        </g>
      ))}
    </g>
  )
})

function Tag({ id, verdict, width }: { id: string; verdict: Verdict | null; width: number }) {
  const word = verdict === null ? '–' : width > 40 && verdict !== 'unclear' ? verdict : SIGNS[verdict]
  const words =
    width > 82 ? { text: `${id} ${word}`, size: 17 } : { text: `${id}\n${word}`, size: width > 30 ? 14 : 13, lines: 2 }
  const [fill, color] = verdict === 'down' ? [RED, '#fff'] : [PAPER, INK]
  return (
    <>
      <rect x={-width / 2} y={10} width={width} height={TAG} rx={5} fill={fill} />
      <Label {...words} y={10 + TAG / 2} weight={700} color={color} />
    </>
  )
}

const BULB = 'M-3 0C-3 -12 -25 -16 -25 -43H25C25 -16 3 -12 3 0z'

/** Its sand runs from the last report until the timeout. It follows the clock outside React. */
function Hourglass(props: { monitor: string; about: string; timeout: Micros; size: number; isOff: boolean }) {
  const { monitor, about, timeout, size, isOff } = props
  const { cursor, timers } = useStage()
  const above = useRef<SVGPathElement>(null)
  const below = useRef<SVGPathElement>(null)
  useLayoutEffect(() => {
    const pour = () => {
      const left = clamp(((timers.dueAt(monitor, `fresh ${about}`) ?? 0) - cursor.now()) / timeout, 0, 1)
      above.current?.setAttribute('transform', `scale(${(0.92 * left).toFixed(2)})`)
      below.current?.setAttribute(
        'd',
        `M-23 43Q0 ${(43 - 54 * (1 - left)).toFixed()} 23 43z${left > 0 ? 'M-1 0h2v43h-2z' : ''}`,
      )
    }
    pour()
    const stops = [cursor.subscribe(pour), timers.subscribe(pour)]
    return () => stops.forEach((stop) => stop())
  }, [cursor, timers, monitor, about, timeout, above, below])
  return (
    <g transform={`scale(${size / 100}) translate(0 -50)`} aria-hidden="true">
      <g stroke="#8fb3cc" strokeWidth={2.5} style={paint('glass')}>
        <path d={BULB} />
        <path d={BULB} transform="scale(1 -1)" />
      </g>
      <g style={{ fill: isOff ? 'none' : colorOf(about) }}>
        <path ref={above} d={BULB} />
        <path ref={below} />
      </g>
      <path d="M-30 -44h3v88h-3zM27 -44h3v88h-3z" style={paint('wood-shade')} />
      {[-50, 43].map((y) => (
        <rect key={y} x={-33} y={y} width={66} height={7} rx={3} style={paint('wood')} />
      ))}
    </g>
  )
}
