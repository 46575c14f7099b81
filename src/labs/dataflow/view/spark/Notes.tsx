import { type Box, Label, Plate, StagePart, textWidth, useIsFreePlay } from '../../../../ui/index.ts'
import { taskName } from '../../narration/story.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { firstTasks, isRedone, workerColor } from './partitions.ts'
import { cellsOf, followsShuffle, type SparkLayout } from './layout.ts'
import { BRIGHT_CHALK } from '../parts/marks.tsx'

const SCORE = { height: 26, rx: 13, fill: 'var(--gold-soft)', weight: 700 }

/** Where each column was computed, and how much of that this job did. */
export function Notes({ view, layout: { rows, notes, program } }: { view: FlowView; layout: SparkLayout }) {
  const tasks = firstTasks(view)
  // The headlines of free play call tasks by name.
  const hasNames = useIsFreePlay()
  const redone = tasks.filter((task) => isRedone(view, task)).length
  const isLater = redone > 0 || tasks.some(({ runs, state }) => runs === 0 && state === 'done')
  const shuffles = rows.filter(({ step }) => followsShuffle(step))
  const shuffle = shuffles[0]?.box
  const cells = cellsOf(rows[0]?.box as Box, tasks.length)
  const score = `${redone} of ${tasks.length} redone, ${tasks.length - redone} reused`
  return (
    <>
      {tasks.map((task, part) => {
        const { state, worker } = task
        const fate = state === 'lost' ? 'lost' : isRedone(view, task) ? 'redone' : isLater ? 'reused' : 'on'
        const name = hasNames ? taskName(task) : null
        return (
          worker !== null && <Note key={task.part} {...{ fate, worker, name }} box={cells[part] as Box} y={notes} />
        )
      })}
      {program &&
        shuffles.map(({ step, box }, i) => (
          <g key={step}>
            <Label text="shuffle" x={box.x + 6} y={box.y - 14} anchor="start" size={15} weight={700} />
            {!isLater && <StageBorder board={program} y={box.y - box.height * 0.6} stage={i + 1} />}
          </g>
        ))}
      <StagePart name="score">
        {isLater && tasks.every(({ state }) => state !== 'lost') && shuffle && program && (
          <Plate text={score} x={36 + textWidth(score, 15, 700) / 2} y={shuffle.y - 20} {...SCORE} />
        )}
      </StagePart>
    </>
  )
}

/** The line in the program at which a stage ends. */
function StageBorder({ board: { x, width }, y, stage }: { board: Box; y: number; stage: number }) {
  const words = { y, weight: 700, color: BRIGHT_CHALK }
  return (
    <>
      <Label {...words} text={`↑ stage ${stage}`} x={x + 14} anchor="start" />
      <path d={`M${x + 96} ${y}H${x + width - 96}`} stroke={words.color} strokeWidth={2} strokeDasharray="6 5" />
      <Label {...words} text={`stage ${stage + 1} ↓`} x={x + width - 14} anchor="end" />
    </>
  )
}

const FATES = { lost: 'was on', redone: 'redone on', reused: 'reused from', on: 'on' }

type NoteProps = { fate: keyof typeof FATES; worker: string; name: string | null; box: Box; y: number }

function Note({ fate, worker, name, box: { x, width }, y }: NoteProps) {
  const isAgain = fate === 'redone'
  const named = name === null ? [] : [`${name} ${FATES[fate]} ${worker}`, `${name}: ${worker}`]
  const sign = isAgain ? '↻' : ''
  const text =
    width < 70 ? sign : [...named, `${FATES[fate]} ${worker}`, `${fate === 'lost' ? 'was' : fate} ${worker}`, sign]
  const color = fate === 'lost' ? 'var(--fault)' : isAgain ? 'var(--on-strong)' : workerColor(worker)
  return (
    <>
      {isAgain && <rect x={x} y={y - 10} width={width} height={20} rx={10} fill={workerColor(worker)} />}
      <Label {...{ text, y, width, color }} x={x + width / 2} weight={fate === 'reused' ? 400 : 700} />
    </>
  )
}
