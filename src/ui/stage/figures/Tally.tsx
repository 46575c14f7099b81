import { range } from 'd3'
import './figures.css'

export interface Votes {
  yes: number
  no?: number
  of: number
}

/** A dot for each voter: filled for yes, crossed for no, and empty while open. A frame holds a majority. */
export function Tally({ yes, no = 0, of, y = 0, r, color }: Votes & { y?: number; r: number; color: string }) {
  const arm = r * 0.45
  const pitch = r * 2.9
  const pad = r * 1.55
  const needed = Math.floor(of / 2) + 1
  const xOf = (i: number) => (i - (of - 1) / 2) * pitch + (i < needed ? 0 : r * 0.4)
  return (
    <g className="tally" style={{ color }}>
      <rect x={xOf(0) - pad} y={y - pad} width={(needed - 1) * pitch + 2 * pad} height={2 * pad} rx={pad} />
      {range(of).map((i) => {
        const vote = i < yes ? 'yes' : i >= of - no ? 'no' : 'open'
        return (
          <g key={i} data-vote={vote} transform={`translate(${xOf(i)} ${y})`}>
            <circle r={r} />
            {vote === 'no' && <path d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />}
          </g>
        )
      })}
    </g>
  )
}
