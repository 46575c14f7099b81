import { sum } from 'd3'
import { type Box, column, inset, Label, memoByValue, middleOf, Plate, row } from '../../../../ui/index.ts'
import type { Pair, TaskView } from '../../view-model/view-types.ts'
import { taskColor, tiles } from '../parts/layout.ts'

export interface Copy {
  block: number
  /** Its text, if there are so few blocks that it may fit. */
  text: string | null
  /** This worker maps it now, has mapped it, or could map it again. */
  use: 'none' | 'running' | 'done' | 'spare'
}

/** A worker's copies of input blocks. */
export const Shelf = memoByValue(function Shelf({ box, copies }: { box: Box; copies: readonly Copy[] }) {
  const hasText = copies.every(({ text }) => text !== null) && box.width > 132 && box.height / copies.length > 18
  const cells = hasText ? column(box, copies.length, 30) : tiles(box, copies.length, 1.2, 34)
  const drop = box.y + box.height - Math.max(...cells.map(({ y, height }) => y + height))
  return copies.map(({ block, text, use }, i) => {
    const cell = inset(cells[i] as Box, 1.5)
    const look = { size: 14, weight: use === 'none' ? 400 : 640 }
    return (
      <g key={block} className="df-copy" data-block={block + 1} data-use={use} transform={`translate(0 ${drop})`}>
        <rect {...cell} rx={4} />
        {hasText ? (
          <Label text={`${block + 1}\u2002${text}`} box={inset(cell, 5)} anchor="start" {...look} />
        ) : (
          cell.width > 17 && cell.height > 14 && <Label text={`${block + 1}`} {...middleOf(cell)} {...look} size={13} />
        )}
      </g>
    )
  })
})

export type File = Pick<TaskView, 'part' | 'state' | 'sizes' | 'pairs'> & { isAgain: boolean }

interface TrayProps {
  box: Box
  files: readonly File[]
  /** If set, the other words are grey. Large outputs leave them out. */
  only: string | null
}

/** The output of a worker's maps. */
export const Tray = memoByValue(function Tray({ box, files: all, only }: TrayProps) {
  const inside = inset(box, 3)
  const isNarrowed = only !== null && all.some((file) => !hasAllPairs(file))
  const files = isNarrowed ? all.filter((file) => file.state !== 'done' || pairOf(file, only) !== undefined) : all
  const isFew = isNarrowed ? box.height > 19 * files.length : files.length <= 2 && box.width > 150 && box.height > 46
  const cells = isFew ? column(inside, files.length) : tiles(inside, files.length, 1.2)
  return (
    <>
      <rect className="df-tray" {...box} rx={9} />
      {files.map((file, i) => (
        <g
          key={file.part}
          className="df-file"
          data-map={file.part + 1}
          data-state={file.state}
          data-again={file.isAgain || undefined}
        >
          <rect {...inset(cells[i] as Box, 1.5)} rx={6} />
          <Contents file={file} box={inset(cells[i] as Box, 4, 3)} only={only} />
        </g>
      ))}
    </>
  )
})

const hasAllPairs = ({ pairs, sizes }: File): boolean => pairs.length === sum(sizes)

/** A word's pairs as one. */
function pairOf({ pairs }: File, word: string | null): Pair | undefined {
  const own = pairs.filter((pair) => pair.word === word)
  return own[0] && { ...own[0], count: sum(own, ({ count }) => count) }
}

function Contents({ file, box, only }: { file: File; box: Box; only: string | null }) {
  const { part, state, sizes, pairs } = file
  const name = `${part + 1}`
  if (state !== 'done') {
    const lost = {
      text: [`✕ output of block ${name} is lost`, `✕ ${name} is lost`, `✕ ${name}`, '✕'],
      weight: 640,
      color: 'var(--fault)',
    }
    const running = { text: [`mapping block ${name} …`, `${name} …`, '…'], color: 'var(--dim)' }
    return box.height > 12 && box.width > 12 && <Label box={box} {...(state === 'lost' ? lost : running)} />
  }
  const isAll = hasAllPairs(file)
  const followed = isAll ? undefined : pairOf(file, only)
  if (followed !== undefined && box.width > 100) return <FollowedPair {...{ name, box }} pair={followed} />
  const cells =
    box.width > 62 * pairs.length
      ? row(inset(box, 0, Math.max(0, box.height - 32) / 2), pairs.length)
      : tiles(box, pairs.length, 3.6, 30)
  if (isAll && cells.every(({ width, height }) => width > 50 && height > 16))
    return [...pairs.entries()].map(([i, pair]) => (
      <Chip key={i} pair={pair} box={inset(cells[i] as Box, 1, 1)} isFaint={only !== null && pair.word !== only} />
    ))
  const hasName = box.width > 38 && box.height > 15
  const bars = inset({ ...box, x: box.x + (hasName ? 20 : 0), width: box.width - (hasName ? 20 : 0) }, 1, 2)
  const most = Math.max(1, ...sizes)
  return (
    <>
      {hasName && <Label text={name} x={box.x + 10} y={middleOf(box).y} size={14} weight={640} />}
      {[...row(bars, sizes.length, 16).entries()].map(([task, { x, width }]) => {
        const height = (Math.max(0, bars.height) * (sizes[task] ?? 0)) / most
        const bar = { x, y: bars.y + bars.height - height, width: width * 0.85, height }
        return <rect key={task} {...bar} rx={2} fill={taskColor(task)} />
      })}
    </>
  )
}

/** Of a large output, only the followed word's pair. */
function FollowedPair({ name, pair, box }: { name: string; pair: Pair; box: Box }) {
  const { y } = middleOf(box)
  const height = Math.min(28, box.height + 4)
  return (
    <>
      <Label text={name} x={box.x + 10} y={y} size={14} weight={640} />
      <Chip pair={pair} box={{ x: box.x + 24, y: y - height / 2, width: box.width - 24, height }} isFaint={false} />
    </>
  )
}

function Chip({ pair: { word, count, task }, box, isFaint }: { pair: Pair; box: Box; isFaint: boolean }) {
  const look = isFaint
    ? { fill: 'var(--grey-soft)', color: 'var(--dim)' }
    : { fill: taskColor(task), color: 'var(--on-strong)' }
  return <Plate box={box} rx={box.height > 26 ? 10 : 5} text={[`${word}, ${count}`, word]} weight={600} {...look} />
}
