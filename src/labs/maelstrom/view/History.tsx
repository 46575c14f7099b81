import { plural, shorten } from '../../../kit/index.ts'
import {
  type Box,
  Bubble,
  Card,
  curved,
  inset,
  Label,
  memoByValue,
  middleOf,
  pathOf,
  Plate,
  row,
  type Size,
  Stroke,
} from '../../../ui/index.ts'
import { SPARE } from '../view-model/observe.ts'
import type { NodeView, StateView } from '../view-model/view-types.ts'
import type { StageLayout } from './layout.ts'

/** The places of the states, newest first, around the origin. */
const cellsOf = ({ width, height }: Size, count: number): Box[] =>
  row({ x: 12 - width / 2, y: 66 - height / 2, width: width - 24, height: height - 82 }, Math.max(3, count), width)

/** By how many writes the state that a node saw is behind. Null if it saw none, or waits for an answer. */
export function ageOf({ id, lines }: NodeView, states: readonly StateView[]): number | null {
  const place = states.findIndex(({ seenBy }) => seenBy.includes(id))
  const isAnswered = lines.findLast(({ peer }) => peer === 'seq-kv')?.way === 'from'
  return place < 0 || !isAnswered ? null : states.length - 1 - place
}

/** The states of seq-kv's only key, as a board on the wall. Centred on the origin. */
export const History = memoByValue(function History(props: Size & { states: readonly StateView[] }) {
  const { states, width, height } = props
  const board = { x: -width / 2, y: -height / 2, width, height, rx: 14 }
  return (
    <>
      <Card {...board} />
      <rect {...board} fill="none" stroke="var(--scene-wood-shade)" strokeWidth={5} />
      <Label text="The shared store, seq-kv" y={23 - height / 2} size={20} width={width - 20} weight={700} />
      {[...cellsOf(props, states.length).entries()].map(([age, cell]) => (
        <State key={age} {...{ age, cell }} state={states.at(-1 - age)} />
      ))}
    </>
  )
})

function State({ age, cell, state }: { age: number; cell: Box; state: StateView | undefined }) {
  if (state === undefined) return null
  const isStale = age > 0 && state.seenBy.length > 0
  const color = isStale ? 'var(--warn)' : age === 0 ? 'var(--blue)' : 'var(--dim)'
  const old = isStale ? { fill: 'var(--gold-soft)' } : { fill: 'none', color }
  const paint = age === 0 ? { fill: color, color: 'var(--on-strong)' } : { ...old, dashed: true }
  const when = age === 0 ? 'now' : [`${plural(age, 'write')} ago`, `${age} ago`]
  const size = Math.min(30, cell.height * 0.55)
  return (
    <g data-stale={isStale || undefined}>
      <Label
        text={when}
        x={middleOf(cell).x}
        y={cell.y - 14}
        width={cell.width - 16}
        size={17}
        weight={640}
        color={color}
      />
      <Plate {...paint} box={inset(cell, 5, 0)} rx={10} stroke={color} text={state.text} size={size} weight={700} />
    </g>
  )
}

/** A line from a node to the state that it was given, and what the node makes of it. */
export function Sight({ node, states, layout }: { node: NodeView; states: readonly StateView[]; layout: StageLayout }) {
  const { spots, service, size, speech } = layout
  const age = ageOf(node, states)
  const board = spots.get('seq-kv')
  const robot = spots.get(node.id)
  const cell = age === null ? undefined : cellsOf(service, states.length)[age]
  if (age === null || cell === undefined || board === undefined || robot === undefined) return null
  const from = { x: board.x + middleOf(cell).x, y: board.y + cell.y + cell.height }
  const sight = curved(from, { x: robot.x, y: robot.y - size * 0.72 }, 'y')
  const color = age > 0 ? 'var(--warn)' : 'var(--blue)'
  const seen = shorten(states.at(-1 - age)?.text ?? '', Math.floor(speech / 13))
  const hasCaughtUp = node.lines.findLast(({ way }) => way === 'to')?.body.includes(`"${SPARE}"`) === true
  return (
    <g data-behind={age} pointerEvents="none">
      <Stroke d={pathOf(sight)} color={color} width={3.5} dash={age > 0 ? '5 9' : undefined} />
      <circle {...{ cx: from.x, cy: from.y }} r={6} fill={color} />
      {speech > 0 && (
        <Bubble
          to={{ x: robot.x + size * 0.56, y: robot.y - size * 0.16 }}
          side="right"
          size={speech > 200 ? 18 : 14}
          title={hasCaughtUp ? 'Wrote a key' : speech > 200 ? `I got: ${seen}` : seen}
          text={age > 0 ? `⚠\uFE0E ${plural(age, 'write')} old` : 'up to date'}
          color={color}
        />
      )}
    </g>
  )
}
