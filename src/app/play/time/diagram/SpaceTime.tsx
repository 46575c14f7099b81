import { type KeyboardEvent, memo, useEffect, useMemo, useRef, useState } from 'react'
import { getOrInsert } from '../../../../base/collections/maps.ts'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import { type Hidden, sentIn } from '../../../../ui/lanes/geometry/columns.ts'
import { MOST_LANES } from '../../../../ui/lanes/geometry/rows.ts'
import { roughly } from '../../../../ui/lanes/roughly.ts'
import { count } from '../../../../ui/lanes/words.ts'
import { useSize } from '../../../../ui/use-size.ts'
import { useTouchDrag } from '../../../../ui/use-touch-drag.ts'
import { actions } from '../../../core/actions.ts'
import { useStore } from '../../../core/store.ts'
import { cursor } from '../../../core/time/playback.ts'
import { useMove } from '../../../inspect/move/move-controller.ts'
import { useDiagramView } from './diagram-view.ts'
import { isWalkKey, keyTarget, windowKey } from '../../../frame/dock/space-time-keys.ts'
import { split } from './space-time-known.ts'
import { SpaceTimeDiagram } from './SpaceTimeDiagram.tsx'
import { useSpaceTime } from './use-space-time.ts'
import { useOverview } from './overview-feed.ts'
import type { ProcessId } from '../../../../kernel/types.ts'

/** A narrower diagram has no room for a long sentence. */
const NARROW = 600

/**
 * The space-time diagram: a window around the cursor, which also works as a slider. React
 * draws an interval wider than the window. Between two renders, everything moves by transforms.
 */
export const SpaceTime = memo(function SpaceTime() {
  const root = useRef<HTMLDivElement>(null)
  const body = useRef<HTMLDivElement>(null)
  const plot = useRef<HTMLDivElement>(null)
  const [beside, setBeside] = useState<HTMLElement | null>(null)
  const isMoving = useMove((s) => s.chosen?.place === 'timeline')
  useTouchDrag(root)
  const width = useSize(plot)?.width ?? 0
  const room = useSize(body)?.height ?? 0
  useEffect(() => useDiagramView.setState({ width }), [width])

  const hidden = useDiagramView((s) => s.hidden)
  const servers = useStore((s) => namesOf(s.frame?.world.processes, false))
  const clients = useStore((s) => namesOf(s.frame?.world.processes, true))
  const serverCount = useMemo(() => split(servers).length, [servers])
  const drawn = useSpaceTime(root, { width, hidden, serverCount })
  const { diagram, feed, dense, scale, span, marks, gestures, turn } = drawn

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const change = windowKey(event.key, event.shiftKey)
    if (change !== undefined) turn(change)
    if (change !== undefined || isWalkKey(event.key)) event.preventDefault()
    if (change !== undefined || !isWalkKey(event.key)) return
    const { reached, stories } = useStore.getState()
    const walk = { now: Math.round(cursor.now()), reached, span, stories, marks: marks() }
    const to = keyTarget(event.key, event.shiftKey, walk)
    if (to !== undefined) actions.seek(to)
  }

  const noteOf = (window: Interval) => noteText(window, { dense, isCrowd: serverCount > MOST_LANES, hidden, width })

  return (
    <div className="space-time-frame" data-moving={isMoving || undefined}>
      <div
        ref={root}
        className="space-time"
        role="slider"
        tabIndex={0}
        aria-label="Space-time diagram"
        aria-valuemin={0}
        aria-valuenow={0}
        onKeyDown={onKeyDown}
      >
        <SpaceTimeDiagram
          handle={diagram}
          {...{ feed, dense, servers, clients, hidden, scale, width, room, noteOf, beside }}
          bodyRef={body}
          plotRef={plot}
          {...gestures}
        />
      </div>
      <div ref={setBeside} />
    </div>
  )
})

interface Noted {
  dense: boolean
  isCrowd: boolean
  hidden: Hidden
  width: number
}

/** The note shown when messages are aggregated. Null if each is drawn. */
function noteText(window: Interval, { dense, isCrowd, hidden, width }: Noted): string | null {
  const overview = useOverview.getState()
  if (overview === null || !(dense || isCrowd)) return null
  const sent = count(sentIn(overview.counts, window, hidden))
  const added = `${sent} messages, added up in columns of ${roughly(overview.counts.column)}`
  if (width < NARROW) return `${sent} messages, added up`
  const zoom = dense && !isCrowd ? '. Zoom in to see each' : ''
  return `${added}${zoom}${overview.forgotten > window.from ? '. The earliest faults are no longer known' : ''}`
}

type Processes = readonly { id: ProcessId; beside: ProcessId | null }[]

/** The names of all servers or all clients, joined into one string so that they compare by value. */
function namesOf(processes: Processes | undefined, clients: boolean): string {
  if (processes === undefined) return ''
  const known = clients ? clientNames : serverNames
  return getOrInsert(known, processes, () =>
    processes
      .filter(({ beside }) => (beside !== null) === clients)
      .map(({ id }) => id)
      .join(' '),
  )
}

/** Cached, because many frames share one large process list. */
const clientNames = new WeakMap<Processes, string>()
const serverNames = new WeakMap<Processes, string>()
