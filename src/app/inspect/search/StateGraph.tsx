import { groups, least, max, pointer } from 'd3'
import { type CSSProperties, type KeyboardEvent, type MouseEvent, useMemo, useState } from 'react'
import type { MoveKind, SearchGraph } from '../../../search/types.ts'
import { pathTo, placesOf, type Plane, type Point } from './layout.ts'
import { PathBeads } from './PathBeads.tsx'
import { counted } from '../words.ts'

interface Props {
  graph: SearchGraph
  plane: Plane
  byDepth: readonly number[]
  ending: 'broken' | 'reached' | null
  chosen: number | null
  onChoose?: ((state: number | null) => void) | undefined
}

/** The distance between `count` states of one depth. A depth with few states spreads them wider. */
export function graphGap(count: number, byDepth: readonly number[], { breadth }: Plane): number {
  return Math.min(84, breadth / Math.sqrt(count * (max(byDepth) ?? 1)))
}

const FAULTS: ReadonlySet<MoveKind> = new Set(['crash', 'restart', 'drop', 'duplicate', 'break'])
export const isFault = ({ kind }: SearchGraph['edges'][number]): boolean => FAULTS.has(kind)

/** Every state as a dot, and every step as a line. */
export function StateGraph({ graph, plane, byDepth, ending, chosen, onChoose }: Props) {
  const places = useMemo(() => placesOf(graph), [graph])
  const [hovered, hover] = useState<number | null>(null)
  const gapAt = (depth: number) => graphGap(byDepth[depth] ?? 1, byDepth, plane)
  const points = graph.states.map(({ depth }, i) => plane.at(depth, (places[i] ?? 0) * gapAt(depth)))
  const radiusAt = (depth: number) => Math.max(1.8, Math.min(11, gapAt(depth) * 0.3, plane.pitch * 0.2))
  const curves = (edges: SearchGraph['edges']) =>
    edges.map(({ from, to }) => curve(points[from] as Point, points[to] as Point, plane.isUpright)).join('')
  const found = ending === null ? -1 : graph.states.findIndex(({ mark }) => mark === 'found')
  const route = (path: SearchGraph['edges'], tone: string) => {
    const beads = [0, ...path.map(({ to }) => to)].map((i) => points[i] as Point)
    const radii = beads.map((_, depth) => radiusAt(depth) + 1.5)
    return <PathBeads key={`${tone} ${path.at(-1)?.from}`} {...{ beads, tone, radii }} line={curves(path)} />
  }
  return (
    <g className="state-graph" data-dense={graph.edges.length > 150 || undefined}>
      <Edges {...{ graph, curves }} />
      {groups(points.keys(), (i) => graph.states[i]?.depth ?? 0).map(([depth, states]) => (
        <g key={depth} className="search-layer" style={{ '--depth': depth } as CSSProperties}>
          {states.map((i) => (
            <circle
              key={i}
              className="state"
              data-mark={graph.states[i]?.mark}
              cx={points[i]?.[0]}
              cy={points[i]?.[1]}
              r={radiusAt(depth)}
            />
          ))}
        </g>
      ))}
      {found >= 0 && route(pathTo(graph, found), ending ?? '')}
      {(hovered ?? chosen) !== null && route(pathTo(graph, hovered ?? chosen ?? 0), 'chosen')}
      {onChoose && (
        <rect
          className="state-picker"
          width="100%"
          height="100%"
          tabIndex={0}
          role="slider"
          aria-label="State; the arrow keys choose one"
          aria-valuemin={0}
          aria-valuemax={points.length - 1}
          aria-valuenow={chosen ?? 0}
          aria-valuetext={stateText(graph, chosen ?? 0)}
          data-near={hovered === null ? undefined : ''}
          onPointerMove={(event) => event.pointerType === 'mouse' && hover(nearest(event, points))}
          onPointerLeave={() => hover(null)}
          onClick={(event) => onChoose(nearest(event, points))}
          onKeyDown={(event) => onArrow(event, { graph, places, plane, from: chosen ?? 0 }, onChoose)}
        />
      )}
    </g>
  )
}

function Edges({ graph, curves }: { graph: SearchGraph; curves(edges: SearchGraph['edges']): string }) {
  return groups(graph.edges, ({ from }) => graph.states[from]?.depth ?? 0).map(([depth, edges]) => (
    <g key={depth} className="search-layer" style={{ '--depth': depth + 0.5 } as CSSProperties}>
      <path className="state-edge" d={curves(edges.filter((edge) => !isFault(edge)))} />
      <path className="state-edge" data-fault="" d={curves(edges.filter(isFault))} />
    </g>
  ))
}

/** The state under the pointer, or null. */
function nearest(event: MouseEvent, points: readonly Point[]): number | null {
  const [x, y] = pointer(event.nativeEvent, event.currentTarget)
  const away = (i: number) => Math.hypot((points[i]?.[0] ?? 0) - x, (points[i]?.[1] ?? 0) - y)
  const state = least(points.keys(), away) ?? 0
  return away(state) < 28 ? state : null
}

function stateText(graph: SearchGraph, state: number): string {
  const path = pathTo(graph, state)
  return state === 0 ? 'The start' : `After ${counted(path.length, 'step')}; the last is ${path.at(-1)?.label}`
}

function curve([x1, y1]: Point, [x2, y2]: Point, isUpright: boolean): string {
  const x = (x1 + x2) / 2
  const y = (y1 + y2) / 2
  return isUpright ? `M${x1},${y1}C${x1},${y} ${x2},${y} ${x2},${y2}` : `M${x1},${y1}C${x},${y1} ${x},${y2} ${x2},${y2}`
}

const ARROWS: Readonly<Record<string, Point>> = {
  ArrowRight: [1, 0],
  ArrowLeft: [-1, 0],
  ArrowDown: [0, 1],
  ArrowUp: [0, -1],
}

function onArrow(
  event: KeyboardEvent,
  { graph: { states }, places, plane, from }: { graph: SearchGraph; places: number[]; plane: Plane; from: number },
  choose: (state: number) => void,
): void {
  const arrow = ARROWS[event.key]
  if (arrow === undefined) return
  event.preventDefault()
  const [deeper, aside] = plane.isUpright ? [arrow[1], arrow[0]] : arrow
  const layer = [...states.keys()].filter((i) => states[i]?.depth === (states[from]?.depth ?? 0) + deeper)
  choose(least(layer, (i) => Math.abs((places[i] ?? 0) - (places[from] ?? 0) - aside)) ?? from)
}
