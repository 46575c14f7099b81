import { type Interval, type TimeScale, xOf } from '../../base/space-time/time-scale.ts'
import type { Micros } from '../../base/units.ts'
import type { Ticks } from './geometry/scale.ts'
import { placeSlots, type Slot } from './geometry/slots.ts'

/** Moves elements on every painted frame, using only transforms. */
export interface Moving {
  axis: SVGSVGElement | null
  events: SVGSVGElement | null
  clip: HTMLElement | null
  lines: SVGSVGElement | null
  marks: SVGSVGElement | null
  dots: SVGGElement | null
  tags: SVGGElement | null
  veil: HTMLElement | null
  head: HTMLElement | null
}

export interface Drawn {
  scale: TimeScale
  ticks: Ticks
  width: number
  /** The labels in the plot, and those above it. */
  tags: readonly Slot[]
  labels: readonly Slot[]
}

/** A label so near to the playhead makes way. */
const NEAR = 30
const HALF_A_LABEL = 28

/** Between two pixels of the screen every line would be a blur. */
const snap = (x: number): number => Math.round(x * devicePixelRatio) / devicePixelRatio

/** Each element's last position. About half of them do not move in a given frame. */
const shifts = new WeakMap<Element, number>()

function shift(element: HTMLElement | SVGElement | null, x: number): void {
  if (element === null || shifts.get(element) === x) return
  shifts.set(element, x)
  element.style.transform = `translateX(${x.toFixed(2)}px)`
}

/** Puts everything where it belongs when the window and the cursor are there. */
export function move(
  moving: Moving,
  { scale, ticks, width, tags, labels }: Drawn,
  window: Interval,
  now: Micros,
  reached: Micros,
): void {
  const placeOf = (at: Micros) => xOf({ ...window, k: scale.k }, at)
  const x = snap(placeOf(scale.from))
  const head = snap(placeOf(now))
  const edge = snap(Math.min(width, Math.max(0, placeOf(Math.max(now, reached)))))
  shift(moving.axis, x)
  shift(moving.events, x)
  shift(moving.marks, x)
  shift(moving.clip, edge - width)
  shift(moving.lines, x - (edge - width))
  shift(moving.veil, Math.max(0, head))
  shift(moving.head, head)
  hideTicks(moving.axis, ticks, { ...window, now }, scale.k)
  const named = placeSlots(labels, -x, width - x)
  placeLabels(moving.events, named)
  for (const [i, place] of named.entries()) moving.dots?.children[i]?.toggleAttribute('data-hidden', place === null)
  placeLabels(moving.tags, placeSlots(tags, -x, width - x, head - x))
}

function placeLabels(parent: SVGElement | null, places: readonly (number | null)[]): void {
  for (const [i, x] of places.entries()) {
    const label = (parent?.children[i] ?? null) as SVGElement | null
    label?.toggleAttribute('data-hidden', x === null)
    if (x !== null) shift(label, snap(x))
  }
}

/** A label next to the playhead makes way, and one that would be cut off at an edge of the diagram is not shown. */
function hideTicks(
  axis: SVGSVGElement | null,
  { step, list }: Ticks,
  { from, to, now }: Interval & { now: Micros },
  k: number,
): void {
  const first = list[0]
  if (axis === null || first === undefined) return
  const place = (at: Micros): number => (at - first.at) / step
  const low = Math.ceil(place(from - 1 / k))
  const high = Math.floor(place(to - HALF_A_LABEL / k))
  const nearest = Math.round(place(now))
  const atHead = Math.abs(first.at + nearest * step - now) < NEAR / k ? nearest : null
  const state = `${first.at} ${step} ${low} ${high} ${atHead}`
  if (axis.dataset['ticks'] === state) return
  axis.dataset['ticks'] = state
  for (const [i, label] of [...axis.children].entries()) {
    label.toggleAttribute('data-hidden', i < low || i > high || i === atHead)
  }
}
