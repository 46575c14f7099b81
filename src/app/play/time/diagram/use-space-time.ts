import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../../base/units.ts'
import type { LaneMark } from '../../../../features/narration/lanes.ts'
import { type Hidden, sentIn } from '../../../../ui/lanes/geometry/columns.ts'
import { MOST_LANES } from '../../../../ui/lanes/geometry/rows.ts'
import { around, covers, spanOf } from '../../../../ui/lanes/geometry/window.ts'
import type { DiagramHandle } from '../../../../ui/lanes/use-moving-parts.ts'
import { useStore } from '../../../core/store.ts'
import { cursor } from '../../../core/time/playback.ts'
import { useCursor } from '../../../frame/controls/use-cursor.ts'
import { letGo, useMove } from '../../../inspect/move/move-controller.ts'
import { useSpeaking } from '../use-speaking.ts'
import { shownSpan, useDiagramView } from './diagram-view.ts'
import { overviewFeed, useOverview } from './overview-feed.ts'
import { setDiagramWindow } from '../../../frame/dock/shown-window.ts'
import { LaneFeed, WIDEST_WITH_MESSAGES } from './space-time-feed.ts'
import { lanesOf } from './space-time-known.ts'
import { isKnown, nextWindow } from './space-time-window.ts'
import { useSpaceTimeGestures } from './use-space-time-gestures.ts'

/** Above `TOO_DENSE` messages, counts replace the overlapping lines. Lines return at `FEW_ENOUGH`. */
const TOO_DENSE = 1_000
const FEW_ENOUGH = 800

const FIRST: Interval = { from: 0, to: spanOf(0, 1) }
const NO_MARKS: readonly LaneMark[] = []

interface Options {
  width: number
  hidden: Hidden
  serverCount: number
}

/** Moves the diagram with the cursor, and changes state only when React must draw another interval. */
export function useSpaceTime(root: RefObject<HTMLDivElement | null>, options: Options) {
  const { width } = options
  const diagram = useRef<DiagramHandle>(null)
  const visible = useRef<Interval>(FIRST)
  const held = useRef(false)
  const before = useRef({ now: 0, playing: false })
  const drawing = useRef<(now: Micros) => void>(() => {})
  const { feed, dense, request } = useFeeds(drawing, options)

  const [view, setView] = useState<Interval>(() => around(FIRST))
  const [span, setSpan] = useState(spanOf(0, 1))
  const scale = useMemo(() => ({ ...view, k: Math.max(1, width) / span }), [view, width, span])
  const speed = useStore((s) => s.speed)

  const marks = () => lanesOf(feed.known.getState().lanes, useOverview.getState(), dense)?.marks ?? NO_MARKS
  const speak = useSpeaking(root, marks)
  const draw = (now: Micros) => {
    const { playing, reached, frame } = useStore.getState()
    const { wanted } = useDiagramView.getState()
    const { chosen, picture } = useMove.getState()
    // The window stands still under a handle.
    const isMoving = chosen?.place === 'timeline'
    const usual = shownSpan({ ...useDiagramView.getState(), width }, speed)
    const moment = { playing, held: held.current, before: before.current }
    if (!isMoving) visible.current = wanted?.window ?? nextWindow(visible.current, usual, now, moment)
    const length = isMoving || wanted ? visible.current.to - visible.current.from : usual
    before.current = { now, playing }
    if (length !== span || !covers(view, visible.current)) {
      setView(around(visible.current))
      setSpan(length)
    }
    if (frame !== null) request(visible.current, length, reached)
    diagram.current?.place(visible.current, now, isMoving && picture ? visible.current.to : reached)
    setDiagramWindow(visible.current)
    if (wanted?.isShown === false && length === span && width > 0)
      useDiagramView.setState({ wanted: { ...wanted, isShown: true } })
    speak(now, reached, playing)
  }
  useCursor(cursor, draw)
  useEffect(() => useMove.subscribe(() => drawing.current(cursor.now())), [])
  useEffect(() => () => letGo('timeline'), [])
  // Reposition after every render, so that changes of scale, speed or zoom also show while paused.
  useLayoutEffect(() => {
    drawing.current = draw
    draw(cursor.now())
  })

  const { gestures, turn } = useSpaceTimeGestures(visible, held, drawing)
  return { diagram, feed, dense, scale, span, marks, gestures, turn }
}

/** The diagram's data. `dense` means that counts are drawn instead of single messages. */
function useFeeds(drawing: RefObject<(now: Micros) => void>, { width, hidden, serverCount }: Options) {
  const [feed] = useState(() => new LaneFeed())
  const [dense, setDense] = useState(false)
  useEffect(() => feed.start(), [feed])
  useEffect(() => overviewFeed.start(), [])
  // New data affects the next request and whether messages are aggregated. Playback rechecks on every frame.
  useEffect(() => feed.known.subscribe(() => redrawIfPaused(drawing.current)), [feed, drawing])
  useEffect(() => useOverview.subscribe(() => redrawIfPaused(drawing.current)), [drawing])

  /** Requests the overview for the window, and the details if they are sparse enough to draw. */
  const request = (window: Interval, length: Micros, reached: Micros) => {
    overviewFeed.want(window, width)
    const overview = useOverview.getState()
    const detail = feed.known.getState()
    const sent = overview === null ? 0 : sentIn(overview.counts, window, hidden)
    const drawn = serverCount > MOST_LANES ? (2 * sent) / serverCount : sent
    const tooMany = length > WIDEST_WITH_MESSAGES || drawn > (dense ? FEW_ENOUGH : TOO_DENSE)
    const wanted = around(window)
    if (!tooMany) feed.want({ from: wanted.from, to: Math.min(wanted.to, reached) })
    const adds = tooMany || detail.crowded || !isKnown(detail.lanes, window, reached)
    // A moved run brings its own lines.
    if (useMove.getState().picture !== null) return
    if (adds !== dense && (overview !== null || !adds)) setDense(adds)
  }
  return { feed, dense, request }
}

function redrawIfPaused(draw: (now: Micros) => void): void {
  if (!useStore.getState().playing) draw(cursor.now())
}
