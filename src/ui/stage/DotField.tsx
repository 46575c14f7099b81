import { least } from 'd3'
import { type KeyboardEvent, type PointerEvent, useEffect, useMemo, useRef } from 'react'
import type { Micros } from '../../base/units.ts'
import type { Flying } from '../../features/narration/world-view.ts'
import { stepOf } from '../arrow-keys.ts'
import type { LabProps } from '../lab-view.ts'
import { type Size, useSize } from '../use-size.ts'
import { useTheme } from '../use-theme.ts'
import { distance } from './geometry.ts'
import {
  clearCanvas,
  type ColourName,
  type Dot,
  type DotLook,
  onlyLightsUp,
  paintDots,
  paintFlights,
  paletteOf,
} from './paint-dots.ts'

export interface DotFieldProps extends Pick<LabProps<unknown>, 'cursor' | 'selected' | 'onSelect' | 'onOpenMenu'> {
  /** Describes the dots for screen readers. */
  label: string
  /** The messages to draw, and their colour. */
  flights: readonly Flying[]
  flightColour: ColourName
  /** In pixels. Keep the list stable while they stay in their places. */
  dots: readonly Dot[]
  looks: readonly DotLook[]
}

/**
 * Draws up to thousands of marks and their messages on a canvas. A click or the arrow keys select one, and Enter opens
 * its menu. The caller should also describe the selection in text.
 */
export function DotField(props: DotFieldProps) {
  const { label, dots, looks, flights, flightColour, cursor } = props
  const surface = useRef<HTMLDivElement>(null)
  const still = useRef<HTMLCanvasElement>(null)
  const moving = useRef<HTMLCanvasElement>(null)
  const size = useSize(surface)
  const theme = useTheme()
  const painted = useRef<{ dots: typeof dots; looks: typeof looks; size: Size; theme: string }>(null)
  const places = useMemo(() => new Map(dots.map((dot) => [dot.id, dot])), [dots])
  // Dots rarely change between frames, so they have their own canvas.
  useEffect(() => {
    const last = painted.current
    const goesOn = last?.dots === dots && last.size === size && last.theme === theme && onlyLightsUp(looks, last.looks)
    const context = goesOn ? still.current?.getContext('2d') : clearCanvas(still.current, size)
    if (!context || size === null) return
    paintDots(context, paletteOf(theme), dots, looks, goesOn ? last.looks : undefined)
    painted.current = { dots, looks, size, theme }
  }, [size, dots, looks, theme])
  // Messages move with each painted frame.
  useEffect(() => {
    const context = clearCanvas(moving.current, size)
    if (context === null || size === null) return
    context.strokeStyle = paletteOf(theme)(flightColour)
    context.lineWidth = 1.5
    context.globalAlpha = 0.6
    const draw = (now: Micros) => {
      context.clearRect(0, 0, size.width, size.height)
      paintFlights(context, places, flights, now)
    }
    draw(cursor.now())
    return cursor.subscribe(draw)
  }, [cursor, size, places, flights, flightColour, theme])

  return (
    <div
      ref={surface}
      className="dot-field"
      role="application"
      aria-label={`${label}; arrow keys pick one, Enter says what can be done`}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a widget of its own keys, as its role says
      tabIndex={0}
      onPointerUp={(event) => pickNearest(event, dots, props)}
      onKeyDown={(event) => onKey(event, dots, props)}
    >
      <canvas ref={still} aria-hidden="true" />
      <canvas ref={moving} aria-hidden="true" />
    </div>
  )
}

type Picking = Pick<DotFieldProps, 'selected' | 'onSelect' | 'onOpenMenu'>

function openMenu({ onOpenMenu }: Picking, field: Element, { id, x, y }: Dot): void {
  const box = field.getBoundingClientRect()
  onOpenMenu(id, { x: box.x + x, y: box.y + y })
}

function pickNearest(event: PointerEvent<HTMLDivElement>, dots: readonly Dot[], picking: Picking): void {
  const box = event.currentTarget.getBoundingClientRect()
  const point = { x: event.clientX - box.x, y: event.clientY - box.y }
  const nearest = least(dots, (dot) => distance(dot, point))
  const dot = nearest && distance(nearest, point) < REACH ? nearest : null
  picking.onSelect(dot?.id ?? null)
  if (dot !== null) openMenu(picking, event.currentTarget, dot)
}

/** Hit radius for touch. */
const REACH = 24

function onKey(event: KeyboardEvent<HTMLDivElement>, dots: readonly Dot[], picking: Picking): void {
  const step = stepOf(event.key)
  if (step === 0 && event.key !== 'Enter') return
  event.preventDefault()
  event.stopPropagation()
  const index = dots.findIndex(({ id }) => id === picking.selected)
  if (step !== 0) picking.onSelect(dots[(index + step + dots.length) % dots.length]?.id ?? null)
  else if (dots[index] !== undefined) openMenu(picking, event.currentTarget, dots[index])
}
