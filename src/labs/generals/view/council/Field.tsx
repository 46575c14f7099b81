import { range } from 'd3'
import { hueColor } from '../../../../ui/hue.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { Value } from '../../protocol/config.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { Castle, Soldier, Tent } from '../armies/figures.tsx'
import { Arrow, Cloud, Country, Tree } from '../Scenery.tsx'
import { Figure, hueOfOrder } from './Figure.tsx'
import { columnX, type Grid, orderRoute, reportRoute } from './plan.ts'

/** The commander's hill above the plain. */
export const Field = memoByValue(function Field({ grid }: { grid: Grid }) {
  const { width, height, commanderY, orderY, narrow } = grid
  const size = commanderY / 170
  const [top, plain] = [commanderY - 16 * size, orderY - 6 * size]
  const ground = (x: number) => plain - (plain - top) * Math.exp(-(Math.abs((x - width / 2) / (width * 0.24)) ** 2.6))
  const tree = (share: number, times: number) => (
    <Tree x={width * share} y={ground(width * share) + 12 * size} size={size * times} />
  )
  return (
    <g aria-hidden="true">
      <Country {...{ width, height, size, ground }} horizon={top + 10 * size} sky="var(--orange-soft)" />
      {!narrow && (
        <>
          <g
            className="figure"
            style={{ color: 'var(--dim)' }}
            transform={`translate(${width / 2 - 128 * size} ${ground(width / 2 - 185 * size) + 14 * size}) scale(${size * 1.25})`}
          >
            <Tent />
          </g>
          <Cloud x={width * 0.14} y={top * 0.62} size={size} />
          <Cloud x={width * 0.93} y={top * 0.5} size={size * 0.8} />
          {tree(0.04, 1)}
          {tree(0.07, 0.75)}
          <g
            display={width < 1000 ? 'none' : undefined}
            transform={`translate(${width - 118 * size} ${plain - 2}) scale(${size * 0.72})`}
          >
            <Castle />
          </g>
        </>
      )}
    </g>
  )
})

export interface PathsProps {
  grid: Grid
  orders: readonly (string | null)[]
  /** The reports that get an arrow, from column `i` to column `j`. */
  reports: readonly { i: number; j: number; value: string; isTraitor: boolean }[]
}

/** A path takes the colour of the order that has arrived on it. */
export const Paths = memoByValue(function Paths({ grid, orders, reports }: PathsProps) {
  const strokeWidth = grid.step > 200 ? 4 : 3
  return (
    <g aria-hidden="true" strokeWidth={strokeWidth}>
      {range(grid.count).map((i) => {
        const [x, y] = [columnX(grid, i), grid.lieutenantY - grid.size - 8]
        return (
          <path
            key={i}
            className="generals-line"
            d={`${pathOf(orderRoute(grid, i))}V${y}${orders[i] && grid.slots === 'row' ? `M${x - 8} ${y - 8}l8 8 8 -8` : ''}`}
            style={{ stroke: orders[i] ? hueColor(hueOfOrder(orders[i])) : 'var(--stage)' }}
          />
        )
      })}
      {reports.map(({ i, j, value, isTraitor }) => (
        <Arrow key={`${i} ${j}`} route={reportRoute(grid, i, j, isTraitor)} color={hueColor(hueOfOrder(value))} />
      ))}
    </g>
  )
})

interface OfficerProps extends Pick<PersonView, 'id' | 'role' | 'status' | 'traitor'> {
  grid: Grid
  label: string
  does: Value | null
  /** The count behind its decision. */
  score: string
}

/** A general with its name. Where there is room, a lieutenant has soldiers, who do as it decides. */
export const Officer = memoByValue(function Officer(props: OfficerProps) {
  const { grid, id, role, status, traitor, label, does, score } = props
  const hasDecided = does !== null && grid.slots === 'row'
  const isCommander = role === 'commander'
  const size = isCommander ? grid.commanderSize : grid.size
  const room = isCommander ? 300 : grid.step - size * 0.6
  const note = hasDecided ? score : traitor === null ? `loyal ${role}` : isCommander ? 'lying commander' : 'traitor'
  const hasNote = room > 200 || grid.slots === 'row'
  const [x, y] = [size * 0.36, size * (hasNote ? 0.2 : 0.4)]
  const color = traitor === null ? hueColor(hueOfOrder(does)) : 'var(--ink)'
  return (
    <Server id={id} label={label} status={status}>
      <g transform={`translate(0 ${size / 2})`} opacity={status === 'down' ? 0.35 : 1}>
        {range(isCommander || room < 200 ? 0 : room < 280 ? 2 : 3).map((rank) => (
          <g
            key={rank}
            className="figure"
            style={{ color }}
            transform={`translate(${-size * ((does === 'retreat' ? 0.45 : 0.62) + rank * 0.26)} ${-size * 0.03}) scale(${((does === 'retreat' ? -1 : 1) * size) / 145} ${size / 145})`}
          >
            <Soldier marches={does !== null} />
          </g>
        ))}
        <Figure size={size} isTraitor={traitor !== null} does={does} />
      </g>
      <text
        className={room < 56 ? 'name mid generals-halo' : 'name'}
        x={room < 56 ? 0 : x}
        y={room < 56 ? size / 2 + 15 : y}
        style={{ fontSize: room < 56 ? 14 : size > 125 ? 23 : 17 }}
      >
        {hasDecided ? `${id} ${does}s` : id}
      </text>
      {hasNote && (
        <text x={x} y={y + (size > 125 ? 23 : 17)} style={{ fontSize: size > 125 ? 17 : 14 }}>
          {note}
        </text>
      )}
      <StatusBadge status={status} x={-size * 0.2} y={-size * 0.36} r={Math.min(12, size / 5)} />
    </Server>
  )
})
