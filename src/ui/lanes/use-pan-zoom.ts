import { type D3ZoomEvent, mean, select, zoom, zoomIdentity } from 'd3'
import { type RefObject, useEffect, useEffectEvent, useRef } from 'react'
import type { Micros } from '../../base/units.ts'
import { clamp } from '../stage/geometry.ts'

/** A place on the page. */
export type Place = Pick<MouseEvent, 'clientX' | 'clientY'>

/** The diagram's gesture handlers. Instants are those under the pointer. */
export interface GestureHandlers {
  /** The instant at this place of the page. */
  instantAt(clientX: number): Micros
  /** Pixels of a microsecond. */
  scale(): number
  /** Whether this place of the page is in the plot; beside it the wheel is the page's. */
  isInside(clientX: number): boolean
  /** Whether a press here takes hold of the playhead. */
  isHandle(place: Place): boolean
  onSeek(at: Micros): void
  /** The playhead is grabbed or released. */
  onHold(held: boolean): void
  onPan(by: Micros): void
  onZoom(factor: number, at: Micros): void
  /** A press without a move. */
  onClick(place: Place, isTouch: boolean): void
}

/** A pointer that moved less than this has clicked. */
const STILL = 4
/** The wheel distance that doubles the visible time, and the height of a wheel line, in pixels. */
const WHEEL = 240
const PINCH = 60
const LINE = 20

type Press = Place & { moved: boolean; seeks: boolean }
type Source = MouseEvent | WheelEvent | TouchEvent
type ZoomEvent = Omit<D3ZoomEvent<HTMLElement, unknown>, 'sourceEvent'> & { sourceEvent: Source }

/**
 * The gestures of the diagram: a drag moves along, at the axis or the playhead it scrubs, and a click seeks; the wheel and
 * two fingers zoom, the wheel to the side and two fingers together move along. Returns whether a drag is under way.
 */
export function usePanZoom(root: RefObject<HTMLElement | null>, handlers: GestureHandlers): () => boolean {
  const press = useRef<Press | null>(null)
  const latest = useEffectEvent(() => handlers)
  // D3 listens on the element itself, outside React.
  useEffect(() => (root.current === null ? undefined : listen(root.current, () => latest(), press)), [root])
  return () => press.current?.moved === true
}

/** Playing and keys move the diagram too, so D3's transform is not its position. Only its changes are passed on. */
function listen(element: HTMLElement, on: () => GestureHandlers, press: RefObject<Press | null>) {
  let before = zoomIdentity
  const start = ({ sourceEvent, transform }: ZoomEvent) => {
    before = transform
    const [place] = placesOf(sourceEvent)
    if (sourceEvent instanceof WheelEvent || place === undefined) return
    const seeks = on().isHandle(place)
    press.current = { clientX: place.clientX, clientY: place.clientY, moved: false, seeks }
    if (!seeks) return
    on().onHold(true)
    on().onSeek(on().instantAt(place.clientX))
  }
  const move = ({ sourceEvent, transform }: ZoomEvent) => {
    const places = placesOf(sourceEvent)
    const x = mean(places, ({ clientX }) => clientX) ?? 0
    const y = places[0]?.clientY ?? 0
    const now = sourceEvent instanceof WheelEvent ? null : press.current
    if (now !== null) {
      now.moved ||= places.length > 1 || Math.hypot(x - now.clientX, y - now.clientY) >= STILL
      if (!now.moved) return
      if (now.seeks && places.length === 1) {
        before = transform
        return on().onSeek(on().instantAt(x))
      }
      // What was under the pointers stays under them.
      const inside = x - element.getBoundingClientRect().left
      on().onPan((before.applyX(transform.invertX(inside)) - inside) / on().scale())
    }
    if (transform.k !== before.k) on().onZoom(before.k / transform.k, on().instantAt(x))
    before = transform
  }
  const end = ({ sourceEvent }: ZoomEvent) => {
    const now = press.current
    if (sourceEvent instanceof WheelEvent || now === null) return
    press.current = null
    if (now.seeks) on().onHold(false)
    if (!now.moved && sourceEvent.type !== 'touchcancel') on().onClick(now, sourceEvent.type === 'touchend')
  }
  const behaviour = zoom<HTMLElement, unknown>()
    .touchable(true)
    .filter((event: Source) =>
      event instanceof WheelEvent
        ? on().isInside(event.clientX) && !isSideways(event)
        : !('button' in event && event.button),
    )
    // A wheel event with Ctrl is usually a trackpad pinch, which has small steps.
    .wheelDelta((event: WheelEvent) => clamp(-pixels(event, event.deltaY) / (event.ctrlKey ? PINCH : WHEEL), -1, 1))
    .on('start', start)
    .on('zoom', move)
    .on('end', end)
  const panByWheel = (event: WheelEvent) => {
    if (!on().isInside(event.clientX)) return
    event.preventDefault()
    if (isSideways(event)) on().onPan(pixels(event, event.deltaX || event.deltaY) / on().scale())
  }
  select(element).on('wheel.pan', panByWheel, { passive: false }).call(behaviour).on('dblclick.zoom', null)
  return () => void select(element).on('.zoom .pan', null)
}

const placesOf = (event: Source): Place[] => ('touches' in event ? Array.from(event.touches) : [event])

const isSideways = ({ ctrlKey, shiftKey, deltaX, deltaY }: WheelEvent): boolean =>
  !ctrlKey && (shiftKey || Math.abs(deltaX) > Math.abs(deltaY))

const pixels = ({ deltaMode }: WheelEvent, delta: number): number =>
  deltaMode === WheelEvent.DOM_DELTA_LINE ? delta * LINE : delta
