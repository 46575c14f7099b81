import { ownNamesNow } from '../../../base/names.ts'
import { type CSSProperties, type ReactNode, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { serversOf } from '../../../base/sides.ts'
import type { ProcessId, Status } from '../../../kernel/types.ts'
import type { Flying, ProcessView } from '../../../features/narration/world-view.ts'
import type { LabProps } from '../../lab-view.ts'
import { type Size, useSize } from '../../use-size.ts'
import { useTouchDrag } from '../../use-touch-drag.ts'
import { later } from '../../later.ts'
import { type Stroke, useCutGesture } from '../cuts/use-cut-gesture.ts'
import type { Point } from '../geometry.ts'
import type { StageGeometry, Standing } from '../stage-geometry.ts'
import { StageContext } from '../stage-context.ts'
import { useFontLoaded } from '../text/measure.ts'
import { Timers } from '../timers.ts'
import { useArmed } from '../verbs/armed.ts'
import { useButtonPlaces } from '../verbs/use-button-places.ts'
import {
  AllLinks,
  Borders,
  CutButtons,
  CutLinks,
  type IslandColor,
  Islands,
  Tints,
  usePartition,
} from './Partition.tsx'
import type { Look } from './message-marks.ts'
import { Messages } from './Messages.tsx'
import { middleOf, type Layout, type Room, routeIn } from './layout.ts'
import { SceneContext } from './scene-context.ts'
import '../stage.css'
import './scene.css'
import '../verbs/verbs.css'

const CutPreview = later(async () => (await import('../cuts/CutPreview.tsx')).CutPreview)

type FromLab = 'world' | 'cursor' | 'playing' | 'speed' | 'scale' | 'selected' | 'onSelect' | 'onOpenMenu' | 'dispatch'

export interface SceneProps<P extends Layout> extends Pick<LabProps<unknown>, FromLab | 'presenting'> {
  /** Describes the picture for screen readers. */
  label: string
  className?: string
  /** Lays out the stage. Runs again when the function, the room or the set of processes changes, so keep it stable. */
  layout(room: Room, processes: readonly Standing[]): P
  /** How a message looks. It is asked once for each message. By default, a pill with the message's label. */
  message?(flight: Flying, layout: NoInfer<P>): Look | null
  /** With more pills in flight than this, all are dots. Defaults to 12. */
  mostPills?: number
  /** `drawn` (the default) shows cuts and lets a stroke make them. With `own`, the lab draws them. */
  cuts?: 'drawn' | 'own' | 'none'
  /** The colour of the area behind each side of a cut. Null draws none for that side. */
  island?: IslandColor | 'none'
  /** The smallest room that the layout can fill. A smaller stage is scaled down. A rigid layout is never squeezed. */
  least?(narrow: boolean): Least
  /** Backgrounds and standing links, below the paths of messages. */
  under?(layout: P, room: Room): ReactNode
  /** The marks. */
  children(layout: P, room: Room): ReactNode
  /** HTML over the picture, in the same units. */
  over?(layout: P, room: Room): ReactNode
}

/** A stage whose marks the lab places and draws. It adds messages, cuts, the cut gesture and scaling. */
export function Scene<P extends Layout>(props: SceneProps<P>) {
  const { world, dispatch, onSelect, layout: layoutFor, cuts = 'drawn', className = '' } = props
  const surface = useRef<HTMLDivElement>(null)
  useTouchDrag(surface)
  const { room, scale } = fit(useSize(surface), props)
  const { width, height, narrow } = room
  const processes = useStanding(world.processes)
  // Texts are measured again when the font or the names change.
  const hasFont = useFontLoaded()
  const names = JSON.stringify(ownNamesNow())
  const laid = useMemo(() => {
    if (width === 0 || height === 0) return null
    const space = { width, height, narrow }
    const layout = layoutFor(space, processes)
    const powered = new Set(processes.flatMap(({ id, role }) => (role === 'client' ? [] : id)))
    return { room: space, layout, powered, geometry: geometryOf(layout, space, processes), hasFont, names }
  }, [layoutFor, width, height, narrow, processes, hasFont, names])
  const geometry = cuts === 'none' ? null : (laid?.geometry ?? null)
  const stroke = useCutGesture({ surface, scale, geometry, world, dispatch, onTap: () => onSelect(null) })
  // Gliding servers would cross the marks that jump to their places for a new width.
  useLayoutEffect(() => {
    if (width === 0) return
    for (const one of surface.current?.getAnimations({ subtree: true }) ?? [])
      if (one instanceof CSSTransition) one.finish()
  }, [width])
  useButtonPlaces(surface)
  return (
    <div
      ref={surface}
      className={`stage scene ${className}`}
      style={{ '--stage-scale': scale } as CSSProperties}
      data-narrow={narrow || undefined}
      data-armed={useArmed() ?? undefined}
      data-strokes={geometry !== null || undefined}
    >
      {laid !== null && <Layers key={`${laid.hasFont}`} of={props} {...laid} {...{ scale, stroke }} />}
    </div>
  )
}

function Layers<P extends Layout>(props: {
  of: SceneProps<P>
  layout: P
  room: Room
  geometry: StageGeometry
  scale: number
  powered: ReadonlySet<ProcessId>
  stroke: Stroke | null
  /** New names draw the pictures again. The controls over them stay, and keep the focus. */
  names: string
}) {
  const { of, layout, room, geometry, scale, powered, stroke, names } = props
  const { world, cursor, selected, onSelect, onOpenMenu, dispatch, cuts = 'drawn' } = of
  const [timers] = useState(() => new Timers())
  // Runs after the timer arcs have been rendered.
  useLayoutEffect(() => timers.show(world.processes), [timers, world.processes])
  const open = useCallback(
    (id: ProcessId, anchor: Point) => {
      onSelect(id)
      onOpenMenu(id, anchor)
    },
    [onSelect, onOpenMenu],
  )
  const stage = useMemo(() => ({ geometry, cursor, timers, scale }), [geometry, cursor, timers, scale])
  const stopped = useStopped(world.processes)
  const scene = useMemo(
    () => ({ layout, room, selected, powered, stopped, dispatch, open }),
    [layout, room, selected, powered, stopped, dispatch, open],
  )
  const partition = usePartition(layout, geometry, cuts === 'drawn' ? world.cuts : [], cuts === 'own')
  const [wires, setWires] = useState<SVGGElement | null>(null)
  const { width, height } = room
  const sheet = { width: width * scale, height: height * scale, viewBox: `0 0 ${width} ${height}` }
  return (
    <StageContext value={stage}>
      <SceneContext value={scene}>
        <svg key={names} {...sheet} className="stage-picture drawing" role="group" aria-label={of.label}>
          {of.island !== 'none' && <Islands partition={partition} color={of.island} />}
          {of.under?.(layout, room)}
          <Tints {...{ partition, world }} />
          {stroke !== null && <AllLinks servers={geometry.servers} />}
          <g ref={setWires} aria-hidden="true" />
          <CutLinks partition={partition} />
          {of.children(layout, room)}
          <Borders {...{ partition, world }} />
          <CutButtons {...{ partition, world, dispatch }} />
        </svg>
        {/* A separate layer, so that moving messages do not repaint the picture. */}
        <svg {...sheet} className="stage-picture stage-moving drawing" role="group" aria-label="Messages under way">
          {wires !== null && <Messages key={names} {...of} wires={wires} lines={partition.lines} />}
          <CutPreview {...{ stroke, layout, geometry }} cuts={world.cuts} />
        </svg>
        <div className="stage-over" style={{ width, height, transform: scale === 1 ? undefined : `scale(${scale})` }}>
          {of.over?.(layout, room)}
        </div>
      </SceneContext>
    </StageContext>
  )
}

type Least = Size & { isRigid?: boolean }

const leastRoom = (narrow: boolean): Least => (narrow ? { width: 320, height: 280 } : { width: 700, height: 280 })

/** An audience must read the labels, so a presented stage gives up this share of its least height before it shrinks. */
const SQUEEZE = 0.25

function fit(
  size: Size | null,
  { scale: wanted = 1, least = leastRoom, presenting }: Pick<SceneProps<Layout>, 'scale' | 'least' | 'presenting'>,
): { room: Room; scale: number } {
  if (size === null || size.width * size.height === 0) return { room: { width: 0, height: 0, narrow: false }, scale: 1 }
  const narrow = size.width / wanted < 700 && size.height > size.width * 0.7
  const { width, height, isRigid = false } = least(narrow)
  const scale = Math.min(
    wanted,
    size.width / width,
    size.height / (presenting && !isRigid ? height * (1 - SQUEEZE) : height),
  )
  return { room: { width: Math.round(size.width / scale), height: Math.round(size.height / scale), narrow }, scale }
}

/** Process objects are new in every frame. This list changes only when a process is added or removed. */
function useStanding(processes: readonly ProcessView[]): readonly ProcessView[] {
  const [known, setKnown] = useState(processes)
  const isSame =
    known.length === processes.length &&
    known.every(({ id, beside }, i) => id === processes[i]?.id && beside === processes[i].beside)
  if (!isSame) setKnown(processes)
  return isSame ? known : processes
}

/** The processes that are not up. This map changes only when a status does. */
function useStopped(processes: readonly ProcessView[]): ReadonlyMap<ProcessId, Status> {
  const stopped = new Map(processes.filter(({ status }) => status !== 'up').map(({ id, status }) => [id, status]))
  const [known, setKnown] = useState(stopped)
  const isSame = known.size === stopped.size && [...known].every(([id, status]) => stopped.get(id) === status)
  if (!isSame) setKnown(stopped)
  return isSame ? known : stopped
}

/** The layout as the cut gesture and the menus read it. */
function geometryOf(layout: Layout, { width, height }: Room, processes: readonly ProcessView[]): StageGeometry {
  const { spots, area } = layout
  const drawn = processes.filter(({ id }) => spots.has(id))
  return {
    width,
    height,
    centre: middleOf(area ?? { x: 0, y: 0, width, height }),
    servers: serversOf(drawn),
    loose: drawn.flatMap(({ id, role, beside }) => (role === 'client' && beside === null ? id : [])),
    places: spots,
    hasCables: layout.hasCables,
    wayOf(a, b) {
      const route = routeIn(layout, a, b)
      return route ? Array.from({ length: 17 }, (_, i) => route(i / 16)) : []
    },
    clients: processes.filter(({ beside }) => beside !== null),
  }
}
