import { range } from 'd3'
import { whoAll } from '../../../../kit/index.ts'
import { Label, fitName } from '../../../../ui/index.ts'
import type { NamedVotes } from '../../view-model/ballots.ts'

const SLOTS = {
  granted: { fill: 'currentColor', stroke: 'currentColor' },
  coming: { fill: 'var(--panel)', stroke: 'currentColor' },
  open: { fill: 'var(--panel)', fillOpacity: 0.5, stroke: 'var(--dim)', strokeDasharray: '2 3' },
}

/** A slot for each vote that a candidate needs. A vote is named and filled, or outlined while it is on its way. */
export function NamedTally({ votes, y, width, color }: { votes: NamedVotes; y: number; width: number; color: string }) {
  const { granted, coming, needed } = votes
  const names = [...granted, ...coming]
  const count = Math.max(needed, Math.min(names.length, Math.floor(width / 26)))
  const pitch = Math.min(28, (width - 5) / count)
  const label = `Votes: ${whoAll(granted).join(', ') || 'none'}${coming[0] ? `. On the way: ${whoAll(coming).join(', ')}` : ''}`
  return (
    <g role="img" aria-label={label} style={{ color }}>
      {range(count).map((i) => {
        const name = names[i] ?? ''
        const vote = i < granted.length ? 'granted' : name ? 'coming' : 'open'
        const short = fitName(name, pitch - 4, 13)
        const text =
          pitch >= (short.length > 1 ? 21.5 : 11) ? short : pitch >= 11 && short === name ? name.slice(1) : ''
        return (
          <g key={i} data-vote={vote} transform={`translate(${(i - (count - 1) / 2) * pitch} ${y})`}>
            <rect
              x={1.25 - pitch / 2}
              y={-8}
              width={pitch - 2.5}
              height={17}
              rx={6}
              strokeWidth={1.25}
              {...SLOTS[vote]}
            />
            <Label text={text} size={13} weight={660} color={vote === 'granted' ? 'var(--on-strong)' : color} />
          </g>
        )
      })}
    </g>
  )
}
