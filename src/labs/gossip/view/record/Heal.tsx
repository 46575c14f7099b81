import { range } from 'd3'
import { Label } from '../../../../ui/index.ts'
import { NO_COUNT } from '../../view-model/trails.ts'
import type { RecordView } from '../../view-model/view-types.ts'
import { roundAt } from '../../view-model/words.ts'
import type { PartProps } from '../picture-props.ts'

/** More silent rounds would squeeze the others. */
const LONGEST_SILENCE = 8

/** In a lesson, the chart of news that a cut has stopped goes on until after the heal. */
export function untilHeal({ record, view, guide }: PartProps & { record: RecordView }) {
  const { rounds, late, doneIn, begunAt, pace, round: present } = record
  const healedIn = roundAt(view.pastCuts.at(-1)?.[1] ?? 0, begunAt, pace)
  const silence = healedIn - rounds.length
  if (guide !== 'beats' || doneIn !== null || late.length > 0 || silence < 0 || silence > LONGEST_SILENCE)
    return { record, healedIn: null }
  const { known = 0, of = 0 } = rounds.at(-1) ?? {}
  const last = Math.min(present, healedIn + 2)
  const silent = range(rounds.length, last + 1).map((round) => ({ ...NO_COUNT, round, known, of }))
  return { record: { ...record, rounds: [...rounds, ...silent] }, healedIn }
}

export const Heal = ({ x, top, foot, isTiny }: Record<'x' | 'top' | 'foot', number> & { isTiny: boolean }) => (
  <>
    <path d={`M${x} ${top}V${foot}`} stroke="var(--ok)" strokeWidth={1.5} strokeDasharray="4 4" />
    {!isTiny && (
      <Label text="the cut heals" anchor="end" x={x - 6} y={top + 12} size={14} color="var(--ok)" weight={600} />
    )}
  </>
)
