import { Facts, type LabProps, Section } from '../../../../ui/index.ts'
import type { TransactionsView } from '../../view-model/view-types.ts'

const KINDS = [
  ['ww', 'both wrote the row, one after the other'],
  ['wr', 'the second read what the first wrote'],
  ['rw', 'the first read the row before the second changed it'],
  ['G0, G1c', 'Adya’s names for a cycle without an rw arrow'],
  ['G-single', 'a cycle with one rw arrow'],
  ['G2-item', 'a cycle with several; G2 if one comes from a search'],
] as const

/** The graph in sentences. */
export function Order({ view }: LabProps<TransactionsView>) {
  const graph = view.database?.graph
  if (graph === undefined) return null
  const { edges, anomaly, order } = graph
  return (
    <Section title="Which transaction must come first?" className="tx-order">
      {edges.length === 0 ? (
        <p>Nothing yet. An arrow appears when two transactions use the same row, and one of them writes it.</p>
      ) : (
        <ul>
          {edges.flatMap(({ from, to, says, inCycle }) =>
            says.map((text) => (
              <li key={`${from} ${to} ${text}`} data-in-cycle={inCycle || undefined}>
                <strong>{`${from} → ${to}`}</strong> {text}
              </li>
            )),
          )}
        </ul>
      )}
      {anomaly !== null && <p>{anomaly.says}. No serial order gives this result.</p>}
      {order !== null && order.length > 1 && <p>A serial order with the same outcome: {order.join(', ')}.</p>}
      <Facts facts={KINDS} />
    </Section>
  )
}
