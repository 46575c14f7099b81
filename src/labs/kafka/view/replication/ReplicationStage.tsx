import type { Flying, ProcessId } from '../../../../kit/index.ts'
import {
  type Gap,
  type LabProps,
  type Look,
  reversed,
  type Room,
  type Route,
  Scene,
  StagePart,
  type Standing,
  useAnswers,
  useIsFreePlay,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { chosenPartition, isRefetch, replicaOn } from '../../view-model/chosen.ts'
import { lostRecords } from '../../view-model/predict-crash.ts'
import { Clients, ClientSides } from '../parts/Clients.tsx'
import { FitWindow } from '../parts/FitWindow.tsx'
import { recordsLook } from '../parts/look.ts'
import {
  divide,
  idsOf,
  laneRoute,
  rackLayout,
  type RackLayout,
  type RackPlace,
  spotOf,
  TABS_HEIGHT,
  unitOf,
} from '../parts/rack-layout.ts'
import { SIGNS_HEIGHT } from '../parts/Signs.tsx'
import { Tabs } from '../parts/Tabs.tsx'
import { Bin } from './Bin.tsx'
import { Brokers } from './Brokers.tsx'
import { Controller, cabinOf, powerOfCabin } from './Controller.tsx'
import { copyRoute, Flow } from './Flow.tsx'
import { InSync, ReplicationSigns } from './InSync.tsx'
import { Watermark } from './Watermark.tsx'
import { wallPlanOf } from '../parts/cut-sides.ts'
import { Warehouse } from '../parts/Warehouse.tsx'
import { Rack } from '../parts/Rack.tsx'

/** One partition: its copy on each broker, between the producers' receipts and what the consumers have read. */
export function ReplicationStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const tabs = view.partitions.length
  const brokers = view.controller.brokers.length
  const layout = useLayout(layoutOf, { tabs, plan: wallPlanOf(world), hasGaps: useIsFreePlay() })
  const hasSequences = useShows('sequences', false)
  const answers = useAnswers()
  // The poem's records are no requests, so nobody judges them.
  const isBroken = lostRecords(view).some(({ operation, acks }) =>
    operation === null
      ? acks === 'all'
      : answers.some((one) => one.operation === operation && one.promise === 'broken'),
  )
  return (
    <Scene
      {...props}
      label={`The replicas of ${chosenPartition(view).id}`}
      className={isBroken ? 'kafka kafka-broken' : 'kafka'}
      layout={layout}
      least={(narrow) =>
        narrow ? { width: 340, height: 420 } : { width: Math.max(600, 360 + brokers * 80), height: 300 }
      }
      island="none"
      message={(flight) => lookOf(view, flight, hasSequences)}
      under={(laid) => (
        <>
          <Warehouse {...laid} />
          <InSync view={view} world={world} layout={laid} />
          {laid.racks.map((rack) => (
            <Rack key={rack.box.x} {...rack} />
          ))}
          <Flow view={view} world={world} layout={laid} />
        </>
      )}
    >
      {(laid) => (
        <>
          <FitWindow cells={laid.racks[0]?.slots.length ?? 1} view={view} setWindow={setWindow} />
          {tabs > 1 && <Tabs {...props} mode="copies" x={laid.area.x} width={laid.area.width} />}
          <StagePart name="controller">
            <Controller view={view} world={world} layout={laid} />
          </StagePart>
          <Brokers view={view} world={world} layout={laid} />
          <StagePart name="watermark">
            <Watermark view={view} layout={laid} />
          </StagePart>
          <ReplicationSigns view={view} world={world} layout={laid} isBroken={isBroken} />
          <Clients view={view} world={world} layout={laid} />
          <ClientSides world={world} layout={laid} />
          <Bin view={view} world={world} layout={laid} />
        </>
      )}
    </Scene>
  )
}

type WallPlan = ReturnType<typeof wallPlanOf>

type Contents = { tabs: number; plan: WallPlan; hasGaps: boolean }

