import { type Event, linesByType, plural, say, type Sentence, who, type World } from '../../../kit/index.ts'
import type { Payment } from '../protocol/block.ts'
import type { Message } from '../protocol/messages.ts'
import type { Strategy } from '../protocol/state.ts'
import type { Operation, Outcome } from '../protocol/wallet-state.ts'
import type { Action, Chain, Note } from '../types.ts'

export function story(event: Event<Chain>, world: World<Chain>): Sentence | null {
  if (event.type === 'noted') {
    const told = tellNote(event.process, event.note, world)
    const brief = briefOf(event.process, event.note)
    return told && { ...told, details: { type: event.note.type }, ...(brief && { brief, isTurn: true }) }
  }
  if (event.type === 'completed') return tellOutcome(event.process, event.outcome)
  if (event.type !== 'invoked') return null
  const deed = event.what.type === 'pay' ? `pays ${event.what.amount}` : 'spends the same coin again, to itself'
  return say(`${who(event.process)} ${deed}`, [event.process])
}

function tellOutcome(id: string, outcome: Outcome): Sentence {
  if (outcome.type === 'failed') return say(`${who(id)}’s payment fails: ${outcome.why}`, [id], 'bad')
  if (outcome.type !== 'ok') return say(`${who(id)} gives up waiting`, [id], 'bad')
  const confirmations = plural(outcome.confirmations, 'confirmation')
  return say(`${who(id)} counts the payment as made, with ${confirmations}`, [id], 'good')
}

/** The events of the chain below the headline. */
function briefOf(id: string, note: Note): string | false {
  if (note.type === 'reorganised') return `${id} changed branch`
  if (note.type === 'published') return `${id} published ${plural(note.blocks, 'block')}`
  if (note.type === 'rejected') return `nodes rejected block ${note.height}`
  if (note.type === 'undone') return 'the payment was undone'
  return note.type === 'shipped' ? `${who(id)} shipped` : note.type === 'gaveUp' && `${id} gave up`
}

const tellNote = linesByType<Chain>({
  confirmed: (id, { confirmations }) => `${who(id)} sees ${plural(confirmations, 'confirmation')} of the payment`,
  undone: (id, { had, conflicted }) =>
    say(
      `${who(id)} sees a payment lose ${plural(had, 'confirmation')}: ${conflicted ? 'the heavier branch spends its coin' : 'it is back in the mempool'}`,
      [id],
      'bad',
    ),
  shipped: (id, { to, confirmations }) =>
    say(
      `${who(id, 'The merchant')} ships to ${who(to)} after ${plural(confirmations, 'confirmation')}`,
      [id, to],
      'good',
    ),
  robbed: (id, { by }) =>
    say(`${who(id, 'The merchant')} has shipped and is not paid: ${who(by)} has the coin back`, [id, by], 'bad'),
  mined: (id, { height, nonce, secret }) =>
    `${id} finds block ${height}${nonce === null ? '' : ` with nonce ${nonce}`}${secret ? ' and keeps it secret' : ''}`,
  rejected: (id, { height, why }) => say(`${id} rejects block ${height}: ${why}`, [id], 'bad'),
  reorganised: (id, { left, joined }) =>
    `${id} reorganises: it leaves ${plural(left, 'block')} for another branch of ${joined}`,
  retargeted: (_, { height, factor }, world) =>
    `Block ${height} begins a window of ${world.config.window}: the difficulty is multiplied by ${factor.toFixed(2)}`,
  published: (id, { blocks }) => `${id} publishes ${plural(blocks, 'secret block')}`,
  gaveUp: (id, { blocks }) =>
    say(`${id} gives up, and loses the rewards of ${plural(blocks, 'secret block')}`, [id], 'good'),
  replaced: (id) => say(`${id} replaces a payment with one that spends the same coin for a higher fee`, [id], 'bad'),
  edited: (id, { hashes, height, broken }) => {
    const deed =
      hashes === 0 ? `changes block ${height}` : `mines block ${height} again with ${plural(hashes, 'hash', 'hashes')}`
    const text = `${id} ${deed}: ${plural(broken, 'block')} of its copy ${broken === 1 ? 'misses' : 'miss'} the target`
    return say(text, [id], broken > 0 ? 'bad' : 'good')
  },
  default: null,
})

export const STRATEGY_TEXT: Record<Strategy, string> = {
  honest: 'mine honestly',
  doubleSpend: 'double spend',
  byHand: 'double spend by hand',
  selfish: 'mine selfishly',
  withhold: 'withhold blocks by hand',
  warp: 'backdate blocks',
}

export function actionText(action: Action, id: string): string {
  if (action.type === 'strategy') return `told ${id} to ${STRATEGY_TEXT[action.strategy]}`
  if (action.type === 'ship') return `told ${who(id)} to ship`
  if (action.type === 'edit') return `changed block ${action.height} in ${id}’s copy`
  return `told ${id} to ${{ publish: 'publish', forge: 'mine an invalid block', remine: 'mine its copy again', adoptLimit: 'take the lower limit' }[action.type]}`
}

export const operationText = (what: Operation): string => (what.type === 'pay' ? `pay ${what.amount}` : 'take it back')
export const outcomeText = ({ type }: Outcome) => ({
  text: type,
  verdict: type === 'unknown' ? ('open' as const) : type,
})

const isToSelf = ({ from, to }: Payment): boolean => from === to

export const facts = (message: Message) =>
  message.type === 'tx' && isToSelf(message.payment) ? { isToSelf: true } : undefined

export function payload(message: Message): string | null {
  if (message.type === 'tx')
    return isToSelf(message.payment) ? `same coin back, fee ${message.payment.fee}` : `pay ${message.payment.amount}`
  if (message.type !== 'block') return null
  return message.blocks.length === 1 ? `#${message.blocks[0]?.height}` : `${message.blocks.length} blocks`
}

export const requestWords = (what: Operation) => ({
  request: what.type === 'pay' ? `payment of ${plural(what.amount, 'coin')}` : 'double spend',
  success: 'is confirmed',
  refusal: 'fails',
})
