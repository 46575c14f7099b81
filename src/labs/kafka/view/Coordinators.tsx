import { DataTable } from '../../../ui/index.ts'
import type { GroupView, KafkaView, PartitionView, TransactionsView } from '../view-model/view-types.ts'
import { readersOf } from '../view-model/shares.ts'
import { quoted } from './answers/quoted.ts'
import { topicOf } from '../view-model/chosen.ts'

/** Each partition with its reader, saved position and lag. */
export function GroupTable({ view, group }: { view: KafkaView; group: GroupView }) {
  const readerOf = (partition: PartitionView) => readersOf(view, partition).map(({ id }) => id)
  const savedOf = (id: string) => group.saved.find(({ partition }) => partition === id)?.offset
  return (
    <section aria-label="Group">
      <h3>
        Group: {group.state}, generation {group.generation}
      </h3>
      <DataTable
        rows={topicOf(view)}
        columns={[
          { title: 'Partition', cell: ({ id }) => id },
          { title: 'Reader', cell: (partition) => readerOf(partition).join(' ') || 'nobody' },
          { title: 'Committed offset', cell: ({ id }) => savedOf(id) ?? 'none' },
          { title: 'Lag', cell: ({ id, highWatermark }) => Math.max(0, highWatermark - (savedOf(id) ?? 0)) },
        ]}
      />
      <small className="dim">Lag counts the records after the committed offset, even those that were read.</small>
    </section>
  )
}

/** The coordinator's state, the clients' latest transactions, and the records that consumers got. */
export function TransactionList({ view, transactions }: { view: KafkaView; transactions: TransactionsView }) {
  const { ids, latest } = transactions
  return (
    <section aria-label="Transactions">
      {view.consumers.map(({ id, recent }) => (
        <p key={id}>
          <b>{id} got:</b> {recent.map(({ value }) => value).join(', ') || 'nothing yet'}
        </p>
      ))}
      {ids.map(({ id, epoch, state }) => (
        <p key={id}>
          <b>{id}:</b> {state}, producer epoch {epoch}
        </p>
      ))}
      <ol className="plain-list kafka-requests">
        {latest.toReversed().map(({ name, client, state, error, values }) => (
          <li key={name} data-state={state === 'committed' ? 'ok' : state}>
            <span>
              Transaction of {client}: {state}
              {error !== null && ` (${error})`}
            </span>
            <small>{values.length === 0 ? 'no records' : quoted(values, 5)}</small>
          </li>
        ))}
      </ol>
    </section>
  )
}
