import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'

export type Cause = 'cut' | 'crash'

/** What the West's monitor cannot tell apart when the East is silent. It lies between the screens, if there is room. */
export const Doubt = memoByValue(function Doubt({
  screen,
  id,
  truth,
}: {
  screen: Box
  id: string
  truth: Cause | null
}) {
  const { room } = useScene()
  const width = room.width - 2 * (screen.x + screen.width / 2) - 64
  const height = Math.min(250, screen.height)
  if (width < 290 || height < 170) return null
  const [size, fontSize] = [Math.min(width / 380, height / 250), width > 360 ? 18 : 15]
  return (
    <g transform={`translate(${room.width / 2} ${screen.y - screen.height / 2})`}>
      <Card x={-width / 2} y={0} width={width} height={height} />
      <path className="card" d={`M${1 - width / 2} 30l-20 12 20 12`} />
      <text className="name mid" y={height * 0.15} style={{ fontSize: fontSize + 2 }}>
        {id} hears nothing from East.
      </text>
      <text className="mid" y={height * 0.26} style={{ fontSize }}>
        Which is it? Both look the same.
      </text>
      {(['cut', 'crash'] as const).map((cause, i) => (
        <g key={cause} transform={`translate(${(i - 0.5) * width * 0.47} ${height * 0.62})`}>
          {cause === truth && (
            <rect
              {...{ x: -width * 0.22, y: -height * 0.29, width: width * 0.44, height: height * 0.62, rx: 12 }}
              style={{ fill: 'var(--gold-soft)' }}
            />
          )}
          <Sketch cause={cause} size={size} />
          <text className="title mid" y={height * 0.14} style={{ fontSize }}>
            {cause === 'cut' ? 'A cut cable?' : 'A crash?'}
          </text>
          {cause === truth && (
            <text className="mid" y={height * 0.26} style={{ fontSize: fontSize - 1 }}>
              true this time
            </text>
          )}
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
