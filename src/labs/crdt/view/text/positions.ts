// A text field counts UTF-16 units, and the engine counts code points.
import type { Edit } from '../../protocol/requests.ts'
import { type Char, isVisible } from '../../protocol/char-list.ts'

/**
 * The one edit that turns `before` into `after`. The caret stands at the end of what was typed, which tells which
 * `l` of `Hello` is new.
 */
export function editBetween(before: string, after: string, caret: number): Edit {
  const old = Array.from(before)
  const now = Array.from(after)
  const shorter = Math.min(old.length, now.length)
  const mostKept = Math.min(shorter, Array.from(after.slice(caret)).length)
  let tail = 0
  while (tail < mostKept && old[old.length - 1 - tail] === now[now.length - 1 - tail]) tail++
  let at = 0
  while (at < shorter - tail && old[at] === now[at]) at++
  // After an undo or a drop, the caret may be anywhere.
  while (tail < shorter - at && old[old.length - 1 - tail] === now[now.length - 1 - tail]) tail++
  return { type: 'edit', at, remove: old.length - at - tail, insert: now.slice(at, now.length - tail).join('') }
}

/** The edit that replaces a whole selection, also where its ends equal the new text. Null if `after` is no such result. */
export function replacement(before: string, after: string, [start, end]: readonly [number, number]): Edit | null {
  const head = before.slice(0, start)
  const tail = before.slice(end)
  if (start === end || after.length < head.length + tail.length || !after.startsWith(head) || !after.endsWith(tail))
    return null
  const insert = after.slice(start, after.length - tail.length)
  return { type: 'edit', at: Array.from(head).length, remove: Array.from(before.slice(start, end)).length, insert }
}

/**
 * Moves an offset in the text on screen to the same place in the merged text. It stays beside the character to its
 * left, or with `side: 'right'` beside the one to its right.
 */
export function movedOffset(
  chars: readonly Char[],
  wasShown: (char: Char) => boolean,
  offset: number,
  side: 'left' | 'right',
): number {
  let old = 0
  let now = 0
  for (const one of chars) {
    if (old >= offset && (side === 'left' || wasShown(one))) break
    if (wasShown(one)) old += one.char.length
    if (isVisible(one)) now += one.char.length
  }
  return now
}

/** Moves an offset inside an emoji, or between a letter and its marks, to their end. */
export function toBoundary(text: string, offset: number): number {
  const { index = offset, segment = '' } = new Intl.Segmenter().segment(text).containing(offset) ?? {}
  return index === offset ? offset : index + segment.length
}
