import { range } from 'd3'
import { hueColor } from '../../../../ui/hue.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { Value } from '../../protocol/config.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { Soldier, Tent } from '../armies/figures.tsx'
import { Cloud, Country, Tree } from '../Scenery.tsx'
import { Figure, hueOfOrder } from './Figure.tsx'
import { type Grid, orderRoute, reportRoute } from './plan.ts'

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
        transform={`translate(${width / 2 - 128 * size} ${ground(width / 2 - 170 * size) + 6 * size}) scale(${size * 1.25})`}
      >
        <Tent />
      </g>
          <Cloud x={width * 0.14} y={top * 0.62} size={size} />
          <Cloud x={width * 0.9} y={top * 0.72} size={size * 0.8} />
          {tree(0.04, 1)}
          {tree(0.07, 0.75)}
          {tree(0.955, 1)}
        </>
      )}
    </g>
  )
})

export interface PathsProps {
  grid: Grid
  orders: readonly (string | null)[]
  /** The reports that have reached the lieutenant in focus, from column `i` to column `j`. */
  reports: readonly { i: number; j: number; value: string }[]
}

/** A path takes the colour of the order that has arrived on it. */
export const Paths = memoByValue(function Paths({ grid, orders, reports }: PathsProps) {
  const strokeWidth = grid.step > 200 ? 5 : 3
  return (
    <g aria-hidden="true" strokeWidth={strokeWidth}>
      {range(grid.count).map((i) => (
        <path
          key={i}
          className="generals-line"
          d={`${pathOf(orderRoute(grid, i))}V${grid.lieutenantY - grid.size - 6}`}
          style={{ stroke: orders[i] ? hueColor(hueOfOrder(orders[i])) : 'var(--stage)' }}
        />
      ))}
      {reports.map(({ i, j, value }) => {
        const route = reportRoute(grid, i, j)
        const [{ x }, y] = [route(1), grid.cardY - 5]
        const head = `V${y}M${x - strokeWidth * 1.5} ${y - strokeWidth * 1.5}L${x} ${y}l${strokeWidth * 1.5} ${-strokeWidth * 1.5}`
        return (
          <path
            key={i}
            className="generals-line"
            d={pathOf(route) + head}
            style={{ stroke: hueColor(hueOfOrder(value)) }}
          />
        )
      })}
    </g>
  )
})

interface OfficerProps extends Pick<PersonView, 'id' | 'role' | 'status' | 'traitor'> {
  grid: Grid
  label: string
  does: Value | null
}

/** A general with its name. Where there is room, a lieutenant has soldiers, who do as it decides. */
export const Officer = memoByValue(function Officer({ grid, id, role, status, traitor, label, does }: OfficerProps) {
  const isCommander = role === 'commander'
  const size = isCommander ? grid.commanderSize : grid.size
  const room = isCommander ? 300 : grid.step - size * 0.6
  const note = traitor === null ? `loyal ${role}` : isCommander ? 'lying commander' : 'traitor'
  const hasNote = room > 200
  const [x, y] = [size * 0.4, size * (hasNote ? 0.2 : 0.4)]
  const color = traitor === null ? hueColor(hueOfOrder(does)) : 'var(--ink)'
  return (
    <Server id={id} label={label} status={status}>
      <g transform={`translate(0 ${size / 2})`} opacity={status === 'down' ? 0.35 : 1}>
        {range(isCommander || room < 200 ? 0 : room < 280 ? 2 : 3).map((rank) => (
          <g
            key={rank}
            className="figure"
            style={{ color }}
            transform={`translate(${-size * (0.62 + rank * 0.27)} ${-size * 0.03}) scale(${((does === 'retreat' ? -1 : 1) * size) / 135} ${size / 135})`}
          >
            <Soldier marches={does === 'attack'} />
          </g>
        ))}
        <Figure size={size} isTraitor={traitor !== null} does={does} />
      </g>
      <text
        className={room < 56 ? 'name mid generals-halo' : 'name'}
        x={room < 56 ? 0 : x}
        y={room < 56 ? size / 2 + 15 : y}
        style={{ fontSize: room < 56 ? 14 : size > 110 ? 26 : 18 }}
      >
        {id}
      </text>
      {hasNote && (
        <text x={x} y={y + (size > 110 ? 22 : 17)} style={{ fontSize: size > 110 ? 16 : 14 }}>
          {note}
        </text>
      )}
      <StatusBadge status={status} x={-size * 0.2} y={-size * 0.36} r={Math.min(12, size / 5)} />
    </Server>
  )
})
