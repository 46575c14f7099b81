import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import { middleOf } from '../../../../ui/stage/scene/plan.ts'
import type { Offset, PartitionId } from '../../protocol/record.ts'
import type { CellView } from '../../view-model/view-types.ts'
import { toggleSelection, useLogSelection } from '../selection.ts'
import { memoByValue } from './memo-by-value.ts'
import { type RecordLook, RecordShape } from './RecordShape.tsx'

interface LogProps {
  label: string
  partition: PartitionId
  slots: readonly Box[]
  /** The records in the first slots. */
  records: readonly (RecordLook & Pick<CellView, 'offset' | 'epoch'> & { label: string })[]
  /** How many slots are drawn as empty places. */
  places: number
  /** Draws a record. */
  Shape?: typeof RecordShape
}

/** The newest records of a log. A record that is truncated falls out, and a press selects one with all its copies. */
export const Log = memoByValue(function Log(props: LogProps) {
  const { label, partition, slots, records, places, Shape = RecordShape } = props
  const selection = useLogSelection()
  const isPicked = (offset: Offset) =>
    selection?.type === 'record' && selection.partition === partition && selection.offset === offset
  return (
    <Marks label={label} ids={records.map(({ offset }) => String(offset))}>
      {slots.slice(records.length, places).map((slot) => (
        <rect key={`${slot.x} ${slot.y}`} className="kafka-slot" {...slot} rx={Math.min(12, slot.height / 4)} />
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
                data={{ 'data-offset': offset }}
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
