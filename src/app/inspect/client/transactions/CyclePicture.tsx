import { useId } from 'react'
import { shorten } from '../../../../base/text/shorten.ts'
import type { Point } from '../../../../base/space-time/plane.ts'
import type { Finding } from '../../../../check/transactions/finding.ts'

const MARK = 17
const MARGIN = 40

/** A cycle of transactions, drawn clockwise. Two stand side by side. */
export function CyclePicture({ edges }: { edges: Finding['edges'] }) {
  const id = useId()
  const count = edges.length
  const radius = Math.max(70, count * 22)
  const size = { width: 2 * (radius + MARGIN) + 80, height: count === 2 ? 140 : 2 * radius + MARGIN + 10 }
  const places = edges.map((_, i): Point => {
    const angle = count === 2 ? Math.PI * (i + 1) : (2 * Math.PI * i) / count - Math.PI / 2
    return { x: size.width / 2 + radius * Math.cos(angle), y: size.height / 2 + radius * Math.sin(angle) }
  })
  const says = edges.map(({ from, kind, key }) => `${from} ${kind}${key === null ? '' : ` ${key}`} to`).join(' ')
  return (
    <svg
      className="cycle"
      viewBox={`0 0 ${size.width} ${size.height}`}
      width={size.width}
      role="img"
      aria-label={`A cycle: ${says} ${edges[0]?.from}`}
    >
      <marker id={id} viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" orient="auto">
        <path d="M0 0 8 4 0 8z" />
      </marker>
      {edges.map(({ from, kind, key }, i) => {
        const { path, label } = arrow(places[i] as Point, places[(i + 1) % count] as Point, count === 2 ? 0.5 : 0.22)
        return (
          <g key={from} data-kind={kind}>
            <path className="cycle-way" d={path} markerEnd={`url(#${id})`} />
            <text x={label.x} y={label.y} textAnchor={label.anchor}>
              {kind} {key !== null && shorten(key, 10)}
            </text>
          </g>
        )
      })}
      {edges.map(({ from }, i) => (
        <g key={from} transform={`translate(${places[i]?.x} ${places[i]?.y})`}>
          <circle r={MARK} />
          <text>{from}</text>
        </g>
      ))}
    </svg>
  )
}

/** An arrow between the edges of two nodes, curved to its left, with the label outside the curve. */
function arrow(from: Point, to: Point, bend: number) {
  const dx = to.x - from.x
  const dy = to.y - from.y
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }
  const turn = { x: middle.x + dy * bend, y: middle.y - dx * bend }
  const start = towards(from, turn, MARK)
  const end = towards(to, turn, MARK + 3)
  const length = Math.hypot(dx, dy)
  const side = dy / length
  const out = bend / 2 + (Math.abs(side) > 0.3 ? 10 : 15) / length
  return {
    path: `M${start.x} ${start.y} Q${turn.x} ${turn.y} ${end.x} ${end.y}`,
    label: {
      x: middle.x + dy * out,
      y: middle.y - dx * out,
      anchor: side > 0.3 ? 'start' : side < -0.3 ? 'end' : 'middle',
    },
  } as const
}

function towards(from: Point, to: Point, distance: number): Point {
  const share = distance / Math.hypot(to.x - from.x, to.y - from.y)
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}
