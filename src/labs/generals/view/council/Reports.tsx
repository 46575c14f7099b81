import { hueColor, hueInk, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { Value } from '../../protocol/config.ts'
import type { LieutenantView } from '../../view-model/view-types.ts'
import { hueOfOrder } from './Figure.tsx'
import { columnX, type Grid, letterSize, slotX } from './plan.ts'

const VALUES = ['attack', 'retreat'] as const

interface ReportsProps {
  grid: Grid
  column: number
  of: LieutenantView
  isSigned: boolean
  /** The lieutenants who told it something other than they had heard. */
  liars: readonly string[]
}

/** The count behind a decision. */
export function scoreOf({ reports, decided }: LieutenantView, isSigned: boolean): string {
  if (isSigned) return ['no order', 'one order', 'C signed both'][reports.length] ?? ''
  const votes = reports.filter(({ value }) => (value ?? 'retreat') === decided).length
  return `${votes} to ${reports.length - votes}`
}

/** The reports that a loyal lieutenant counts, and its decision. Without room for letters, they are listed on a card. */
export const Reports = memoByValue(function Reports(props: ReportsProps) {
  const { grid, column, of, isSigned } = props
  const { cardWidth: width, cardHeight: height, slots } = grid
  const { id, reports, decided } = of
  const isRow = slots === 'row'
  const label = `${id} has heard: ${reports.map(({ from, value }) => `${value ?? 'nothing'} from ${from}`).join(', ') || 'nothing'}`
  return (
    <g transform={`translate(${columnX(grid, column)} ${grid.cardY})`} role="img" aria-label={label}>
      {!isRow && <Card x={-width / 2} y={0} width={width} height={height} rx={Math.min(18, width / 5)} />}
      {isRow ? (
        <Letters {...props} />
      ) : slots === 'tally' ? (
        <Tally width={width} reports={reports} />
      ) : (
        <List {...props} />
      )}
      <Presence>
        {decided !== null && !isRow && (
          <Appear x={0} y={height - 30}>
            <text className="name mid" style={{ fontSize: width > 90 ? 19 : 16 }}>
              {width > 72 ? `${decided}s` : decided[0]?.toUpperCase()}
            </text>
            {width > (isSigned ? 96 : 56) && (
              <text className="note mid" y={19}>
                {scoreOf(of, isSigned)}
              </text>
            )}
          </Appear>
        )}
      </Presence>
    </g>
  )
})

/** Each letter appears when it arrives. A single one lies in the middle. */
function Letters({ grid, of: { reports, decided }, isSigned, liars }: ReportsProps) {
  const { width, height } = letterSize(grid)
  const shown = reports.filter(({ value }) => value !== null || decided !== null)
  return (
    <Presence>
      {shown.map((report) => {
        const { from, value } = report
        const x = shown.length === 1 ? 0 : slotX({ ...grid, count: reports.length }, reports.indexOf(report))
        return (
          <Appear key={isSigned ? value : from} x={x} y={height / 2}>
            <Letter
              {...{ width, height, value }}
              heading={isSigned ? `${from} signed` : from === 'C' ? 'from C' : `${from} says`}
              isOriginal={from === 'C'}
            />
            {liars.includes(from) && (
              <g transform={`translate(${width / 2 - 20} ${-height / 2 - 5})`}>
                <rect x={-24} y={-11} width={48} height={22} rx={11} style={{ fill: 'var(--bad)' }} />
                <text className="title mid on" y={5} style={{ fontSize: 14 }}>
                  a lie
                </text>
              </g>
            )}
          </Appear>
        )
      })}
    </Presence>
  )
}

/** An order on paper. The commander's own is filled, and a copy is pale. */
export function Letter(props: {
  width: number
  height: number
  heading: string
  value: Value | null
  isOriginal: boolean
}) {
  const { width, height, heading, value, isOriginal } = props
  const [left, top, fold, hue] = [-width / 2, -height / 2, height * 0.2, hueOfOrder(value)]
  const [isSmall, fill] = [height < 50 || width < 100, isOriginal ? hueInk(hue) : undefined]
  return (
    <>
      <path
        d={`M${left} ${top}h${width - fold}l${fold} ${fold}V${-top}H${left}z`}
        strokeWidth={2}
        strokeLinejoin="round"
        style={{ fill: isOriginal ? hueColor(hue) : hueSoft(hue), stroke: hueColor(hue) }}
      />
      <text className="mid" y={-height * 0.11} style={{ fontSize: isSmall ? 14 : 16, fill }}>
        {heading}
      </text>
      <text className="name mid" y={height * 0.3} style={{ fontSize: isSmall ? 17 : 21, fill }}>
        {value ?? 'nothing'}
      </text>
    </>
  )
}

function List({ grid, of: { reports, decided }, isSigned }: ReportsProps) {
  const size = { width: Math.min(96, grid.cardWidth - 46), height: 24 }
  return reports.map(({ from, value }, i) => (
    <g key={isSigned ? value : from} transform={`translate(15 ${22 + i * 28})`}>
      <Word {...size} value={value} text={value ?? (decided === null ? '' : 'none')} />
      <text className="note end" x={-size.width / 2 - 6} y={5}>
        {from}
      </text>
    </g>
  ))
}

function Tally({ width, reports }: { width: number; reports: LieutenantView['reports'] }) {
  return VALUES.map((order, i) => {
    const count = reports.filter(({ value }) => value === order).length
    return (
      <g key={order} transform={`translate(0 ${20 + i * 28})`}>
        <Word
          width={Math.min(110, width - 6)}
          height={24}
          value={count === 0 ? null : order}
          text={width > 96 ? `${count} × ${order}` : width > 50 ? `${count} ${order[0]?.toUpperCase()}` : `${count}`}
        />
      </g>
    )
  })
}

/** An order at rest. Without a value it is an empty slot. */
export function Word({
  width,
  height,
  value,
  text,
}: {
  width: number
  height: number
  value: Value | null
  text: string
}) {
  const hue = hueOfOrder(value)
  return (
    <g className="generals-word" data-empty={value === null || undefined}>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={height / 2}
        style={{ fill: value === null ? 'var(--panel)' : hueSoft(hue), stroke: hueColor(hue) }}
      />
      <text className="title mid" y={height > 30 ? 6 : 5} style={{ fontSize: height > 30 && width > 80 ? 17 : 14 }}>
        {text}
      </text>
    </g>
  )
}
