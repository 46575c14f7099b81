import type { WorldView } from '../../../../lab/narration/world-view.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { inset, middleOf } from '../../../../ui/stage/scene/plan.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Server, type ServerProps } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { KafkaConfig } from '../../protocol/config.ts'
import { epochHue } from '../../view-model/hues.ts'
import type { BrokerView, CellView, KafkaView, ReplicaView } from '../../view-model/view-types.ts'
import { lostRecords } from '../answers/predict-crash.ts'
import { chosenPartition, replicaOn } from '../chosen.ts'
import { describe, roleOf } from '../describe.ts'
import { nameOf, wordOf } from '../names.ts'
import { Machine } from '../parts/icons.tsx'
import { type LogPlan, spotOf } from '../parts/log-plan.ts'
import { Log, recordLabel } from '../parts/Log.tsx'
import { memoByValue } from '../parts/memo-by-value.ts'
import { RowCard, type RowCardProps, RowName } from '../parts/RowCard.tsx'

interface Shown {
  view: KafkaView
  world: WorldView
  plan: LogPlan
}

/** A card for each broker, with its copy of the chosen partition. */
export function Brokers(shown: Shown) {
  return shown.view.controller.brokers.map((broker, i) => {
    const row = shown.plan.rows[i]
    return row && <Broker key={broker.id} {...shown} broker={broker} row={row} />
  })
}

const WORDS: Readonly<Record<string, string>> = { leads: 'leader', 'in sync': 'follower', 'was replaced': 'old leader' }

function Broker({ view, world, plan, broker, row }: Shown & { broker: BrokerView; row: LogPlan['rows'][number] }) {
  const { id, status, crashed } = broker
  const partition = chosenPartition(view)
  const replica = replicaOn(partition, id)
  const role = roleOf(view, id)
  const tone = role === 'leads' ? 'leads' : role === 'down' ? 'bad' : role === 'in sync' || !replica ? 'plain' : 'warn'
  const word = role === 'down' ? (crashed ? 'crashed' : 'shut down') : (WORDS[role] ?? role)
  const hue = replica === undefined ? null : epochHue(tone === 'leads' ? partition.leaderEpoch : replica.leaderEpoch)
  const records = replica?.cells.map((cell) => recordOf(view, world, replica, cell)) ?? []
  const next = records.at(-1)?.state === 'lost' ? row.slots[records.length] : undefined
  const { width, height } = row.box
  return (
    <>
      <BrokerCard
        box={row.box}
        server={{
          id,
          status,
          label: describe(view, world, id),
          data: { 'data-leader': id === partition.leader || undefined },
        }}
        card={{ width, height, name: nameOf(id), short: id, role: word, tone, status, hue, head: plan.head }}
      />
      <Log
        key={partition.id}
        label={`Log of ${partition.id} on ${id}`}
        partition={partition.id}
        slots={row.slots}
        records={records}
        places={replica === undefined || status === 'down' || next ? 0 : row.slots.length}
      />
      {next && (
        <text className="kafka-lost-word" x={next.x} y={middleOf(next).y + 7}>
          {height > width ? '↑ lost' : '← lost'}
        </text>
      )}
    </>
  )
}

/** Only the part with the name opens the menu, because the records on the card are buttons too. */
export const BrokerCard = memoByValue(function BrokerCard(props: {
  server: Omit<ServerProps, 'children' | 'spot'>
  card: RowCardProps
  box: Box
}) {
  const { server, card, box } = props
  const head = useScene().room.narrow ? { ...box, height: card.head - 6 } : { ...box, width: card.head - 8 }
  const [middle, spot] = [middleOf(box), spotOf(inset(head, 5))]
  return (
    <>
      <g transform={`translate(${middle.x} ${middle.y})`}>
        <RowCard {...card} />
      </g>
      <Server {...server} spot={spot}>
        <g transform={`translate(${middle.x - spot.x} ${middle.y - spot.y})`}>
          <RowName {...card} />
        </g>
      </Server>
    </>
  )
})

function recordOf(view: KafkaView, { config }: WorldView, replica: ReplicaView, cell: CellView) {
  const { offset, epoch, value, isShared, isFlushed } = cell
  const partition = chosenPartition(view)
  const isThis = (one: KafkaView['exposed'][number]) =>
    one.partition === partition.id && one.producer === cell.producer && one.line === cell.line && one.value === value
  const isLost = lostRecords(view).some(isThis)
  const leader = replicaOn(partition, partition.leader)
  const isCommitted = isShared && offset < Math.max(replica.highWatermark, leader?.highWatermark ?? 0)
  const isAcknowledged =
    !isCommitted &&
    view.producers.some(
      ({ id, requests }) =>
        id === cell.producer && requests.some((one) => one.line === cell.line && one.offset === offset),
    )
  const state = isLost ? 'lost' : !isCommitted ? 'open' : replica.status === 'down' ? 'faded' : 'solid'
  const label = recordLabel(
    cell,
    isAcknowledged && 'acknowledged',
    isLost ? 'lost' : isCommitted ? 'committed' : 'not committed',
    !isFlushed && 'not flushed',
    !isShared && 'not in the leader’s log',
  )
  const isInMemory = !isFlushed && (config as KafkaConfig).crash === 'power'
  return { offset, epoch, label, word: wordOf(value), hue: epochHue(epoch), state, isAcknowledged, isInMemory } as const
}

/** Quiet until a leader is missing, or it is down itself. */
export function Controller({ view, world, plan: { corner, narrow } }: Shown) {
  const { id, status } = view.controller
  const partition = chosenPartition(view)
  const isElecting = replicaOn(partition, partition.leader)?.status !== 'up'
  const doing =
    status !== 'up'
      ? status
      : isElecting
        ? 'electing…'
        : partition.leaderEpoch > 0
          ? `chose ${nameOf(partition.leader ?? '')}`
          : 'elects leaders'
  const left = narrow ? 6 - corner.width / 2 : -64
  return (
    <Server id={id} status={status} label={describe(view, world, id)}>
      <g className="kafka-controller" data-busy={isElecting || status !== 'up' || undefined}>
        <Machine x={left + 14} size={narrow ? 0.45 : 0.62} />
        <StatusBadge status={status} x={left + 26} y={-12} r={9} />
        <text
          className="title"
          x={left + (narrow ? 32 : 38)}
          y={narrow ? 5 : -2}
          style={{ fontSize: narrow ? 14 : 17 }}
        >
          Controller
        </text>
        {!narrow && (
          <text className="note" x={left + 38} y={16}>
            {doing}
          </text>
        )}
      </g>
    </Server>
  )
}
