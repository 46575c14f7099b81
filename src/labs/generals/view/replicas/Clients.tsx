import { castName, castOf } from '../../../../kit/index.ts'
import { Appear, hueInk, Label, memoByValue, Person, Presence, useScene } from '../../../../ui/index.ts'
import { INK, RED } from '../figures/paint.ts'
import type { Office } from './layout.ts'

interface ClientsProps {
  office: Office
  /** The clients whose request a loyal replica has executed at the number in focus. */
  winners: readonly string[]
  /** Whether the votes take the wall. The ticket then hangs in a corner until it is sold. */
  hasRows: boolean
}

/** Ada and Ben, and the ticket that they ask for. */
export const Clients = memoByValue(function Clients({ office, winners, hasRows }: ClientsProps) {
  const { spots } = useScene().layout
  const { clientSize: size, width, rows, scale, narrow, isStory } = office
  const isLarge = size > 110
  const name = { y: isLarge ? size * 0.06 : size / 2 + 10, size: size > 170 ? 20 : 14, weight: 640 }
  const isTwice = winners.length > 1
  return (
    <>
      <Presence>
        {isStory && hasRows && winners.length === 0 && scale > 0.85 && (
          <Appear key="corner" x={width - 110 * scale} y={70 * scale}>
            <Ticket size={scale * 0.7} text="Last ticket" />
          </Appear>
        )}
        {isStory && !hasRows && (
          <Appear key="wall" x={width / 2} y={rows.top + (narrow ? 66 : 58 * scale)}>
            <Ticket size={narrow ? 1 : scale * 1.05} text="Last ticket" />
          </Appear>
        )}
      </Presence>
      {['c1', 'c2'].map((id, i) => {
        const { x, y } = spots.get(id) ?? { x: 0, y: 0 }
        const hasWon = winners.includes(id)
        const mood = isTwice ? 'worried' : hasWon ? 'happy' : 'calm'
        const inward = i === 0 ? 1 : -1
        return (
          <g key={id} transform={`translate(${x} ${y})`}>
            <title>client {id}</title>
            <Person y={size / 2} size={size} who={id} facing={x < width / 2 ? 'right' : 'left'} mood={mood} />
            <Label {...name} text={castName(id)} color={isLarge ? hueInk(castOf(id).hue) : undefined} />
            <Presence>
              {isStory && hasWon && (
                <Appear x={narrow ? inward * 80 : 0} y={narrow ? 4 : -size * 0.68}>
                  <Ticket size={narrow ? 0.5 : scale * 0.66} text={isTwice ? 'Sold twice' : 'Sold!'} isBad={isTwice} />
                </Appear>
              )}
            </Presence>
          </g>
        )
      })}
    </>
  )
})

function Ticket({ size, text, isBad }: { size: number; text: string; isBad?: boolean }) {
  const fontSize = Math.max(15, Math.round(size * (text.length > 6 ? 26 : 38)))
  return (
    <g transform="rotate(-4)">
      <g transform={`scale(${size})`}>
        <path
          d="M-92 -40H92q8 0 8 8v20a12 12 0 0 0 0 24v20q0 8 -8 8H-92q-8 0 -8 -8v-20a12 12 0 0 0 0 -24v-20q0 -8 8 -8z"
          fill={isBad ? RED : '#f5c84c'}
        />
        <rect x={-80} y={-30} width={160} height={60} rx={6} fill={isBad ? '#ffe1dc' : '#fbe29a'} />
      </g>
      <text className="mid" y={fontSize * 0.34} style={{ font: `600 ${fontSize}px var(--font-display)`, fill: INK }}>
        {text}
      </text>
    </g>
  )
}
