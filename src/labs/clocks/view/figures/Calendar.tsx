import { memo } from 'react'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'

interface CalendarProps {
  /** The middle of the top edge. */
  x?: number
  y: number
  width: number
  height: number
  color: string
  day: string
}

/** A plan for dinner, as a calendar's page. */
export const Calendar = memo(function Calendar({ x = 0, y, width, height, color, day }: CalendarProps) {
  const isSmall = width < 120
  const head = isSmall ? 20 : height < 100 ? 30 : 40
  const [r, half] = [head / 3, width / 2]
  const middle = (head + height) / 2
  return (
    <g transform={`translate(${x} ${y})`} pointerEvents="none">
      <Card x={-half} y={0} width={width} height={height} rx={r} />
      <path d={`M${-half} ${head}V${r}q0 ${-r} ${r} ${-r}H${half - r}q${r} 0 ${r} ${r}V${head}z`} fill={color} />
      {!isSmall && (
        <path
          className="clocks-line"
          d={`M${-half * 0.72} -6v13M${half * 0.72} -6v13`}
          stroke="var(--line-strong)"
          strokeWidth={6}
        />
      )}
      <text className="clocks-label clocks-strong mid" y={head / 2} dy="0.36em" style={{ fill: 'var(--on-strong)' }}>
        Dinner
      </text>
      <text
        className="name mid"
        y={middle}
        dy="0.34em"
        style={{ fontSize: isSmall ? 16 : Math.min(27, (width * 1.5) / day.length), fill: color }}
      >
        {day}
      </text>
    </g>
  )
})
