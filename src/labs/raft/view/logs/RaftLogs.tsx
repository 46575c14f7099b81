import { memo, type RefObject, useCallback, useEffect, useEffectEvent, useRef, useState } from 'react'
import { clamp, Icon, type LabProps, Logs, NUMBERS, roomForNames, Tool, useSize } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { entryText, logsOf } from './logs-of.ts'
import { LogScrollbar } from './LogScrollbar.tsx'

const NAME_WIDTH = 28
const PITCH = 45
/** For a text of five letters; longer ones get wider cells, up to a bound. */
const CELL_WIDTH = 62
const LETTER_WIDTH = 9
const WIDEST_CELL = 112
/** Makes the window follow the end of the log. */
const FOLLOW = -1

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

  const goTo = useCallback((index: number) => setPinned(index >= newest ? null : Math.max(1, index)), [newest])
  // Scroll from the requested position, because the engine's reply may still be pending.
  const scroll = (by: number) => goTo(clamp((pinned ?? newest) + by, 1, newest))
  useWheel(frame, (entries) => {
    const place = pinned ?? newest
    const inside = entries < 0 ? place > 1 : place < newest
    if (inside) scroll(entries)
    return inside
  })
  const box = { x: 0, y: 0, width: width / scale, height: 22 + PITCH * view.servers.length }
  const first = view.firstIndex
  const extent = { first, newest, columns, lastIndex: view.lastIndex }
  const commitIndex = Math.max(0, ...view.servers.map((server) => server.commitIndex))
  return (
    <section className="section raft-logs" aria-label="Replicated log">
      <LogsHead {...extent} onScroll={scroll} />
      <div ref={frame}>
        <svg width="100%" height={box.height * scale} viewBox={`0 0 ${box.width} ${box.height}`}>
          {width > 0 && (
            <Logs
              logs={logsOf(view)}
              {...{ box, first, selected, onSelect }}
              length={columns}
              direction="right"
              isHeaded
            />
          )}
        </svg>
      </div>
      <LogScrollbar {...extent} commitIndex={commitIndex} onGo={goTo} />
      <Legend />
    </section>
  )
}

interface LogsHeadProps {
  first: number
  newest: number
  columns: number
  lastIndex: number
  /** By this many entries. */
  onScroll(by: number): void
}

function LogsHead({ first, newest, columns, lastIndex, onScroll }: LogsHeadProps) {
  return (
    <header className="raft-logs-head">
      <h3 className="section-title">Replicated log</h3>
      <div className="raft-logs-scroll">
        <span className="raft-logs-extent tabular">{extentText(first, columns, lastIndex)}</span>
        <ScrollButton
          label="Earlier entries"
          name="chevronLeft"
          disabled={first <= 1 ? 'the logs begin here' : null}
          onClick={() => onScroll(1 - columns)}
        />
        <ScrollButton
          label="Later entries"
          name="chevronRight"
          disabled={first >= newest ? 'the logs end here' : null}
          onClick={() => onScroll(columns - 1)}
        />
      </div>
    </header>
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

/** `4,990–4,998 of 5,012`, once not all entries are on screen. */
function extentText(first: number, columns: number, lastIndex: number): string {
  if (lastIndex <= columns) return ''
  const [from, to, all] = [first, Math.min(lastIndex, first + columns - 1), lastIndex].map((n) => NUMBERS.format(n))
  return `${from}–${to} of ${all}`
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
    const element = frame.current
    const listen = (event: WheelEvent) => turn(event)
    element?.addEventListener('wheel', listen, { passive: false })
    return () => element?.removeEventListener('wheel', listen)
  }, [frame])
}

function ScrollButton(props: {
  label: string
  name: 'chevronLeft' | 'chevronRight'
  disabled: string | null
  onClick(): void
}) {
  const { label, name, disabled, onClick } = props
  return (
    <Tool className="icon-button small quiet" label={label} title={label} disabled={disabled} onClick={onClick}>
      <Icon name={name} size={13} />
    </Tool>
  )
}

const Legend = memo(function Legend() {
  return (
    <ul className="raft-log-legend">
      <li>
        <i className="key committed" /> committed
      </li>
      <li>
        <i className="key" /> not yet
      </li>
      <li>
        <i className="key disk" /> on disk
      </li>
      <li>
        <i className="key commit" /> commit index
      </li>
      <li>
        <i className="key applied" /> applied
      </li>
    </ul>
  )
})
