import { type Box, clamp, inset, type Layout, type Room, row, type Spot, type Standing } from '../../../../ui/index.ts'
import type { Program, Stage } from '../../protocol/messages.ts'
import { standing } from '../parts/Cast.tsx'
import { workersIn } from '../parts/layout.ts'

/** A line of the program, which defines one row of partitions. */
export type Step = 'lines' | 'words' | 'result' | Stage

export const STEPS: Record<Program, readonly Step[]> = {
  count: ['lines', 'words', 'result'],
  collect: ['lines', 'words', 'map', 'reduce', 'result'],
  top: ['lines', 'words', 'map', 'reduce', 'sort', 'result'],
  deal: ['lines', 'words', 'map', 'deal', 'gather', 'result'],
  join: ['lines', 'words', 'half', 'join', 'result'],
}

export const followsShuffle = (step: Step): boolean => ['reduce', 'sort', 'deal', 'gather', 'join'].includes(step)

export const cellsOf = (box: Box, count: number): Box[] =>
  row(box, count).map((cell) => inset(cell, Math.min(8, cell.width * 0.04), 0))

export interface SparkLayout extends Layout {
  /** Each step's partitions, and its code. */
  rows: readonly { step: Step; box: Box; code: Box }[]
  /** The middle of the notes above the first row. */
  notes: number
  program: Box | null
}

/** The extra room for a shuffle, in rows. */
const SHUFFLE_GAP = 0.8

export function layoutOf(
  room: Room,
  program: Program,
  isFreePlay: boolean,
  processes: readonly Standing[],
): SparkLayout {
  const { width, height, narrow } = room
  const left = narrow ? 6 : clamp(width * 0.28, 304, 400)
  const head = clamp(narrow ? height * 0.2 : height * 0.24 - 20, 54, narrow ? 110 : 140)
  const workers = workersIn(processes)
  // In the middle, the master leaves each worker above its own column.
  const ids = narrow && isFreePlay ? workers.toSpliced(Math.ceil(workers.length / 2), 0, 'm1') : workers
  const main = { x: left + (narrow ? 0 : 12), width: width - left - (narrow ? 6 : 26) }
  const cells = row({ ...main, y: 0, height: head }, ids.length)
  const r = Math.min(head * 0.38, head * 0.16 + 15, (main.width / ids.length) * 0.45)
  const spots = new Map<string, Spot>(
    cells.map(({ x, width: wide }, i) => [ids[i] ?? '', { x: x + wide / 2, y: head - r, r }]),
  )
  if (!narrow) {
    spots.set('c1', standing(76, head, head * 0.84))
    spots.set('m1', { x: left - 40, y: head - head * 0.28, r: head * 0.28 })
  }
  const steps = STEPS[program]
  const top = head + (narrow ? 24 : 30)
  const gap = narrow ? 0.35 : SHUFFLE_GAP
  const pitch = (height - top - 6) / (steps.length + gap * steps.filter(followsShuffle).length)
  const space = narrow ? 21 : clamp(pitch - 38, pitch * 0.22, Math.max(20, pitch * 0.22))
  let y = top
  const rows = steps.map((step) => {
    y += followsShuffle(step) ? gap * pitch : 0
    const box = { ...main, y: narrow ? y + space - 2 : y, height: pitch - space }
    const code = narrow ? { ...main, y, height: space - 2 } : { ...box, x: 28, width: left - 36 }
    y += pitch
    return { step, box, code }
  })
  const card = { x: 14, y: top - 3, width: left - 14, height: height - top - 3 }
  return { spots, rows, notes: head + 14, program: narrow ? null : card }
}
