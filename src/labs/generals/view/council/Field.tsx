import {
  Arrow,
  hueColor,
  Label,
  land,
  memoByValue,
  Outdoors,
  Plate,
  Server,
  StatusBadge,
  Tree,
} from '../../../../ui/index.ts'
import type { Value } from '../../protocol/config.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { Castle, Tent } from '../figures/Buildings.tsx'
import { hueOfOrder, INK, paint, PAPER } from '../figures/paint.ts'
import { Warrior } from '../figures/Warrior.tsx'
import { type Grid, NAMED_SIZE, orderRoute, reportRoute } from './layout.ts'

/** The commander's hill above the plain, with the camp on the left and the castle on the right. */
export const Field = memoByValue(function Field({ grid }: { grid: Grid }) {
  const { width, height, commanderY, scale, narrow, board } = grid
  const top = commanderY - 10 * scale
  const horizon = commanderY + 110 * scale
  const mound = (middle: number, peak: number, reach: number) => (x: number) =>
    horizon - (horizon - peak) * Math.exp(-(Math.abs((x - middle) / reach) ** 2.6))
  const castle = width - 136 * scale
  const camp = 124 * scale
  const hill = (x: number) => land(width, mound(x, top + 28 * scale, 290 * scale), horizon + 1)
  const waves = (y: number, rise: number, length: number) => land(width, (x) => y - rise * Math.sin(x / length), height)
  return (
    <g aria-hidden="true" style={{ color: 'var(--scene-roof)' }}>
      <Outdoors {...{ width, height, horizon }} hills={130 * scale} sky="evening" />
      {!narrow && (
        <>
          <circle cx={castle} cy={top - 36 * scale} r={66 * scale} fill="#ffc46b" />
          <path d={hill(castle)} style={paint('meadow')} />
          <path d={hill(camp)} style={paint('meadow')} />
          <Castle x={castle} y={top + 42 * scale} size={scale * 0.54} />
          {(grid.count > 2 ? [-42, 36] : []).map((x) => (
            <Tent key={x} x={camp + x * scale} y={top + (40 + x / 12) * scale} size={scale * 0.38} />
          ))}
        </>
      )}
      <path d={land(width, mound(width / 2, top, width * 0.22), height)} style={paint('grass')} />
      <path d={waves(board.foot - 60 * scale, 14 * scale, 210)} style={paint('meadow')} />
      {grid.isBeside && <path d={waves(height - 22 * scale, 6 * scale, 130)} style={paint('near')} />}
      {grid.count <= 3 && !narrow && <Tree x={width - 92 * scale} y={board.foot - 26 * scale} size={scale * 1.35} />}
    </g>
  )
})

interface PathsProps {
  grid: Grid
  orders: readonly (string | null)[]
  /** The copies that get an arrow, from column `i` to column `j`. */
  copies: readonly { i: number; j: number; value: string }[]
  /** Whether those copies are still on their way. */
  isMailing: boolean
}

/** An arrow has the colour of the order that has arrived on it. The commander's give way to the copies'. */
export const Paths = memoByValue(function Paths({ grid, orders, copies, isMailing }: PathsProps) {
  const width = grid.scale > 0.85 ? 4 : 3
  const colorOf = (order: string | null) => hueColor(hueOfOrder(order))
  return (
    <g aria-hidden="true">
      <g className="generals-fades" opacity={copies.length > 2 || isMailing ? 0 : 1}>
        {[...orders.entries()].map(([i, order]) => (
          <g key={i} opacity={order === null ? 0.25 : 1}>
            <Arrow route={orderRoute(grid, i)} color={colorOf(order)} width={width} />
          </g>
        ))}
      </g>
      <g opacity={isMailing ? 0.6 : 1}>
        {copies.map(({ i, j, value }) => (
          <Arrow
            key={`${i} ${j}`}
            route={reportRoute(grid, i, j, !isMailing)}
            color={colorOf(value)}
            width={isMailing ? 2 : width}
          />
        ))}
      </g>
    </g>
  )
})

interface OfficerProps extends Pick<PersonView, 'id' | 'role' | 'status' | 'traitor'> {
  grid: Grid
  label: string
  does: Value | null
  /** Whether the traitors have won. */
  isBeaten: boolean
  /** Whether a loyal lieutenant goes against this loyal commander's order. */
  isDisobeyed: boolean
}

/** A general with its name on its chest. A loyal one takes the colour of its decision. */
export const Officer = memoByValue(function Officer(props: OfficerProps) {
  const { grid, id, role, status, traitor, label, does, isBeaten } = props
  const isCommander = role === 'commander'
  const size = isCommander ? grid.commanderSize : grid.size
  const fontSize = size > 150 ? 19 : 15
  const badge = { width: 2 * fontSize, height: fontSize * 1.32, rx: 7, fill: PAPER }
  const hue = traitor === null ? (hueOfOrder(does) ?? 7) : 0
  return (
    <Server id={id} label={label}>
      <g transform={`translate(0 ${size / 2})`} opacity={status === 'down' ? 0.35 : 1}>
        <Warrior
          rank="general"
          {...{ size, hue, does }}
          {...(isBeaten && { mood: 'worried' })}
          hair={Number(id.slice(1)) + 2}
          facing={isCommander ? 'front' : does === 'retreat' ? 'left' : 'right'}
          isMasked={traitor !== null}
        />
        {size > NAMED_SIZE && !isCommander && (
          <Plate {...badge} text={id} y={-size * 0.475} size={fontSize} weight={700} color={INK} />
        )}
      </g>
      {isCommander && <Title {...props} />}
      <StatusBadge x={-size * 0.2} y={-size * 0.36} r={Math.min(12, size / 5)} />
    </Server>
  )
})

function Title({ grid: { commanderSize: size }, id, traitor, isDisobeyed }: OfficerProps) {
  const [name, font, pitch] = size > 110 ? [21, 17, 23] : [15, 14, 17]
  const line = { anchor: 'start', size: font, weight: 700 } as const
  return (
    <g transform={`translate(${size * 0.4} ${-size * (isDisobeyed ? 0.5 : 0.36) - 0.35 * font})`}>
      <Label {...line} text={`Commander ${id}`} size={name} />
      <Label {...line} text={traitor === null ? 'loyal' : 'a traitor'} y={pitch} weight={400} />
      {isDisobeyed && <Label {...line} text="✕ not obeyed" y={2 * pitch} color="var(--scene-bad)" />}
    </g>
  )
}
