import { byType, castName, castOf, type ProcessId } from '../../../../kit/index.ts'
import type { Drink } from '../../protocol/shop/config.ts'
import type { ShopMessage } from '../../protocol/shop/messages.ts'
import type { ShopAction, ShopOperation, ShopOutcome } from '../../protocol/shop/operations.ts'

/** A word or two for the mark on the stage. */
export const label = byType<ShopMessage>({
  Order: ({ drink }) => drink,
  Make: ({ drink }) => drink,
  Sorry: 'sorry',
  Done: ({ refused }) => refused ?? 'done',
  Vote: ({ yes }) => (yes ? 'yes' : 'no'),
  Decision: ({ commit }) => (commit ? 'commit' : 'abort'),
  Command: ({ undo, key }) => `${undo ? 'undo' : 'do'} ${key}`,
  Event: ({ answer }) => answer,
  Made: ({ works }) => (works ? 'made' : 'broken'),
  default: (message) => message.type.toLowerCase(),
})

/** A message has the colour of the customer whose order it is about. */
export const hue = (message: ShopMessage): number | null => ('order' in message ? castOf(message.order).hue : null)

/** The name of a customer, from their id (`c1`) or from one of their orders (`c1-2`). */
export const nameOf = castName

/** Names the customers and baristas in a sentence. Orders (`c1-2`) and messages (`desk>c1#3`) keep their ids. */
export const spellInShop = (text: string): string =>
  text.replaceAll(/(?<![\w>-])[bc]\d(?![\w>#-])/g, (id) => (id.startsWith('b') ? `Barista ${id[1]}` : nameOf(id)))

export const operationText = ({ drink }: ShopOperation): string => `order ${drink}`

export const outcomeText = (outcome: Exclude<ShopOutcome, { type: 'unknown' }>) =>
  outcome.type === 'served'
    ? ({ text: 'served', verdict: 'ok' } as const)
    : ({ text: `sorry: ${outcome.why}`, verdict: 'failed' } as const)

export function actionText(action: ShopAction, on: ProcessId): string {
  if (action.type === 'leave') return `let ${nameOf(on)} leave`
  if (action.type === 'crashAfterVotes') return 'set the desk to crash as soon as it has all votes'
  if (action.type === 'frother')
    return `${action.works ? 'repaired' : 'broke'} ${action.both ? 'both machines' : `the milk frother of machine ${on[1]}`}`
  return `blocked ${nameOf(action.customer)}’s card`
}

export const aDrink = (drink: Drink): string => (drink === 'latte' ? 'a latte' : 'an espresso')
