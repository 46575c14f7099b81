import { linesOf } from '../../../../ui/stage/figures/Bubble.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { Breaches } from '../answers.ts'
import type { Sizes } from './seating.ts'

interface VerdictProps {
  name: string
  rule: string
  /** Null until one of the two stores has broken a guarantee. */
  breaches: Breaches | null
  wasCut: boolean
  /** Whether the cut has been healed. */
  isPast: boolean
  sizes: Sizes
}

const GUARANTEES = [
  { id: 'consistent', title: 'Consistent', broken: 'Not consistent', kept: 'never gives an old answer' },
  { id: 'available', title: 'Available', broken: 'Not available', kept: 'always answers' },
] as const

/** The store's name and rule, and which of the two guarantees it has kept so far. */
export const Verdict = memoByValue(function Verdict({ name, rule, breaches, wasCut, isPast, sizes }: VerdictProps) {
  const { left, font, floor, shelf } = sizes
  if (left === 0) return <Heading {...{ name, rule, sizes }} />
  const rules = linesOf(rule, font, left - 10)
  const row = font * (floor > 150 ? 3.3 : 1.7)
  const hasHeading = floor > font * 12
  const head = font * (1.9 + 1.3 * rules.length + (hasHeading ? 2.8 : 0))
  const top = floor + shelf - head - 2 * row - font * 0.8
  return (
    <g
      className="sides-verdict"
      data-past={isPast || undefined}
      role="group"
      aria-label={`${name} keeps`}
      transform={`translate(4 ${Math.max(0, top)})`}
    >
      <text className="name" y={font * 1.2} style={{ fontSize: font * 1.5 }}>
        {name}
      </text>
      {rules.map((line, i) => (
        <text key={line} className="note" y={font * (2.7 + 1.3 * i)} style={{ fontSize: font }}>
          {line}
        </text>
      ))}
      {breaches !== null && hasHeading && (
        <text className="note sides-heading" y={head + font * 0.1}>
          {wasCut ? 'During the cut' : 'So far'}
        </text>
      )}
      {breaches !== null &&
        GUARANTEES.map(({ id, title, broken, kept }, i) => (
          <g
            key={id}
            data-broken={breaches[id] !== null || undefined}
            transform={`translate(0 ${head + font * 1.5 + i * row})`}
          >
            <g transform={`translate(${font * 0.7} 0) scale(${font / 17})`}>
              <circle r={12} />
              <path d={breaches[id] === null ? 'M-5 0l3.5 4 7 -8' : 'M-4 -4 4 4M4 -4 -4 4'} />
            </g>
            <text className="name" x={font * 1.9} y={font * 0.42} style={{ fontSize: font * 1.22 }}>
              {breaches[id] === null ? title : broken}
            </text>
            {row > 2 * font && (
              <text x={font * 1.9} y={font * 1.65} style={{ fontSize: Math.max(14, font - 1) }}>
                {breaches[id] ?? kept}
              </text>
            )}
          </g>
        ))}
    </g>
  )
})

/** On a phone, the name and rule are above the servers. */
function Heading({ name, rule, sizes: { width, font, strip } }: Pick<VerdictProps, 'name' | 'rule' | 'sizes'>) {
  const place = strip > 0 ? { x: width - 8, y: 26, textAnchor: 'end' as const } : { x: width / 2, y: 45 }
  return (
    <g textAnchor={strip > 0 ? 'start' : 'middle'}>
      <text className="name" x={strip > 0 ? 8 : width / 2} y={26} style={{ fontSize: 18 }}>
        {name}
      </text>
      <text className="note" {...place} style={{ fontSize: font }}>
        {rule}
      </text>
    </g>
  )
}
