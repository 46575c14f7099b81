import { range, sort } from 'd3'
import { type ColourName, memoByValue, Stroke } from '../../../../ui/index.ts'
import { colourOf } from '../colours.ts'
import type { PartProps } from '../picture-props.ts'
import type { Place } from '../stage/ground.ts'
import { mailPlace } from './places.ts'

/** An envelope of 22 by 15 units around the origin, and its flap. */
const ENVELOPE = 'M-11 -7.5h22v15h-22zM11 -7.5l-11 8.5 -11 -8.5'
const PAPER = '#fff8e4'
const PEN = { stroke: '#2a2140', strokeWidth: 1.3, strokeLinecap: 'round', strokeLinejoin: 'round' } as const
const GHOST = { ...PEN, fill: 'none', stroke: PAPER, strokeWidth: 1, strokeDasharray: '1.5 3', opacity: 0.7 }
/** A full stack rises this far above its lowest envelope. */
const RISE = 28
const MOST_STACKED = 16

interface OutboxProps {
  /** The copies that the server has left to send, of those that it began with. */
  left: number
  of: number
  r: number
  colour: ColourName
  /** 1 on its right, −1 on its left. */
  hand?: number
}

/** A tray of envelopes in a server's hand. */
export function Outbox({ left, of, r, colour, hand = 1 }: OutboxProps) {
  const full = Math.max(left, of)
  const shown = Math.ceil(left * Math.min(1, MOST_STACKED / full))
  const sway = (i: number) => (i % 2 ? 0.8 : -0.8)
  const step = Math.min(6, RISE / Math.min(full - 1, MOST_STACKED - 1))
  return (
    <g pointerEvents="none" data-left={left} transform={`scale(${(hand * r) / 30} ${r / 30}) translate(42 1)`}>
      <Stroke d="M-17 13q9 7 17 -2M-13.5 6v4.5h27v-4.5" color={`var(${colour})`} width={2.6} />
      {left === 0 && <path {...GHOST} d={ENVELOPE} transform="scale(0.9)" />}
      {range(shown).map((i) => (
        <path key={i} {...PEN} fill={PAPER} d={ENVELOPE} transform={`translate(${sway(i)} ${-i * step})`} />
      ))}
    </g>
  )
}

/** The messages that wait at each paused or stalled server. Those with news lie on top. */
export function UnreadMail({ view, layout }: PartProps) {
  return view.servers.map(
    ({ id, unread }) =>
      unread.length > 0 && (
        <Pile
          key={id}
          {...mailPlace(id, layout)}
          colours={sort(unread, (news) => Number(news !== null))
            .slice(-HEAP.length)
            .map((news) => (news ? colourOf(view, news) : '--gossip-ping'))}
        />
      ),
  )
}

/** The places in a heap of four layers, in the order in which it grows from its middle. */
const HEAP = range(4)
  .flatMap((layer) => range(4 - layer).map((i) => ({ x: 17 * (i - (3 - layer) / 2), layer })))
  .toSorted((a, b) => Math.abs(a.x) + 12 * a.layer - Math.abs(b.x) - 12 * b.layer)

export const Pile = memoByValue(function Pile({ x, y, r, colours }: Place & { colours: readonly ColourName[] }) {
  return (
    <g
      className="gossip-pile"
      transform={`translate(${x} ${y}) scale(${r / 33})`}
      aria-hidden="true"
      pointerEvents="none"
    >
      <ellipse cy={25} rx={Math.min(38, 12 + 4 * colours.length)} ry={5} opacity={0.25} />
      {HEAP.slice(0, colours.length).map(({ x: across, layer }, i) => (
        <path
          key={`${across} ${layer}`}
          {...PEN}
          d={ENVELOPE}
          fill={`var(${colours[i]})`}
          transform={`translate(${across} ${16 - 12.5 * layer}) rotate(${((i * 11 + 5) % 27) - 13})`}
        />
      ))}
    </g>
  )
})
