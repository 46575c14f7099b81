import { plural } from '../../../../kit/index.ts'
import { DataTable, Facts, type LabProps, Section } from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import type { CustomerView } from '../../view-model/shop/view-types.ts'
import type { TransactionsView } from '../../view-model/view-types.ts'

type Props = LabProps<TransactionsView>

const PROTOCOLS = {
  saga: 'In a saga each step commits on its own, and is compensated if a later one fails.',
  twoPhase:
    'In two-phase commit no step counts until all vote yes and the desk decides. A blocked service asks for the decision again after each vote timeout.',
}

const activityOf = ({ place, drink, order }: CustomerView): string =>
  place === 'away' ? 'wants nothing' : `${place === 'line' ? 'waits for' : 'fetches'} ${drink} (${order})`

/** Money, beans, drinks and customers. */
export function Books({ view: { shop }, onSelect }: Props) {
  if (shop === null) return null
  const { drawer, purses, beans, fetched, poured, writtenOff } = shop.books
  return (
    <>
      <Section title="Accounts">
        <p className="shop-says">The desk coordinates each order; b1 and b2 are baristas. {PROTOCOLS[shop.commit]}</p>
        <Facts
          facts={[
            ['Money', `${drawer} in the drawer + ${purses} in purses = ${drawer + purses}`],
            ['Beans', `for ${plural(beans, 'drink')}`],
            ['Drinks', `${fetched} handed over`],
            ['Written off', `${writtenOff} not fetched, ${poured} poured away`, writtenOff + poured > 0],
          ]}
        />
      </Section>
      <Section title="Customers">
        <DataTable
          label="Customers"
          rows={shop.customers}
          columns={[
            {
              title: 'Who',
              cell: ({ id }) => (
                <button type="button" className="link-button" onClick={() => onSelect(id)}>
                  {nameOf(id)} ({id})
                </button>
              ),
            },
            { title: 'Coins', cell: ({ coins }) => coins },
            { title: 'Drinks', cell: ({ cups }) => cups },
            { title: 'Now', cell: activityOf },
          ]}
        />
      </Section>
    </>
  )
}

/** The durable state of each service: logs, idempotency keys, votes and the outbox. */
export function Disks({ view: { shop }, onSelect }: Props) {
  if (shop === null) return null
  return (
    <Section title="On disk: survives a crash">
      {shop.commit === 'saga' && shop.publish === 'outbox' && (
        <p className="shop-says">
          {shop.outbox.length === 0
            ? 'The outbox is empty: the bar has confirmed every cup.'
            : `In the outbox: ${shop.outbox.map(({ order }) => order).join(', ')}.`}
        </p>
      )}
      <ul className="plain-list shop-disks">
        {shop.disks.map(({ id, lines, promises }) => (
          <li key={id}>
            <button type="button" className="link-button" onClick={() => onSelect(id)}>
              {id}
            </button>
            {lines.length === 0 && <span className="dim">nothing on disk</span>}
            {lines.map((line) => (
              <code key={line} data-promise={promises.includes(line) || undefined}>
                {line}
              </code>
            ))}
          </li>
        ))}
      </ul>
    </Section>
  )
}
