import type { Size } from '../../../../ui/index.ts'
import type { ChatLine, ChatServer, Pending } from '../../view-model/view-types.ts'
import { measureLine, type Measures } from './Bubbles.tsx'

/** The height of the tray's title, and of the reason below its messages. */
export const TRAY_LINE = 25

/** From the top: the header, the latest lines that fit, the tray of pending messages, and the value. */
export function layOutWindow(server: ChatServer, { width, height }: Size, font: number, hasValue: boolean) {
  const { lines, pending, delivered } = server
  const pad = width >= 170 ? 12 : 6
  const gap = font >= 20 ? 8 : 7
  const header = font >= 20 ? 42 : 31
  const measure = (size: number) => (said: ChatLine | Pending) => ({
    said,
    measures: measureLine(said, width - 2 * pad, size),
  })
  const heightOf = (rows: readonly { measures: Measures }[]) =>
    rows.reduce((sum, row) => sum + row.measures.height + gap, 0)
  const waiting = pending.filter(({ kind }) => kind === pending[0]?.kind).map(measure(font))
  while (waiting.length > 1 && heightOf(waiting) + 2 * TRAY_LINE > 0.5 * height) waiting.pop()
  const reason = height >= 170 ? TRAY_LINE : 0
  const trayHeight = waiting.length === 0 ? 0 : heightOf(waiting) + TRAY_LINE + reason
  const footer = hasValue && height - header - trayHeight >= 110 ? Math.min(54, 0.24 * height) : 0
  const tray = { y: height - footer - trayHeight, height: trayHeight, reason }
  // Lines shrink before any is dropped, and a note counts the dropped ones.
  const topOf = (count: number) => header + (count < delivered ? 22 : gap)
  const fits = (rows: typeof waiting) => topOf(rows.length) + heightOf(rows) <= tray.y + 5
  const full = lines.map(measure(font))
  const shown = fits(full) ? full : lines.map(measure(Math.min(font, 16)))
  while (shown.length > 0 && !fits(shown)) shown.shift()
  const stack = (rows: typeof shown, top: number, isPending: boolean) =>
    rows.map((row, i) => ({ ...row, isPending, y: top + heightOf(rows.slice(0, i)) }))
  const rows = [...stack(shown, topOf(shown.length), false), ...stack(waiting, tray.y + TRAY_LINE + 2, true)]
  return { pad, header, footer, tray, rows, earlier: fits([]) ? delivered - shown.length : 0 }
}

export type WindowLayout = ReturnType<typeof layOutWindow>
