import { minIndex } from 'd3'
import type { KeyboardEvent } from 'react'
import { type Box, Label, useForbidden, useIsFreePlay } from '../../../../ui/index.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { shardColor } from '../colours.ts'
import type { ShardsLayout } from './layout.ts'

interface ShelfProps {
  layout: ShardsLayout
  view: RingLabView
  names: ReadonlyMap<number, readonly string[]>
  /** The first letter on the shelf, as an index into `LETTERS`. */
  first: number
  /** The owner of each letter, if servers own ranges. */
  ranges: readonly number[] | null
  boundaries: readonly number[]
  /** The servers whose keys are unavailable. Free play draws them grey, and without a fan. */
  lost: readonly string[]
  onMove: ((index: number, to: number) => void) | null
}

const ROWS = 3

/** The letters of each server. */
function spansOf({ layout: { cells }, view, first, ranges, boundaries }: ShelfProps) {
  const edges = [first, ...boundaries, LETTERS.length]
  if (ranges !== null)
    return edges.slice(1).map((to, i) => ({ owner: ranges[to - 1] ?? 0, from: edges[i] as number, to }))
  if (view.layout === 'ring') return []
  return Array.from(cells.keys(), (_, owner) => ({ owner, from: first, to: LETTERS.length })).slice(0, 8)
}

/** The keys from A to Z. Each range has its server's colour, and a fan leads from it to that server. */
export function Shelf(props: ShelfProps) {
  const { layout, view, names, first, ranges, boundaries, lost, onMove } = props
  const { shelf, cells } = layout
  const isFree = useIsFreePlay()
  const isLost = (index: number) => isFree && lost.includes(view.servers[index]?.id ?? '')
  const isFixed = useForbidden('setting') !== null
  const pitch = shelf.width / (LETTERS.length - first)
  const xOf = (letter: number) => shelf.x + (letter - first) * pitch
  const colorOf = (name: string, letter: number) => {
    const owner =
      view.keys.find(({ key }) => key === name)?.owners[0] ?? view.customerOwners[view.customers.indexOf(name)]
    const index = ranges?.[letter] ?? (view.layout === 'ring' ? view.servers.findIndex(({ id }) => id === owner) : -1)
    return isLost(Math.max(0, index)) ? 'var(--dim)' : index < 0 ? 'var(--ink)' : shardColor(index)
  }
  return (
    <g>
      <rect className="card" {...shelf} rx={8} />
      <g className="ring-shelf" transform={`translate(${shelf.x} 0) scale(${shelf.width / 1000} 1)`} />
      {spansOf(props).map(({ owner, from, to }) => {
        const cell = [...cells.values()][owner]
        const [x, y] = [(cell?.x ?? 0) + (cell?.width ?? 0) / 2, shelf.y - layout.fan]
        const half = (cell?.width ?? 0) * 0.3
        return (
          <g
            key={owner}
            data-range={view.servers[owner]?.id}
            style={{ fill: isLost(owner) ? 'var(--dim)' : shardColor(owner) }}
          >
            <path
              d={`M${xOf(from)} ${shelf.y}L${x - half} ${y}h${2 * half}L${xOf(to)} ${shelf.y}z`}
              opacity={isLost(owner) ? 0 : 0.4}
            />
            {ranges !== null && <rect {...shelf} x={xOf(from)} width={(to - from) * pitch} opacity={0.13} />}
          </g>
        )
      })}
      {Array.from(LETTERS.slice(first), (letter, i) => (
        <Column
          key={letter}
          letter={letter}
          box={{ ...shelf, x: xOf(first + i), width: pitch }}
          isTinted={view.layout === 'ring'}
          isSkipped={pitch < 12 && i % 2 === 1}
          names={(names.get(first + i) ?? []).map((name) => ({ name, color: colorOf(name, first + i) }))}
        />
      ))}
      {!isFixed && <LetterTargets {...props} />}
      {boundaries.map((letter, index) => (
        <Boundary
          key={view.servers[index]?.id}
          {...{ letter, index, shelf }}
          x={xOf(letter)}
          label={`The first letter of ${view.servers[ranges?.[letter] ?? 0]?.id}`}
          hasGrip={pitch * 36 > boundaries.length * 60}
          onMove={isFixed ? null : onMove}
        />
      ))}
    </g>
  )
}

