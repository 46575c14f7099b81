import { range } from 'd3'
import { memo } from 'react'
import { CIRCLE } from '../arcs.ts'
import { type Geometry, pointAt } from './geometry.ts'

/** A place on the dial, from 0 to 99. */
export const dialOf = (place: number): number => Math.floor((place / CIRCLE) * 100)

/** The scale of hashes inside the band. */
export const Dial = memo(function Dial({ geometry }: { geometry: Geometry }) {
  const { ring, band, server, small } = geometry
  const at = (mark: number, radius: number) => pointAt(geometry, (mark / 100) * CIRCLE, radius)
  const inner = ring - band / 2 - 5
  const ticks = range(0, 100, small ? 5 : 1).map((mark) => {
    const [a, b] = [at(mark, inner), at(mark, inner - (mark % 10 === 0 && !small ? 14 : 6))]
    return `M${a.x} ${a.y}L${b.x} ${b.y}`
  })
  return (
    <g aria-hidden="true">
      <path className="ring-ticks" d={ticks.join('')} />
      {(small ? [0] : range(0, 100, 10)).map((mark) => {
        const { x, y } = at(mark, ring - server - (small ? 6 : 16))
        return (
          <text key={mark} className="note mid" x={x} y={y + 6} style={{ fontSize: small ? 14 : 16 }}>
            {mark}
          </text>
        )
      })}
    </g>
  )
})
