import { range } from 'd3'
import type { ProcessId } from '../../../../kit/index.ts'
import {
  clamp,
  hueColor,
  hueInk,
  Label,
  type LabProps,
  memoByValue,
  Move,
  Plate,
  type Point,
  StagePart,
  textWidth,
  useShows,
  type Wordings,
} from '../../../../ui/index.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { consumerHue } from '../../view-model/hues.ts'
import { firstNameOf, partitionName, wordOf } from '../../view-model/names.ts'
import type { GroupView, KafkaView } from '../../view-model/view-types.ts'
import { earlyUndoOf } from '../groups/shares.ts'
import type { Share } from '../../view-model/shares.ts'
import { Parcel } from '../parts/Parcel.tsx'
import type { Shelf } from './offset-layout.ts'
import { PartitionMark } from '../parts/PartitionMark.tsx'

interface ShelfProps extends Pick<LabProps<KafkaView>, 'view' | 'setWindow'> {
  group: GroupView
  share: Share
  shelf: Shelf
}

/** The records of one partition, which stay when they are read. A press shows its replicas. */
export function PartitionShelf({ view, setWindow, group, share, shelf }: ShelfProps) {
  const { partition, readers, read, saved } = share
  const { id, highWatermark: end } = partition
  const { places, size } = shelf
  const first = Math.max(0, Math.min(end - places, Math.min(read, saved) - 1))
  const reader = view.consumers.find((one) => one.id === readers[0])
  const polled = reader?.readings.find((one) => one.partition === id)?.position ?? read
  const look = plankLook(reader?.id)
  const more = end - first - places
  const note = reader ? (more > 0 ? `${more} more` : `${firstNameOf(reader.id)} reads`) : 'no reader'
  return (
    <PartitionMark {...{ view, setWindow, share }}>
      <Batch shelf={shelf} from={Math.max(0, read - first)} to={Math.min(places, polled - first)} color={look.color} />
      <Plank {...{ shelf, first }} {...look} />
      <ShelfName shelf={shelf} name={[partitionName(id), id]} note={[note, '']} />
      <Records {...{ view, group, share, shelf, first, end }} />
      <StagePart name="bookmark">
        <Flag shelf={shelf} place={saved - first} text={`committed: ${saved}`} above={size} />
      </StagePart>
    </PartitionMark>
  )
}

/** The records from the offset `first` on, each with a stamp for every time it was processed. */
export function Records(props: Omit<ShelfProps, 'setWindow'> & { first: number; end: number }) {
  const { view, group, share, shelf, first, end } = props
  const { partition, readers, read } = share
  const { id, highWatermark } = partition
  const reader = view.consumers.find((one) => one.id === readers[0])
  const polled = reader?.readings.find((one) => one.partition === id)?.position ?? read
  const early = reader && earlyUndoOf(reader)
  return range(first, Math.min(end, first + shelf.places)).map((offset) => {
    const cell = shownCopy(partition)?.cells.find((one) => one.offset === offset)
    return (
      <Record
        key={offset}
        word={wordOf(cell?.value ?? String(offset))}
        by={group.processed.records[id]?.find((one) => one.offset === offset)?.by ?? null}
        holder={reader !== undefined && offset >= read && offset < polled ? reader.id : null}
        recordKey={cell?.key ?? null}
        isCommitted={offset < highWatermark}
        isEarly={early?.partition === id && early.offset === offset}
        isNext={offset === read}
        isExact={group.saves === 'transaction'}
        shelf={{ ...shelf, x: shelf.x + (offset - first + 0.5) * shelf.pitch }}
      />
    )
  })
}

/** A plank has the colour of its reader. */
export const plankLook = (reader: ProcessId | null | undefined) =>
  reader
    ? { color: hueColor(consumerHue(reader)), ink: hueInk(consumerHue(reader)) }
    : { color: 'var(--scene-wood)', ink: 'var(--ink)' }

type NameProps = { shelf: Shelf; name: Wordings; size?: number; note?: Wordings; color?: string | undefined }

/** The words left of the first place: a name above the plank, and a note in its own `color` below it. */
export function ShelfName({ shelf: { box, x, y, plank }, name, size = 17, note = '', color }: NameProps) {
  const place = { x: box.x, anchor: 'start', width: x - box.x - 4 } as const
  return (
    <>
      <Label {...place} text={name} y={y - 14} size={size} weight={680} />
      <Label {...place} text={note} y={y + plank + 14} size={14} color={color} />
    </>
  )
}

