import type { Replicas } from '../../../../ui/lab-view.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Pill, pillWidth } from '../../../../ui/stage/scene/shapes.tsx'
import { textWidth } from '../../../../ui/stage/text/measure.ts'
import { clientPlace, type Seating, type Sizes } from './seating.ts'

type Row = Pick<Seating, 'row' | 'sizes'>

/** One cable above all servers, with a cord down to each, and each client's way to the nearest server. */
export const Cables = memoByValue(function Cables({ row, sizes }: Row) {
  const { floor, size, rail, left, width } = sizes
  const first = row[0]?.x ?? 0
  const last = row.at(-1)?.x ?? 0
  const aerial = floor + 6 - size * 1.15
  const r = Math.min(14, size * 0.1)
  const low = floor - size * 0.12
  const cords = row.slice(1, -1).map(({ x }) => `M${x} ${rail}V${aerial}`)
  const cable = `M${first} ${aerial}V${rail + r}q0 ${-r} ${r} ${-r}H${last - r}q${r} 0 ${r} ${r}V${aerial}`
  const way = (end: 0 | 1, x: number, side: number) =>
    `M${x + side * size * 0.58} ${low}H${clientPlace(sizes, end).x - side * size * 0.3}`
  // The second client uses the last server, which a cut can move away from him.
  const hasSecondWay = width >= 1000 && row.at(-1)?.id === `n${row.length}`
  return (
    <g className="sides-cable" strokeWidth={Math.max(2.5, size * 0.028)}>
      <path d={cable + cords.join('')} />
      {left > 0 && <path d={way(0, first, -1) + (hasSecondWay ? way(1, last, 1) : '')} strokeDasharray="0 11" />}
    </g>
  )
})

/** Covers the far side of the cut, of which the cut-off servers know nothing. */
export function Fog({ sizes: { gap, width, floor, shelf, size, left } }: Pick<Seating, 'sizes'>) {
  const top = left === 0 ? floor - size * 1.6 : 0
  const middle = { x: (gap + width) / 2, y: (top + floor + shelf) / 2 }
  return (
    <g role="img" aria-label="The far side of the cut is hidden">
      <rect className="sides-fog" x={gap} y={top} width={width - gap} height={floor + shelf + 2 - top} rx={8} />
      <text className="sides-name mid" {...middle} dy="0.35em" style={{ fontSize: size }}>
        ?
      </text>
    </g>
  )
}

/** A copy of a value on the cable, which the wall stops. */
export function Stuck({ sizes, text, color }: { sizes: Sizes; text: string; color: string }) {
  const { gap, rail, font } = sizes
  return (
    <g className="sides-stuck" transform={`translate(${gap + 6} ${rail}) scale(${font / 15})`} aria-hidden="true">
      <circle cx={15} r={11} />
      <path d="M11-4l8 8m0-8l-8 8" />
      <Pill x={30 + pillWidth(text, 15) / 2} {...{ text, color }} />
    </g>
  )
}

/** Each server’s term and its vote in that term: above it, or on a phone in the clients’ place. */
export function Ballots({ row, sizes, votes }: Row & { votes: Replicas['votes'] }) {
  const { rail, size, strip, floor, shelf } = sizes
  const font = Math.min(16, sizes.font)
  const half = font * (size > 56 ? 2.5 : 1.9)
  const y = strip > 0 ? floor + shelf + font * 2 : Math.max(font * 1.4, rail - font * 1.1)
  const oldest = Math.min(...row.map(({ id }) => votes?.[id]?.term ?? Infinity))
  return row.map(({ id, x }) => {
    const { term, votedFor } = votes?.[id] ?? {}
    return (
      votedFor && (
        <g
          key={id}
          className="sides-tally"
          transform={`translate(${x} ${y})`}
          role="img"
          data-newer={term !== oldest || undefined}
          aria-label={`${id} voted for ${votedFor} in term ${term}`}
        >
          <rect className="sides-plate" x={-half} y={-font * 1.3} width={2 * half} height={font * 2.6} rx={6} />
          <text className="mid" y={-font * 0.25} style={{ fontSize: font, fontWeight: 450 }}>{`term ${term}`}</text>
          <text
            className="mid"
            y={font * 0.95}
            style={{ fontSize: font }}
          >{`${size > 56 ? 'vote:' : 'for'} ${votedFor}`}</text>
        </g>
      )
    )
  })
}

interface TallyProps extends Row {
  via: string
  /** The servers that it can reach, itself first, and how many it needs. */
  reached: readonly string[]
  needs: number
}

/** Above the server that is asked: a slot for each server that it needs, with the name of one that it can reach. */
export const Tally = memoByValue(function Tally({ row, sizes, via, reached, needs }: TallyProps) {
  const { rail, font, gap, floor, width: all } = sizes
  const text = `${needs} of ${row.length} ${needs === 1 ? 'is enough' : 'must agree'}`
  const words = textWidth(text, font, 700) + font * 1.1
  const slot = font * 2.3
  const width = words + needs * slot + font * 0.5
  const at = row.find(({ id }) => id === via)?.x ?? 0
  // It stays clear of the wall, and of the second client's words.
  const x = Math.min(at - width / 2, (at < gap ? gap - font * 2.2 : all - font * 10) - width)
  const y = Math.max(font * 1.4, Math.min(rail - font * 3, floor - font * 9.4))
  return (
    <g
      className="sides-tally"
      transform={`translate(${x} ${y})`}
      role="img"
      aria-label={`${text}. ${via} reaches ${reached.length}, counting itself`}
    >
      <rect className="sides-plate" y={-font * 1.1} width={width} height={font * 2.2} rx={font * 0.6} />
      <path d={`M${Math.min(at - x, width - font) - 8} ${font * 1.1 - 1}l8 9l8-9z`} />
      <text className="mid" x={words / 2 + font * 0.1} dy="0.35em" style={{ fontSize: font }}>
        {text}
      </text>
      {Array.from({ length: needs }, (_, i) => (
        <g
          key={i}
          className="sides-slot"
          data-empty={i >= reached.length || undefined}
          transform={`translate(${words + (i + 0.5) * slot} 0)`}
        >
          <rect x={-font} y={-font * 0.72} width={font * 2} height={font * 1.44} rx={font * 0.4} />
          <text className="mid" dy="0.35em" style={{ fontSize: Math.max(14, font - 2) }}>
            {reached[i] ?? '?'}
          </text>
        </g>
      ))}
    </g>
  )
})
