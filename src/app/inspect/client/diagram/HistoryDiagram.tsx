import { useEffect, useId, useMemo, useRef, useState } from 'react'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import { formatDuration, formatInstant, type Micros } from '../../../../base/units.ts'
import { Switch } from '../../../../ui/controls/Switch.tsx'
import type { FaultSpan } from './faults.ts'
import { HistoryAxis, HistoryCursor, HistoryFaults } from './HistoryAxis.tsx'
import type { Mark } from './HistoryBar.tsx'
import type { Judged } from '../judge-client.ts'
import { type Bar, type DrawnHistory, tracks } from './track.ts'
import { TrackRow } from './TrackRow.tsx'
import { useMarks } from './use-marks.ts'
import { useSpan } from './use-span.ts'
import { useWalk } from './use-walk.ts'
import { IconButton, QuietButton } from '../../../../ui/controls/buttons.tsx'
import { actions } from '../../../core/actions.ts'
import { cursor } from '../../../core/time/playback.ts'

export interface HistoryProps {
  told: DrawnHistory
  /** Whether the axis is time, and not the mere order of events. */
  timed: boolean
  /** The current moment of a run. A click then moves that run. A file has neither this nor the next two. */
  at?: Micros
  clients?: readonly string[]
  faults?: readonly FaultSpan[]
}

interface DiagramProps extends HistoryProps {
  judged: Judged | null
  /** Ids of the operations to highlight. */
  pointed: readonly string[]
  /** Whether the panel scrolls to them. */
  scrolls: boolean
}

/** A bar from call to return for each operation, a track for each client, on the run's own time axis with its faults. */
export function HistoryDiagram(props: DiagramProps) {
  const { told, judged, clients, at = null, faults = [], pointed, timed } = props
  const [ordered, onOrder] = useState(false)
  const onSeek = at === null ? null : actions.seek
  const all = useMemo(
    () => tracks(told.bars, clients ?? []).filter(({ bars }) => bars.length > 0),
    [told.bars, clients],
  )
  const end = useMemo(
    () => told.bars.reduce((most, { call, end: to }) => Math.max(most, call, to ?? 0), at ?? 0),
    [told.bars, at],
  )
  const { span, zoom, shift, show, around, whole } = useSpan(at, end, told.bars, pointed)
  const marks = useMarks(told, judged, ordered, end)
  const stuck = useMemo(
    () => told.bars.find(({ place }) => place !== null && marks.get(place)?.stuck === true) ?? null,
    [told.bars, marks],
  )
  const [chosen, setChosen] = useState<Bar | null>(null)
  usePointed(told.bars, pointed, (bars) => {
    around(
      Math.min(...bars.map(({ call }) => call)),
      Math.max(...bars.map((bar) => bar.end ?? bar.call)),
      bars.length > 1 ? 1.5 : 10,
    )
    setChosen(bars.at(-1) ?? null)
  })
  const root = useScrolledTo(pointed, props.scrolls)
  const wanted = useMemo(() => clientsOf(told.bars, pointed, chosen), [told.bars, pointed, chosen])
  const walk = useWalk(told.bars, { span, show, around }, setChosen)
  return (
    <div className="history" ref={root}>
      <HistoryTools {...{ told, ordered, onOrder, zoom, shift, whole }} />
      <div
        className="history-plot"
        data-ordered={ordered || undefined}
        role="group"
        aria-label={`Operations by client, ${viewText(span, timed)}`}
      >
        <HistoryAxis span={span} timed={timed} onSeek={onSeek} />
        {faults.length > 0 && <HistoryFaults faults={faults} span={span} end={end} />}
        {all.map((track) => (
          <TrackRow
            key={track.client}
            {...{ track, at, span, marks, pointed, timed, onSeek }}
            waits={all.length > MANY_TRACKS && !wanted.has(track.client)}
            onChoose={setChosen}
            onWalk={walk}
            onOpen={({ first, last }) => around(first.call, last.end ?? last.call, 1.1)}
          />
        ))}
        {at !== null && <HistoryCursor cursor={cursor} span={span} />}
      </div>
      <Detail bar={chosen ?? stuck} marks={marks} timed={timed} />
    </div>
  )
}

