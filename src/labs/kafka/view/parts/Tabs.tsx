import { sum } from 'd3'
import { Label, type LabProps, Mark, Marks, textWidth } from '../../../../ui/index.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { partitionName } from '../../view-model/names.ts'
import { type StageMode } from '../../view-model/stage-mode.ts'
import { setStageMode } from '../selection.ts'
import { SIGNS_HEIGHT } from './Signs.tsx'

interface TabsProps extends Pick<LabProps<KafkaView>, 'view' | 'setWindow'> {
  mode: StageMode
  x: number
  width: number
}

/** The pictures of a run besides the replicas of each partition. */
const overviewsOf = ({ groups, transactions }: KafkaView): { mode: StageMode; name: string }[] => [
  ...(transactions === null ? [] : [{ mode: 'transactions', name: 'Transactions' } as const]),
  ...(groups.length === 0 ? [] : [{ mode: 'group', name: 'Group' } as const]),
]

/** Chooses the partition whose replicas are shown, or an overview. With too many partitions, it shows the nearest. */
export function Tabs({ view, setWindow, mode, x, width }: TabsProps) {
  const overviews = overviewsOf(view).map((one) => ({ ...one, index: null }))
  const room = width - overviews.length * 100
  const fits = Math.max(3, Math.floor(room / 52))
  const from = Math.max(0, Math.min(view.chosen - Math.floor(fits / 2), view.partitions.length - fits))
  const isLong = view.partitions.length * 112 <= room
  const partitions = view.partitions
    .map(({ id }, index) => ({ mode: 'copies' as const, name: isLong ? partitionName(id) : id, index }))
    .slice(from, from + fits)
  const tabs = [...overviews, ...partitions].map((one) => ({ ...one, size: textWidth(one.name, 15) + 22 }))
  return (
    <Marks label="Partitions" ids={tabs.map(({ name }) => name)}>
      {tabs.map(({ name, size, index, ...tab }, i) => (
        <Mark
          key={name}
          id={name}
          label={name}
          className="kafka-tab"
          at={{ x: x + sum(tabs.slice(0, i), (one) => one.size + 4), y: 16 + SIGNS_HEIGHT }}
          selected={tab.mode === mode && (index === null || index === view.chosen)}
          onPress={() => {
            setStageMode(tab.mode)
            if (index !== null) setWindow({ partition: index, first: -1 })
          }}
        >
          <rect width={size} height={28} rx={8} />
          <Label text={name} x={size / 2} y={14} weight={600} />
        </Mark>
      ))}
    </Marks>
  )
}
