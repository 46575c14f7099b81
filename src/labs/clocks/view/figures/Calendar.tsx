import { memo } from 'react'
import { type Size, Stroke } from '../../../../ui/index.ts'
import { dishSeal } from './Dish.tsx'
import { Words } from './Labels.tsx'

interface CalendarProps extends Size {
  /** The middle of the top edge. */
  x?: number
  y: number
  color: string
  day: string
  title?: string | undefined
}

/** A plan for dinner, as a calendar's page. */
export const Calendar = memo(function Calendar(props: CalendarProps) {
  const { x = 0, y, width, height, color, day, title = 'Dinner' } = props
  const isSmall = width < 120
  const dish = !isSmall && dishSeal(day, 21)
  const head = isSmall ? 20 : 32
  const r = isSmall ? 5 : 8
  const half = width / 2
  const size = isSmall ? 16 : Math.min(width * 0.175, (width * 1.4) / day.length)
  return (
    <g transform={`translate(${x} ${y})`} pointerEvents="none">
      <rect fill="var(--scene-shade)" x={3 - half} y={5} {...{ width, height }} rx={r} />
      <rect fill="var(--paper)" x={-half} {...{ width, height }} rx={r} />

      <path d={`M${-half} ${head}V${r}q0 ${-r} ${r} ${-r}H${half - r}q${r} 0 ${r} ${r}V${head}z`} fill={color} />
      {!isSmall && <Stroke d={`M${16 - half} -7v8M${half - 16} -7v8`} color="#e0b04f" width={6} />}
      <Words text={title} y={head / 2} color={'var(--on-strong)'} />
      {dish && <g transform={`translate(${26 - half} ${(head + height) / 2})`}>{dish}</g>}
      <Words text={day} x={dish ? 21 : 0} y={(head + height) / 2} size={size} weight={700} color={color} />
    </g>
  )
})
