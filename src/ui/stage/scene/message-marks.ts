import { ownName } from '../../../base/names.ts'
import { pathThrough } from '../../../base/space-time/plane.ts'
import type { Micros } from '../../../base/units.ts'
import type { Fallen, Flying, WorldView } from '../../../features/narration/world-view.ts'
import { hueColor } from '../../hue.ts'
import { add, type Box, boxAround, clamp, distance, overlaps, type Point, unit } from '../geometry.ts'
import { crossingShare, type Line } from './cut-lines.ts'
import { type Layout, pathOf, type Route, routeIn } from './layout.ts'
import { pillWidth } from './shapes.tsx'

/** How a message looks. */
export interface Look {
  /** The data on its pill, in a few letters. Without it, the message is a small dot. */
  text?: string | undefined
  /** Path data around the origin, drawn in place of the dot. */
  icon?: string | undefined
  /** Any CSS colour. Defaults to the colour of the message's hue. */
  color?: string | undefined
  /** The colour of the text on a filled pill. Defaults to `--on-strong`. */
  ink?: string | undefined
  /** Outlined instead of filled, as for a reply. */
  hollow?: boolean | undefined
  /** Overrides the layout's path for this message. */
  route?: Route | undefined
}

/** Null hides a message, unless it is held. */
export type LookOf = (flight: Flying, layout: Layout) => Look | null

/** Everything that the marks depend on, apart from the time. */
export interface Traffic {
  flights: readonly Flying[]
  lost: readonly Fallen[]
  layout: Layout
  look: LookOf
  lines: readonly Line[]
  /** Simulated seconds per second; 0 while paused. */
  speed: number
  mostPills: number
  fontSize: number
  /** The message whose card is open. */
  opened?: string | undefined
}

interface Mark {
  flight: Flying
  parts: Parts
  route: Route
  length: number
  /** Of its pill; 0 for a dot. */
  width: number
  /** The share of the way at which a cut stops it. Fixed at launch, so that healing does not move it. */
  stop: number | null
  state: 'away' | 'dot' | 'pill' | 'lost' | null
}

type Parts = ReturnType<typeof makeParts>

/** SVG can move this many marks at 60 frames a second. */
export const MOST_MARKS = 240
/** A lost message fades over this long on the simulated clock. */
const FADE: Micros = 60_000
/** A pill needs this long a flight, in real time, to be seen. */
const READABLE: Micros = 120_000
const TRAIL = 64
const MOST_SPREAD = 40
const SHIFTS = [0, -12, 12, -24, 24, -48, 48, -72, 72]

/** The crosses of a cut leave when it heals. */
export function lossesToDraw({ lost, cuts }: Pick<WorldView, 'lost' | 'cuts'>): readonly Fallen[] {
  const isCut = ({ from, to }: Fallen) => cuts.some((link) => link.from === from && link.to === to)
  // Searching the many links of a large cut would slow every frame.
  return cuts.length > MOST_MARKS ? lost : lost.filter((one) => one.why !== 'cut' || isCut(one))
}

/** Draws messages outside React. At real speed, hundreds appear per second, so elements are pooled. */
export class MessageMarks {
  readonly #root: SVGGElement
  readonly #wires: SVGGElement
  /** Null for a hidden message. */
  readonly #marks = new Map<string, Mark | null>()
  readonly #idle: Parts[] = []
  #traffic: Traffic | null = null
  #queue = new Map<string, number>()

  constructor(root: SVGGElement, wires: SVGGElement) {
    this.#root = root
    this.#wires = wires
  }

