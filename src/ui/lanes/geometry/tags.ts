import { type TimeScale, xOf } from '../../../base/space-time/time-scale.ts'
import type { Lanes } from '../../../features/narration/lanes.ts'
import { hueColor, hueInk } from '../../hue.ts'
import { textWidth } from '../../stage/text/measure.ts'
import { barHeight, requestsOf, withoutServer } from './marks.ts'
import type { Rows } from './rows.ts'
import type { Segment } from './segments.ts'
import type { Slot } from './slots.ts'

/** A label in the plot. It has a solid ground, so that no line crosses it. */
export interface Tag extends Slot {
  key: string
  kind: 'cut' | 'role' | 'request' | 'message'
  text: string
  fill: string
  ink: string
}

const HEIGHT = 16
/** Requests and messages are named only if there are no more than this. */
const FEW = 40
const PLAIN = { fill: 'var(--panel)', ink: 'var(--ink)' }
const BAD = { fill: 'var(--bad)', ink: 'var(--bad-ink)' }
const solid = (hue: number | null) => ({ fill: hueColor(hue), ink: hueInk(hue) })

/** The labels of cuts, roles, requests and messages, the most important first. `size` scales the letters. */
export function tagsOf(
  lanes: Lanes | null,
  segments: readonly Segment[],
  rows: Rows,
  scale: TimeScale,
  size = 1,
): Tag[] {
  if (lanes === null) return []
  const plot = { lanes, rows, scale, size, lines: segments.filter(({ message }) => message.routine !== true) }
  return [...cutTags(plot), ...roleTags(plot), ...requestTags(plot), ...messageTags(plot)]
}

interface Plot {
  lanes: Lanes
  rows: Rows
  scale: TimeScale
  size: number
  /** The messages that are not routine. */
  lines: readonly Segment[]
}

function sized(text: string, size: number, padding = 12) {
  return { text, height: HEIGHT * size, width: Math.ceil(textWidth(text, 13 * size, 600)) + padding }
}

function cutTags({ lanes, scale, size }: Plot): Tag[] {
  const tag = { ...sized('cut', size), ...BAD, preferredX: 0, y: (HEIGHT * size) / 2 }
  return lanes.spans
    .filter(({ process }) => process === null)
    .map(({ from, to }) => ({ ...tag, key: `cut ${from}`, kind: 'cut', from: xOf(scale, from), to: xOf(scale, to) }))
}

function roleTags({ lanes, rows, scale, size, lines }: Plot): Tag[] {
  const tags: Tag[] = []
  for (const { process, weight, label, hue, ...piece } of lanes.pieces) {
    const row = rows.byId.get(process)
    if (row === undefined || weight !== 'bold' || label === '') continue
    const from = xOf(scale, piece.from) + 10
    const to = xOf(scale, piece.to) - 10
    const tag = sized(label, size)
    // Low lanes in the same state share one label.
    const isRepeated =
      row.height < tag.height && tags.some((one) => one.text === label && one.to > from && one.from < to)
    if (isRepeated || to - from < tag.width || row.height < tag.height / 2) continue
    const ends = lines.flatMap(({ x1, y1, x2, y2 }) => (y1 === row.y ? x1 : y2 === row.y ? x2 : []))
    const avoids = ends.length > FEW ? [] : ends.toSorted((a, b) => a - b)
    const key = `${process} ${piece.from}`
    tags.push({ ...tag, ...solid(hue), key, kind: 'role', from, to, preferredX: 0, avoids, y: row.y })
  }
  return tags
}

function requestTags({ lanes, rows, scale, size }: Plot): Tag[] {
  return few(requestsOf(lanes, rows, scale)).flatMap(({ id, words, row, from, to, hue }, i, all): Tag | [] => {
    if (row.height < 14 * size) return []
    const text = sized(withoutServer(words), size, 6)
    const tag = { ...text, key: id, kind: 'request', height: barHeight(row), y: row.y } as const
    if (tag.width <= to - from) return { ...tag, from, to, preferredX: (from + to - tag.width) / 2, ...solid(hue) }
    // Too long for its bar, so it goes before it.
    const free = all.slice(0, i).findLast((other) => other.row === row)?.to ?? 0
    const start = Math.max(free, from - tag.width - 2)
    return { ...tag, ...PLAIN, ink: hueColor(hue), from: start, to: from, preferredX: from }
  })
}

function messageTags({ lines, size }: Plot): Tag[] {
  return few(lines).flatMap(({ message, x1, y1, x2, y2 }): Tag | [] => {
    const tag = { ...sized(message.label, size), ...PLAIN, key: `${message.id} ${x2}`, y: (y1 + y2) / 2 }
    const from = (x1 + x2 - tag.width) / 2
    return from < x1 + 20 ? [] : { ...tag, kind: 'message', from, to: from + tag.width + 1, preferredX: from }
  })
}

const few = <T>(list: readonly T[]): readonly T[] => (list.length > FEW ? [] : list)
