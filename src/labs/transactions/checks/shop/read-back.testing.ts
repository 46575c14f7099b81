import { seconds } from '../../../../kit/index.ts'
import type { Driven, ReadBack } from '../../../../kit/testing/read-back.ts'
import { PRICE } from '../../protocol/shop/config.ts'
import { lookUp } from '../../protocol/shop/ledger.ts'
import type { ShopOutcome } from '../../protocol/shop/operations.ts'
import type { Books } from '../../protocol/shop/state.ts'
import type { Shop } from '../../types.ts'

/** A customer numbers its orders. It makes them one by one, and forgets those that wait when it crashes. */
function served({ operations }: Driven<Shop>) {
  const made = new Map<string, number>()
  return operations.flatMap(({ id: operation, client, callSeq: begun, returnSeq, outcome }) => {
    made.set(client, (made.get(client) ?? 0) + 1)
    if ((outcome as ShopOutcome | undefined)?.type !== 'served') return []
    return {
      operation,
      client,
      key: `${client}-${made.get(client)}`,
      value: 'booked',
      begun,
      confirmed: returnSeq ?? 0,
    }
  })
}

const lists = ({ ended, answers }: Books, order: string, step: string): boolean =>
  lookUp(ended, order) === 'committed' || lookUp(answers, `${order}/${step}`)?.answer === 'done'

export const ordersReadBack: ReadBack<Shop> = {
  write(run, random) {
    const operation = { type: 'order', drink: 'espresso' } as const
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation })
    if (random.int(2) === 0) run.wait(seconds(1))
  },
  told: served,
  settle: (run) => run.wait(seconds(8)),
  /** No request reads an order, so this audits the books: they must list the order, and their sums must cover it. */
  read(run, order) {
    const { world } = run
    const [till, stock] = ['till', 'stock'].map((id) => world.state(id))
    if (
      till?.kind !== 'service' ||
      stock?.kind !== 'service' ||
      order in { ...till.books.prepared, ...stock.books.prepared }
    )
      return null
    const paid = served(run).filter(({ key }) => lists(till.books, key, 'pay'))
    if (paid.length * PRICE > (till.books.rows['drawer'] ?? 0)) throw new Error('the drawer lacks a listed payment')
    return lists(till.books, order, 'pay') && lists(stock.books, order, 'enqueue') ? ['booked'] : []
  },
}
