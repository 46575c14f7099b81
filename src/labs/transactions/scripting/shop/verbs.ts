import { act, type Verb, type VerbResult, type World } from '../../../../kit/index.ts'
import { BARISTAS, DRINKS, type Drink, isBarista } from '../../protocol/shop/config.ts'
import type { Shop } from '../../types.ts'

const isDrink = (text: string): text is Drink => (DRINKS as readonly string[]).includes(text)

function unknownCustomer(world: World<Shop>, text: string): { error: string } | null {
  const customers = world.ids('client')
  return customers.includes(text) ? null : { error: `expected a customer (${customers.join(', ')}), found “${text}”` }
}

/** The commands of shop scenarios. */
export const verbs: readonly Verb<Shop>[] = [
  {
    name: 'order',
    says: 'A customer orders a drink: latte or espresso. A latte needs the milk frother.',
    example: { order: 'latte', client: 'c1' },
    options: ['client'],
    read(text, { client = 'c1' }, world) {
      if (!isDrink(text)) return { error: `expected ${DRINKS.join(' or ')}, found “${text}”` }
      const operation = { type: 'order', drink: text } as const
      return unknownCustomer(world, client) ?? { command: { type: 'invoke', client, operation } }
    },
  },
  {
    name: 'leave',
    says: 'A customer leaves, whatever becomes of the order.',
    example: { leave: 'c1' },
    read: (text, _options, world) => unknownCustomer(world, text) ?? act<Shop>(text, { type: 'leave' }),
  },
  {
    name: 'break',
    says: 'The milk frother of a barista’s machine breaks: no latte, but still espresso.',
    example: { break: 'b1' },
    read: (text) => frother(text, false),
  },
  {
    name: 'repair',
    says: 'The milk frother of a barista’s machine works again.',
    example: { repair: 'b1' },
    read: (text) => frother(text, true),
  },
  {
    name: 'block',
    says: 'The card of a customer is declined from now on.',
    example: { block: 'c1' },
    read: (text, _options, world) =>
      unknownCustomer(world, text) ?? act<Shop>('till', { type: 'block', customer: text }),
  },
  {
    name: 'crashAfterVotes',
    says: 'In two-phase commit, the desk crashes as soon as an order has four yes votes.',
    example: { crashAfterVotes: 'desk' },
    read: (text) =>
      text === 'desk' ? act<Shop>(text, { type: 'crashAfterVotes' }) : { error: `expected desk, found “${text}”` },
  },
]

const frother = (text: string, works: boolean): VerbResult<Shop> =>
  isBarista(text)
    ? act<Shop>(text, { type: 'frother', works })
    : { error: `expected a barista (${BARISTAS.join(', ')}), found “${text}”` }
