import {
  Arrow,
  distance,
  pathOf,
  type Route as Way,
  routeIn,
  steps,
  Tag,
  tagWidth,
  type Point,
} from '../../../../ui/index.ts'
import type { Leg } from '../../view-model/view-types.ts'
import { ahead, placeAt } from '../arcs.ts'
import { READ, WRITE } from '../stage/messages.ts'
import type { Drawn } from './subject.ts'

/** An arrow for each message that carried the latest request, or for its answer. A blocked one ends in a cross. */
export function Route({ layout, subject: { route, sides, flights, view } }: Drawn) {
  if (route === null) return null
  const { centre, clearing, banners, spots } = layout
  const hasRoom = clearing >= 90 && (sides.length < 2 || banners.length > 0)
  const isUnderWay = ({ from, to }: Leg) =>
    flights.some((one) => one.type.includes('Replica') && [from, to].includes(one.from) && [from, to].includes(one.to))
  const taken: (Point & { width: number })[] = []
  const legs = route.legs.flatMap((leg) => {
    const [way, end] = [routeIn(layout, leg.from, leg.to), spots.get(leg.to)]
    if (way === null || end === undefined) return []
    const isSilent = route.isDone && leg.request !== null && leg.answer === null && !isUnderWay(leg)
    const answer = leg.blocker
      ? null
      : leg.isLate
        ? 'late'
        : isSilent
          ? 'no answer'
          : leg.answer && (leg.answer.length > 9 ? 'answered' : leg.answer)
    const text = `${leg.to}: ${answer}`
    const width = tagWidth(text)
    const isFree = ({ x, y }: Point) =>
      taken.every((one) => Math.abs(one.y - y) > 27 || Math.abs(one.x - x) > (one.width + width) / 2)
    const inside = (point: Point) => {
      const share = Math.min(1, (clearing - width / 2) / Math.max(1, distance(point, centre)))
      return { x: centre.x + (point.x - centre.x) * share, y: centre.y + (point.y - centre.y) * share }
    }
    const at =
      hasRoom && answer
        ? steps(0.3, 0.8, 0.05)
            .map((share) => inside(way(share)))
            .findLast(isFree)
        : undefined
    if (at) taken.push({ ...at, width })
    const isFromClient = view.clients.some(({ id }) => id === leg.from)
    const gap = isFromClient ? 0 : Math.max(0, layout.robot / 2 + 6 - distance(way(1), end))
    const isFaint = isSilent || leg.isLate || leg.blocker !== null
    const color = isFaint ? 'var(--dim)' : route.isRead ? READ : WRITE
    return { id: `${leg.from} ${leg.to}`, leg, way, gap, isFaint, text, at, color }
  })
  return (
    <g className="ring-route" aria-hidden="true" pointerEvents="none">
      {legs.map(({ id, leg, way, gap, color, isFaint }) =>
        leg.blocker ? (
          <Blocked key={id} way={way} end={leg.blocker === 'cut' ? shareAtCut(layout, leg, way) : 0.88} />
        ) : (
          <Arrow
            key={id}
            route={leg.answer === null ? way : (share) => way(1 - share)}
            {...{ gap, color }}
            width={isFaint ? 1.5 : 2.5}
            dashed={isFaint}
          />
        ),
      )}
      {legs.map(
        ({ id, text, color, at, isFaint }) => at && <Tag key={id} {...at} {...{ text, color }} hollow={isFaint} />,
      )}
    </g>
  )
}

/** Where a way leaves its sender's side, or else its middle. */
function shareAtCut({ centre, sectors }: Drawn['layout'], leg: Leg, way: Way): number {
  const sender = sectors.find(({ id }) => id === leg.from)
  const isAcross = ({ x, y }: Point) => {
    const place = placeAt(Math.atan2(y - centre.y, x - centre.x))
    return sectors.some(({ from, to, side }) => side !== sender?.side && ahead(from, place) < ahead(from, to))
  }
  return (sender && steps(0.1, 0.9, 0.02).find((share) => isAcross(way(share)))) ?? 0.5
}

function Blocked({ way, end }: { way: Way; end: number }) {
  const { x, y } = way(end)
  return (
    <g className="ring-line">
      <path d={pathOf(way, 0, end)} strokeWidth={1.5} strokeDasharray="3 5" style={{ stroke: 'var(--dim)' }} />
      <path d={`M${x - 6} ${y - 6}l12 12m0 -12l-12 12`} strokeWidth={3.5} style={{ stroke: 'var(--bad)' }} />
    </g>
  )
}
