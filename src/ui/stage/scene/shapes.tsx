import { use } from 'react'
import type { ProcessId, Status } from '../../../kernel/types.ts'
import type { Box, Point } from '../geometry.ts'
import { textWidth } from '../text/measure.ts'
import { pathOf, routeIn } from './layout.ts'
import { StatusContext, useScene } from './scene-context.ts'

/** A red cross for a crashed process, two bars for a paused one, and nothing while it runs. */
export function StatusBadge({ status: shown, x, y, r = 12 }: Point & { status?: Status; r?: number }) {
  const status = shown ?? use(StatusContext)
  if (status === 'up') return null
  return (
    <g className="status-badge" data-is={status} transform={`translate(${x} ${y}) scale(${r / 12})`}>
      <circle r={12} />
      <path d={status === 'down' ? 'M-4 -4 4 4M4 -4 -4 4' : 'M-3 -4.5V4.5M3 -4.5V4.5'} />
    </g>
  )
}

/** A white card with a soft shadow. */
export function Card({ rx = 18, ...box }: Box & { rx?: number }) {
  return (
    <>
      <Shadow {...box} rx={rx} />
      <rect className="card" {...box} rx={rx} />
    </>
  )
}

/** Stacked strokes, because a blur filter would be painted again with every frame. */
function Shadow({ x, y, width, height, rx }: Box & { rx: number }) {
  const box = { x: x + 2, y: y + 6, width: Math.max(0, width - 4), height: Math.max(0, height - 4), rx }
  return (
    <g className="shadow">
      {[6, 12, 20].map((spread) => (
        <rect key={spread} {...box} strokeWidth={spread} />
      ))}
    </g>
  )
}

/** A leader's crown. Its base is centred on the point, and it is 22 units high at size 1. */
export function Crown({ x = 0, y = 0, size = 1, color }: Partial<Point> & { size?: number; color: string }) {
  const place = `translate(${x} ${y}) scale(${size})`
  return <path className="crown-shape" transform={place} d="M-16 0l-3 -19 11 8 8 -14 8 14 11 -8 -3 19z" color={color} />
}

/** A message at rest, for a legend or a value that has arrived. Without text it is a dot. */
export function Pill(props: Partial<Point> & { text?: string; color: string; hollow?: boolean }) {
  const { x = 0, y = 0, text, color, hollow } = props
  const width = text === undefined ? 12 : pillWidth(text, 15)
  const height = text === undefined ? 12 : 30
  return (
    <g className="pill" data-hollow={hollow || undefined} transform={`translate(${x} ${y})`} style={{ color }}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      {text !== undefined && <text y={5}>{text}</text>}
    </g>
  )
}

export const pillWidth = (text: string, size: number): number =>
  Math.round(Math.max(size * 2, textWidth(text, size) + size * 1.4))

/** A standing link, such as from a leader to a follower, on the path that its messages take. */
export function Wire(props: { from: ProcessId; to: ProcessId; color?: string; dashed?: boolean }) {
  const { from, to, color = 'var(--dim)', dashed } = props
  const route = routeIn(useScene().layout, from, to)
  return route && <path className="wire" data-dashed={dashed || undefined} d={pathOf(route)} style={{ color }} />
}
