import { type Box, column, inset, Label, memoByValue, middleOf, Plate, useShows } from '../../../../ui/index.ts'
import type { Tally, TaskView } from '../../view-model/view-types.ts'
import { taskColor } from '../parts/layout.ts'
import { HeadedCard, LOST, Tokens, verdictOf } from '../parts/marks.tsx'

interface ReducerProps extends Pick<TaskView, 'part' | 'state' | 'worker' | 'inputs' | 'runs' | 'copies'> {
  box: Box
  tallies: readonly Tally[]
  /** The highest count of any reducer. */
  most: number
}

const HEAD = 27

/** A reducer with its commonest words so far. */
export const Reducer = memoByValue(function Reducer(props: ReducerProps) {
  const { box, part, state, worker, inputs, runs, copies, tallies, most } = props
  const isWide = box.width > 190
  const list = { ...box, y: box.y + HEAD + 2, height: box.height - HEAD - 6 }
  const rows = Math.min(tallies.length, Math.floor(list.height / 19))
  const shown = tallies.filter(({ count }) => count > 0 || state === 'done').slice(0, rows)
  const has = `${inputs.filter((input) => input === 'in').length} of ${inputs.length}`
  const notes = {
    lost: ['✕ lost'],
    running: [`has ${has} maps`, has],
    done: runs > 1 ? ['↻ ran again', '↻'] : ['finished', 'done'],
    waiting: ['waits'],
  }
  const isGone = copies.some(({ id, isDown }) => id === worker && isDown)
  const hasCopies = useShows('copies', isGone) && copies.length > 0 && box.width > 42 * copies.length + 84
  const title = hasCopies
    ? `Reducer ${part}, saved on`
    : `Reducer ${part}${worker === null || isGone ? '' : ` on ${worker}`}`
  const head = { ...inset(box, 9), y: box.y, height: HEAD + 1 }
  const words = { box: head, color: 'var(--on-strong)' }
  const room = box.width - (hasCopies ? 42 * copies.length + 14 : isWide ? 70 : 12)
  const cells = column(list, rows, 34)
  return (
    <g data-state={state}>
      <HeadedCard box={box} head={HEAD} rx={12} color={state === 'lost' ? 'var(--dim)' : taskColor(part)} />
      <Label {...words} text={[title, `Reducer ${part}`]} anchor="start" width={room} weight={640} />
      {hasCopies && <Copies copies={copies} x={box.x + box.width - 4} y={box.y + 14} />}
      {isWide && !hasCopies && <Label {...words} text={notes[state]} anchor="end" size={14} width={box.width - 142} />}
      {shown.map((tally, i) => (
        <Row key={tally.word} {...{ tally, most, isWide }} box={cells[i] as Box} isFinal={state === 'done'} />
      ))}
    </g>
  )
})

/** The workers that have the result, ending at `x`. */
function Copies({ copies, x, y }: Pick<TaskView, 'copies'> & { x: number; y: number }) {
  const plate = { y, width: 38, height: 21, rx: 4, weight: 700 }
  return copies.map(({ id, isDown }, i) => (
    <Plate key={id} text={id} x={x - (copies.length - i - 0.5) * 42} {...plate} {...(isDown && LOST)} />
  ))
}

function Row(props: { tally: Tally; box: Box; most: number; isWide: boolean; isFinal: boolean }) {
  const { tally, box, most, isWide, isFinal } = props
  const { text, color } = verdictOf(tally, isFinal)
  const thick = Math.min(24, box.height - 5)
  const line = { box: inset(box, 10), size: box.height > 24 ? 17 : 14 }
  const bar = { x: box.x + 92, y: middleOf(box).y - thick / 2, width: box.width - 168, height: thick }
  return (
    <g data-word={tally.word}>
      <Label text={tally.word} {...line} anchor="start" width={isWide ? 80 : box.width - 62} weight={600} />
      {isWide && <Tokens {...{ tally, most, isFinal }} box={bar} color={taskColor(tally.task)} />}
      <Label
        text={[text, `${tally.count}`]}
        {...line}
        anchor="end"
        width={isWide ? 68 : 44}
        weight={700}
        color={color}
      />
    </g>
  )
}
