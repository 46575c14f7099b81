import { type Box, clamp } from '../../../../ui/index.ts'

/** The table's horizontal measures. */
export interface Columns {
  left: number
  right: number
  /** Where the first server's column begins, and the width of each. */
  start: number
  pitch: number
  count: number
  /** Whether cells are too narrow for values. */
  areMarks: boolean
}

const MOST_WITH_VALUES = 6
const LEAST_PITCH = 26
const LEAST_ROW = 19
/** The height of a line of small print. */
export const LINE = 21
export const NAME_LINE = 17

export function columnsOf({ x, width }: Box, servers: number): Columns {
  const names = width > 420 ? 138 : 120
  const count = Math.min(servers, Math.floor((width - names) / LEAST_PITCH))
  const pitch = (width - names) / Math.max(2, count)
  const areMarks = servers > MOST_WITH_VALUES || pitch < 36
  return { left: x, right: x + width, start: x + names, pitch, count, areMarks }
}

export const middleOfColumn = ({ start, pitch }: Columns, index: number): number => start + pitch * (index + 0.5)

interface Content {
  keys: number
  quorums: number
  hasNote: boolean
  /** The lines of the longest name in the head. */
  headLines: number
}

/** The table's vertical measures. A low table drops the servers' positions, and then its small print. */
export function rowsOf({ y, height }: Box, { keys, quorums, hasNote, headLines }: Content) {
  const isTall = height >= 290
  const top = y + (isTall ? 46 : 26) + (headLines - 1) * NAME_LINE
  const room = y + height - top - (isTall ? 4 : 0)
  const spareLines = Math.floor((room - LEAST_ROW) / LINE)
  const lines = quorums <= spareLines ? quorums : 0
  const note = hasNote && lines < spareLines ? LINE : 0
  const body = room - note - lines * LINE
  const count = Math.min(keys, Math.max(1, Math.floor(body / LEAST_ROW)))
  const pitch = clamp(body / Math.max(1, count), LEAST_ROW, 36)
  const bottom = top + count * pitch + lines * LINE
  return { isTall, top, count, pitch, bottom, hasQuorums: lines > 0, hasNote: note > 0 }
}
