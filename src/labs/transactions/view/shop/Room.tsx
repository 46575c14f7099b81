import { memo } from 'react'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { PRICE } from '../../protocol/shop/config.ts'
import { paint } from '../Label.tsx'
import { Plant, WOOD } from './art.tsx'
import type { FloorPlan } from './floor-plan.ts'

/** The café: its wall and floor, the counter, and the wires from the desk to each service. */
export const Room = memo(function Room({ plan }: { plan: FloorPlan }) {
  const { narrow, foot, pitch, front, size, width, services } = plan
  if (narrow)
    return [0, 1, 2, 3].map((i) => <rect key={i} x={6} y={foot(i).y} width={114} height={5} rx={2.5} fill={WOOD} />)
  const { x, y } = foot(-0.5)
  const [board, floor] = [size(14, 8), y + front]
  const spare = width - x - 4 * pitch
  return (
    <g aria-hidden="true">
      <linearGradient id="shop-wall" x2={0} y2={1}>
        <stop offset={0} stopColor={paint('gold-soft')} stopOpacity={0} />
        <stop offset={0.5} stopColor={paint('orange-soft')} stopOpacity={0.5} />
        <stop offset={1} stopColor={paint('orange-soft')} stopOpacity={0.8} />
      </linearGradient>
      <rect width={width} height={floor} fill="url(#shop-wall)" />
      <rect y={floor} width={width} height={size(6, 3)} fill={WOOD} opacity={0.35} />
      {spare > 190 && plan.aside === undefined && (
        <Corner x={width - spare / 2} floor={floor} scale={Math.min(1.1, floor / 430)} />
      )}
      {services.map((id) => {
        const route = plan.route?.('desk', id)
        return route && <path key={id} className="wire" d={pathOf(route)} style={{ color: paint('dim') }} />
      })}
      <rect
        x={x}
        y={y}
        width={4 * pitch}
        height={front}
        style={{ fill: `color-mix(in srgb, ${WOOD} 20%, var(--panel))` }}
      />
      {[1, 2, 3].map((i) => (
        <path key={i} d={`M${x + i * pitch},${y}v${front}`} stroke={WOOD} strokeWidth={2} opacity={0.35} />
      ))}
      <rect x={x - 10} y={y} width={4 * pitch + 20} height={board} rx={board / 2} fill={WOOD} />
    </g>
  )
})

function Corner({ x, floor, scale }: { x: number; floor: number; scale: number }) {
  const top = floor - 340 * scale
  return (
    <>
      <rect x={x - 72} y={top} width={144} height={104} rx={8} fill="#33413f" stroke={WOOD} strokeWidth={7} />
      {['Latte', `${PRICE} coins`].map((line, i) => (
        <text
          key={line}
          className="mid"
          x={x}
          y={top + 46 + i * 30}
          style={{ fill: '#fffaf0', fontSize: 24 - 6 * i, fontWeight: 640 - 190 * i }}
        >
          {line}
        </text>
      ))}
      <g transform={`translate(${x} ${floor}) scale(${scale})`}>
        <Plant />
      </g>
    </>
  )
}
