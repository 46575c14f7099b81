import type { LabProps } from '../../../../ui/lab-view.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Mark } from '../../../../ui/stage/Mark.tsx'
import { middleOf } from '../../../../ui/stage/scene/plan.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import { transactionHue } from '../../view-model/hues.ts'
import type { CellView, KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { shownCopy } from '../chosen.ts'
import { nameOf, partitionName, wordOf } from '../names.ts'
import { cutOff } from '../parts/cut-sides.ts'
import { Fence } from '../parts/Cuts.tsx'
import type { LogPlan } from '../parts/log-plan.ts'
import { Log, recordLabel } from '../parts/Log.tsx'
import type { RecordLook } from '../parts/RecordShape.tsx'
import { RowCard, type RowCardProps, RowName } from '../parts/RowCard.tsx'
import { setStageMode } from '../selection.ts'
import { Slip } from './Slip.tsx'

interface RowProps extends LabProps<KafkaView> {
  partition: PartitionView
  plan: LogPlan
  index: number
}

/** A partition with its last stable offset. Its card opens its replicas. */
export function TransactionRow({ view, world, setWindow, partition, plan, index }: RowProps) {
  const { id, leader, first, highWatermark } = partition
  const row = plan.rows[index]
  if (row === undefined) return null
  const copy = shownCopy(partition)
  const status = leader === null ? 'down' : (copy?.status ?? 'up')
  const card: RowCardProps = {
    width: row.box.width,
    height: row.box.height,
    head: plan.head,
    status,
    hue: null,
    name: partitionName(id),
    short: id,
    role: leader === null ? 'offline' : `on ${row.box.width < 90 ? leader : nameOf(leader)}`,
    tone: status === 'down' ? 'bad' : 'plain',
  }
  const block = view.transactions?.blocked.find((one) => one.partition === id)
  const isStrict = (world.config as KafkaConfig).isolation === 'read_committed'
  const stable = block && slotAt(row.slots, Math.max(0, block.offset - first))
  const open = () => {
    setStageMode('copies')
    setWindow({ partition: view.partitions.indexOf(partition), first: -1 })
  }
  return (
    <g>
      <Mark id={id} label={`Show the replicas of ${id}`} at={middleOf(row.box)} onPress={open}>
        <RowCard {...card} />
        <RowName {...card} />
      </Mark>
      {leader !== null && cutOff(world).includes(leader) && <Fence {...row.box} />}
      <Presence>
        {stable && (
          <Stable
            key="stable"
            slot={stable}
            card={row.box}
            plan={plan}
            isStrict={isStrict}
            free={row.slots.length > (copy?.cells.length ?? 0) ? row.slots.at(-1) : undefined}
            isNamed={block === view.transactions?.blocked[0]}
          />
        )}
      </Presence>
      <Log
        label={`Log of ${id}`}
        partition={id}
        slots={row.slots}
        Shape={Slip}
        places={stable ? 0 : row.slots.length}
        records={(copy?.cells ?? []).map((cell) => ({
          offset: cell.offset,
          epoch: cell.epoch,
          label: labelOf(cell),
          ...lookOf(cell, cell.offset < highWatermark),
        }))}
      />
    </g>
  )
}

const labelOf = (cell: CellView): string =>
  recordLabel(cell, cell.marker !== null && 'marker', cell.transaction !== null && `transaction ${cell.transaction}`)

/** Green, as the coordinator's decision. */
const COMMITTED = 3

function lookOf(cell: CellView, isReplicated: boolean): RecordLook {
  const { value, marker, transaction, transactionName } = cell
  if (marker !== null) return { word: marker, hue: marker === 'commit' ? COMMITTED : null, state: 'marker' }
  const state = transaction === 'aborted' ? 'aborted' : transaction === 'open' || !isReplicated ? 'open' : 'solid'
  return { word: wordOf(value), hue: transactionName === null ? null : transactionHue(transactionName), state }
}

/** A slot, or the place after the last one. */
function slotAt(slots: readonly Box[], i: number): Box | undefined {
  const [before, last] = slots.slice(-2)
  return slots[i] ?? (before && last && { ...last, x: 2 * last.x - before.x, y: 2 * last.y - before.y })
}

interface StableProps {
  slot: Box
  card: Box
  plan: LogPlan
  /** Whether consumers stop there. */
  isStrict: boolean
  isNamed: boolean
  /** An empty slot, for the lock. */
  free: Box | undefined
}

/** The last stable offset: a line before the first record of an open transaction. The log is locked from there on. */
function Stable({ slot, card, plan: { narrow, rows, area }, isStrict, isNamed, free }: StableProps) {
  if (narrow)
    return (
      <Appear x={card.x} y={slot.y - 4} className="kafka-stable">
        {isStrict && (
          <rect
            className="kafka-cover"
            width={card.width}
            height={Math.max(0, card.y + card.height - slot.y + 4)}
            rx={4}
          />
        )}
        <path d={`M-3 0h${card.width + 6}`} />
        {isStrict && free && <Lock x={card.width / 2} y={free.y - slot.y - 14} size={0.7} />}
        {isNamed && free && card.width > 100 && (
          <text className="mid" x={card.width / 2} y={middleOf(free).y - slot.y + 9} style={{ fontSize: 13 }}>
            {isStrict ? 'hidden' : 'still open'}
          </text>
        )}
      </Appear>
    )
  const width = Math.max(0, card.x + card.width - slot.x + 11)
  const isLarge = card.height > 90
  const above = card.y === area.y ? Infinity : (rows[1]?.box.y ?? 0) - area.y - card.height
  return (
    <Appear x={slot.x - 11} y={card.y} className="kafka-stable">
      {isStrict && width > 16 && (
        <g>
          <path className="kafka-cover" d={`M0 0H${width - 16}q16 0 16 16V${card.height - 16}q0 16 -16 16H0z`} />
        </g>
      )}
      <path d={`M0 0V${card.height}`} />
      {isStrict && free && (
        <Lock x={middleOf(free).x - slot.x + 11} y={card.height / 2} size={Math.min(1.4, card.height / 90)} />
      )}
      {isNamed && above >= 22 && (
        <text className={width < 300 ? 'mid' : ''} y={-12} style={{ fontSize: isLarge ? 18 : 14 }}>
          {isStrict && slot.width > 136 ? 'hidden from the consumer' : 'last stable offset'}
        </text>
      )}
    </Appear>
  )
}

const Lock = ({ x, y, size }: { x: number; y: number; size: number }) => (
  <g className="kafka-lock" transform={`translate(${x} ${y}) scale(${size})`}>
    <path d="M-10 -5v-7a10 10 0 0 1 20 0v7" />
    <path d="M-12 -6h24q5 0 5 5v18q0 5 -5 5h-24q-5 0 -5 -5v-18q0 -5 5 -5zm10 15v6h4v-6a4 4 0 1 0 -4 0z" />
  </g>
)
