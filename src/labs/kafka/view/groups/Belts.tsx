import { range } from 'd3'
import { Label, type LabProps, Marks, memoByValue, Move, textWidth } from '../../../../ui/index.ts'
import { consumerHue } from '../../view-model/hues.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { Parcel, type ParcelProps } from '../parts/Parcel.tsx'
import { Conveyor, Front, Hatch } from './Conveyor.tsx'
import type { Belt } from './group-layout.ts'
import type { Shown } from './seats.ts'
import { wordOn } from './shares.ts'
import type { Share } from '../../view-model/shares.ts'
import { PartitionMark } from '../parts/PartitionMark.tsx'

/** The records that wait in each partition. A press shows its replicas. */
export function Belts({ view, world, setWindow, shares, layout }: Shown & Pick<LabProps<KafkaView>, 'setWindow'>) {
  // Under a steady load, the committed offset matters only once a reader stops or falls out of step with it.
  const flagged = shares.filter(
    ({ partition, readers, read, saved }, i) =>
      (world.workload === null && (partition.end > 0 || i === 0)) ||
      (readers.length === 0 && read > 0) ||
      Math.abs(read - saved) > 4,
  )
  return (
    <Marks label="Partitions" ids={shares.map(({ partition }) => partition.id)}>
      {shares.map((share, i) => {
        const { partition, readers, read, saved } = share
        const { id, highWatermark: end } = partition
        const belt = layout.belts[i]
        if (belt === undefined) return null
        // Processed records stay on the belt until the flag has passed them.
        const head = flagged.includes(share) ? Math.max(read - placesOn(belt) + 1, Math.min(read, saved)) : read
        const flag = Math.min(Math.max(0, saved - head), placesOn(belt) - 1)
        const isNamed = share === flagged[0] && !layout.narrow && (end === head || belt.size > 44)
        return (
          <PartitionMark key={id} {...{ view, setWindow, share }}>
            <g className="kafka-queue" style={{ transform: `translateX(${belt.to - 4 + head * belt.pitch}px)` }}>
              {loadOf(view, share, belt, head).map((load) => (
                <Load key={load.offset} {...load} />
              ))}
            </g>
            <Conveyor belt={belt} hue={readers[0] === undefined ? null : consumerHue(readers[0])} />
            <Hatch id={id} belt={belt} width={layout.tower.width} inside={Math.max(0, end - head - placesOn(belt))} />
            <Front belt={belt} waiting={Math.max(0, end - read)} isPaused={readers.length === 0} />
            {flagged.includes(share) && (
              <Move x={belt.to - 4 - flag * belt.pitch} y={belt.y}>
                <Flag size={belt.size} name={!isNamed ? '' : world.workload ? 'packed so far' : 'committed offset'} />
              </Move>
            )}
          </PartitionMark>
        )
      })}
    </Marks>
  )
}

const placesOn = ({ from, to, pitch }: Belt): number => Math.floor((to - from - 4) / pitch)

type LoadProps = ParcelProps & { offset: number }

/** The records from the offset `head` on, as far as the hatch. Each has a fixed place on the moving belt. */
function loadOf(view: KafkaView, { partition, readers: [reader], read }: Share, belt: Belt, head: number): LoadProps[] {
  const { pitch, size, y } = belt
  const cells = shownCopy(partition)?.cells ?? []
  return range(head, Math.min(partition.highWatermark, head + placesOn(belt))).map((offset) => {
    const word = wordOn(view, offset, cells.find((cell) => cell.offset === offset)?.value ?? '', pitch)
    const parcel = { offset, word, x: -(offset + 0.5) * pitch, y: y - size / 2, width: pitch * 0.86, height: size }
    return offset < read && reader !== undefined
      ? { ...parcel, state: 'done', hue: consumerHue(reader) }
      : { ...parcel, isUnsealed: true }
  })
}

const Load = memoByValue(function Load(look: LoadProps) {
  return (
    <g className="kafka-load">
      <Parcel {...look} />
    </g>
  )
})

/** A committed offset. Its pole stands on the origin. A flag without a name keeps clear of the records. */
export function Flag({ size, name = '' }: { size: number; name?: string }) {
  const top = -size * (size > 44 ? 1.6 : name === '' ? 1.24 : 1)
  const [width, height] =
    name === '' ? [size * 0.24, size * 0.26] : [-textWidth(name, 14) - 8, Math.min(22, size * 0.8)]
  const tip = Math.sign(width) * height * 0.4
  return (
    <g className="kafka-flag">
      <path d={`M0 0V${top}h${width}l${tip} ${height / 2}l${-tip} ${height / 2}H0`} />
      <Label text={name} x={-8} y={top + height / 2} anchor="end" size={14} weight={640} />
    </g>
  )
}
