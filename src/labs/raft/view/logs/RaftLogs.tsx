import { type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react'
import { type LabProps, Logs, NUMBERS, roomForNames, useSize } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { entryText, logsOf } from './logs-of.ts'
import { LogScrollbar } from './LogScrollbar.tsx'
import './logs.css'

const NAME_WIDTH = 28
const PITCH = 45
/** For a text of five letters; longer ones get wider cells, up to a bound. */
const CELL_WIDTH = 62
const LETTER_WIDTH = 9
const WIDEST_CELL = 112
/** Makes the window follow the end of the log. */
const FOLLOW = -1
/** The look of each sign in the key. Without one, it is dashed. */
const KEY = Object.entries({
  committed: { background: 'var(--dim)' },
  'not yet': undefined,
  'on disk': { height: 3, background: 'var(--dim)' },
  'commit index': { width: 2.5, height: 13, background: 'var(--ink)' },
  applied: { width: 1, height: 13, background: 'var(--ink)' },
})

/** The logs of all servers, aligned by index, showing which entries are on disk. */
export function RaftLogs({ view, selected, scale = 1, onSelect, setWindow }: LabProps<RaftView>) {
  const frame = useRef<HTMLDivElement>(null)
  const width = useSize(frame)?.width ?? 0
  const nameWidth = (NAME_WIDTH + roomForNames(14)) * scale
  const cellWidth = useCellWidth(view) * scale
  const columns = Math.max(3, Math.floor((width - nameWidth) / cellWidth))
  const newest = Math.max(1, view.lastIndex - columns + 1)
  /** The first index that the user has scrolled to; null while the end of the log is followed. */
  const [pinned, setPinned] = useState<number | null>(null)
  const wanted = pinned ?? FOLLOW

  // Tell the engine which entries are visible, because it sends only those.
  useEffect(() => {
    if (width > 0) setWindow({ entries: columns, firstIndex: wanted })
  }, [setWindow, width, columns, wanted])

  const goTo = (index: number) => setPinned(Math.max(1, index) >= newest ? null : Math.max(1, index))
  // Scroll from the requested position, because the engine's reply may still be pending.
  const place = Math.min(pinned ?? newest, newest)
  useWheel(frame, (entries) => {
    const inside = entries < 0 ? place > 1 : place < newest
    if (inside) goTo(place + entries)
    return inside
  })
  const box = { x: 0, y: 0, width: width / scale, height: 22 + PITCH * view.servers.length }
  const { firstIndex: first, lastIndex } = view
  const [from, to, all] = [first, Math.min(lastIndex, first + columns - 1), lastIndex].map((n) => NUMBERS.format(n))
  const logs = logsOf(view)
  const extent = `${from} to ${to} of ${all}`
  return (
    <section className="section raft-logs" aria-label="Replicated log">
      <header className="raft-log-line">
        <h3 className="section-title">Replicated log</h3>
        <span className="dim tabular">{lastIndex > columns && extent}</span>
      </header>
      <div ref={frame}>
        <svg width="100%" height={box.height * scale} viewBox={`0 0 ${box.width} ${box.height}`}>
          {width > 0 && (
            <Logs {...{ logs, box, first, selected, onSelect }} length={columns} direction="right" isHeaded />
          )}
        </svg>
      </div>
      <LogScrollbar {...{ view, place, newest, columns, extent }} onGo={goTo} />
      <div className="raft-log-legend">
        {KEY.map(([text, style]) => (
          <span key={text}>
            <i style={style} /> {text}
          </span>
        ))}
      </div>
    </section>
  )
}

/** Fits the widest text seen so far. Cells never shrink, which keeps the layout stable. */
function useCellWidth({ servers }: RaftView): number {
  const [widest, setWidest] = useState(CELL_WIDTH)
  const letters = Math.max(...servers.flatMap(({ entries }) => entries.map(({ text }) => entryText(text).length)), 0)
  const needed = Math.min(WIDEST_CELL, CELL_WIDTH + Math.max(0, letters - 5) * LETTER_WIDTH)
  if (needed > widest) setWidest(needed)
  return Math.max(needed, widest)
}

/** The scroll distance of one notch on most mouse wheels. */
const NOTCH = 40

/** Reports wheel movement in whole entries. The page scrolls instead if `onTurn` returns false. */
function useWheel(frame: RefObject<HTMLElement | null>, onTurn: (entries: number) => boolean): void {
  const rest = useRef(0)
  const turn = useEffectEvent((event: WheelEvent) => {
    if (event.ctrlKey) return
    const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY
    const entries = Math.trunc((rest.current + delta) / NOTCH)
    rest.current += delta - entries * NOTCH
    if (entries === 0 || onTurn(entries)) event.preventDefault()
  })
  // React listens to the wheel passively, and so could not keep the page from scrolling too.
  useEffect(() => {
    const listening = new AbortController()
    frame.current?.addEventListener('wheel', (event) => turn(event), { passive: false, signal: listening.signal })
    return () => listening.abort()
  }, [frame])
}
