import { range } from 'd3'
import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import { textWidth } from '../../../../ui/stage/scene/plan.ts'
import { consumerHue } from '../../view-model/hues.ts'
import type { GroupView, KafkaView } from '../../view-model/view-types.ts'
import { shownCopy } from '../chosen.ts'
import { partitionName } from '../names.ts'
import { Flag } from '../parts/icons.tsx'
import { memoByValue } from '../parts/memo-by-value.ts'
import { setStageMode } from '../selection.ts'
import type { Belt, GroupPlan } from './group-plan.ts'
import { type Share, showsValues } from './shares.ts'

interface LanesProps extends Pick<LabProps<KafkaView>, 'view' | 'world' | 'setWindow'> {
  group: GroupView
  shares: readonly Share[]
  plan: GroupPlan
}

/** Each partition's records around the place where it is read. A press shows its replicas. */
export function Lanes({ view, world, setWindow, group, shares, plan }: LanesProps) {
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
        const { partition, readers, next, read, saved } = share
        const { id, highWatermark: end } = partition
        const belt = plan.belts[i]
        if (belt === undefined) return null
        const open = () => {
          setStageMode('copies')
          setWindow({ partition: view.partitions.indexOf(partition), first: -1 })
        }
        const label = `${id}, read by ${readers.join(' and ') || 'nobody'}, committed offset ${saved}, lag ${Math.max(0, end - saved)}`
        const [ahead, behind] = placesOn(belt)
        const cells = showsValues(view) ? (shownCopy(partition)?.cells ?? []) : []
        const parcels = range(Math.max(0, read - behind), end > read + ahead ? read + ahead - 1 : end).map((offset) => {
          const earlier = group.readBy.find((one) => one.partition === id && offset < one.until)
          const reader = earlier?.reader ?? readers[0]
          const value = cells.find((cell) => cell.offset === offset)?.value ?? null
          return { offset, value, isDone: offset < read, hue: reader === undefined ? null : consumerHue(reader) }
        })
        const holder = readers[0] ?? next
        return (
          <Mark key={id} id={id} label={label} onPress={open}>
            <title>{`${label}. Show its replicas.`}</title>
            <Lane
              {...{ id, belt, parcels, read }}
              waiting={Math.max(0, end - read)}
              hue={holder ? consumerHue(holder) : null}
              isPaused={readers.length === 0}
              flag={flagged.includes(share) ? clamp(saved - read, -behind, ahead) : null}
              namesFlag={share === flagged[0] && belt.box.height >= 60}
            />
          </Mark>
        )
      })}
    </Marks>
  )
}

/** How many records fit before the gate, and after it. */
const placesOn = ({ box, left, gate, pitch }: Belt) =>
  [Math.floor((gate.x - left - 6) / pitch), Math.floor((box.x + box.width - gate.x) / pitch)] as const

interface LaneProps {
  id: string
  belt: Belt
  parcels: readonly Omit<ParcelProps, 'belt'>[]
  /** The first offset that is not processed, and how many records wait from there on. */
  read: number
  waiting: number
  /** The colour of the consumer that reads it or is to get it. */
  hue: number | null
  isPaused: boolean
  /** The committed offset, counted from the gate. */
  flag: number | null
  namesFlag: boolean
}

