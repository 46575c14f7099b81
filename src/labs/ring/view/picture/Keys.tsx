import {
  Arrow,
  Cross,
  Label,
  Marks,
  memoByValue,
  pathThrough,
  type Point,
  polar,
  type Route,
  Stroke,
} from '../../../../ui/index.ts'
import { type ReactNode, useMemo } from 'react'
import { endOfWalk, ownerAt } from '../../view-model/circle-view.ts'
import { isLost } from '../../view-model/standing.ts'
import { hasNoRunningOwner } from '../../view-model/table/cells.ts'
import { ahead, angleOf, CIRCLE, clearOf, placesIn, turnBetween } from '../arcs.ts'
import { Key } from '../circle/Key.tsx'
import { ownerColor } from '../colours.ts'
import { platesOf } from './key-plates.ts'
import { type Drawn, keysOnRing, positionIn } from './subject.ts'

const MOST_GLOWING = 4

/** The keys inside the ring, each with a line to its place. Where plates would crowd, only the lit keys keep theirs. */
export function Keys({ layout, subject }: Drawn) {
  const { centre, radius, band, plate, keyOrbit } = layout
  const { view, circle, litKeys, chosen, dragged, action } = subject
  const keys = keysOnRing(subject)
  const most = (keyOrbit * 5) / plate
  const named = keys.length <= most ? keys : litKeys.size <= most ? keys.filter(({ key }) => litKeys.has(key)) : []
  const wanted = named.map(({ key, place }) => ({ key, place: platePlace({ layout, subject }, place) }))
  const plates = usePlates(JSON.stringify(wanted), keyOrbit, plate)
  const isChanging = view.change !== null || dragged !== null
  return (
    <Marks label="Keys" ids={keys.map(({ key }) => key)}>
      {keys.map((one) => {
        const { place, name } = plates.find(({ key }) => key === one.key) ?? {}
        const isLit = litKeys.has(one.key)
        const isGone = hasNoRunningOwner(one, view)
        const at = polar(centre, angleOf(place ?? one.place), place === undefined ? radius - band / 2 - 9 : keyOrbit)
        const end = polar(centre, angleOf(one.place), radius - band / 2)
        const color = isLost(one, view) ? 'var(--bad)' : isGone ? 'var(--dim)' : ownerColor(ownerAt(circle, one.place))
        const isFaint = (isChanging && !isLit) || (isGone && !isLit)
        return (
          <g key={one.key}>
            <Stroke d={pathThrough([at, end])} width={isLit ? 3 : 1.5} opacity={isFaint ? 0.3 : 0.9} color={color} />
            {isLit && place !== undefined && litKeys.size <= MOST_GLOWING && (
              <circle cx={at.x} cy={at.y} r={plate * 0.56 + 7} opacity={0.25} style={{ fill: color }} />
            )}
            <Key
              of={one}
              isChosen={one === chosen}
              position={positionIn(subject, one.place)}
              {...{ at, name, color, isFaint, action }}
              size={place === undefined ? 9 : plate * (isLit ? 1.12 : 0.94)}
            />
            {isLost(one, view) && place !== undefined && <Cross {...at} r={9} />}
          </g>
        )
      })}
    </Marks>
  )
}

/** A plate keeps clear of the walls. One between a server and the wall right after it goes over to its owner's side. */
export function platePlace({ layout: { sectors, cracks, plate, keyOrbit }, subject }: Drawn, place: number): number {
  const passed = sectors.find(({ id, to }) => {
    const token = subject.tokens.get(id) ?? place
    const wall = ahead(token, to)
    return cracks.includes(to) && token !== place && ahead(token, place) <= wall && wall < CIRCLE / 20
  })
  return clearOf(cracks, passed?.to ?? place, placesIn(plate * 0.85, keyOrbit))
}

/** While one key is the subject, the others are dots on the band. */
export const OtherKeys = ({ layout: { centre, radius, band }, subject: { keys, chosen } }: Drawn) =>
  keys.map(({ key, place }) => {
    const { x, y } = polar(centre, angleOf(place), radius)
    const r = Math.min(4, band / 4)
    return key !== chosen?.key && <circle key={key} cx={x} cy={y} r={r} fill="var(--panel)" pointerEvents="none" />
  })

const usePlates = (keys: string, orbit: number, size: number) =>
  useMemo(() => platesOf(JSON.parse(keys), orbit, size), [keys, orbit, size])

/** Whether the walk has room inside the ring, where it numbers the owners. Otherwise a list in the middle does. */
export const isWalkInside = ({ layout, subject }: Drawn): boolean =>
  layout.clearing >= 108 &&
  !subject.isOneKey &&
  subject.loss === null &&
  subject.isPlain &&
  subject.sides.length < 2 &&
  subject.seats.length <= 12

/** The way from the chosen key clockwise to its owners. */
export function Walk({ layout, subject }: Drawn) {
  const { centre, radius, band, robot, clearing, sectors } = layout
  const { chosen, isPlain } = subject
  if (chosen === null || subject.isOneKey || subject.loss !== null || subject.sides.length > 1) return null
  if (isLost(chosen, subject.view)) return null
  if (!isPlain) return <Clockwise {...{ layout, subject }} />
  const isInside = isWalkInside({ layout, subject })
  const r = isInside ? clearing - 14 : radius + band / 2 + 12
  const seatOf = (id: string | undefined) => sectors.find((one) => one.id === id)?.place ?? 0
  const towards = (id: string, out: number) => polar(centre, angleOf(seatOf(id)), out)
  // A robot may have stepped aside from its token, even past the key.
  const reach = ({ id, place }: (typeof subject.seats)[number]) =>
    chosen.owners.includes(id) ? ahead(chosen.place, place) + turnBetween(place, seatOf(id)) : 0
  const length = Math.max(...subject.seats.map(reach)) - placesIn(isInside ? 13 : robot * 0.62, r)
  const route = (share: number) => polar(centre, angleOf(chosen.place + share * length), r)
  return (
    <Way route={route} hasArrow={length > CIRCLE / 70}>
      {isInside &&
        [...new Set(chosen.owners)].map((id, i) => (
          <Stop key={id} rank={i + 1} at={towards(id, r)} to={towards(id, radius - robot / 2)} />
        ))}
    </Way>
  )
}

/** The walk past virtual nodes. A short one is drawn long enough to show its direction. */
function Clockwise({ layout: { centre, clearing }, subject: { chosen, view, circle } }: Drawn) {
  if (chosen === null || clearing < 80) return null
  const last = endOfWalk(chosen, view.circle ?? circle, view)
  const length = Math.max(ahead(chosen.place, last), CIRCLE / 16)
  const route = (share: number) => polar(centre, angleOf(chosen.place + share * length), clearing - 8)
  return <Way route={route} hasArrow />
}

const Way = ({ route, hasArrow, children }: { route: Route; hasArrow: boolean; children?: ReactNode }) => (
  <g className="ring-walk" fill="var(--ink)" aria-hidden="true">
    {hasArrow && <Arrow route={route} color="var(--ink)" dashed />}
    <circle cx={route(0).x} cy={route(0).y} r={3.5} />
    {children}
  </g>
)

const Stop = memoByValue(function Stop({ rank, at, to }: { rank: number; at: Point; to: Point }) {
  return (
    <>
      <line x1={at.x} y1={at.y} x2={to.x} y2={to.y} stroke="var(--ink)" strokeWidth={1.5} />
      <circle cx={at.x} cy={at.y} r={11} />
      <Label text={`${rank}`} {...at} size={14} weight={700} color="var(--panel)" />
    </>
  )
})