/** Before a wall, the consumer joins the producer. A controller on the other side takes the consumer's place. */
function bySide(layout: RackLayout, plan: WallPlan): RackLayout {
  const [near, far] = layout.parties.values()
  if (plan === 'whole' || plan === 'letters' || !layout.isRoomy || !near || !far)
    return { ...layout, corner: cabinOf(layout), hasSideLetters: true }
  const side = { ...near, x: near.x - 14 * layout.unit, width: near.width + 20 * layout.unit }
  const places = divide(side, 2, 'y', 14).toReversed()
  const parties = new Map([...layout.parties.keys()].map((id, i) => [id, places[i] ?? near]))
  const corner =
    plan === 'left'
      ? cabinOf(layout, false)
      : { x: far.x + far.width / 2 - 48, y: layout.ground - 80, width: 104, height: 80 }
  return { ...layout, parties, corner }
}

function layoutOf(room: Room, { tabs, plan, hasGaps }: Contents, processes: readonly Standing[]): RackLayout {
  const brokers = idsOf(processes, 'b')
  // A high room has the controller above the racks, unless many tabs are in its way.
  const isHigh = unitOf(room) > 0.85 && tabs <= 4 && brokers.length <= 3
  const top = SIGNS_HEIGHT + (tabs > 1 ? TABS_HEIGHT : 0)
  const margins = { headroom: isHigh ? 190 - top : 92, side: 208 }
  const layout = bySide(rackLayout(room, processes, brokers.length, top, margins), plan)
  const racks = new Map(layout.racks.map((rack, i) => [brokers[i] as ProcessId, rack]))
  // A cut passes in front of a broker, unless the controller is there too.
  const boxOf = (rack: RackPlace) => {
    const { box, keeper } = rack
    const x = (isHigh || rack !== layout.racks[0]) && layout.isRoomy ? keeper.x - keeper.size / 2 : box.x
    return { ...box, x, width: box.x + box.width - x }
  }
  const spots = new Map([...racks].map(([id, rack]) => [id, spotOf(boxOf(rack))]))
  for (const id of idsOf(processes, 'k')) spots.set(id, spotOf(layout.corner))
  for (const [id, box] of layout.parties) spots.set(id, spotOf(box))
  const powerAt = (id: ProcessId) => (idsOf(processes, 'k').includes(id) ? powerOfCabin(layout) : undefined)
  const toBroker = (client: ProcessId, broker: ProcessId, isBack = false): Route | undefined => {
    const rack = racks.get(broker)
    if (rack === undefined) return undefined
    const isReceipt = isBack && client.startsWith('w')
    const share = isReceipt ? 0.5 : client.startsWith('w') ? 0.24 : 0.76
    const drop = isReceipt ? 20 : client.startsWith('c') && !layout.hasSideLetters ? 36 : 0
    return laneRoute(layout, client, rack.box.x + rack.box.width * share, drop * layout.unit)
  }
  const route = (from: ProcessId, to: ProcessId): Route | undefined => {
    const source = racks.get(from)
    const target = racks.get(to)
    const back = toBroker(to, from, true)
    if (source && target) return copyRoute(layout, source, target)
    return back === undefined ? toBroker(from, to) : reversed(back)
  }
  const gaps = hasGaps && layout.isRoomy && { gaps: gapsOf(layout, processes) }
  return { ...layout, ...gaps, area: { ...layout.area, y: 0, height: room.height }, spots, route, powerAt }
}

/** Scissors on the floor between the brokers. The controller stays with the larger side. */
function gapsOf({ racks, ground, unit }: RackLayout, processes: readonly Standing[]): Gap[] {
  const brokers = idsOf(processes, 'b')
  const controller = idsOf(processes, 'k')
  return racks.slice(1).map(({ keeper }, i) => {
    const left = brokers.slice(0, i + 1)
    const right = brokers.slice(i + 1)
    const at = { x: keeper.x - keeper.size * 0.7, y: ground + 18 * unit }
    return left.length > right.length
      ? { at, left: [...left, ...controller], right }
      : { at, left, right: [...right, ...controller] }
  })
}

function lookOf(view: KafkaView, { id, to }: Flying, hasSequences: boolean): Look | null {
  const traffic = view.traffic.find((one) => one.id === id)
  if (traffic && isRefetch(traffic, replicaOn(chosenPartition(view), to)?.end)) return null
  return traffic?.partition !== chosenPartition(view).id || traffic.type === 'marker'
    ? null
    : recordsLook(traffic, hasSequences)
}
