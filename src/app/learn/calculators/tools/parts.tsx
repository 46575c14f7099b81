import { range } from 'd3'
import type { ComponentProps, PointerEvent } from 'react'
import { Machine } from '../../../../ui/stage/figures/Machine.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Label, type LabelProps } from '../../../../ui/stage/text/Label.tsx'
import { Chart, type Scale } from '../../../../ui/stage/charts/Chart.tsx'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'

/** Text starts at `x`, unless `anchor` says otherwise. */
export const Text = (props: LabelProps) => <Label anchor="start" {...props} />
export const Note = (props: LabelProps) => <Text size={14} color="var(--dim)" {...props} />

type RobotProps = Partial<ComponentProps<typeof Machine>> & { x: number; y?: number; size: number }

/** A server whose middle is at this point. */
export function Robot({ x, y = 0, ...props }: RobotProps) {
  return (
    <g transform={`translate(${x},${y})`}>
      <Machine color="var(--blue)" status="up" {...props} />
    </g>
  )
}

/** Two boxes side by side. */
export function halves(width: number, height: number): [Box, Box] {
  const gap = isNarrow(width) ? 18 : 48
  const half = (width - gap) / 2
  return [
    { x: 0, y: 0, width: half, height },
    { x: half + gap, y: 0, width: half, height },
  ]
}

/** An invisible area that reports the pointer's x while it is dragged. The fields do the same for the keyboard. */
export function Drag({ onDrag, ...box }: Box & { onDrag(x: number): void }) {
  const report = (event: PointerEvent<SVGRectElement>) => {
    const matrix = event.currentTarget.getScreenCTM()?.inverse()
    onDrag(new DOMPoint(event.clientX, event.clientY).matrixTransform(matrix).x)
  }
  return (
    <rect
      {...box}
      className="calc-drag"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        report(event)
      }}
      onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && report(event)}
    />
  )
}

export function Cross({ x, y, r }: { x: number; y: number; r: number }) {
  const d = `M${x - r},${y - r}l${2 * r},${2 * r}m0,${-2 * r}l${-2 * r},${2 * r}`
  return <path d={d} stroke="var(--bad)" strokeWidth={Math.max(1.5, r / 2)} />
}

function Handle({ x, y }: { x: number; y: number }) {
  return <circle cx={x} cy={y} r={10} fill="var(--accent)" stroke="var(--panel)" strokeWidth={3} />
}

interface CurveProps {
  box: Box
  title: string
  /** The name of the x axis. */
  axis: string
  /** Both scales get their ranges here. */
  x: Scale
  y: Scale
  ticks: readonly (readonly [number, string])[]
  of(x: number): number
  at: number
  label: string
  /** The name of the highest value, if the graph has one. */
  ceiling?: string
  onDrag(x: number): void
}

/** A function's graph with a handle that can be dragged along it. */
export function Curve({ box, title, axis, ticks, of, at, label, ceiling, onDrag, ...scales }: CurveProps) {
  const left = box.x + 8
  const right = box.x + box.width - 12
  const base = box.y + box.height - 46
  const top = box.y + 66
  const names = new Map(ticks)
  return (
    <g>
      <text className={box.width < 260 ? 'note' : 'title'} x={box.x} y={box.y + 18}>
        {title}
      </text>
      <Note text={axis} x={(left + right) / 2} y={base + 34} anchor="middle" />
      <Chart
        box={{ x: left, y: top, width: right - left, height: box.height - 112 }}
        label={`${title}: ${label}`}
        x={{ scale: scales.x.copy().clamp(true), ticks: [...names.keys()], format: (value) => names.get(value) ?? '' }}
        y={{ scale: scales.y.copy().clamp(true), ticks: [] }}
        fontSize={14}
      >
        {({ x, y, path }) => {
          const graph = path([...range(left, right, 2), right].map((px) => [x.invert(px), of(x.invert(px))]))
          return (
            <>
              <path d={`${graph}V${base}H${left}Z`} fill="var(--orange-soft)" />
              {ceiling !== undefined && (
                <path d={`M${left},${top}H${right}`} stroke="var(--field)" strokeDasharray="3 6" />
              )}
              {ceiling !== undefined && (x(at) > left + 180 || y(of(at)) > top + 50) && (
                <Note text={ceiling} x={left} y={top - 12} />
              )}
              <path d={graph} fill="none" stroke="var(--orange)" strokeWidth={3} />
              <path d={`M${x(at)},${base}V${y(of(at))}`} stroke="var(--field)" />
              <Handle x={x(at)} y={y(of(at))} />
              <text className={`big halo ${x(at) < left + 80 ? '' : 'end'}`} x={x(at) - 8} y={y(of(at)) - 16}>
                {label}
              </text>
              <Drag {...box} onDrag={(px) => onDrag(x.invert(px))} />
            </>
          )
        }}
      </Chart>
    </g>
  )
}

/** The largest square cells of which `count` fit into a box. */
export function cellsIn(count: number, width: number, height: number, most: number) {
  let cell = most
  while (cell > 3 && Math.floor(width / cell) * Math.floor(height / cell) < count) cell -= 0.5
  return { cell, columns: Math.max(1, Math.floor(width / cell)) }
}
