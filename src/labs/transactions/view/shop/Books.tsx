import { plural } from '../../../../kit/index.ts'
import { DataTable, Facts, type LabProps } from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import type { CustomerView, ShopView } from '../../view-model/shop/view-types.ts'
import '../tools.css'

type Props = LabProps<unknown> & { shop: ShopView }

const PROTOCOLS = {
  saga: 'In a saga each step commits on its own, and is compensated if a later one fails.',
  twoPhase:
    'In two-phase commit no step counts until all vote yes and the desk decides. A blocked service asks for the decision again after each vote timeout.',
}

const activityOf = ({ place, drink, order }: CustomerView): string =>
  place === 'away' ? 'wants nothing' : `${place === 'line' ? 'waits for' : 'fetches'} ${drink} (${order})`

/** Money, beans, drinks and customers. */
export function Books({ shop, onSelect }: Props) {
  const { drawer, purses, beans, fetched, poured, writtenOff } = shop.books
  return (
    <>
      <section className="section">
        <h3 className="section-title">Accounts</h3>
        <p className="shop-says">The desk coordinates each order; b1 and b2 are baristas. {PROTOCOLS[shop.commit]}</p>
        <Facts
          facts={[
            ['Money', `${drawer} in the drawer + ${purses} in purses = ${drawer + purses}`],
            ['Beans', `for ${plural(beans, 'drink')}`],
            ['Drinks', `${fetched} handed over`],
            ['Written off', `${writtenOff} not fetched, ${poured} poured away`, writtenOff + poured > 0],
          ]}
        />
      </section>
      <section className="section">
        <h3 className="section-title">Customers</h3>
        <DataTable
          label="Customers"
          rows={shop.customers}
          rowKey={({ id }) => id}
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
      </section>
    </>
  )
}

/** The durable state of each service: logs, idempotency keys, votes and the outbox. */
export function Disks({ shop, onSelect }: Props) {
  return (
    <section className="section">
      <h3 className="section-title">On disk: survives a crash</h3>
      {shop.commit === 'saga' && shop.publish === 'outbox' && (
        <p className="shop-says">
          {shop.outbox.length === 0
            ? 'The outbox is empty: the bar has confirmed every cup.'
            : `In the outbox: ${shop.outbox.map(({ order }) => order).join(', ')}.`}
        </p>
      )}
      <ul className="shop-disks">
        {shop.disks.map(({ id, lines, promises }) => (
          <li key={id}>
            <button type="button" className="link-button" onClick={() => onSelect(id)}>
              {id}
            </button>
            {lines.length === 0 ? (
              <span className="dim">nothing on disk</span>
            ) : (
              lines.map((line) => (
                <code key={line} data-promise={promises.includes(line) || undefined}>
                  {line}
                </code>
              ))
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}
