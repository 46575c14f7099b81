import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { columnX, fit, type Frame } from './frame.ts'

interface RibbonProps {
  frame: Frame
  columns: readonly number[]
  name: string
  hue: number | null
  /** The size of the cards that it runs behind. */
  width: number
  height: number
}

/** Ties together the cards of a quorum. */
export function Ribbon({ frame, columns, name, hue, width, height }: RibbonProps) {
  const [from, to] = [columnX(frame, columns[0] ?? 0), columnX(frame, columns.at(-1) ?? 0)]
  const thickness = Math.min(32, height * 0.8)
  if (from === to) return null
  return (
    <g className="paxos-ribbon">
      <rect
        x={from}
        y={-thickness / 2}
        width={to - from}
        height={thickness}
        fill={hueSoft(hue)}
        stroke={hueColor(hue)}
      />
      {columns.slice(0, -1).map((column) => (
        <text
          key={column}
          className="title mid"
          x={columnX(frame, column + 0.5)}
          y={5}
          style={{ fontSize: frame.font.small }}
        >
          {fit([name, ''], frame.step - width - 6, frame.font.small)}
        </text>
      ))}
    </g>
  )
}
