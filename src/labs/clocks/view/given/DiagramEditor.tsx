import { range } from 'd3'
import { useRef } from 'react'
import {
  Arrow,
  boxAround,
  clamp,
  Label,
  type Point,
  type StartPictureProps,
  useDrag,
  useSize,
} from '../../../../ui/index.ts'
import { type GivenDiagram, placedEvents } from '../../protocol/diagram.ts'
import { diagramFields, MAX_LANES } from '../../scripting/start/rows.ts'
import { cycleOf, stampedEvents } from '../../scripting/start/stamps.ts'
import { scrollsByKeyboard } from '../scrolls.ts'
import { type Cell, dragged, pressed, spareName, stepped } from './drawing.ts'
import { EventDot, Lifeline, MessageArrow } from './marks.tsx'
import { besideLane, type Grid, slotsOf, widestEvent } from './sheet.ts'

const NAMES = 52
const PITCH = 70
const STEPS: Record<string, number> = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }

/** A diagram to draw in, with its Lamport times. The arrow keys move an event, and the start dialog's fields do the rest. */
export function DiagramEditor({ state, onChange }: StartPictureProps<GivenDiagram>) {
  const place = useRef<HTMLDivElement>(null)
  const root = useRef<SVGSVGElement>(null)
  const isDrawable = state.multicasts === undefined
  const names = [...state.lanes.map(({ name }) => name), ...(isDrawable ? [spareName(state)] : [])].slice(0, MAX_LANES)
  const slots = Math.max(7, slotsOf(state) + 1)
  const step = Math.max(widestEvent(state) + 6, ((useSize(place)?.width ?? 0) - NAMES - 2) / slots)
  const at = (slot: number, lane: number) => ({ x: NAMES + (slot - 0.5) * step, y: 4 + (lane + 0.5) * PITCH })
  const grid: Grid = { at, slots, size: 14, stampAt: besideLane(11) }
  const cellAt = ({ x, y }: Point): Cell => ({
    slot: clamp(Math.ceil((x - NAMES) / step), 1, slots),
    lane: clamp(Math.floor(y / PITCH), 0, names.length - 1),
  })
  const onStep = (cell: Cell, by: number) => onChange(diagramFields(stepped(state, cell, by)))
  const drag = useDrag<Cell>(root, {
    pick(target) {
      const { lane, slot } = (target as SVGElement).dataset
      return isDrawable && slot !== undefined ? { lane: Number(lane), slot: Number(slot) } : null
    },
    onDrop: ({ subject, to }) => onChange(diagramFields(dragged(state, subject, cellAt(to)))),
    onClick: (cell) => onChange(diagramFields(pressed(state, cell))),
  })
  return (
    <div ref={place}>
      {isDrawable && (
        <p className="dim">Drag an event along its line, or between lines for a message. Press to add or remove one.</p>
      )}
      <div className="clocks-scroll" ref={scrollsByKeyboard} role="group" aria-label="The drawing">
        <svg ref={root} className="drawing" width={NAMES + slots * step} height={names.length * PITCH + 4}>
          {names.map((name, lane) => (
            <g
              key={name}
              aria-hidden="true"
              opacity={lane < state.lanes.length ? 1 : 0.45}
              cursor={isDrawable ? 'crosshair' : undefined}
            >
              <Label text={name} x={0} y={at(0, lane).y} anchor="start" width={NAMES - 4} weight={700} />
              <Lifeline {...{ grid, lane }} />
              {range(1, slots + 1).map((slot) => (
                <rect
                  key={slot}
                  data-lane={lane}
                  data-slot={slot}
                  {...boxAround(at(slot, lane), step / 2, 22)}
                  fill="transparent"
                />
              ))}
            </g>
          ))}
          <Drawn diagram={state} grid={grid} onStep={isDrawable ? onStep : undefined} />
          {drag !== null && <Arrow from={drag.from} to={drag.to} color="var(--accent)" />}
        </svg>
      </div>
    </div>
  )
}

interface DrawnProps {
  diagram: GivenDiagram
  grid: Grid
  onStep: ((cell: Cell, by: number) => void) | undefined
}

function Drawn({ diagram, grid, onStep }: DrawnProps) {
  const all = placedEvents(diagram)
  const cycle = cycleOf(diagram)
  const stamps = cycle === null ? stampedEvents(diagram) : []
  return (
    <g pointerEvents="none">
      {all.map((to) => {
        const from = all.find(({ name }) => name === to.from)
        return from && <MessageArrow key={to.name} {...{ grid, from, to, all }} color="var(--dim)" />
      })}
      {/* In a fixed order, so that a moved event keeps the focus. */}
      {all
        .toSorted((a, b) => a.lane - b.lane || a.name.localeCompare(b.name))
        .map((event) => {
          const { x, y } = grid.at(event.slot, event.lane)
          const color = cycle?.includes(event.name) ? 'var(--bad)' : 'var(--teal)'
          const stamp = `${stamps[all.indexOf(event)]?.lamport ?? ''}`
          return (
            <g
              key={event.name}
              transform={`translate(${x} ${y})`}
              className="mark"
              role="slider"
              tabIndex={onStep ? 0 : -1}
              aria-label={`${event.name} at ${diagram.lanes[event.lane]?.name}${event.from ? `, receives from ${event.from}` : ''}`}
              aria-valuenow={event.slot}
              aria-valuetext={`column ${event.slot}, ${stamp ? `Lamport time ${stamp}` : 'no time, because the diagram has a cycle'}`}
              onKeyDown={(press) => {
                const by = STEPS[press.key]
                if (by === undefined) return
                press.preventDefault()
                onStep?.(event, by)
              }}
            >
              <EventDot {...{ grid, event, all, stamp, color }} />
            </g>
          )
        })}
    </g>
  )
}