/** A click on a letter brings the nearest handle there. The keyboard moves the handles themselves. */
function LetterTargets({ layout: { shelf }, first, boundaries, onMove }: ShelfProps) {
  if (onMove === null || boundaries.length === 0) return null
  const pitch = shelf.width / (LETTERS.length - first)
  const nearest = (letter: number) => minIndex(boundaries, (at) => Math.abs(at - letter))
  return Array.from(LETTERS.slice(first), (letter, i) => (
    <rect
      key={letter}
      {...{ ...shelf, x: shelf.x + i * pitch, width: pitch }}
      data-letter={letter}
      fill="transparent"
      cursor="pointer"
      onClick={() => onMove(nearest(first + i), first + i)}
    />
  ))
}

/** A letter over its keys: names if they fit, and otherwise dots. */
function Column(
  props: Record<'isSkipped' | 'isTinted', boolean> & {
    letter: string
    box: Box
    names: { name: string; color: string }[]
  },
) {
  const { letter, box, names } = props
  const [x, step] = [box.x + box.width / 2, (box.height - 34) / ROWS]
  const isNamed = box.width >= 32
  const more = names.length > ROWS && isNamed ? names.length - ROWS + 1 : 0
  return (
    <>
      {!props.isSkipped && (
        <Label
          text={box.width < 16 ? letter : letter.toUpperCase()}
          x={x}
          y={box.y + 16}
          size={box.width < 24 ? 13 : 17}
          weight={box.width < 16 ? 400 : 700}
          color="var(--dim)"
        />
      )}
      {props.isTinted && isNamed && <Tints {...{ box, step }} names={names.slice(0, ROWS)} />}
      {names
        .slice(0, more > 0 ? ROWS - 1 : ROWS)
        .map(({ name, color }, i) =>
          isNamed ? (
            <Label
              key={name}
              text={name}
              x={x}
              y={box.y + 30 + step * (i + 0.5)}
              width={box.width}
              size={15}
              least={14}
              weight={640}
              color={color}
            />
          ) : (
            <circle
              key={name}
              cx={x}
              cy={box.y + 30 + step * (i + 0.5)}
              r={Math.min(5, box.width * 0.4)}
              style={{ fill: color }}
            />
          ),
        )}
      {more > 0 && <Label text={`+${more}`} x={x} y={box.y + 30 + step * (ROWS - 0.5)} size={14} color="var(--dim)" />}
    </>
  )
}

/** Without ranges, each name has its server's colour behind it. */
const Tints = ({ box, step, names }: { box: Box; step: number; names: { name: string; color: string }[] }) =>
  names.map(({ name, color }, i) => (
    <rect
      key={name}
      x={box.x + 1}
      y={box.y + 31 + step * i}
      width={box.width - 2}
      height={step - 2}
      rx={6}
      opacity={0.2}
      style={{ fill: color }}
    />
  ))

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 }

function Boundary(
  props: Pick<ShelfProps, 'onMove'> &
    Record<'letter' | 'index' | 'x', number> & { shelf: Box; label: string; hasGrip: boolean },
) {
  const { letter, index, x, shelf, label, onMove } = props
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
    <g transform={`translate(${x} ${shelf.y})`} {...(onMove && slider)}>
      <rect x={-22} y={-22} width={44} height={shelf.height + 22} fill="transparent" />
      <path d={`M0 0V${shelf.height}`} strokeWidth={props.hasGrip ? 3 : 1} style={{ stroke: 'var(--ink)' }} />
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
