import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'

type Cause = 'cut' | 'crash'

/** What the West's monitor cannot tell apart when the East is silent. It lies between the screens, if there is room. */
export const Doubt = memoByValue(function Doubt({ screen, id }: { screen: Box; id: string }) {
  const { room } = useScene()
  const width = room.width - 2 * (screen.x + screen.width / 2) - 140
  const height = Math.min(250, screen.height)
  if (width < 270 || height < 170) return null
  const [size, fontSize] = [Math.min(width / 380, height / 250), width > 320 ? 17 : 15]
  return (
    <g transform={`translate(${room.width / 2} ${screen.y - screen.height / 2})`}>
      <Card x={-width / 2} y={0} width={width} height={height} />
      <text className="name mid" y={height * 0.15} style={{ fontSize: fontSize + 2 }}>
        Both monitors are wrong
      </text>
      <text className="mid" y={height * 0.26} style={{ fontSize }}>
        To {id}, these two look the same:
      </text>
      {(['crash', 'cut'] as const).map((cause, i) => (
        <g key={cause} transform={`translate(${(i - 0.5) * width * 0.47} ${height * 0.62})`}>
          <Sketch cause={cause} size={size} />
          <text className="title mid" y={height * 0.14} style={{ fontSize }}>
            {cause === 'cut' ? 'A cut cable' : 'A crash'}
          </text>
          <text className="mid" y={height * 0.27} style={{ fontSize: fontSize - 1 }}>
            {id}: “down”
          </text>
        </g>
      ))}
    </g>
  )
})

function Sketch({ cause, size }: { cause: Cause; size: number }) {
  const isCut = cause === 'cut'
  return (
    <g transform={`scale(${size})`} aria-hidden="true">
      <path className="generals-cable" d={isCut ? 'M-30 -34q16 2 20 20M30 -34q-16 2 -20 20' : 'M-30 -34q30 16 60 0'} />
      {[-68, 30].map((x) => {
        const isDark = x > 0 && !isCut
        return (
          <g key={x} transform={`translate(${x} -46)`}>
            <rect
              width={38}
              height={46}
              rx={4}
              stroke="#7794b4"
              strokeWidth={2}
              fill={isDark ? '#3d465a' : 'var(--panel)'}
            />
            <path
              d="M8 12h12m9 0h0M8 23h12m9 0h0M8 34h12m9 0h0"
              strokeWidth={4.5}
              strokeLinecap="round"
              stroke={isDark ? '#59637a' : '#12a877'}
            />
          </g>
        )
      })}
    </g>
  )
}