/** With more clients than this, only visible tracks are drawn. */
const MANY_TRACKS = 20

/** Clients whose operations are pointed at. */
function clientsOf(bars: readonly Bar[], pointed: readonly string[], chosen: Bar | null): ReadonlySet<string> {
  const clients = bars.flatMap(({ id, client }) => (pointed.includes(id) ? [client] : []))
  return new Set(chosen === null ? clients : [...clients, chosen.client])
}

/** Calls `look` when the list of highlighted operations changes. */
function usePointed(all: readonly Bar[], pointed: readonly string[], look: (bars: readonly Bar[]) => void): void {
  const [looked, setLooked] = useState<readonly string[] | null>(null)
  // Set while rendering, so that no stale view is drawn.
  if (looked === pointed) return
  setLooked(pointed)
  const bars = all.filter(({ id }) => pointed.includes(id))
  if (bars.length > 0) look(bars)
}

/** Returns a ref whose element scrolls into view when the highlighted operations change. */
function useScrolledTo(pointed: readonly string[], scrolls: boolean) {
  const root = useRef<HTMLDivElement>(null)
  // The scroll position is outside React.
  useEffect(() => {
    if (!scrolls || pointed.length === 0) return
    root.current?.scrollIntoView({ block: 'nearest' })
    // With many clients, the diagram is taller than the panel.
    root.current?.querySelector('[data-pointed]')?.scrollIntoView({ block: 'nearest' })
  }, [pointed, scrolls])
  return root
}

const viewText = ({ from, to }: Interval, timed: boolean): string =>
  timed ? `${formatDuration(Math.round(to - from))} in view` : 'in order of events'

interface ToolsProps extends Pick<ReturnType<typeof useSpan>, 'zoom' | 'shift' | 'whole'> {
  told: DrawnHistory
  ordered: boolean
  onOrder(ordered: boolean): void
}

function HistoryTools({ told, ordered, onOrder, zoom, shift, whole }: ToolsProps) {
  const id = useId()
  return (
    <div className="history-tools" data-picture="none">
      {told.model !== null && (
        <>
          <Switch id={id} on={ordered} onSwitch={onOrder} />
          <label htmlFor={id}>Show an order</label>
        </>
      )}
      <IconButton className="small" label="Earlier" icon="chevronLeft" onClick={() => shift(-0.5)} />
      <IconButton className="small" label="Later" icon="chevronRight" onClick={() => shift(0.5)} />
      <IconButton className="small" label="Zoom out" icon="minus" onClick={() => zoom(2)} />
      <IconButton className="small" label="Zoom in" icon="plus" onClick={() => zoom(0.5)} />
      <QuietButton className="small" onClick={whole}>
        All
      </QuietButton>
    </div>
  )
}

/** The operation that was pointed at last, in words. */
function Detail({ bar, marks, timed }: { bar: Bar | null; marks: Map<number, Mark>; timed: boolean }) {
  if (bar === null)
    return (
      <p className="history-detail dim" aria-live="polite">
        Each bar lasts from a request to its answer.
      </p>
    )
  const mark = bar.place === null ? undefined : marks.get(bar.place)
  return (
    <p className="history-detail" aria-live="polite">
      <strong title={bar.id}>
        {bar.client}: {bar.text}
      </strong>
      {' → '}
      <span data-verdict={mark?.stuck === true ? undefined : bar.verdict}>{bar.told}</span>{' '}
      <span className="dim">
        {timed ? `· ${whenText(bar)}` : ''}
        {/* An imported operation is found by its line. */}
        {!bar.id.includes('#') && ` · ${bar.id}`}
        {mark?.rank !== null && mark !== undefined && ` · number ${mark.rank} in the order`}
        {mark?.stuck === true && ' · cannot be placed'}
      </span>
    </p>
  )
}

const whenText = ({ call, end }: Bar): string =>
  end === null ? `asked at ${formatInstant(call)}` : `${formatInstant(call)} + ${formatDuration(end - call)}`
