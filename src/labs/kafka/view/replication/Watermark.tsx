import {
  boxAround,
  clamp,
  Label,
  Mark,
  memoByValue,
  middleOf,
  Move,
  useIsFreePlay,
  useShows,
} from '../../../../ui/index.ts'
import type { KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { chosenPartition, replicaOn } from '../../view-model/chosen.ts'
import type { RackLayout } from '../parts/rack-layout.ts'
import { toggleSelection } from '../selection.ts'

/** The leader's high watermark, as a line across the racks that are in sync. */
export function Watermark({ view, layout: { racks, isRoomy, unit } }: { view: KafkaView; layout: RackLayout }) {
  const partition = chosenPartition(view)
  const isNamed = useShows('watermark', false) || view.partitions.length > 1
  const isAlone = useIsFreePlay() && partition.isr.length < 2
  const offset = watermarkOf(partition)
  const inSync = racks.filter((_, i) => partition.isr.includes(view.controller.brokers[i]?.id ?? ''))
  const first = inSync[0] ?? racks[0]
  const last = inSync.at(-1) ?? racks.at(-1)
  const [lowest, next] = first?.slots ?? []
  if (!first || !last || !lowest || !next) return null
  const leads = view.controller.brokers.findIndex(({ id }) => id === partition.leader)
  const pitch = lowest.y - next.y
  const level = clamp(offset - partition.first, 0, first.slots.length)
  const y = lowest.y + lowest.height + (pitch - lowest.height) * 0.28 - level * pitch
  // The tag hangs between two racks, above a follower.
  const right = inSync.findLast((rack) => rack !== first && rack !== racks[leads]) ?? last
  const gap = racks[racks.indexOf(right) - 1]?.box
  const isBetween = isRoomy && gap !== undefined
  const size = Math.max(14, 16 * unit)
  // Where the follower is in its way, it rises wholly above the line.
  const spare = right.keeper.y - right.keeper.size * 0.8 - 26 - y
  const tag = isBetween
    ? { x: (gap.x + gap.width + right.box.x) / 2, y: spare < 0 ? Math.min(spare, -1.4 * size) : 0 }
    : { x: middleOf(last.box).x, y: 0 }
  const text = isNamed ? ['high', 'watermark'] : [isAlone ? 'committed' : 'copied', 'up to here']
  const spans = inSync.map(({ box }) => `M${box.x} 0h${box.width}`).join('')
  // The line passes behind a rack that is not in sync.
  const gaps = racks
    .map(({ box }, i) => {
      const before = racks[i - 1]?.box
      const isCrossed = (i > racks.indexOf(first) && i <= racks.indexOf(last)) || racks[i] === right
      return before && isCrossed ? `M${box.x} 0H${before.x + before.width}` : ''
    })
    .join('')
  // A raised tag is level with another shelf, so a pointer joins it to the line.
  const pointer =
    isBetween && tag.y < 0 ? `M${tag.x - 1.5 * size} ${tag.y + 1.4 * size}L${gap.x + gap.width + 4} -3` : ''
  return <Line {...{ y, offset, gaps, spans, pointer, size }} tag={isBetween ? { ...tag, text } : null} />
}

const COLOR = 'var(--teal)'

interface LineProps {
  y: number
  offset: number
  /** The pieces between the racks, and in front of them. */
  gaps: string
  spans: string
  pointer: string
  size: number
  tag: { x: number; y: number; text: readonly string[] } | null
}

const Line = memoByValue(function Line({ y, offset, gaps, spans, pointer, size, tag }: LineProps) {
  const look = { size, weight: 640, color: COLOR }
  const width = size * (Math.max(...(tag?.text ?? ['']).map(({ length }) => length)) * 0.5 + 1.1)
  return (
    <Move x={0} y={y}>
      <Mark id="watermark" label={`High watermark: ${offset}`} onPress={() => toggleSelection({ type: 'mark' })}>
        <g fill="none" stroke={COLOR} strokeLinecap="round">
          <path d={gaps} strokeWidth={2.5} strokeDasharray="1 7" />
          <path d={spans} strokeWidth={size * 0.44} />
          {pointer && <path d={pointer} strokeWidth={2} />}
        </g>
        {tag && <rect {...boxAround(tag, width / 2, size * 1.5)} rx={9} fill="transparent" />}
        {tag?.text.map((line, i) => (
          <Label
            key={line}
            text={line}
            x={tag.x}
            y={tag.y + size * (tag.y < 0 ? 1.2 * i - 0.61 : 1.7 * i - 0.9)}
            {...look}
          />
        ))}
      </Mark>
    </Move>
  )
})

/** A crashed leader has only an old checkpoint, so the line then stays where the other brokers know it to be. */
function watermarkOf(partition: PartitionView): number {
  const leader = replicaOn(partition, partition.leader)
  return leader === undefined || leader.status === 'down' ? partition.highWatermark : leader.highWatermark
}
