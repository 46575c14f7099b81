import { Appear, type Box, inset, Mark, Marks, memoByValue, middleOf, Presence } from '../../../../ui/index.ts'
import type { Offset, PartitionId } from '../../protocol/record.ts'
import type { CellView } from '../../view-model/view-types.ts'
import { toggleSelection, useLogSelection } from '../selection.ts'
import { Parcel, type ParcelLook } from './Parcel.tsx'

interface LogProps {
  label: string
  partition: PartitionId
  slots: readonly Box[]
  /** The records in the first slots. */
  records: readonly (ParcelLook & Pick<CellView, 'offset' | 'epoch'> & { label: string })[]
  /** Up to this slot, empty places are outlined as missing. */
  places?: number
  /** Draws a record. */
  Shape?: typeof Parcel
}

/** The newest records of a log. A record that is truncated falls out, and a press selects one with all its copies. */
export const Log = memoByValue(function Log(props: LogProps) {
  const { label, partition, slots, records, places = 0, Shape = Parcel } = props
  const selection = useLogSelection()
  const outlineOf = (slot: Box) => inset(slot, Math.max(0, slot.width / 2 - slot.height * 0.95), 3)
  const isPicked = (offset: Offset) =>
    selection?.type === 'record' && selection.partition === partition && selection.offset === offset
  return (
    <Marks label={label} ids={records.map(({ offset }) => String(offset))}>
      {slots.slice(records.length, places).map((slot) => (
        <rect key={slot.y} className="kafka-missing" {...outlineOf(slot)} rx={6} />
      ))}
      <Presence>
        {records.slice(0, slots.length).map(({ offset, epoch, label: name, ...look }, i) => {
          const { width, height } = slots[i] as Box
          return (
            <Appear key={`${offset} ${epoch}`} {...middleOf(slots[i] as Box)} falls={look.state === 'lost'}>
              <Mark
                id={String(offset)}
                label={name}
                selected={isPicked(offset)}
                className="kafka-cell"
                onPress={() => toggleSelection({ type: 'record', partition, offset })}
              >
                <title>{name}</title>
                <Shape {...look} width={width} height={height} />
              </Mark>
            </Appear>
          )
        })}
      </Presence>
    </Marks>
  )
})

/** A record's accessible name. `states` that are false are left out. */
export const recordLabel = ({ offset, value, key, epoch }: CellView, ...states: (string | false)[]): string =>
  [`${offset}: ${value}`, key !== null && `key ${key}`, `epoch ${epoch}`, ...states].filter(Boolean).join(', ')
