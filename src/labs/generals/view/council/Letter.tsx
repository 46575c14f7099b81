import { hueColor, Label, Plate, type Size, Stroke } from '../../../../ui/index.ts'
import type { Value } from '../../protocol/config.ts'
import { hueOfOrder, INK, RED } from '../figures/paint.ts'
import { Paper, Seal } from '../figures/Paper.tsx'
import { boardX, type Grid } from './layout.ts'

export const letterSize = ({ board: { width, pitch } }: Grid): Size => ({
  width: width - Math.min(20, width * 0.08),
  height: pitch - (pitch > 40 ? 7 : 4),
})

/** The last board has the open field on its right. */
export const hasMargin = (grid: Grid, column: number): boolean =>
  column === grid.count - 1 && grid.width - boardX(grid, column) - grid.board.width / 2 > 90

/** A sword and a flag. */
const EMBLEMS = {
  attack: 'M0 -11.5 2.6 -8V3H6.5V5.6H1.4V11H-1.4V5.6H-6.5V3H-2.6V-8z',
  retreat: 'M-7 11V-9.5H-4.8V-8Q-1.5 -10.5 2 -8T9 -8V2Q5.5 4.5 2 2T-4.8 2V11z',
}

interface LetterProps extends Size {
  y?: number
  value: Value | null
  /** Its first line. A small letter has only `name` before the order. */
  heading?: string
  name: string
  isLie?: boolean
  isOutvoted?: boolean
  /** Whether a click changes it. */
  isSwitch?: boolean
  /** The commander's signature: it fits this order, or the order was changed above it. */
  signature?: 'valid' | 'forged' | undefined
  /** Whether there is room for a word on its right. */
  hasMargin?: boolean
}

/** The commander's seal, with its initial. A forged one is broken, and named if there is room. */
function Signature({ isForged, x, r, isNamed }: { isForged: boolean; x: number; r: number; isNamed: boolean }) {
  const [color, text] = isForged ? [RED, 'forged'] : ['#5f55c8', 'signed']
  const sign = isForged ? 'M-6 -6 6 6M6 -6 -6 6' : 'M5 -4.5A6.5 6.5 0 1 0 5 4.5'
  return (
    <g transform={`translate(${x} 0)`} data-signature={isForged ? 'forged' : 'valid'}>
      <Seal r={r} color={color}>
        <Stroke d={sign} color="#fff" width={3.2} />
      </Seal>
      {isNamed && <Plate text={text} x={r + 35} width={62} rx={6} fill={color} size={14} weight={700} color="#fff" />}
    </g>
  )
}

/** The round button of a switch. */
export function Flip({ x = 0, r }: { x?: number; r: number }) {
  return (
    <g transform={`translate(${x} 0) scale(${r / 16})`}>
      <circle r={16} style={{ fill: 'var(--accent)' }} />
      <Stroke d="M-8 -4H8l-4 -4M8 4H-8l4 4" color="var(--on-strong)" width={2.4} />
    </g>
  )
}

/** An order on paper, around its middle. */
export function Letter(props: LetterProps) {
  const { width, height, value, heading, name, isLie = false, isOutvoted = false, isSwitch = false, signature } = props
  const color = hueColor(hueOfOrder(value))
  const word = value ?? 'nothing'
  const ink = isLie ? '#9c1f16' : INK
  const left = height - width / 2
  const line = { x: left, anchor: 'start' } as const
  const brief = `${isSwitch && height > 40 ? '⇄ ' : ''}${name} ${width > 84 ? word : width > 40 ? word[0]?.toUpperCase() : ''}`
  return (
    <g transform={`translate(0 ${props.y ?? 0})`}>
      <Paper {...{ width, height, color }} share={height < 36 || width < 135 ? 36 : isOutvoted ? 12 : 32} />
      {height < 36 || width < 135 || heading === undefined ? (
        <Label text={brief} size={height > 30 && width > 125 ? 16 : 14} weight={640} color={ink} />
      ) : (
        <g className="generals-fades" opacity={isOutvoted ? 0.68 : 1}>
          <g transform={`translate(${left - height / 2} 0)`}>
            {isSwitch ? <Flip r={height * 0.36} /> : <Seal r={height * 0.33} color={color} />}
            {value !== null && !isSwitch && <path d={EMBLEMS[value]} transform={`scale(${height / 48})`} fill="#fff" />}
          </g>
          <Label {...line} text={heading} y={-height * 0.13 - 5} size={14} color={INK} />
          <Label {...line} text={word} y={height * 0.19} size={height > 44 ? 21 : 15} weight={700} color={ink} />
        </g>
      )}
      {signature && width > 40 && (
        <Signature
          isForged={signature === 'forged'}
          x={width / 2}
          r={Math.min(15, width / 9, height / 2)}
          isNamed={props.hasMargin === true}
        />
      )}
      {isLie && !signature && width > 160 && height > 36 && (
        <g transform={`translate(${width / 2 - 2} ${height * 0.14}) rotate(-10)`}>
          <Plate text="a lie" width={54} rx={6} fill={RED} size={16} weight={700} color="#fff" />
        </g>
      )}
    </g>
  )
}
