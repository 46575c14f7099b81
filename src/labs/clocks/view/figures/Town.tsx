import { memo } from 'react'
import { Cloud, Outdoors } from '../../../../ui/index.ts'
import type { Street } from './street.ts'

const ROOFS = [96, 128, 84, 150, 104, 122, 90]

/** The street: a far row of roofs, a hedge and the pavement. */
export const Town = memo(function Town({ street, sky }: { street: Street; sky: 'sky' | 'evening' }) {
  const { width, height, ground, narrow } = street
  const horizon = ground - 14
  const xs = (step: number) => Array.from({ length: Math.ceil(width / step) + 1 }, (_, i) => i * step)
  const far = xs(74).map((x, i) => ({
    x,
    top: horizon - (ROOFS[i % ROOFS.length] ?? 0) * (narrow || sky === 'sky' ? 0.62 : 0.95),
  }))
  const roofs = far.map(
    ({ x, top }, i) => `M${x} ${horizon}V${top}l35 ${i % 3 === 1 ? -16 : -32}L${x + 70} ${top}V${horizon}z`,
  )
  const windowsAt = (x: number, y: number) => `M${x + 16} ${y}h12v18h-12zm26 0h12v18h-12z`
  const windows = far.map(({ x, top }) => windowsAt(x, top + 10) + (horizon - top > 90 ? windowsAt(x, top + 48) : ''))
  const hedge = xs(46).map((_, i) => `a26 ${i % 2 === 0 ? 24 : 16} 0 0 1 46 0`)
  return (
    <g aria-hidden="true" pointerEvents="none">
      <Outdoors {...{ width, height, horizon, sky }} ground="sand" hills={0} />
      {!narrow && sky === 'evening' && <circle fill="var(--scene-light)" cx={width * 0.6} cy={horizon - 120} r={70} />}
      {narrow && <Cloud x={width / 2} y={60} size={0.6} />}
      <path className="clocks-far" style={{ color: `var(--scene-${sky}-low)` }} d={roofs.join('')} />
      <path d={windows.join('')} fill="var(--far-windows)" />
      <path d={`M0 ${horizon}v-26${hedge.join('')}v26z`} fill="var(--scene-hill)" />
      <rect fill="var(--scene-shade)" y={horizon} width={width} height={4} />
    </g>
  )
})
