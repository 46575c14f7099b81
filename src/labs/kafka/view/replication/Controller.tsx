import { type Box, Bubble, Label, Machine, memoByValue, type Point, Server, type Size } from '../../../../ui/index.ts'
import { chosenPartition, replicaOn } from '../../view-model/chosen.ts'
import { describe } from '../describe.ts'
import { nameOf } from '../../view-model/names.ts'
import type { Shown } from '../parts/Clients.tsx'
import type { RackLayout } from '../parts/rack-layout.ts'
import { Timeout } from '../parts/Timeout.tsx'

/** Whether the controller hangs from the ceiling, above all racks. */
const isAloft = ({ isRoomy, racks, unit }: RackLayout): boolean =>
  isRoomy && (racks[0]?.box.y ?? 0) > 181 * unit && unit > 0.85

/** The controller's cabin. In a low room it is on the wall above the first broker, or else in the corner. */
export function cabinOf(layout: RackLayout, mayHang = true): Box {
  const { isRoomy, racks, corner, area, unit } = layout
  const first = racks[0]?.box
  const last = racks.at(-1)?.box
  if (!isRoomy || !first || !last) return corner
  const width = 124 * unit
  const height = 88 * unit
  if (mayHang && isAloft(layout))
    return { x: (first.x + last.x + last.width - width) / 2, y: 16 + 24 * unit, width, height }
  return { x: (area.x - 26 * unit + first.x - 74) / 2, y: first.y + 46, width: 74, height: 64 }
}

/** Beside the racks, the power button is at the controller's head. A corner of its cabin would be under a broker's sign. */
export const powerOfCabin = ({ isRoomy, racks, corner }: RackLayout): Point | undefined =>
  isRoomy && corner.y > (racks[0]?.box.y ?? 0) ? { x: -0.36 * corner.width, y: -0.45 * corner.height } : undefined

/** While the old leader is down, it names the new one. */
export function Controller({ view, world, layout }: Shown) {
  const { id, brokers } = view.controller
  const partition = chosenPartition(view)
  const { leader, leaderEpoch } = partition
  const isElecting = replicaOn(partition, leader)?.status !== 'up'
  const box = layout.corner
  const hangs = isAloft(layout) && box.y < (layout.racks[0]?.box.y ?? 0)
  const hasChosen = !isElecting && leaderEpoch > 0 && brokers.some((one) => one.status === 'down')
  const { x, y, width, height } = box
  const clock = { x: x + width / 2, y: y + height + 22, text: layout.isRoomy ? 'election' : undefined }
  const to = { x: x + width + 4, y: y + height / 2 - 10 }
  return (
    <>
      <Server id={id} label={describe(view, world, id)}>
        <Cabin {...{ width, height, isElecting }} rise={hangs ? y - 5 * layout.unit : 0} />
      </Server>
      <Timeout view={view} timer="unclean" of={id} {...clock} />
      {hasChosen && hangs && (
        <Bubble to={to} side="right" text={`${nameOf(leader ?? '')} leads now!`} size={17 * layout.unit} hue={7} />
      )}
    </>
  )
}

/** A basket with its name. It hangs on two rods if they `rise` above it. */
const Cabin = memoByValue(function Cabin(props: Size & { isElecting: boolean; rise: number }) {
  const { width, height, isElecting, rise } = props
  const x = -width / 2
  const front = Math.max(22, height * 0.36)
  const sill = height / 2 - front
  const size = Math.min(width * 0.66, 2 * front - 2, (height - front) * 1.3)
  const rods = [x + 7, -x - 11].map((at) => `M${at} ${sill}h4V${11 - height / 2 - rise}h5v-11h-14v11h5z`)
  return (
    <>
      {rise > 0 && <path className="kafka-steel-shade" d={rods.join('')} />}
      <Machine y={sill - size * 0.04} size={size} color="var(--violet)" face={isElecting ? 'calling' : 'calm'} />
      <rect className="kafka-steel" x={x - 2} y={sill} width={width + 4} height={front + 1} rx={8} />
      <Label text="Controller" y={sill + front / 2} size={Math.max(14, front * 0.55)} weight={700} />
    </>
  )
})
