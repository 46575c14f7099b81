import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { Breaches } from '../answers.ts'
import type { Sizes } from './seating.ts'

const GUARANTEES = [
  {
    id: 'consistent',
    title: 'Consistent',
    broken: 'Not consistent',
    kept: 'gave no old answer',
    lately: 'but right this time',
  },
  {
    id: 'available',
    title: 'Available',
    broken: 'Not available',
    kept: 'answered everyone',
    lately: 'but not during the cut',
  },
] as const

interface VerdictProps {
  name: string
  breaches: Breaches
  sizes: Sizes
  /** Whether the cut has been healed. */
  isPast: boolean
  /** Whether the store has since answered a read correctly. */
  isWell: boolean
}

/** The notice on a store's counter: which of the two guarantees it has kept. */
export const Verdict = memoByValue(function Verdict({ name, breaches, sizes, isPast, isWell }: VerdictProps) {
  const { left, font, floor, counter } = sizes
  const x = font * 1.2 + 12
  const y = floor + 6 - counter + 11
  const row = (counter - 21) / 2
  const hasReason = row > font * 2.4
  const pitch = hasReason ? row * 0.92 : row
  const lines = GUARANTEES.map(({ id, title, broken, kept, lately }) => {
    const breach = breaches[id]
    if (id === 'consistent' && breach === null && breaches.lost !== null)
      return { id, isGood: false, text: 'Lost a write', note: `${breaches.lost} is gone` }
    // Two ticks would say that the store has beaten CAP, when only the read that shows otherwise is missing.
    if (id === 'consistent' && (breach ?? breaches.available) === null)
      return { id, isGood: null, text: 'No stale read yet', note: 'which proves nothing' }
    // A store that answers is available again, but one right answer does not make it consistent.
    if (isWell && breach !== null)
      return { id, isGood: id === 'available', text: id === 'available' ? 'Available again' : broken, note: lately }
    const note = isPast && !isWell ? 'during the cut' : (breach ?? kept)
    return { id, isGood: breach === null, text: breach === null ? title : broken, note }
  })
  return (
    <g
      className="sides-verdict"
      data-past={(isPast && !isWell) || undefined}
      role="group"
      aria-label={`${name} keeps`}
      transform={`translate(${x} ${y})`}
    >
      <rect width={left - x - 12} height={2 * row + 4} rx={6} />
      {lines.map(({ id, isGood, text, note }, i) => (
        <g
          key={id}
          data-broken={isGood === false || undefined}
          data-open={isGood === null || undefined}
          transform={`translate(0 ${2 + row + (i - 0.5) * pitch})`}
        >
          {isGood !== null && <Tick isGood={isGood} x={font * 1.4} r={font * 0.72} />}
          <text
            className="name"
            x={font * (isGood === null ? 0.7 : 2.7)}
            y={font * (hasReason ? -0.1 : 0.42)}
            style={{ fontSize: font * 1.1 }}
          >
            {text}
          </text>
          {hasReason && (
            <text
              className="note"
              x={font * (isGood === null ? 0.7 : 2.7)}
              y={font * 0.92}
              style={{ fontSize: Math.max(14, font - 2) }}
            >
              {note}
            </text>
          )}
        </g>
      ))}
    </g>
  )
})

/** A green tick or a red cross. */
const Tick = ({ isGood, x, r }: { isGood: boolean; x: number; r: number }) => (
  <g
    className="sides-tick"
    transform={`translate(${x} 0) scale(${r / 12})`}
    role="img"
    aria-label={isGood ? 'yes' : 'no'}
  >
    <circle r={12} fill={isGood ? 'var(--ok)' : 'var(--bad)'} />
    <path d={isGood ? 'M-5 0l3.5 4 7 -8' : 'M-4 -4 4 4M4 -4 -4 4'} />
  </g>
)
