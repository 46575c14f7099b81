import { SKIPPED } from '../protocol/database/statements/computed.ts'
import { isDatabaseMessage, type Message } from '../protocol/messages.ts'
import type { Transactions } from '../types.ts'
import * as database from './database/words.ts'
import * as shop from './shop/labels.ts'

// These functions are given no world, so they find the variant by the type of their argument.

export const label = (message: Message): string =>
  isDatabaseMessage(message) ? database.label(message) : shop.label(message)

export const hue = (message: Message): number | null => (isDatabaseMessage(message) ? null : shop.hue(message))

export const operationText = (operation: Transactions['operation']): string =>
  operation.type === 'order' ? shop.operationText(operation) : database.operationText(operation)

export const outcomeText = (outcome: Transactions['outcome']) =>
  outcome.type === 'served' || outcome.type === 'sorry' ? shop.outcomeText(outcome) : database.outcomeText(outcome)

export const actionText = (action: Transactions['action'], on: string): string =>
  action.type === 'victim' ? `chose ${action.session} as the deadlock’s victim` : shop.actionText(action, on)

export function requestWords(what: Transactions['operation'], outcome: Transactions['outcome'] | undefined) {
  if (what.type === 'order')
    return { request: `order of ${shop.aDrink(what.drink)}`, success: 'is served', refusal: 'fails' }
  const text = database.operationText(what)
  const [verb = '', row = ''] = text.split(/[ ;]/)
  const single = /^(read|write)$/.test(verb) ? `${verb} of ${row}` : verb.toUpperCase()
  const request = /;\s*\S/.test(text) ? 'series of statements' : single
  const tag = outcome?.type === 'result' ? outcome.tag : undefined
  const success =
    tag === SKIPPED ? 'is skipped' : tag === 'ROLLBACK' && request === 'COMMIT' ? 'saves nothing' : 'succeeds'
  return {
    request,
    success,
    refusal: outcome?.type === 'aborted' ? 'is refused, which aborts the transaction' : 'is refused',
    wrong: 'lets an anomaly happen',
  }
}
