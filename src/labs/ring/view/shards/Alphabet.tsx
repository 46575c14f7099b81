import { who } from '../../../../kit/index.ts'
import { minIndex, range } from 'd3'
import { type Box, Label, slider, steps, Stroke, useForbidden } from '../../../../ui/index.ts'
import { rankOf } from '../../protocol/placement.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { shardColor } from '../colours.ts'
import type { ShardsLayout } from './layout.ts'
import { namesOf } from './ranges.ts'

interface AlphabetProps {
  layout: ShardsLayout
  view: RingLabView
  /** The first letter that is drawn, as an index into `LETTERS`. */
  first: number
  /** The owner of each letter. */
  ranges: readonly number[]
  boundaries: readonly number[]
  onMove: ((index: number, to: number) => void) | null
}

const MOST_DOTS = 4

/** The letters from A to Z, with a dot for each key. A fan leads from each range to its server's shelf. */
export function Alphabet(props: AlphabetProps) {
  const { layout, view, first, ranges, boundaries } = props
  const { alphabet, shelves } = layout
  const onMove = useForbidden('setting') === null ? props.onMove : null
  const bring = (letter: number) =>
    onMove?.(
      minIndex(boundaries, (at) => Math.abs(at - letter)),
      letter,
    )
  const pitch = alphabet.width / (LETTERS.length - first)
  const xOf = (letter: number) => alphabet.x + (letter - first) * pitch
  const boxOf = (letter: number) => ({ ...alphabet, x: xOf(letter), width: pitch })
  const clickable = onMove && boundaries.length > 0 ? range(first, LETTERS.length) : []
  const ranks = namesOf(view).map(rankOf)
  return (
    <g>
      <rect {...alphabet} style={{ fill: 'var(--panel)' }} />
      <g className="ring-alphabet" transform={`translate(${alphabet.x} 0) scale(${alphabet.width / 1000} 1)`} />
      {[first, ...boundaries].map((from, i) => {
        const to = boundaries[i] ?? LETTERS.length
        const owner = ranges[from] ?? 0
        const { x, y, width, height } = shelves[owner] ?? alphabet
        return (
          <g key={owner} data-range={view.servers[owner]?.id} style={{ fill: shardColor(owner) }}>
            <path
              d={`M${xOf(from)} ${alphabet.y}L${x + 6} ${y + height}h${width - 12}L${xOf(to)} ${alphabet.y}z`}
              opacity={0.45}
            />
            <rect {...alphabet} x={xOf(from)} width={(to - from) * pitch} opacity={0.16} />
            {range(from, to).map((rank) => (
              <Letter key={rank} rank={rank} box={boxOf(rank)} keys={ranks.filter((one) => one === rank).length} />
            ))}
          </g>
        )
      })}
      {/* A click on a letter brings the nearest handle there. The keyboard moves the handles themselves. */}
      {clickable.map((letter) => (
        <rect
          key={letter}
          {...boxOf(letter)}
          data-letter={LETTERS[letter]}
          fill="transparent"
          cursor="pointer"
          onClick={() => bring(letter)}
        />
      ))}
      {boundaries.map((letter, index) => (
        <Boundary
          key={view.servers[index]?.id}
          {...{ letter, index, alphabet, onMove }}
          x={xOf(letter)}
          label={`The first letter of ${who(view.servers[ranges[letter] ?? 0]?.id)}`}
          hasGrip={pitch * 36 > boundaries.length * 60}
        />
      ))}
    </g>
  )
}

function Letter({ rank, box: { x, y, width }, keys }: { rank: number; box: Box; keys: number }) {
  const text = width < 16 ? LETTERS.charAt(rank) : LETTERS.charAt(rank).toUpperCase()
  const weight = width < 16 || keys === 0 ? 400 : 700
  const dots = Math.min(keys, MOST_DOTS)
  const step = Math.min(9, width / MOST_DOTS)
  return (
    <g transform={`translate(${x + width / 2} ${y})`}>
      {(width >= 12 || rank % 2 === 0) && <Label text={text} y={14} size={width < 24 ? 13 : 16} weight={weight} />}
      {steps(0, dots, 1).map((i) => (
        <circle key={i} cx={(i - (dots - 1) / 2) * step} cy={28} r={step * 0.42} />
      ))}
    </g>
  )
}

interface BoundaryProps extends Pick<AlphabetProps, 'onMove'>, Record<'letter' | 'index' | 'x', number> {
  alphabet: Box
  label: string
  hasGrip: boolean
}

function Boundary({ letter, index, x, alphabet, label, hasGrip, onMove }: BoundaryProps) {
  const values = { min: 1, max: LETTERS.length - 1, value: letter, text: LETTERS[letter] }
  const handle = onMove && {
    ...slider({ label, ...values, onStep: (step) => onMove(index, letter + step) }),
    'data-boundary': index,
    'data-grip': hasGrip || undefined,
  }
  return (
    <g transform={`translate(${x} ${alphabet.y})`} {...handle}>
      <rect x={-22} y={-22} width={44} height={alphabet.height + 22} fill="transparent" />
      <path d={`M0 0V${alphabet.height}`} strokeWidth={hasGrip ? 3 : 1} stroke="var(--ink)" />
      {onMove && hasGrip && (
        <>
          <rect className="ring-grip" x={-18} y={-20} width={36} height={24} rx={12} fill="var(--accent)" />
          <Stroke d="M-5 -13l-5 5 5 5M5 -13l5 5-5 5" width={2.2} color="var(--accent-ink)" />
        </>
      )}
    </g>
  )
}
