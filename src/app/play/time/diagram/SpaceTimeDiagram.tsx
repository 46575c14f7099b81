import { type Ref, type RefObject, useMemo, useState } from 'react'
import { useStore as useStoreOf } from 'zustand'
import { createPortal } from 'react-dom'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { Hop } from '../../../../features/narration/explain.ts'
import type { LaneMessage, Lanes, Overview } from '../../../../features/narration/lanes.ts'
import type { Hidden } from '../../../../ui/lanes/geometry/columns.ts'
import { LaneDiagram } from '../../../../ui/lanes/LaneDiagram.tsx'
import type { LaneDiagramProps } from '../../../../ui/lanes/lane-diagram-props.ts'
import type { DiagramHandle } from '../../../../ui/lanes/use-moving-parts.ts'
import { layoutCrowd, layoutRows, MOST_LANES, type Rows } from '../../../../ui/lanes/geometry/rows.ts'
import type { PageState } from '../../../core/state.ts'
import { useStore } from '../../../core/store.ts'
import { useWhy } from '../../../core/answers/ask.ts'
import { isMarked } from '../../../core/time/scale.ts'
import { withPageText } from '../../../core/names.ts'
import { useMove } from '../../../inspect/move/move-controller.ts'
import { useActionHandles } from '../../../inspect/move/use-action-handles.ts'
import { SpaceTimeHandles } from './SpaceTimeHandles.tsx'
import type { LaneFeed } from './space-time-feed.ts'
import { lanesOf, split } from './space-time-known.ts'
import { useScale } from '../../../frame/controls/use-shown.ts'
import { storiesOf, useReadable, useSlowly } from '../../../frame/controls/use-throttled.ts'
import { useOverview } from './overview-feed.ts'

const READ_MS = 60
const EVENTS_MS = 200

/** Minimum height for client lanes, and the extra height that aggregated columns need. */
const ROOM_FOR_CLIENTS = 80
const ROOM_FOR_COLUMNS = 18
/** Height of the aggregation note below the lanes. */
const NOTE = 15

const NO_HOPS: readonly Hop[] = []
const NO_MESSAGES: readonly LaneMessage[] = []

type Drawn = 'dense' | 'hidden' | 'scale' | 'width' | 'room' | 'noteOf' | 'bodyRef'
type Gestures = 'onSeek' | 'onSelect' | 'onHold' | 'onPan' | 'onZoom'

interface SpaceTimeDiagramProps extends Pick<LaneDiagramProps, Drawn | Gestures> {
  handle: Ref<DiagramHandle>
  feed: LaneFeed
  plotRef: RefObject<HTMLDivElement | null>
  /** The element that holds the handles. */
  beside: HTMLElement | null
  /** Space-separated process names. */
  servers: string
  clients: string
}

/** Connects the diagram to its data feeds. */
export function SpaceTimeDiagram(props: SpaceTimeDiagramProps) {
  const { handle, feed, servers, clients, beside, ...drawn } = props
  const { dense, hidden, width, plotRef } = drawn
  const size = useScale()
  const isAdded = dense || split(servers).length > MOST_LANES
  const room = Math.max(0, drawn.room - (isAdded ? NOTE * size : 0))
  const detail = useStoreOf(feed.known)
  const overview = useOverview()
  const own = lanesOf(detail.lanes, overview, dense)
  const picture = useMove((s) => (s.picture !== null && 'lanes' in s.picture && !isAdded ? s.picture : null))
  const lanes = picture?.lanes ?? own
  const actions = useActionHandles()
  const activeNow = useMemo(
    () => (hasRoom(room, dense, servers, clients) ? activeIn(own, dense ? overview : null, clients) : ''),
    [own, dense, overview, servers, clients, room],
  )
  // No lane goes away under a handle, not even while the moved run's details load.
  const isMoving = useMove((s) => s.chosen?.place === 'timeline')
  const [active, setActive] = useState(activeNow)
  if (isMoving ? activeNow.length > active.length : activeNow !== active) setActive(activeNow)
  const selected = useStore((s) => s.selected)
  const rows = useMemo(
    () => rowsOf(servers, active, hidden, selected, room, size),
    [servers, selected, active, hidden, room, size],
  )
  const past = useWhy(({ answer }) => (answer === null || typeof answer === 'string' ? NO_HOPS : answer.chain.hops))
  const stories = useReadable(storiesOf, EVENTS_MS)
  const events = useMemo(() => (picture?.lines.map(withPageText) ?? stories).filter(isMarked), [picture, stories])
  // Omit the counts if all messages are drawn as lines.
  const counted = dense || rows.rest !== null ? overview : null
  const diagram = { ...drawn, ref: handle, lanes, overview: counted, rows, size, selected, past, events }
  const messages = dense ? NO_MESSAGES : (lanes?.messages.filter(({ type }) => !hidden.kinds.has(type)) ?? NO_MESSAGES)
  return (
    <>
      <LiveDiagram feed={feed} diagram={diagram} isStill={picture !== null} />
      {actions &&
        beside &&
        createPortal(<SpaceTimeHandles {...{ actions, messages, rows, width }} plot={plotRef} />, beside)}
    </>
  )
}

/** Messages under way change with every frame; nothing else of the diagram does. */
function LiveDiagram(props: { feed: LaneFeed; diagram: Omit<LaneDiagramProps, 'flying'>; isStill: boolean }) {
  const { feed, diagram, isStill } = props
  const { dense, lanes } = diagram
  const frame = useSlowly(dense || isStill ? nothing : frameOf, READ_MS)
  const flying = useMemo(
    () => (frame === null ? NO_MESSAGES : feed.flyingAt(frame)),
    // Depends on `lanes`, so that a delivered message leaves the list when its final line is drawn.
    // oxlint-disable-next-line react/exhaustive-deps
    [frame, feed, lanes],
  )
  return <LaneDiagram {...diagram} flying={flying} />
}

const frameOf = ({ frame }: PageState): PageState['frame'] => frame
const nothing = (): null => null

function rowsOf(
  servers: string,
  active: string,
  hidden: Hidden,
  selected: ProcessId | null,
  room: number,
  size: number,
): Rows {
  const all = split(servers)
  const isShown = (id: ProcessId): boolean => !hidden.processes.has(id)
  return all.length > MOST_LANES
    ? layoutCrowd(all.includes(selected ?? '') ? selected : null, all.length, room, size)
    : layoutRows(all.filter(isShown), split(active).filter(isShown), room, size)
}

function hasRoom(room: number, dense: boolean, servers: string, clients: string): boolean {
  if (!dense) return room >= ROOM_FOR_CLIENTS
  return room >= ROOM_FOR_COLUMNS * (split(servers).length + split(clients).length)
}

/** The clients that do more than start in the drawn interval. */
function activeIn(lanes: Lanes | null, overview: Overview | null, clients: string): string {
  if (lanes === null) return ''
  const seen = new Set(lanes.marks.flatMap(({ process, type }) => (type === 'started' ? [] : process)))
  for (const { from, to } of lanes.messages) seen.add(from).add(to)
  for (const { process } of overview?.counts.rows ?? []) seen.add(process)
  return split(clients)
    .filter((id) => seen.has(id))
    .join(' ')
}
