import { DataTable, type LabProps } from '../../../ui/index.ts'
import type { ExposedView, KafkaView, PartitionView, ProducerView, RequestView } from '../view-model/view-types.ts'
import { lostRecords } from '../view-model/predict-crash.ts'
import { GroupTable, TransactionList } from './Coordinators.tsx'
import { showReplicas } from './selection.ts'
import { Durability } from './Durability.tsx'
import { Verdict } from './Verdict.tsx'
import { quoted } from './answers/quoted.ts'
import { chosenPartition } from '../view-model/chosen.ts'
import './panel.css'

/** The state of partitions, group and transactions, and the producers' latest records. */
export function LogsPanel(props: LabProps<KafkaView>) {
  const { view, setWindow } = props
  const lost = lostRecords(view)
  const values = lost.map(({ value }) => value)
  return (
    <div className="kafka-panel">
      <Verdict {...props} />
      {lost.length > 0 && <p className="kafka-lost">Lost: {quoted(values, 6)}</p>}
      {view.transactions !== null && <TransactionList view={view} transactions={view.transactions} />}
      {view.groups.map((group) => (
        <GroupTable key={group.id} view={view} group={group} />
      ))}
      <Durability {...props} />
      <PartitionTable view={view} onChoose={(partition) => showReplicas(setWindow, partition)} />
      <ReplicaTable partition={chosenPartition(view)} />
      {view.producers.map((producer) => (
        <Requests key={producer.id} {...{ producer, lost }} />
      ))}
    </div>
  )
}

function PartitionTable({ view, onChoose }: { view: KafkaView; onChoose(partition: number): void }) {
  return (
    <DataTable
      label="Partitions"
      rows={view.partitions}
      rowMarks={(row) => ({ 'data-selected': row === view.partitions[view.chosen] || undefined })}
      columns={[
        {
          title: 'Partition',
          cell: (row) => (
            <button type="button" className="link-button" onClick={() => onChoose(view.partitions.indexOf(row))}>
              {row.id}
            </button>
          ),
        },
        { title: 'Leader', cell: ({ leader }) => leader ?? 'nobody' },
        { title: 'Epoch', cell: ({ leaderEpoch }) => leaderEpoch },
        {
          title: 'In sync',
          cell: ({ isr, elr }) => (
            <>
              {isr.join(' ') || 'nobody'}
              {elr.length > 0 && <small> (eligible: {elr.join(' ')})</small>}
            </>
          ),
        },
        { title: 'Committed', cell: ({ highWatermark }) => highWatermark },
      ]}
    />
  )
}

/** Each broker's own knowledge, which may lag behind the leader's. */
function ReplicaTable({ partition }: { partition: PartitionView }) {
  return (
    <DataTable
      label={`Replicas of ${partition.id}`}
      rows={partition.replicas}
      columns={[
        { title: `${partition.id} on`, cell: ({ broker }) => broker },
        { title: 'Epoch', cell: ({ leaderEpoch }) => (leaderEpoch < 0 ? 'unknown' : leaderEpoch) },
        { title: 'Log end', cell: ({ end }) => end },
        { title: 'High watermark', cell: ({ highWatermark }) => highWatermark },
        { title: 'On disk', cell: ({ flushed }) => flushed },
      ]}
    />
  )
}

function Requests({ producer: { id, requests }, lost }: { producer: ProducerView; lost: readonly ExposedView[] }) {
  const isLost = ({ line }: RequestView) => lost.some((one) => one.producer === id && one.line === line)
  return (
    <section aria-label={`Records of ${id}`}>
      <h3>Records sent by {id}</h3>
      {requests.length === 0 && <p className="dim">It has written nothing yet.</p>}
      <ol className="plain-list kafka-requests">
        {requests
          .toSorted((a, b) => Number(a.isPoem) - Number(b.isPoem) || b.line - a.line)
          .slice(0, 12)
          .map((request) => (
            <li key={request.line} data-state={isLost(request) ? 'lost' : request.state}>
              <span>{request.value}</span>
              <small>{isLost(request) ? `lost (acks=${request.acks})` : stateText(request)}</small>
            </li>
          ))}
      </ol>
    </section>
  )
}

function stateText({ state, partition, offset, acks, attempts }: RequestView): string {
  const again = attempts > 1 ? `, attempt ${attempts}` : ''
  switch (state) {
    case 'waiting':
      return `waits to be sent to ${partition}${again}`
    case 'sent':
      return `sent to ${partition}, no answer yet${again}`
    case 'ok':
      return offset === null
        ? 'sent without acknowledgement (acks=0)'
        : `acknowledged: ${partition}, offset ${offset} (acks=${acks})`
    case 'failed':
      return 'failed: it is in no log'
    case 'unknown':
      return 'no answer: nobody knows whether it is in the log'
  }
}
