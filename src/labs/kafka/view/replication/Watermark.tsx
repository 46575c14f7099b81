import { m } from 'framer-motion'
import { Move } from '../../../../ui/motion/Move.tsx'
import { type Box, clamp } from '../../../../ui/stage/geometry.ts'
import { Mark } from '../../../../ui/stage/Mark.tsx'
import { inset, middleOf } from '../../../../ui/stage/scene/plan.ts'
import type { KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { chosenPartition, replicaOn } from '../chosen.ts'
import { nameOf, partitionName } from '../names.ts'
import type { LogPlan } from '../parts/log-plan.ts'
import { memoByValue } from '../parts/memo-by-value.ts'
import { toggleSelection } from '../selection.ts'

interface Shown {
  view: KafkaView
  plan: LogPlan
}

/** The partition's name and the offset of each slot. */
export function Offsets({ view, plan: { rows, area, narrow } }: Shown) {
  const { id, first } = chosenPartition(view)
  const y = area.y - (area.y < 50 ? 15 : 24)
  return (
    <g aria-hidden="true">
      {!narrow && view.partitions.length === 1 && (
        <text className="title" x={area.x + 16} y={y}>
          {partitionName(id)}
        </text>
      )}
      {rows[0]?.slots.map((slot, i) => (
        <text
          key={slot.x + slot.y}
          className="note mid"
          {...(narrow ? { x: 10, y: middleOf(slot).y + 5 } : { x: middleOf(slot).x, y })}
        >
          {i === 0 && !narrow ? `offset ${first}` : first + i}
        </text>
      ))}
    </g>
  )
}

/** A band behind each run of in-sync brokers. The last one reaches down to its label. */
export function InSyncBand({ view, plan: { rows, area, foot, narrow } }: Shown) {
  const { isr } = chosenPartition(view)
  const isIn = view.controller.brokers.map(({ id }) => isr.includes(id))
  const pad = narrow ? 5 : clamp(((rows[1]?.box.y ?? Infinity) - area.y - (rows[0]?.box.height ?? 0)) / 2 - 2, 3, 15)
  const runs = rows.flatMap(({ box }, i) => {
    const end = [...isIn, false].indexOf(false, i) - 1
    const last = rows[end]?.box
    if (!isIn[i] || isIn[i - 1] || last === undefined) return []
    const bottom =
      narrow || end === rows.length - 1 ? foot + (narrow ? 8 : pad > 12 ? 16 : 10) - pad : last.y + last.height
    return [inset({ ...box, width: last.x + last.width - box.x, height: bottom - box.y }, -pad)]
  })
  const at = { x: narrow ? (runs.at(-1)?.x ?? area.x) + 8 : area.x + 16, y: foot }
  const hasLabel = narrow ? (runs.at(-1)?.width ?? 0) > 110 : isIn.at(-1)
  const text = hasLabel ? 'in-sync replicas' : `in sync: ${isr.length}`
  return <Band runs={runs} at={at} text={text} size={narrow || area.width < 660 ? 14 : 17} />
}

const Band = memoByValue(function Band(props: {
  runs: readonly Box[]
  at: { x: number; y: number }
  text: string
  size: number
}) {
  const { runs, at, text, size } = props
  return (
    <g className="kafka-band">
      {runs.map(({ x, y, width, height }, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- a band grows and shrinks in place
        <m.rect key={i} rx={22} initial={false} animate={{ x, y, width, height }} />
      ))}
      <text {...at} style={{ fontSize: size }}>
        {text}
      </text>
    </g>
  )
})

/** The leader's high watermark, across all brokers. It names a follower that it has to wait for. */
export function Watermark({ view, plan: { rows, area, foot, narrow } }: Shown) {
  const partition = chosenPartition(view)
  const leader = replicaOn(partition, partition.leader)
  const offset = watermarkOf(partition)
  const slots = rows[0]?.slots ?? []
  const [first, second] = slots
  if (first === undefined || second === undefined) return null
  const before = clamp(offset - partition.first, 0, slots.length)
  const pitch = second.x - first.x
  const place = first.x + before * pitch - (pitch - first.width) / 2
  const [slow, ...others] = leader?.followers.filter(({ holdsBack }) => holdsBack) ?? []
  const waits = slow !== undefined && others.length === 0 ? `waits for ${nameOf(slow.id)}` : 'not copied yet'
  const top = rows[view.controller.brokers.findIndex(({ id }) => partition.isr.includes(id))]?.box ?? area
  const note = (leader?.end ?? 0) > offset ? waits : null
  const last = slots[before - 1]
  const y = last === undefined ? first.y - 14 : last.y + last.height + 14
  if (narrow) return <Across y={y} from={top.x - 3} to={area.x + area.width + 3} offset={offset} />
  return <Down x={place} top={top.y - 8} area={area} foot={foot} offset={offset} note={note} />
}

interface LineProps {
  area: Box
  foot: number
  offset: number
}

const pressed = (offset: number) =>
  ({
    id: 'watermark',
    label: `High watermark: ${offset}`,
    className: 'kafka-watermark',
    data: { 'data-offset': offset },
    onPress: () => toggleSelection({ type: 'mark' }),
  }) as const

const Down = memoByValue(function Down(props: LineProps & { x: number; top: number; note: string | null }) {
  const { x, top, area, foot, offset, note } = props
  const size = area.width < 660 ? 14 : 17
  const isLeft = x - area.x > size * 17
  const room = area.x + area.width - x - (isLeft ? 0 : size * 8.4)
  return (
    <Move x={x} y={0}>
      <Mark {...pressed(offset)}>
        <rect x={-7} y={top} width={14} height={foot + 5 - top} />
        <path d={`M0 ${top}V${foot + 5}`} />
        <text className={isLeft ? 'end' : ''} x={isLeft ? -12 : 12} y={foot} style={{ fontSize: size }}>
          high watermark
          {x - area.x > size * 30 && <tspan fontWeight={450}>: consumers stop here</tspan>}
        </text>
      </Mark>
      {note !== null && room > note.length * size * 0.52 && (
        <text className="note" x={isLeft ? 12 : 16 + size * 8.4} y={foot} style={{ fontSize: size }}>
          {note}
        </text>
      )}
    </Move>
  )
})

const Across = memoByValue(function Across({
  y,
  from,
  to,
  offset,
}: {
  y: number
  from: number
  to: number
  offset: number
}) {
  const middle = Math.min((from + to) / 2, to - 58)
  return (
    <Move x={0} y={y}>
      <Mark {...pressed(offset)}>
        <path d={`M${from} 0H${to}`} />
        <rect className="kafka-tag" x={middle - 60} y={-10} width={120} height={20} rx={5} />
        <text className="mid" x={middle} y={5} style={{ fontSize: 14 }}>
          high watermark
        </text>
      </Mark>
    </Move>
  )
})

const TAG_ROOM = 20

/** A crashed leader has only an old checkpoint, so the line then stays where the other brokers know it to be. */
function watermarkOf(partition: PartitionView): number {
  const leader = replicaOn(partition, partition.leader)
  return leader === undefined || leader.status === 'down' ? partition.highWatermark : leader.highWatermark
}

/** In columns, the watermark's label lies between the records, so the slots make room for it. */
export function withRoomForWatermark(view: KafkaView, plan: LogPlan): LogPlan {
  if (!plan.narrow) return plan
  const partition = chosenPartition(view)
  const before = watermarkOf(partition) - partition.first
  const rows = plan.rows.map(({ box, slots }) => {
    const less = TAG_ROOM / slots.length
    const moved = (slot: Box, i: number) => ({
      ...slot,
      y: slot.y - i * less + (i < before ? 0 : TAG_ROOM),
      height: slot.height - less,
    })
    return { box, slots: slots.map(moved) }
  })
  return { ...plan, rows }
}
