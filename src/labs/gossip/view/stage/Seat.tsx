import type { Status } from '../../../../kit/index.ts'
import { type ColourName, Machine } from '../../../../ui/index.ts'

export interface Face {
  r: number
  name: string
  status: Status
  /** It is a suspect, or believes a live server dead. */
  isWorried: boolean
  /** The newest rumour, word of a newcomer, or other news. */
  heard: 'newest' | 'newcomer' | 'other' | null
  colour: ColourName
  /** Whether it still passes its news on. */
  isTelling?: boolean
  /** It has sent all copies of its news. */
  isSpent?: boolean
}

/** A letter, around the origin. */
export const LETTER = 'M-11 -8h22l-11 9zM-11 -5.5l11 9 11 -9v13.5h-22z'

const TICK = {
  fill: '#fff8e4',
  stroke: '#17492f',
  strokeWidth: 2.2,
  strokeLinecap: 'round',
  strokeLinejoin: 'round',
} as const
const ARROW = { fill: 'var(--gossip-left)', stroke: '#fff', strokeWidth: 1.7, strokeLinecap: 'round' } as const

const fontOf = (r: number): number => Math.max(14, Math.round(r * 0.48))

/** A server: lit once it has heard, and dimmed once it has stopped telling. */
export function Seat({ r, name, status, isWorried, heard, colour, isTelling, isSpent }: Face) {
  return (
    <g className="gossip-seat" data-heard={heard ?? undefined}>
      <Machine
        size={2 * r}
        color={isSpent ? `color-mix(in oklab, var(${colour}) 80%, black)` : `var(${colour})`}
        text={name}
        fontSize={fontOf(r)}
        face={isWorried ? 'worried' : isTelling || heard === 'newcomer' ? 'happy' : 'calm'}
        status={status}
        filled
      />
      {heard === 'newcomer' && (
        <g className="gossip-tick" {...TICK} transform={`translate(${r * 0.95} ${-r * 0.6}) scale(${r / 24})`}>
          <circle r={9} />
          <path d="M-4 0l3 3 5 -6" />
        </g>
      )}
    </g>
  )
}

/** A server that has left sleeps, and carries the arrow of its cells in the record. */
export const Departed = ({ r, name, colour }: Face) => (
  <g className="gossip-seat">
    <Machine size={2 * r} color={`var(${colour})`} text={name} fontSize={fontOf(r)} face="asleep" status="up" filled />
    <g className="gossip-departure" {...ARROW} transform={`translate(${r * 0.86} ${-r * 0.94})`}>
      <circle r={9} />
      <path d="M-4 0h8m-3 -3l3 3l-3 3" />
    </g>
  </g>
)

/** A server among too many for robots. */
export const Glyph = ({ shape, colour, r }: Pick<Face, 'r' | 'colour'> & { shape: string }) => (
  <g fill={`var(${colour})`} stroke={`var(${colour})`} strokeWidth={2} strokeLinejoin="round">
    <path className="gossip-glyph" d={shape} transform={`scale(${r / 10})`} />
  </g>
)
