import { axisBottom, axisLeft, type CurveFactory, curveLinear, line, type ScaleContinuousNumeric, select } from 'd3'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { useSize } from '../../use-size.ts'
import type { Box } from '../geometry.ts'
import { memoByValue } from '../memo-by-value.ts'
import { textWidth } from '../text/measure.ts'
import './charts.css'

export type Scale = ScaleContinuousNumeric<number, number>

export interface Axis {
  /** Any continuous scale of D3. The chart sets its range. */
  scale: Scale
  /** The values to label. By default, round ones as far as there is room. */
  ticks?: readonly number[] | undefined
  format?: ((value: number) => string) | undefined
  /** Draws a line across the chart at each tick. */
  grid?: boolean
}

export interface Plot {
  x: Scale
  y: Scale
  /** SVG path data for a line through these values. */
  path(points: readonly (readonly [x: number, y: number])[], curve?: CurveFactory): string
}

interface ChartProps {
  /** The area inside the axes. Their labels are below it and to its left. */
  box: Box
  /** Says what the chart shows, for screen readers. */
  label: string
  x: Axis
  y: Axis
  /** The size of the labels. By default, the page's small size. */
  fontSize?: number
  children(plot: Plot): ReactNode
}

/** Two scales with their axes. The marks are its children. */
export function Chart({ box, label, fontSize, children, ...axes }: ChartProps) {
  const x = axes.x.scale.copy().range([box.x, box.x + box.width])
  const y = axes.y.scale.copy().range([box.y + box.height, box.y])
  const path: Plot['path'] = (points, curve = curveLinear) =>
    line().curve(curve).digits(1)(points.map(([a, b]) => [x(a), y(b)])) ?? ''
  return (
    <g className="chart" role="img" aria-label={label} style={{ fontSize }}>
      <Ticks side="left" box={box} grid={axes.y.grid} ticks={ticksOf(axes.y, y, box.height / 40)} />
      <Ticks side="bottom" box={box} grid={axes.x.grid} ticks={apart(ticksOf(axes.x, x, box.width / 70), box)} />
      {children({ x, y, path })}
    </g>
  )
}

type Tick = [place: number, text: string]

function ticksOf({ ticks, format }: Axis, scale: Scale, room: number): Tick[] {
  const count = Math.max(2, Math.floor(room))
  return (ticks ?? scale.ticks(count)).map((value) => [scale(value), (format ?? scale.tickFormat(count))(value)])
}

/** One axis. It takes plain data, so that it is drawn again only when a tick changes. */
const Ticks = memoByValue(function Ticks(props: {
  side: 'left' | 'bottom'
  box: Box
  grid: boolean | undefined
  ticks: Tick[]
}) {
  const { side, box, grid, ticks } = props
  const root = useRef<SVGGElement>(null)
  const isBottom = side === 'bottom'
  const right = box.x + box.width
  // D3 draws the axis, outside React.
  useLayoutEffect(() => {
    const places = Object.assign((place: number) => place, {
      domain: () => ticks.map(([place]) => place),
      range: () => (isBottom ? [box.x, right] : [box.y + box.height, box.y]),
      copy: () => places,
    })
    const axis = (isBottom ? axisBottom : axisLeft)<number>(places)
      .tickFormat((_, i) => ticks[i]?.[1] ?? '')
      .tickSizeInner(grid ? -(isBottom ? box.height : box.width) : 3)
      .tickSizeOuter(0)
      .tickPadding(grid ? 6 : 3)
    const labels = select(root.current as SVGGElement)
      .call(axis)
      .selectAll('text')
    // A label at an end stays inside the chart.
    if (isBottom) labels.attr('text-anchor', (_, i) => anchorOf(ticks[i] ?? [0, ''], box.x, right))
  })
  const transform = isBottom ? `translate(0 ${box.y + box.height})` : `translate(${box.x} 0)`
  return <g ref={root} className="chart-axis" data-side={side} data-grid={grid || undefined} transform={transform} />
})

function anchorOf([place, text]: Tick, left: number, right: number): 'start' | 'middle' | 'end' {
  const overhang = textWidth(text, 14, 400) / 2 - 4
  return place - overhang < left ? 'start' : place + overhang > right ? 'end' : 'middle'
}

/** Leaves out each label of the bottom axis that would touch the next one. */
function apart(ticks: readonly Tick[], { x, width }: Box): Tick[] {
  const inOrder = ticks.toSorted(([a], [b]) => b - a)
  let limit = Infinity
  return inOrder
    .map((tick): Tick => {
      const size = textWidth(tick[1], 14, 400)
      const left = tick[0] - size * { start: 0, middle: 0.5, end: 1 }[anchorOf(tick, x, x + width)]
      if (left + size + 2 > limit) return [tick[0], '']
      limit = left
      return tick
    })
    .toReversed()
}

/** A drawing in a panel, as wide as there is room. */
export function PanelDrawing({ height, children }: { height: number; children(width: number): ReactNode }) {
  const root = useRef<HTMLDivElement>(null)
  const width = useSize(root)?.width ?? 0
  return (
    <div ref={root} className="panel-drawing" style={{ height }}>
      {width > 0 && <svg {...{ width, height }}>{children(width)}</svg>}
    </div>
  )
}
