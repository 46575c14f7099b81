import {
  type LabProps,
  Marks,
  Scene,
  Table,
  useIsFreePlay,
  useLayout,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import type { ConsumerView, GroupView, KafkaView } from '../../view-model/view-types.ts'
import { earlyUndoOf, fencedOf } from '../groups/shares.ts'
import { sharesOf } from '../../view-model/shares.ts'
import { groupSigns } from '../groups/signs.ts'
import { Chips, hasServerFault } from '../parts/Chips.tsx'
import { FitWindow } from '../parts/FitWindow.tsx'
import { TABS_HEIGHT } from '../parts/rack-layout.ts'
import { Signs, SIGNS_HEIGHT } from '../parts/Signs.tsx'
import { Tabs } from '../parts/Tabs.tsx'
import { Warehouse } from '../parts/Warehouse.tsx'
import { offsetLayout } from './offset-layout.ts'
import { PartitionShelf } from './PartitionShelf.tsx'
import { ResultShelf } from './ResultShelf.tsx'
import { useRuleTable } from './rule-table.ts'
import { Desks } from '../groups/Members.tsx'
import './offsets.css'

/** The newest records whose values the shelves can show. */
const CELLS = 40

/** The records of each partition with the committed offset, and on each record a stamp for every time it was processed. */
export function OffsetStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const group = view.groups[0] as GroupView
  const showsOthers = useShows('others')
  // Partition 0 is the lowest, as among the belts.
  const shares = sharesOf(view, group)
    .filter((_, i) => i === 0 || showsOthers)
    .toReversed()
  const table = useRuleTable(view, group, shares)
  const results =
    group.saves === 'transaction' && shares.length === 1 ? view.partitions.find(({ id }) => id === 'out') : undefined
  const shelves = shares.length + Number(results !== undefined)
  const { layout, least, hasTabs } = useShelves(props, shelves, table ? table.rows.length + 1 : 0)
  const lookOf = (one: ConsumerView) => {
    const isWorried = one.status !== 'up' || earlyUndoOf(one) || fencedOf(view, one.id)
    return { mood: isWorried ? 'worried' : 'calm', packed: 0 } as const
  }
  return (
    <Scene
      {...props}
      label="The records of the consumer group"
      className="kafka"
      {...{ layout, least }}
      message={() => null}
      under={(laid) => <Warehouse {...laid} />}
    >
      {(laid) => (
        <>
          <FitWindow cells={CELLS} view={view} setWindow={setWindow} />
          <Signs signs={groupSigns(group, 'commit', shares.length > 1)} width={laid.width} />
          {table && <Table {...table} box={laid.slate} />}
          {hasTabs && <Tabs {...props} mode="group" x={12} width={laid.width - 24} />}
          <Marks label="Partitions" ids={shares.map(({ partition }) => partition.id)}>
            {shares.map((share, i) => {
              const shelf = laid.shelves[i]
              return shelf && <PartitionShelf key={share.partition.id} {...{ view, setWindow, group, share, shelf }} />
            })}
          </Marks>
          {results && laid.shelves[1] && <ResultShelf partition={results} view={view} shelf={laid.shelves[1]} />}
          <Desks
            {...{ view, world, lookOf }}
            seatOf={(id) => laid.desks[view.consumers.findIndex((one) => one.id === id)]}
          />
          <Chips view={view} world={world} />
        </>
      )}
    </Scene>
  )
}

/** A lesson has few records, so it draws them larger. */
function useShelves({ view, world }: LabProps<KafkaView>, partitions: number, rows: number) {
  const isLesson = usePicture() !== undefined
  const hasChips = useIsFreePlay() || hasServerFault(world)
  const hasTabs = !isLesson && view.transactions !== null
  const consumers = view.consumers.length
  const top = SIGNS_HEIGHT + (hasTabs ? TABS_HEIGHT - 8 : 0)
  const layout = useLayout(offsetLayout, {
    partitions,
    consumers,
    top,
    rows,
    hasChips,
    places: isLesson ? 6 : undefined,
  })
  const least = (narrow: boolean) => ({
    width: narrow ? 340 : 860,
    height: top + partitions * 92 + (narrow ? 160 + rows * 14 : 24),
  })
  return { layout, least, hasTabs }
}