/** A thick plank carries the offset of each place. */
export function Plank({ shelf, first, color, ink }: { shelf: Shelf; first: number; color: string; ink: string }) {
  const { box, x, y, places, pitch, plank } = shelf
  const isThick = plank > 16
  const look = { y: y + plank / 2, size: 16, weight: 640, color: ink }
  return (
    <>
      <rect x={box.x - 4} y={y} width={box.width} height={plank} rx={4} fill={color} />
      {isThick && <Label {...look} text={['offset', '']} x={box.x + 4} anchor="start" width={x - box.x} />}
      {range(isThick ? places : 0).map((i) => (
        <Label key={i} {...look} text={`${first + i}`} x={x + (i + 0.5) * pitch} />
      ))}
    </>
  )
}

/** A frame around the places that the reader has polled and not finished. */
function Batch({ shelf, from, to, color }: { shelf: Shelf; from: number; to: number; color: string }) {
  const { x, y, pitch, size } = shelf
  const height = size * 1.06 + 8
  const box = { x: x + from * pitch + 2, y: y + 5 - height, width: (to - from) * pitch - 4, height }
  return to > from && <rect {...box} rx={6} fill="none" stroke={color} strokeWidth={2.5} strokeDasharray="7 5" />
}

/** Marks the beginning of a place. It clears records of the height `above`, and turns left if it lacks room on the right. */
export function Flag({ shelf, place, text, above }: { shelf: Shelf; place: number; text: string; above: number }) {
  const { x, y, places, pitch } = shelf
  const [size, height] = above > 80 ? [19, above + 42] : [14, above + 28]
  const length = textWidth(text, size, 640) + 12
  const half = size * 0.65
  const way = (places - place) * pitch + (above > 80 ? 20 : -16) < length ? -1 : 1
  return (
    <Move x={x + clamp(place, 0, places) * pitch} y={y}>
      <g className="kafka-flag">
        <path d={`M0 0V${-height}h${length * way}l${7 * way} ${half}l${-7 * way} ${half}H0`} />
        <Label text={text} x={(length * way) / 2} y={half - height} size={size} weight={640} />
      </g>
    </Move>
  )
}

interface RecordProps {
  word: string
  /** The consumers that have processed it. Empty if it was skipped, and null if it still waits. */
  by: readonly ProcessId[] | null
  /** The consumer that has polled it and not finished it. */
  holder: ProcessId | null
  recordKey: string | null
  /** It is an undo that has overtaken its record. */
  isEarly: boolean
  isCommitted: boolean
  isNext: boolean
  /** Repeated work is no fault, because only one result is committed. */
  isExact: boolean
  shelf: Shelf
}

const Record = memoByValue(function Record(props: RecordProps) {
  const { word, recordKey, by, holder, isCommitted, isEarly, isNext, isExact, shelf } = props
  const hasKey = useShows('keys', false) && recordKey !== null
  const { x, y, pitch, size, plank, isTall } = shelf
  const verdict =
    by?.length === 0 ? 'never' : (by?.length ?? 0) > 1 && !isExact ? 'twice' : isEarly ? 'too early' : null
  const stamps = by?.slice(-2) ?? []
  const stamp = Math.min(64, (pitch - 2) / (isTall ? 1 : stamps.length))
  const work = holder !== null && isNext ? 'now →' : null
  const note = isTall || stamps.length === 0 ? (verdict ?? work ?? '') : ''
  const state = verdict ? 'lost' : isCommitted ? 'solid' : 'open'
  const color = verdict ? 'var(--warn)' : hueColor(consumerHue(holder ?? ''))
  /** Stamps and the note stand one below the other, or else side by side. */
  const placeOf = (i: number) =>
    isTall ? { x: 0, y: 38 + i * 24 } : { x: (i - (stamps.length - 1) / 2) * stamp, y: plank + 15 }
  return (
    <g transform={`translate(${x} ${y})`} className="kafka-handled" data-verdict={verdict ?? undefined}>
      <Parcel {...{ word, state }} isUnsealed={stamps.length === 0} y={-size / 2} width={pitch * 0.82} height={size} />
      {hasKey && <Label text={[`key: ${recordKey}`, recordKey]} y={-size - 20} width={pitch - 4} size={16} />}
      {[...stamps.entries()].map(([i, id]) => (
        <Stamp key={i} id={id} {...placeOf(i)} width={stamp} />
      ))}
      <Label text={note} y={placeOf(stamps.length).y} size={pitch > 60 ? 17 : 14} weight={700} color={color} />
    </g>
  )
})

export function Stamp({ id, ...place }: Point & { id: ProcessId; width: number }) {
  const { color, ink } = plankLook(id)
  const name = firstNameOf(id)
  return <Plate {...place} height={22} rx={11} fill={color} text={[name, name.charAt(0)]} weight={680} color={ink} />
}
