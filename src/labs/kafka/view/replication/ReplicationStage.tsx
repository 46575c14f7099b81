import { useCallback } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { bent, middleOf, type Room, type Route, straight } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Wire } from '../../../../ui/stage/scene/shapes.tsx'
import type { KafkaView } from '../../view-model/view-types.ts'
import { chosenPartition } from '../chosen.ts'
import { Clients } from '../parts/Clients.tsx'
import { FitWindow } from '../parts/FitWindow.tsx'
import { clientRoute, idsOf, type LogPlan, logPlan, reversed, spotOf, TABS_HEIGHT } from '../parts/log-plan.ts'
import { recordsLook } from '../parts/look.ts'
import { Tabs } from '../parts/Tabs.tsx'
import { Brokers, Controller } from './Brokers.tsx'
import { CopyArrows } from './CopyArrows.tsx'
import { InSyncBand, Offsets, Watermark, withRoomForWatermark } from './Watermark.tsx'

/** One partition: its copy on each broker, between the producers' receipts and what the consumers have read. */
export function ReplicationStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const top = view.partitions.length > 1 ? TABS_HEIGHT : 0
  const brokers = view.controller.brokers.length
  const plan = useCallback((room: Room, processes: readonly Standing[]) => planOf(room, processes, top), [top])
  return (
    <Scene
      {...props}
      label={`The replicas of ${chosenPartition(view).id}`}
      className="kafka"
      plan={plan}
      least={(narrow) => (narrow ? { width: 340, height: 420 } : { width: 860, height: top + 80 + brokers * 50 })}
      island={() => null}
      message={(flight, laid) => lookOf(view, flight, withRoomForWatermark(view, laid as LogPlan))}
      under={(laid) => (
        <>
          <InSyncBand view={view} plan={laid} />
          <ClientWires {...props} />
          {!laid.narrow && <CopyArrows view={view} plan={laid} />}
        </>
      )}
    >
      {(laid, room) => (
        <>
          <FitWindow cells={laid.rows[0]?.slots.length ?? 1} view={view} setWindow={setWindow} />
          {top > 0 && <Tabs {...props} mode="copies" x={room.narrow ? 8 : laid.area.x} width={laid.area.width} />}
          <Offsets view={view} plan={withRoomForWatermark(view, laid)} />
          <Brokers view={view} world={world} plan={withRoomForWatermark(view, laid)} />
          <Watermark view={view} plan={withRoomForWatermark(view, laid)} />
          <Controller view={view} world={world} plan={laid} />
          <Clients explainsAcks view={view} world={world} plan={laid} />
        </>
      )}
    </Scene>
  )
}

function planOf(room: Room, processes: readonly Standing[], top: number): LogPlan {
  const brokers = idsOf(processes, 'b')
  const plan = logPlan(room, processes, brokers.length, top)
  const cards = new Map(plan.rows.map(({ box }, i) => [brokers[i] as ProcessId, box]))
  const spots = new Map([...cards].map(([id, box]) => [id, spotOf(box)]))
  for (const id of idsOf(processes, 'k')) spots.set(id, spotOf(plan.corner))
  const between = (client: ProcessId, broker: ProcessId): Route | undefined => {
    const card = cards.get(broker)
    return card && clientRoute(plan, client, card)
  }
  const route = (from: ProcessId, to: ProcessId): Route | undefined => {
    const back = between(to, from)
    return back === undefined ? between(from, to) : reversed(back)
  }
  return { ...plan, spots: new Map([...spots, ...plan.spots]), route }
}

/** A link from each producer to the leader, and to each consumer from the broker that it reads from, unless that is down. */
function ClientWires({ view, world }: LabProps<KafkaView>) {
  const { id, leader } = chosenPartition(view)
  const writers = view.producers.map((one) => [one.id, leader] as const)
  const readers = view.consumers.map((one) => [one.id, one.readings.find((it) => it.partition === id)?.from] as const)
  return [...writers, ...readers].map(([client, broker]) => {
    const isCut = world.cuts.some(({ from, to }) => from === client && to === broker)
    const isDown = view.controller.brokers.some((one) => one.id === broker && one.status === 'down')
    return (
      broker &&
      !isDown && (
        <Wire key={client} from={client} to={broker} color={isCut ? 'var(--bad)' : 'var(--ink)'} dashed={isCut} />
      )
    )
  })
}

function lookOf(view: KafkaView, { id, from, to }: Flying, plan: LogPlan): Look | null {
  const partition = chosenPartition(view)
  const traffic = view.traffic.find((one) => one.id === id)
  if (traffic?.partition !== partition.id || traffic.type === 'marker') return null
  const look = recordsLook(view, traffic)
  const [source, target] = [from, to].map((broker) => {
    const slots = plan.rows[view.controller.brokers.findIndex((one) => one.id === broker)]?.slots
    return slots?.[Math.min(slots.length - 1, Math.max(0, (traffic.offset ?? 0) - partition.first))]
  })
  if (source === undefined || target === undefined) return look
  // A copy goes from the leader's slot to the follower's, around any broker between them.
  const [a, b] = [middleOf(source), middleOf(target)]
  const [axis, size] = plan.narrow ? (['x', 'width'] as const) : (['y', 'height'] as const)
  const start = { ...a, [axis]: a[axis] + (Math.sign(b[axis] - a[axis]) * source[size]) / 2 }
  const isNext = Math.abs(Number(from.slice(1)) - Number(to.slice(1))) === 1
  return {
    ...look,
    route: isNext ? straight(start, b) : bent(start, b, b[axis] > a[axis] === plan.narrow ? -0.2 : 0.26),
  }
}
