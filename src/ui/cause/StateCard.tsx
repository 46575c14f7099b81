import { type Box, pathThrough } from '../../base/space-time/plane.ts'
import { hueColor } from '../hue.ts'
import type { Card } from './card.ts'
import type { Segment } from './label-places.ts'
import { Words } from './Words.tsx'

/** The state that decided, with a line to its mark. */
export function StateCard({ card, box, leader }: { card: Card; box: Box; leader: Segment }) {
  return (
    <g className="cause-card">
      <path className="cause-leader" d={pathThrough(leader)} />
      <rect {...box} rx={8} />
      <g transform={`translate(${box.x} ${box.y})`}>
        {card.names.map(({ text, x, y }) => (
          <text key={y} className="cause-row-name" x={x} y={y + 5}>
            {text}
          </text>
        ))}
        {card.cells.map(({ text, hue = null, look, box: cell }) => (
          <g key={`${cell.x} ${cell.y}`} className="cause-cell" data-look={look} style={{ color: hueColor(hue) }}>
            <rect {...cell} rx={5} />
            <Words label={{ box: cell, lines: [text] }} />
            {look === 'struck' && <path d={`M${cell.x + 3} ${cell.y + cell.height - 5}l${cell.width - 6} -12`} />}
          </g>
        ))}
        <Words label={card.label} />
      </g>
    </g>
  )
}
