import { useCallback } from 'react'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { pathOf, type Room } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { TXNS } from '../../protocol/cluster.ts'
import type { KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { Chips } from '../parts/Chips.tsx'
import { isCut } from '../parts/cut-sides.ts'
import { CutLink } from '../parts/Cuts.tsx'
import { type LogPlan, reversed, TABS_HEIGHT } from '../parts/log-plan.ts'
import { recordsLook } from '../parts/look.ts'
import { Tabs } from '../parts/Tabs.tsx'
import { FitWindow } from '../parts/FitWindow.tsx'
import { Coordinator, markerRoute, placeIn } from './Coordinator.tsx'
import { Parties } from './Parties.tsx'
import { partyRoute, transactionPlan } from './transaction-plan.ts'
import { TransactionRow } from './TransactionRow.tsx'
import './transactions.css'

const MOST_ROWS = 6

/** The leader's log of each partition, and between them the coordinator. */
export function TransactionStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const rows = rowsOf(view)
  const count = rows.length
  const top = view.groups.length > 0 || count < view.partitions.length ? TABS_HEIGHT : 0
  const isShort = count <= 3 && rows.every(({ id, end }) => id === TXNS || end <= 3)
  const plan = useCallback(
    (room: Room, all: readonly Standing[]) => transactionPlan(room, all, count, top, isShort),
    [count, top, isShort],
  )
  return (
    <Scene
      {...props}
      label="Partitions and transactions"
      className="kafka"
      plan={plan}
      cuts="none"
      least={(narrow) => (narrow ? { width: 340, height: 420 } : { width: 860, height: top + 80 + count * 62 })}
      message={(flight, laid) => lookOf(view, rows, flight, laid as LogPlan)}
      under={(laid) => <Wires view={view} world={world} rows={rows} plan={laid} />}
    >
      {(laid, room) => (
        <>
          <FitWindow cells={laid.rows[0]?.slots.length ?? 1} view={view} setWindow={setWindow} />
          {top > 0 && <Tabs {...props} mode="transactions" x={room.narrow ? 8 : laid.area.x} width={laid.area.width} />}
          {rows.map(
            (partition, i) =>
              partition.id !== TXNS && (
                <TransactionRow key={partition.id} {...props} partition={partition} plan={laid} index={i} />
              ),
          )}
          <Coordinator view={view} world={world} rows={rows} plan={laid} />
          <Chips
            view={view}
            world={world}
            except={view.transactions?.coordinator ?? null}
            at={{ x: laid.corner.x, y: laid.corner.y + 13 }}
          />
          <Parties view={view} world={world} plan={laid} />
        </>
      )}
    </Scene>
  )
}

/** With too many partitions, the empty ones give way. The coordinator's log is in the middle. */
function rowsOf({ partitions }: KafkaView): readonly PartitionView[] {
  const data = partitions.filter(({ id }) => id !== TXNS)
  const kept = data.toSorted((a, b) => Math.sign(b.end) - Math.sign(a.end)).slice(0, MOST_ROWS - 1)
  const shown = data.filter((one) => kept.includes(one))
  return shown.toSpliced(Math.ceil(shown.length / 2), 0, ...partitions.filter(({ id }) => id === TXNS))
}

/** Each consumer's links to its partitions, and a producer's to the coordinator. */
function Wires({
  view,
  world,
  rows,
  plan,
}: Pick<LabProps<KafkaView>, 'view' | 'world'> & { rows: readonly PartitionView[]; plan: LogPlan }) {
  return rows.flatMap(({ id, leader }, i) => {
    const writers = view.producers.filter(({ requests }) =>
      requests.some(({ partition, transaction }) => (id === TXNS ? transaction !== null : partition === id)),
    )
    const readers = view.consumers.filter(({ readings }) => readings.some(({ partition }) => partition === id))
    return [...writers, ...readers].map((client) => {
      const route = plan.rows[i] && partyRoute(plan, client.id, targetOf(plan, plan.rows[i], id))
      if (route && isCut(world, client.id, leader)) return <CutLink key={id + client.id} route={route} />
      return route && <path key={id + client.id} className="wire kafka-path" d={pathOf(route)} />
    })
  })
}

/** Where a client's link ends: at a partition's card, or at the coordinator's figure. */
function targetOf(plan: LogPlan, row: LogPlan['rows'][number], id: string): Box {
  return id === TXNS && !plan.narrow ? { ...row.box, x: placeIn(plan, row).x } : row.box
}

function lookOf(view: KafkaView, rows: readonly PartitionView[], flight: Flying, plan: LogPlan): Look | null {
  const traffic = view.traffic.find(({ id }) => id === flight.id)
  if (traffic === undefined) return null
  const index = rows.findIndex(({ id }) => id === (traffic.type === 'end' ? TXNS : traffic.partition))
  const row = plan.rows[index]
  if (row === undefined) return null
  const request = { text: traffic.values[0], color: 'var(--ink)' }
  if (traffic.type === 'marker') {
    const { end, first } = rows[index] as PartitionView
    return { ...request, route: markerRoute(plan, rows, index, end - first) }
  }
  const target = targetOf(plan, row, rows[index]?.id ?? '')
  const back = partyRoute(plan, flight.to, target)
  const route = back === undefined ? partyRoute(plan, flight.from, target) : reversed(back)
  return route === undefined ? null : { ...(traffic.type === 'end' ? request : recordsLook(view, traffic)), route }
}