const Lane = memoByValue(function Lane(props: LaneProps) {
  const { id, belt, parcels, read, waiting, hue, isPaused, flag, namesFlag } = props
  const { box, y, gate, size, pitch, thick, isTitled } = belt
  const font = size > 50 ? 22 : size > 30 ? 17 : 14
  const line = isTitled ? gate.y + font * 0.3 : y
  const ahead = parcels.filter(({ isDone }) => !isDone).length
  const knob = Math.max(7, size * (isPaused ? 0.34 : 0.2))
  const drop = Math.min(30, size * 0.5)
  return (
    <g
      className="kafka-lane"
      data-paused={isPaused || undefined}
      data-long={waiting > 3 || undefined}
      style={{ color: hueColor(hue) }}
    >
      <rect {...box} fill="transparent" />
      <text className="name" x={box.x + 2} y={line} style={{ fontSize: font }}>
        {isTitled ? partitionName(id) : id}
      </text>
      {isTitled && (
        <text className="kafka-lag end" x={gate.x - size * 0.34 - 10} y={line} style={{ fontSize: Math.min(20, font) }}>
          {isPaused && read > 0 && size > 30 && 'paused, '}
          {waiting} waiting
        </text>
      )}
      {waiting > ahead && (
        <text className="title mid" x={gate.x - (ahead + 0.5) * pitch} y={y - size * 0.3} style={{ fontSize: font }}>
          +{waiting - ahead}
        </text>
      )}
      <Conveyor belt={belt} />
      <Move x={gate.x + read * pitch} y={y - 1}>
        {parcels.map((parcel) => (
          <Parcel key={parcel.offset} {...parcel} belt={belt} />
        ))}
      </Move>
      <g className="kafka-gate" transform={`translate(${gate.x} ${gate.y})`}>
        <path d={`M0 0V${y - gate.y}`} strokeWidth={Math.max(3, size / 11)} />
        <circle r={knob} />
        {isPaused && (
          <path d={`M${-knob / 4} ${-knob / 3}v${knob / 1.5}m${knob / 2} 0v${-knob / 1.5}`} strokeWidth={knob / 5} />
        )}
      </g>
      {flag !== null && (
        <Move x={gate.x - flag * pitch} y={y + thick + 3}>
          <Flag height={drop / Math.min(1.2, drop / 16)} size={Math.min(1.2, drop / 16)} />
          {namesFlag && (
            <text className="note end" x={-9} y={Math.max(13, drop - 6)} style={{ fontSize: size > 50 ? 18 : 14 }}>
              {size > 50 && isPaused ? 'the next reader starts here' : 'committed offset'}
            </text>
          )}
        </Move>
      )}
    </g>
  )
})

const Conveyor = memoByValue(function Conveyor({ belt: { box, left, y, thick, pitch } }: { belt: Belt }) {
  const width = box.x + box.width - left
  const count = Math.round(width / pitch)
  const rollers = range(count + 1).map((i) => left + thick / 2 + ((width - thick) * i) / count)
  const arrow = (x: number) =>
    `M${x + width / count / 2 - thick / 10} ${y + thick * 0.3}l${thick / 5} ${thick / 5}l${-thick / 5} ${thick / 5}`
  return (
    <g className="kafka-belt">
      <rect x={left} y={y} width={width} height={thick} rx={thick / 2} />
      <path d={rollers.map((x) => `M${x} ${y + thick / 2}h0`).join('')} strokeWidth={thick * 0.42} />
      {thick > 14 && <path d={rollers.slice(0, -1).map(arrow).join('')} strokeWidth={2} />}
    </g>
  )
})

interface ParcelProps {
  offset: number
  value: string | null
  isDone: boolean
  /** The colour of the consumer that processed it. */
  hue: number | null
  belt: Pick<Belt, 'size' | 'pitch'>
}

/** A record, with its value if that is short, or else its offset. Its box is open until it is processed. */
export function Parcel({ offset, value, isDone, hue, belt: { size, pitch } }: ParcelProps) {
  const width = pitch - Math.max(7, pitch * 0.2)
  const text = value !== null && textWidth(value, 14) < width + 2 ? value : String(offset)
  const [height, flap] = [Math.max(17, size * 0.84), size * 0.2]
  const font = size > 50 && text.length < 3 ? 20 : 14
  const wing = (side: number) =>
    `M${(side * width) / 2} ${-height}l${side * flap * 0.3} ${-flap}h${-side * width * 0.38}l${-side * flap * 0.5} ${flap}z`
  return (
    <g
      className="kafka-parcel"
      transform={`translate(${-(offset + 0.5) * pitch} 0)`}
      style={isDone ? ({ color: hueColor(hue), '--soft': hueSoft(hue) } as object) : undefined}
    >
      <rect x={-width / 2} y={-height} width={width} height={height} rx={isDone ? size / 10 : 2} />
      {size > 26 && <path d={isDone ? `M${-flap / 2} ${-height}v${flap}h${flap}v${-flap}z` : wing(1) + wing(-1)} />}
      <text y={font * 0.36 - height * (size > 26 ? 0.42 : 0.5)} style={{ fontSize: font }}>
        {textWidth(text, font) < width + 2 && text}
      </text>
    </g>
  )
}
