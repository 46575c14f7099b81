import { memo } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { ProcessId, Status } from '../../../../kernel/types.ts'
import { Arc } from '../../../../ui/stage/arc.tsx'
import type { ColourName } from '../../../../ui/stage/paint-dots.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { ServerView } from '../../view-model/view-types.ts'
import { tintOf } from './Generations.tsx'

export interface Face {
  r: number
  /** Null shows a face instead. */
  name: string | null
  status: Status
  believed: ServerView['believed']
  /** What it has heard of the stage's subject, which has this colour. */
  heard: 'rumour' | 'news' | null
  colour: ColourName
  /** Through how many tellers it has heard the rumour. */
  generation?: number | undefined
}

/** Plain values only, so that a mark is redrawn only when it changes. */
interface SeatMarkProps extends Face {
  id: ProcessId
  label: string
  phase: string
  note: string
  /** Where the note goes, from the server's centre. */
  noteX: number
  noteY: number
  /** When the suspicion against it runs out, and its whole length. */
  dueAt: Micros | null
  full: Micros
}

export const SeatMark = memo(function SeatMark(props: SeatMarkProps) {
  const { id, label, phase, note, noteX, noteY, dueAt, full, ...face } = props
  const { r, status, believed, colour } = face
  return (
    <Server id={id} label={label} status={status} data={{ 'data-believed': believed, 'data-phase': phase }}>
      {dueAt !== null && <Arc radius={r * 1.1 + 6} dueAt={dueAt} full={full} color="var(--orange)" />}
      <Seat {...face} />
      {note !== '' && (
        <text className="gossip-note mid" data-note={note} x={noteX} y={noteY} style={{ color: `var(${colour})` }}>
          {note}
        </text>
      )}
    </Server>
  )
})

const BUBBLE = 'M-5 -8h10a5 5 0 0 1 5 5v4a5 5 0 0 1 -5 5h-6l-6 5v-5.4a5 5 0 0 1 -3 -4.6v-4a5 5 0 0 1 5 -5z'
const ASLEEP = 'M-12 -4q4 4 8 0M4 -4q4 4 8 0M-2.5 6h5'
const DEAD = 'M-11 -8l7 7m0 -7l-7 7M4 -8l7 7m0 -7l-7 7M-4 8h8'
const AWAKE = 'M-7 -6.5v3M7 -6.5v3M-8 3.5q8 9 16 0'

/** A server: awake and filled once it has heard the rumour, orange while suspected, and dashed when believed dead. */
export function Seat({ r, name, status, believed, heard, colour, generation }: Face) {
  const [half, badge] = [r * 0.94, r * 0.78]
  return (
    <g
      className="gossip-seat"
      data-believed={believed}
      data-heard={heard ?? undefined}
      data-down={(status === 'down' && name === null) || undefined}
      style={{ color: tintOf(colour, generation) }}
    >
      <rect className="gossip-body" x={-half} y={-half} width={2 * half} height={2 * half} rx={r * 0.52} />
      {name === null ? (
        <path
          className="gossip-face"
          d={status === 'down' ? DEAD : heard === null ? ASLEEP : AWAKE}
          transform={`scale(${r / 22})`}
        />
      ) : (
        <text
          className="name mid"
          y={Math.min(8, r * 0.26)}
          style={{ fontSize: Math.max(15, Math.min(24, Math.round(r * 0.68))) }}
        >
          {name}
        </text>
      )}
      {name !== null && heard === 'news' && (
        <path
          className="gossip-bubble"
          data-badge
          d={BUBBLE}
          transform={`translate(${badge} ${-badge}) scale(${Math.max(1, r / 28)})`}
        />
      )}
      <StatusBadge
        status={status}
        x={badge}
        y={heard === 'news' ? badge : -badge}
        r={Math.max(7, Math.min(12, r * 0.34))}
      />
    </g>
  )
}
