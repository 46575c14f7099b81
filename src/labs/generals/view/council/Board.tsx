import { range } from 'd3'
import { Appear, hueColor, hueInk, inset, Label, memoByValue, middleOf, Plate, Presence } from '../../../../ui/index.ts'
import type { Value } from '../../protocol/config.ts'
import type { LieutenantView } from '../../view-model/view-types.ts'
import { hueOfOrder, paint } from '../figures/paint.ts'
import { hasMargin, Letter, letterSize } from './Letter.tsx'
import { boardX, type Grid, NAMED_SIZE, rowY } from './layout.ts'

const VALUES = ['attack', 'retreat'] as const

const TIE = 'a tie'

interface BoardProps {
  grid: Grid
  column: number
  of: LieutenantView
  isTraitor: boolean
  isSigned: boolean
}

/** The count behind a decision. */
function scoreOf({ reports, decided }: LieutenantView, isSigned: boolean): string {
  if (isSigned) return ['no order', 'as C signed', 'C signed both'][reports.length] ?? ''
  const votes = reports.filter(({ value }) => (value ?? 'retreat') === decided).length
  return 2 * votes === reports.length ? TIE : `${votes} to ${reports.length - votes}`
}

const signatureOn = ({ forged }: LieutenantView, order: Value | null) => (order === forged ? 'forged' : 'valid')

/** A lieutenant's banner, with the letters that it counts and its decision. A traitor's holds its switches. */
export const Board = memoByValue(function Board(props: BoardProps) {
  const { grid, column, of, isTraitor, isSigned } = props
  const { top, width, head, pitch, rows, foot, isTally } = grid.board
  const height = head + rows * pitch + 2
  const leg = Math.min(8, width * 0.07)
  const size = letterSize(grid)
  const order = of.reports.find(({ from }) => from === 'C')?.value
  const label = `${of.id} has heard: ${of.reports.map(({ from, value }) => `${value ?? 'nothing'} from ${from}`).join(', ') || 'nothing'}`
  return (
    <g transform={`translate(${boardX(grid, column)} 0)`} role="img" aria-label={label}>
      {[-1, 1].map((side) => (
        <g key={side} transform={`translate(${side * (width / 2 - leg)} 0)`}>
          <ellipse cy={foot} rx={leg * 2.4} ry={3.5} style={paint('shade')} />
          <rect x={-leg / 2} y={top} width={leg} height={foot - top} rx={3} style={paint('wood-shade')} />
        </g>
      ))}
      <path
        d={`M${-width / 2} ${top + 8}h${width}V${top + height}${`a${width / 10} ${leg} 0 0 1 ${-width / 5} 0`.repeat(5)}z`}
        style={paint('canvas')}
      />
      {!isTraitor && !isTally && <Slots {...props} />}
      <Heading {...props} />
      {isTraitor && !isTally && !grid.narrow && order && (
        <Letter
          {...size}
          y={rowY(grid, 0)}
          value={order}
          name="C:"
          heading="order from C"
          signature={isSigned ? signatureOn(of, order) : undefined}
          hasMargin={hasMargin(grid, column)}
        />
      )}
      {!isTraitor && (isTally ? <Tally {...props} /> : <Letters {...props} />)}
    </g>
  )
})

/** The places of the letters that have not arrived. */
function Slots({ grid, of, isSigned }: BoardProps) {
  const { width, height } = letterSize(grid)
  const slot = { width: width - 4, height: height - 4, rx: 4, fill: '#f1e8d4', size: 14, weight: 400, color: '#6d6252' }
  const isNamed = !isSigned && width > 150 && of.decided === null
  return range(grid.board.rows)
    .filter((row) => !of.reports[row]?.value)
    .map((row) => <Plate key={row} {...slot} y={rowY(grid, row)} text={isNamed ? `what L${row + 1} was told` : ''} />)
}

function Heading({ grid, of, isTraitor, isSigned }: BoardProps) {
  const { top, width, head } = grid.board
  const decided: Value | null = isTraitor ? null : of.decided
  const hue = hueOfOrder(decided)
  const isWide = width >= 175
  const score = scoreOf(of, isSigned)
  const waiting = isTraitor ? `Traitor ${of.id}` : `${of.id}’s orders`
  const lines =
    width < 100
      ? [of.id, (isTraitor ? 'lies' : (decided ?? '')).slice(0, width < 56 ? 1 : 9)]
      : decided === null
        ? [waiting]
        : isWide && !isSigned && grid.size > NAMED_SIZE
          ? [score === TIE ? `a tie, so ${decided}` : `${score}: ${decided}`]
          : [`${of.id} ${decided}s`, score]
  const fontSize = isWide && lines.length === 1 ? 19 : width < 40 ? 13 : 14
  const box = inset({ x: -width / 2, y: top - 2, width, height: head - 2 }, -Math.min(6, width * 0.02), 0)
  const [fill, color] = decided ? [hueColor(hue), hueInk(hue)] : [isTraitor ? '#2f3445' : '#5f55c8', '#fff']
  return (
    <>
      <rect {...box} rx={8} fill={fill} />
      <Label {...middleOf(box)} text={lines.join('\n')} lines={2} size={fontSize} weight={700} color={color} />
    </>
  )
}

/** Each letter appears when it arrives. A copy lies in the row of its sender, so that equal boards look equal. */
function Letters({ grid, column, of, isSigned }: BoardProps) {
  const { reports, decided } = of
  const hasMajority = !isSigned && decided !== null && scoreOf(of, false) !== TIE
  return (
    <Presence>
      {reports.map(
        ({ from, value }, row) =>
          (value !== null || decided !== null) && (
            <Appear key={isSigned ? value : from} x={0} y={rowY(grid, row)}>
              <Letter
                {...letterSize(grid)}
                value={value}
                name={`${from}:`}
                heading={isSigned ? `signed by ${from}` : from === 'C' ? 'order from C' : `copy from ${from}`}
                signature={isSigned ? signatureOn(of, value) : undefined}
                hasMargin={hasMargin(grid, column)}
                isOutvoted={hasMajority && (value ?? 'retreat') !== decided}
              />
            </Appear>
          ),
      )}
    </Presence>
  )
}

function Tally({ grid, of: { reports } }: BoardProps) {
  const size = letterSize(grid)
  return VALUES.map((order, row) => {
    const count = reports.filter(({ value }) => value === order).length
    const name = `${count}${size.width > 84 ? ' ×' : ''}`
    return count > 0 && <Letter key={order} {...size} y={rowY(grid, row)} value={order} name={name} />
  })
}
