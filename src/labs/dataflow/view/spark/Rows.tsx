import {
  type Box,
  Card,
  curved,
  inset,
  Label,
  memoByValue,
  middleOf,
  pathOf,
  row,
  Stroke,
} from '../../../../ui/index.ts'
import { taskName } from '../../narration/story.ts'
import type { Stage } from '../../protocol/messages.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { verdictOf } from '../parts/marks.tsx'
import { TRAIL_ROOM } from './Yard.tsx'
import { collected, type Partition, workerColor } from './partitions.ts'
import { cellsOf, followsShuffle, type Step } from './layout.ts'

/** How a lost partition is made from the one above it. */
const REMEDY: Partial<Record<Step, string>> = { words: 'split again', map: 'pair again', half: 'pair again' }

/** A further copy of a block lies behind it. */
const COPY = { stroke: 'var(--dim)', strokeWidth: 1.2 }

interface RowProps {
  step: Step
  box: Box
  partitions: readonly Partition[]
  /** Whether the boxes after a shuffle begin with their task's name. */
  hasNames: boolean
}

const INKS: Partial<Record<Partition['state'], { color: string; weight?: number }>> = {
  lost: { color: 'var(--fault)', weight: 640 },
  waiting: { color: 'var(--dim)' },
}

export const Row = memoByValue(function Row({ step, box, partitions, hasNames }: RowProps) {
  return cellsOf(box, partitions.length).map((cell, part) => {
    const { state, worker, isAgain, text, copies = 0 } = partitions[part] as Partition
    const isRoomy = cell.width > 70
    const loss = cell.width > 190 && step in REMEDY ? `✕ lost: ${REMEDY[step]}` : isRoomy ? '✕ lost' : '✕'
    const brief = state === 'stored' ? text.slice(-1) : [worker ?? '']
    const words = state === 'lost' ? [loss] : isRoomy ? text : brief
    const place = { box: inset(cell, isRoomy ? 3 : 0), size: isRoomy ? 16 : 14, lines: cell.height > 32 ? 2 : 1 }
    const name = hasNames && isRoomy && followsShuffle(step) && taskName({ stage: step as Stage, part })
    const named = name ? [...words.map((one) => `${name}: ${one}`), state === 'lost' ? `✕ ${name}` : name] : words
    return (
      <g
        key={cell.x}
        className="df-part"
        data-step={step}
        data-part={part + 1}
        data-state={state}
        data-worker={worker ?? undefined}
        data-again={isAgain || undefined}
        style={{ color: workerColor(worker) }}
      >
        {[8, 4].slice(Math.max(0, 3 - (isRoomy ? copies : 0))).map((by) => (
          <rect key={by} {...cell} x={cell.x + by} y={cell.y + by / 2} rx={8} style={COPY} />
        ))}
        <rect {...cell} rx={Math.min(8, cell.width / 4)} />
        {cell.width > 23 && cell.height > 14 && <Label text={named} {...place} {...INKS[state]} />}
      </g>
    )
  })
})

type StatesRow = { step: Step; box: Box; states: readonly string[] }

/** What each partition is made from. A lost one's arrows point back, towards its block. */
export const Lineage = memoByValue(function Lineage({ rows }: { rows: readonly StatesRow[] }) {
  return rows.slice(1, -1).flatMap(({ step, box, states }, i) => {
    const { box: above, states: parents } = rows[i] as StatesRow
    const from = above.y + above.height
    const to = box.y
    const sources = cellsOf(above, parents.length).map((cell) => middleOf(cell).x)
    return cellsOf(box, states.length).map((cell, part) => {
      const { x } = middleOf(cell)
      const isLost = states[part] === 'lost'
      if (isLost && !followsShuffle(step) && cell.width > TRAIL_ROOM) return null
      const tip = isLost ? `M${x - 5} ${from + 6}l5 -5l5 5` : `M${x - 4} ${to - 5}l4 4l4 -4`
      const d = followsShuffle(step)
        ? sources.map((source) => pathOf(curved({ x: source, y: from }, { x, y: to }, 'y'), 0, 1, 10)).join('')
        : `M${x} ${from}V${to}${tip}`
      const look = isLost ? { color: 'var(--fault)', width: 3 } : { color: 'var(--field)' }
      return <Stroke key={`${step} ${x}`} d={d} {...look} opacity={followsShuffle(step) ? 0.55 : 1} />
    })
  })
})

export function Result({ view: { job, tallies, total, tasks }, box }: { view: FlowView; box: Box }) {
  if (!job?.done || job.failed) return <rect className="df-empty" {...inset(box, 4, 0)} rx={8} />
  if (tasks.some(({ state }) => state === 'lost'))
    return (
      <>
        <rect className="df-empty" {...inset(box, 4, 0)} rx={8} />
        <Label text="The next collect needs the lost pairs" {...middleOf(box)} size={17} color="var(--dim)" />
      </>
    )
  const shown =
    job.program === 'count'
      ? [{ word: 'words', ...total }]
      : collected(tallies, Math.floor(box.width / 112), job.program === 'top')
  return (
    <>
      <Card {...inset(box, 4, 0)} rx={8} />
      {row(box, shown.length).map((cell, i) => {
        const tally = shown[i] as (typeof shown)[number]
        const { text, color } = verdictOf(tally, true)
        const wordings = [`${tally.word} ${text}`, `${tally.word.slice(0, 6)}… ${tally.count}`]
        const data = { 'data-word': tally.word }
        return (
          <Label key={tally.word} text={wordings} box={inset(cell, 5)} size={17} weight={640} {...{ color, data }} />
        )
      })}
    </>
  )
}
