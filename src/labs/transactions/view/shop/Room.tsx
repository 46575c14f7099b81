import { range } from 'd3'
import { memo } from 'react'
import { Indoors, pathOf } from '../../../../ui/index.ts'
import { paint } from '../marks.tsx'
import { Plant, WOOD } from './art.tsx'
import type { FloorLayout } from './floor-layout.ts'

/** The café: its wall and floor, the counter, the rods that hold the desk, and its wires to each service. */
export const Room = memo(function Room({ layout }: { layout: FloorLayout }) {
  const { narrow, foot, pitch, front, size, width, height, services, art, corner, desk } = layout
  if (narrow)
    return (
      <>
        <rect {...{ width, height }} fill={paint('scene-wall')} />
        {[0, 1, 2, 3].map((i) => (
          <rect key={i} x={6} y={foot(i).y} width={114} height={5} rx={2.5} fill={WOOD} />
        ))}
      </>
    )
  const { x, y } = foot(-0.5)
  const board = size(14, 8)
  const ground = y + front
  const span = 4 * pitch
  const rods = [-1, 1].map(
    (side) => `M${desk.x + side * (desk.width / 2 - size(30, 16))},0V${desk.y + desk.height / 2 - 8}`,
  )
  const joints = [1, 2, 3].map((i) => `M${x + i * pitch - 2},${y}h4v${front}h-4z`)
  return (
    <g aria-hidden="true">
      <Indoors {...{ width, height }} floor={ground - size(18, 8)} panels={front} />
      <Tiles x={x} y={y} width={span} tile={span / 20} rows={Math.round((110 * art * 40) / span)} />
      <path d={rods.join('')} stroke={WOOD} strokeWidth={size(5, 3)} />
      {corner !== null && layout.aside === undefined && <Plant x={corner} y={ground} scale={art} />}
      {services.map((id) => {
        const route = layout.route?.('desk', id)
        return route && <path key={id} className="shop-wire" d={pathOf(route)} />
      })}
      <rect x={x - 14} y={ground - 5} width={span + 28} height={11} rx={6} fill={paint('scene-shade')} />
      <rect x={x} y={y} width={span} height={front} rx={4} fill={paint('tx-paint')} />
      <path d={`M${x},${y}h${span}v${board * 1.4}h${-span}z${joints.join('')}`} fill={paint('tx-paint-shade')} />
      <rect x={x - 12} y={y} width={span + 24} height={board} rx={board / 2} fill={WOOD} />
      <rect x={x - 6} y={y} width={span + 12} height={board * 0.36} rx={2} fill="#d3a16c" />
    </g>
  )
})

/** The tiles behind the counter, upwards from `y`. */
function Tiles({ x, y, width, tile, rows }: Record<'x' | 'y' | 'width' | 'tile' | 'rows', number>) {
  const high = tile / 2
  const joints = range(rows).map((row) => {
    const top = y - (row + 1) * high
    const uprights = range(20 - (row % 2)).map((i) => `M${x + (i + 0.5 + (row % 2) / 2) * tile},${top}v${high}`)
    return `M${x},${top}h${width}${uprights.join('')}`
  })
  return (
    <>
      <rect x={x} y={y - rows * high} width={width} height={rows * high} fill={paint('scene-wall')} />
      <rect x={x} y={y - rows * high} width={width} height={rows * high} fill={paint('scene-light')} />
      <path d={joints.join('')} stroke={paint('scene-shade')} strokeWidth={1.5} />
    </>
  )
}