  /** Call for each frame of the engine. */
  show(traffic: Traffic, now: Micros): void {
    const before = this.#traffic
    this.#traffic = traffic
    const all = new Map([...traffic.lost, ...traffic.flights].map((flight) => [flight.id, flight]))
    const redraw = before?.layout !== traffic.layout || (before.speed === 0) !== (traffic.speed === 0)
    const focused = redraw ? this.#root.querySelector(':focus')?.getAttribute('data-message') : null
    for (const [id, mark] of this.#marks) {
      const flight = all.get(id)
      if (redraw || flight === undefined || isOutdated(mark, flight, traffic)) this.#land(id)
      else if (mark !== null) mark.flight = flight
    }
    for (const [id, flight] of all) {
      // In fast playback the cursor has passed most flights by the time their frame arrives.
      const isOver = traffic.speed > 0 && now >= flight.endsAt + ('why' in flight ? FADE : 0)
      if (!isOver && !this.#marks.has(id)) this.#marks.set(id, this.#launch(flight, traffic))
    }
    this.#queue = queueOf(traffic.flights)
    this.move(now)
    if (focused) this.#marks.get(focused)?.parts.body.focus({ preventScroll: true })
    if (before?.opened !== undefined) this.#marks.get(before.opened)?.parts.body.removeAttribute('data-opened')
    if (traffic.opened !== undefined) this.#marks.get(traffic.opened)?.parts.body.setAttribute('data-opened', '')
  }

  /** Call for each painted frame. Writes attributes and reads no layout. */
  move(now: Micros): void {
    if (this.#traffic === null) return
    const { speed, mostPills, fontSize, layout } = this.#traffic
    const pills = [...(layout.uncovered ?? [])]
    let wanted = 0
    for (const mark of this.#marks.values()) if (mark?.width && isUnderWay(mark.flight, now)) wanted++
    for (const mark of this.#marks.values()) {
      if (mark === null) continue
      const { flight, parts, route, length, width } = mark
      const fade = width === 0 ? FADE / 3 : FADE
      const isLost = 'why' in flight && now >= flight.endsAt && now < flight.endsAt + fade
      if (!isLost && !isUnderWay(flight, now)) {
        setState(mark, 'away')
        continue
      }
      const flown = this.#shareOf(mark, Math.min(now, flight.endsAt))
      const share = isLost ? crossShare(mark, flown, this.#traffic) : flown
      const at = route(share)
      place(mark, at)
      if (isLost) parts.trail.setAttribute('d', pathOf(route, 0, share, 12))
      else if (!isGliding(width, speed))
        parts.trail.setAttribute('d', pathOf(route, Math.max(0, share - TRAIL / length), share, 4))
      if (isLost) parts.all.setAttribute('opacity', Math.min(1, 1.6 * (1 - (now - flight.endsAt) / fade)).toFixed(2))
      const box = boxAround(at, width / 2, fontSize - 2)
      const isClear = Math.min(share, 1 - share) * length > Math.min(width * 0.4, length * 0.2)
      const isPill =
        !isLost &&
        width > 0 &&
        wanted <= mostPills &&
        isClear &&
        flight.arrivesAt - flight.sentAt > READABLE * speed &&
        !pills.some((other) => overlaps(box, other))
      if (isPill) pills.push(box)
      setState(mark, isLost ? 'lost' : isPill ? 'pill' : 'dot')
    }
    if (speed === 0 && this.#marks.size <= MOST_SPREAD) this.#spread(pills, now)
  }

  /** Moves a covered dot a little along its path, so that each message can be clicked. */
  #spread(taken: Box[], now: Micros): void {
    for (const mark of this.#marks.values()) {
      if (mark?.state !== 'dot') continue
      const share = this.#shareOf(mark, now)
      const places = SHIFTS.map((shift) => mark.route(clamp(share + shift / mark.length, 0, mark.stop ?? 1)))
      const at = places.find((one) => !taken.some((other) => overlaps(boxAround(one, 10, 10), other)))
      if (at === undefined) continue
      taken.push(boxAround(at, 10, 10))
      place(mark, at)
    }
  }

  clear(): void {
    for (const id of this.#marks.keys()) this.#land(id)
  }

  #shareOf({ flight, stop, length }: Mark, now: Micros): number {
    const { id, held, sentAt, arrivesAt, endsAt } = flight
    // Held messages queue up at the receiver, as far as there is room.
    if (held) return Math.max(0.3, 1 - (24 + (this.#queue.get(id) ?? 0) * 20) / length)
    return (stop ?? 1) * clamp((now - sentAt) / Math.max(1, (stop === null ? arrivesAt : endsAt) - sentAt), 0, 1)
  }

  #launch(flight: Flying, { layout, look: lookOf, lines, speed, fontSize }: Traffic): Mark | null {
    const look = lookOf(flight, layout) ?? (flight.held ? {} : null)
    const route = look && (look.route ?? routeIn(layout, flight.from, flight.to))
    if (look === null || route === null || this.#root.childElementCount >= MOST_MARKS) return null
    const parts = this.#idle.pop() ?? makeParts()
    const width = look.text ? pillWidth(look.text, fontSize) : 0
    dress(parts, flight, look, width, fontSize)
    parts.all.toggleAttribute('data-gliding', isGliding(width, speed))
    parts.body.removeAttribute('data-opened')
    parts.body.setAttribute('tabindex', speed === 0 ? '0' : '-1')
    const stop = isDoomed(flight) ? crossingShare(route(0), route(1), lines) : null
    // Pills lie over dots.
    if (width === 0) this.#root.prepend(parts.all)
    else {
      this.#root.append(parts.all)
      parts.wire.setAttribute('d', pathOf(route, 0, stop ?? 1) + (stop === null ? arrowhead(route) : ''))
      this.#wires.append(parts.wire)
    }
    const length = Math.max(1, distance(route(0), route(0.5)) + distance(route(0.5), route(1)))
    return { flight, parts, route, length, width, stop, state: null }
  }

  #land(id: string): void {
    const parts = this.#marks.get(id)?.parts
    this.#marks.delete(id)
    if (parts === undefined) return
    parts.all.remove()
    parts.wire.remove()
    this.#idle.push(parts)
  }
}

/** A moving dot needs no trail to show its direction. Without one, the browser moves it and paints nothing. */
const isGliding = (width: number, speed: number): boolean => width === 0 && speed > 0

function place({ parts }: Mark, { x, y }: Point): void {
  parts.body.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`)
}

/** A lost message's cross stands just before a crashed server's mark, or before a cut's *Heal*. */
function crossShare({ route, length }: Mark, flown: number, { layout: { gaps = [] }, lines }: Traffic): number {
  const covers = (at: Point) =>
    lines.length > 0 && gaps.some((gap) => overlaps(boxAround(gap.at, 27, 14), boxAround(at, 8, 8)))
  let share = Math.min(flown, Math.max(0.5, 1 - 22 / length))
  while (share > 0 && covers(route(share))) share = Math.max(0, share - 4 / length)
  return share
}

/** Path data for the tip of an arrow at the end of a route. */
function arrowhead(route: Route): string {
  const tip = route(1)
  const back = unit(tip, route(0.94))
  const barb = (side: number) => add(add(tip, back, 11), { x: -back.y, y: back.x }, side)
  return pathThrough([barb(6), tip, barb(-6)])
}

const isUnderWay = (flight: Flying, now: Micros): boolean => now >= flight.sentAt && now < flight.endsAt

/** The engine ends a message on a cut link half way. On the stage it ends at the cut's line. */
const isDoomed = ({ sentAt, arrivesAt, endsAt }: Flying): boolean =>
  endsAt < arrivesAt && Math.abs(2 * endsAt - sentAt - arrivesAt) <= 1

/** While paused, the next beat may show or label the same message differently. */
function isOutdated(mark: Mark | null, flight: Flying, { speed, look, layout }: Traffic): boolean {
  if (mark === null) return flight.held || speed === 0
  return (
    !isSame(mark.flight, flight) || (speed === 0 && (look(flight, layout)?.text ?? '') !== mark.parts.text.textContent)
  )
}

/** An edited message keeps its id, and another run uses the same ids again. */
const isSame = (a: Flying, b: Flying): boolean =>
  a.label === b.label &&
  a.payload === b.payload &&
  a.sentAt === b.sentAt &&
  a.to === b.to &&
  a.hue === b.hue &&
  isDoomed(a) === isDoomed(b)

/** For each held message, how many are ahead of it on its link. */
function queueOf(flights: readonly Flying[]): Map<string, number> {
  const counts = new Map<string, number>()
  const waiting = flights.filter(({ turn }) => turn !== null).toSorted((a, b) => (a.turn ?? 0) - (b.turn ?? 0))
  return new Map(
    waiting.map(({ id, from, to }) => {
      const before = counts.get(`${from} ${to}`) ?? 0
      counts.set(`${from} ${to}`, before + 1)
      return [id, before]
    }),
  )
}

function setState(mark: Mark, state: NonNullable<Mark['state']>): void {
  if (mark.state === state) return
  const { all, body, wire } = mark.parts
  // A pill without room shrinks to a dot, which must not cover another pill's text.
  if (mark.width > 0 && state === 'dot' && document.activeElement !== body) all.parentNode?.prepend(all)
  mark.state = state
  all.setAttribute('data-state', state)
  wire.setAttribute('data-state', state)
  if (state !== 'lost') all.removeAttribute('opacity')
  const isGone = 'why' in mark.flight && state !== 'dot' && state !== 'pill'
  body.setAttribute(isGone ? 'data-lost' : 'data-message', mark.flight.id)
  body.removeAttribute(isGone ? 'data-message' : 'data-lost')
  const { type, from, to } = mark.flight
  body.setAttribute(
    'aria-label',
    `${type} from ${ownName(from) ?? from} to ${ownName(to) ?? to}${state === 'lost' ? ', lost' : ''}`,
  )
}

function makeParts() {
  const all = document.createElementNS('http://www.w3.org/2000/svg', 'g')
  all.setAttribute('class', 'message')
  all.innerHTML =
    '<path class="wire"/><path class="message-trail"/><g class="flight" role="button" aria-haspopup="dialog">' +
    '<circle class="flight-hit" r="16"/><circle class="message-dot" r="5.5"/><path class="message-dot message-icon"/>' +
    '<path class="message-cross" d="M-6 -6 6 6M6 -6 -6 6"/><g class="pill"><rect/><text y="5"></text></g></g>'
  const part = (selector: string) => all.querySelector(selector) as SVGElement
  const wire = part('.wire')
  wire.remove()
  return {
    all,
    wire,
    trail: part('.message-trail'),
    body: part('.flight'),
    icon: part('.message-icon'),
    cross: part('.message-cross'),
    pill: part('.pill'),
    rect: part('rect'),
    text: part('text'),
  }
}

function dress(parts: Parts, { type, from, to, hue }: Flying, look: Look, width: number, fontSize: number): void {
  const { all, wire, body, pill, rect, text } = parts
  all.style.color = wire.style.color = look.color ?? hueColor(hue)
  all.toggleAttribute('data-hollow', look.hollow === true)
  all.toggleAttribute('data-small', width === 0)
  parts.icon.setAttribute('d', look.icon ?? '')
  parts.cross.style.translate = ''
  body.setAttribute('data-type', type)
  body.setAttribute('data-from', from)
  body.setAttribute('data-to', to)
  text.textContent = look.text ?? ''
  if (width === 0) return
  pill.toggleAttribute('data-hollow', look.hollow === true)
  text.style.fill = look.ink ?? ''
  const box = { x: -width / 2, y: -fontSize, width, height: 2 * fontSize, rx: fontSize }
  for (const [name, value] of Object.entries(box)) rect.setAttribute(name, String(value))
}
