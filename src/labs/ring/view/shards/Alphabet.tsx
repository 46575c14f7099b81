import { who } from '../../../../kit/index.ts'
import { minIndex } from 'd3'
import type { KeyboardEvent } from 'react'
import { type Box, Label, steps, useForbidden } from '../../../../ui/index.ts'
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
  const { layout, view, first, ranges, boundaries, onMove } = props
  const { alphabet, shelves } = layout
  const isFixed = useForbidden('setting') !== null
  const pitch = alphabet.width / (LETTERS.length - first)
  const xOf = (letter: number) => alphabet.x + (letter - first) * pitch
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
            {steps(from, to, 1).map((rank) => (
              <Letter
                key={rank}
                rank={rank}
                box={{ ...alphabet, x: xOf(rank), width: pitch }}
                keys={ranks.filter((one) => one === rank).length}
              />
            ))}
          </g>
        )
      })}
      {!isFixed && <LetterTargets {...props} />}
      {boundaries.map((letter, index) => (
        <Boundary
          key={view.servers[index]?.id}
          {...{ letter, index, alphabet }}
          x={xOf(letter)}
          label={`The first letter of ${who(view.servers[ranges[letter] ?? 0]?.id)}`}
          hasGrip={pitch * 36 > boundaries.length * 60}
          onMove={isFixed ? null : onMove}
        />
      ))}
    </g>
  )
}

/** A click on a letter brings the nearest handle there. The keyboard moves the handles themselves. */
function LetterTargets({ layout: { alphabet }, first, boundaries, onMove }: AlphabetProps) {
  if (onMove === null || boundaries.length === 0) return null
  const pitch = alphabet.width / (LETTERS.length - first)
  const nearest = (letter: number) => minIndex(boundaries, (at) => Math.abs(at - letter))
  return Array.from(LETTERS.slice(first), (letter, i) => (
    <rect
      key={letter}
      {...{ ...alphabet, x: alphabet.x + i * pitch, width: pitch }}
      data-letter={letter}
      fill="transparent"
      cursor="pointer"
      onClick={() => onMove(nearest(first + i), first + i)}
    />
  ))
}

function Letter({ rank, box: { x, y, width }, keys }: { rank: number; box: Box; keys: number }) {
  const letter = LETTERS.charAt(rank)
  const dots = Math.min(keys, MOST_DOTS)
  const step = Math.min(9, width / MOST_DOTS)
  return (
    <g transform={`translate(${x + width / 2} ${y})`}>
      {(width >= 12 || rank % 2 === 0) && (
        <Label
          text={width < 16 ? letter : letter.toUpperCase()}
          y={14}
          size={width < 24 ? 13 : 16}
          weight={width < 16 || keys === 0 ? 400 : 700}
        />
      )}
      {steps(0, dots, 1).map((i) => (
        <circle key={i} cx={(i - (dots - 1) / 2) * step} cy={28} r={step * 0.42} />
      ))}
    </g>
  )
}

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 }

function Boundary(
  props: Pick<AlphabetProps, 'onMove'> &
    Record<'letter' | 'index' | 'x', number> & { alphabet: Box; label: string; hasGrip: boolean },
) {
  const { letter, index, x, alphabet, label, onMove } = props
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key]
    if (step === undefined) return
    event.preventDefault()
    event.stopPropagation()
    onMove?.(index, letter + step)
  }
  const slider = {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-valuemin': 1,
    'aria-valuemax': LETTERS.length - 1,
    'aria-valuenow': letter,
    'aria-valuetext': LETTERS[letter],
    'data-boundary': index,
    'data-drag': true,
    'data-grip': props.hasGrip || undefined,
    onKeyDown,
  }
  return (
    <g transform={`translate(${x} ${alphabet.y})`} {...(onMove && slider)}>
      <rect x={-22} y={-22} width={44} height={alphabet.height + 22} fill="transparent" />
      <path d={`M0 0V${alphabet.height}`} strokeWidth={props.hasGrip ? 3 : 1} style={{ stroke: 'var(--ink)' }} />
      {onMove && props.hasGrip && (
        <>
          <rect
            className="ring-grip"
            x={-18}
            y={-20}
            width={36}
            height={24}
            rx={12}
            style={{ fill: 'var(--accent)' }}
          />
          <path
            className="ring-line"
            d="M-5 -13l-5 5 5 5M5 -13l5 5-5 5"
            strokeWidth={2.2}
            style={{ stroke: 'var(--accent-ink)' }}
          />
        </>
      )}
    </g>
  )
}
