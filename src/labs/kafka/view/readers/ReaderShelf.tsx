import { plural } from '../../../../kit/index.ts'
import { clamp, hueColor, hueInk, Label, type LabProps, middleOf, Move, Tag, tagWidth } from '../../../../ui/index.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { consumerHue } from '../../view-model/hues.ts'
import { firstNameOf, nameOf, partitionName, wordOf } from '../../view-model/names.ts'
import type { Share } from '../../view-model/shares.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import type { Shelf } from '../offsets/offset-layout.ts'
import { Plank, plankLook, Records, ShelfName } from '../offsets/PartitionShelf.tsx'
import { Side } from '../parts/Side.tsx'
import type { Shown } from './Cast.tsx'
import { PartitionMark } from '../parts/PartitionMark.tsx'

type Props = Shown & Pick<LabProps<KafkaView>, 'setWindow'> & { share: Share; index: number }

const OFFLINE = { note: ['offline', 'off'], color: 'var(--fault)' }

/** A partition on a plank that reaches to its reader, and has that reader's colour. A press shows its replicas. */
export function ReaderShelf({ view, world, setWindow, group, share, index, layout }: Props) {
  const { partition, owner, reached, saved } = share
  const { id, leader } = partition
  const shelf = layout.shelves[index]
  const seat = layout.seats[index]
  if (shelf === undefined || seat === undefined) return null
  const { box, x, y, places, plank } = shelf
  const { end = 0, status } = shownCopy(partition) ?? {}
  const first = Math.max(0, Math.min(end - places, Math.max(Math.min(reached, saved) - 1, reached + 1 - places)))
  const { color, ink } = plankLook(owner)
  const host = status === 'up' && leader !== null ? { note: [`on ${nameOf(leader)}`, leader] } : OFFLINE
  const { hall, narrow } = layout
  const more = end - first - places
  const length = hall.x + hall.width - box.x - (narrow ? 0 : 8)
  const isTaken = owner !== null && layout.stands.get(owner) === seat
  const reader = owner ? firstNameOf(owner) : 'nobody'
  const onPlank = narrow ? reader : more > 0 ? plural(more, 'more record') : ''
  const onSeat = owner ? `${reader} has this one too` : 'no reader'
  return (
    <PartitionMark {...{ view, setWindow, share }}>
      <Positions {...{ share, shelf, first }} isExact={group.saves === 'transaction'} />
      <Plank {...{ first, color, ink }} shelf={{ ...shelf, box: { ...box, width: length } }} />
      <ShelfName shelf={shelf} name={[partitionName(id), id]} size={narrow ? 15 : 20} {...host} />
      {!narrow && <Side world={world} of={leader} x={x - 16} y={y + plank + 14} />}
      <Records {...{ view, group, share, shelf, first, end }} />
      <Label text={onPlank} x={middleOf(hall).x - 4} y={y + plank / 2} size={14} weight={680} color={ink} />
      {!isTaken && !narrow && <Label text={onSeat} x={hall.x + 24} y={y - 18} anchor="start" size={17} weight={620} />}
    </PartitionMark>
  )
}

/** What becomes of the records between the bookmark and the read position, from the longest wording to none. */
function riskOf({ partition, readers, reached, saved }: Share, isExact: boolean): string[] {
  const from = Math.min(reached, saved)
  const to = Math.max(reached, saved)
  if (from === to) return ['']
  if (isExact) return ['not committed yet', '']
  const cells = shownCopy(partition)?.cells.filter(({ offset }) => offset >= from && offset < to) ?? []
  const names = [
    ...(cells.length === to - from ? [cells.map(({ value }) => wordOf(value)).join(', ')] : []),
    plural(to - from, 'record'),
  ]
  const verb = reached > saved ? 'repeats' : 'skips'
  const subject = readers.length === 0 ? 'the next reader' : 'a crash now'
  return [...names.map((name) => `${subject} ${verb} ${name}`), readers.length === 0 ? 'done again' : 'at risk', '']
}

/** The bookmark and the read position, as two flags that point away from the records between them. */
function Positions({ share, shelf, first, isExact }: { share: Share; shelf: Shelf; first: number; isExact: boolean }) {
  const { readers, reached, reachedBy, saved } = share
  const { box, x, y, places, pitch, size } = shelf
  const flagAt = (offset: number, text: string, color: string, ink: string) => ({
    pole: x + clamp(offset - first, 0, places) * pitch,
    width: text === '' ? 0 : tagWidth(text),
    look: { text, color, ink },
  })
  const hue = consumerHue(reachedBy ?? '')
  const words = reachedBy ? `${firstNameOf(reachedBy)} ${readers.length > 0 ? 'is at' : 'got to'} ${reached}` : ''
  const bookmark = flagAt(saved, `committed: ${saved}`, 'var(--ink)', 'var(--panel)')
  const position = flagAt(reached, words, hueColor(hue), hueInk(hue))
  const [left, right] = reached < saved ? [position, bookmark] : [bookmark, position]
  const top = y - size - 17
  const edge = box.x + box.width
  const start = clamp(right.pole, box.x + left.width, edge - right.width)
  const end = clamp(left.pole, box.x + left.width, start)
  const before = end - left.width - box.x
  const after = edge - start - right.width
  const gap = { x: left.pole, y: top, width: right.pole - left.pole, height: y - top }
  const note =
    after >= Math.min(before, 250)
      ? ({ x: edge - after + 10, anchor: 'start', width: after - 14 } as const)
      : ({ x: box.x + before - 10, anchor: 'end', width: before - 14 } as const)
  return (
    <>
      {gap.width > 0 && (
        <rect className="kafka-uncommitted" data-certain={readers.length === 0 || undefined} {...gap} />
      )}
      {(reachedBy ? [bookmark, position] : [bookmark]).map((flag) => {
        const [way, at] = flag === left ? [-1, end - flag.pole] : [1, start - flag.pole]
        return (
          <Move key={String(flag === bookmark)} x={flag.pole} y={top}>
            <path d={`M${way * 2} 11V${y - top}`} stroke={flag.look.color} strokeWidth={4} />
            <Tag {...flag.look} x={at} anchor={way < 0 ? 'end' : 'start'} className="kafka-position" />
          </Move>
        )
      })}
      <Label {...note} text={riskOf(share, isExact)} y={top} size={16} weight={680} color="var(--notice)" />
    </>
  )
}
