import { type Flying, ms } from '../../../../kit/index.ts'
import {
  hueColor,
  type LabProps,
  type Look,
  reversed,
  type Room,
  Scene,
  type Standing,
  straight,
  useIsStaged,
  useLayout,
  usePicture,
} from '../../../../ui/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import { consumerHue } from '../../view-model/hues.ts'
import type { GroupView, KafkaView } from '../../view-model/view-types.ts'
import { OffsetStage } from '../offsets/OffsetStage.tsx'
import { Chips, chipSpots, hasServerFault } from '../parts/Chips.tsx'
import { FitWindow } from '../parts/FitWindow.tsx'
import { TABS_HEIGHT } from '../parts/rack-layout.ts'
import { Signs, SIGNS_HEIGHT } from '../parts/Signs.tsx'
import { Tabs } from '../parts/Tabs.tsx'
import { Belts } from './Belts.tsx'
import { Coordinator } from './Coordinator.tsx'
import { type GroupLayout, groupLayout } from './group-layout.ts'
import { Hall, Rates } from './Hall.tsx'
import { Members, Speeches } from './Members.tsx'
import { holderOf } from './shares.ts'
import { sharesOf } from '../../view-model/shares.ts'
import { groupSigns } from './signs.ts'
import { Tubes } from './Tubes.tsx'
import { ReaderStage } from '../readers/ReaderStage.tsx'
import { topicOf } from '../../view-model/chosen.ts'
import './groups.css'

/** The newest records whose values the belts can show. */
const CELLS = 24

/** A stream of records runs over belts. A few slow records stay on their shelves, where a crash can be followed. */
export function GroupStage(props: LabProps<KafkaView>) {
  const { view, world } = props
  const { poem, workTime, partitions, producers } = world.config as KafkaConfig
  const picture = usePicture()
  const isSlow = !poem && workTime > 0 && producers === 1 && partitions <= 3 && world.workload === null
  const { length } = topicOf(view)
  // A lesson's boards and the shelf of results take the room of the producer and the brokers.
  const isCloseUp = useIsStaged() || (length === 1 && view.groups[0]?.saves === 'transaction')
  if (length > 3 || picture === 'groups' || (picture !== 'offsets' && !isSlow)) return <BeltStage {...props} />
  return isCloseUp ? <OffsetStage {...props} /> : <ReaderStage {...props} />
}

/** The partitions of the topic as conveyor belts, each with a tube to the member of the group that reads it. */
function BeltStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const group = view.groups[0] as GroupView
  const shares = sharesOf(view, group)
  const { workTime } = world.config as KafkaConfig
  const count = shares.length
  const top = SIGNS_HEIGHT + (view.transactions === null ? 0 : TABS_HEIGHT)
  const layout = useLayout(layOut, { count, top, hasChips: hasServerFault(world), coordinator: group.coordinator })

  return (
    <Scene
      {...props}
      label="The consumer group"
      className="kafka"
      layout={layout}
      least={(narrow) =>
        narrow
          ? { width: 340, height: Math.max(420, top + 204 + count * 32) }
          : { width: 860, height: top + 132 + Math.max(5, count) * 34 }
      }
      message={(flight, laid) => lookOf(view, flight, laid)}
      under={(laid) => <Hall layout={laid} />}
    >
      {(laid) => (
        <>
          <FitWindow cells={CELLS} view={view} setWindow={setWindow} />
          <Signs signs={groupSigns(group, 'rebalance')} width={laid.width} />
          {view.transactions !== null && (
            <Tabs {...props} mode="group" x={laid.aside} width={laid.narrow ? laid.width - 12 : laid.width * 0.4} />
          )}
          {world.workload && workTime > 0 && count <= 3 && laid.unit > 0.9 && laid.spots.size === 0 && (
            <Rates
              x={laid.width - 14 * laid.unit}
              unit={laid.unit}
              arrive={Math.round(world.workload.rate)}
              workers={new Set(shares.flatMap((share) => holderOf(share) ?? [])).size}
              each={ms(1000) / workTime}
            />
          )}
          <Members {...{ view, world, group, shares }} layout={laid} />
          <Tubes {...{ view, world, group, shares }} layout={laid} />
          <Belts {...{ view, world, setWindow, group, shares }} layout={laid} />
          <Coordinator {...{ view, world, group, shares }} layout={laid} />
          <Speeches {...{ view, world, group, shares }} layout={laid} />
          <Chips view={view} world={world} except={group.coordinator} />
        </>
      )}
    </Scene>
  )
}

type Contents = { count: number; top: number; hasChips: boolean; coordinator: string | null }

function layOut(room: Room, { count, top, hasChips, coordinator }: Contents, all: readonly Standing[]): GroupLayout {
  if (!hasChips) return groupLayout(room, count, top)
  const laid = groupLayout(room, count, top + (room.narrow ? 26 : 0))
  const { x, y, size } = laid.coordinator
  const others = all.filter(({ id }) => id !== coordinator)
  const spots = new Map(chipSpots(others, { x: laid.aside, y: top + 32, width: room.width - laid.aside - 8 }))
  if (coordinator !== null) spots.set(coordinator, { x, y, width: size, height: size })
  return { ...laid, spots, hasSideLetters: true }
}

/** Only the messages between the members and the coordinator are shown. The tubes carry the records. */
function lookOf(view: KafkaView, { id, from, to }: Flying, layout: GroupLayout): Look | null {
  const { type, values = [] } = view.traffic.find((one) => one.id === id) ?? {}
  if (type !== 'member' && type !== 'assignment') return null
  const member = type === 'member' ? from : to
  const y = layout.ground + 30 * layout.unit
  const start = { x: layout.coordinator.x + Math.max(44, 84 * layout.unit), y }
  const route = straight(start, { x: layout.rug.x + 40 * layout.unit, y })
  const color = hueColor(consumerHue(member))
  if (type === 'member') return { text: values[0], color, hollow: true, route: reversed(route) }
  return { text: values.length > 3 ? `read ${values.length}` : `read ${values.join(', ') || 'nothing'}`, color, route }
}
