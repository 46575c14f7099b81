import {
  byType,
  type Event,
  linesByType,
  type ProcessId,
  say,
  type Sentence,
  type World,
} from '../../../../kit/index.ts'
import type { ShopNote } from '../../protocol/shop/notes.ts'
import { SERVICE_OF, type Step } from '../../protocol/shop/steps.ts'
import type { Shop } from '../../types.ts'
import { aDrink, nameOf } from './labels.ts'

/** The sentences of the shop. */
export function story(event: Event<Shop>, world: World<Shop>): Sentence | null {
  if (event.type === 'noted') {
    const told = noteSentence(event.process, event.note, world)
    return told && { ...told, ...linkOf(event.note, event.process), details: event.note }
  }
  if (event.type !== 'completed') return null
  const { process: id, outcome } = event
  const name = nameOf(id)
  if (outcome.type === 'served') return say(`${name} has the drink and has paid for it`, [id], 'good')
  return outcome.type === 'sorry'
    ? say(`${name} gets no coffee (${outcome.why}) and has paid nothing in the end`, [id], 'bad')
    : say(`${name} leaves without an answer, and may have paid`, [id], 'bad')
}

const turn = (brief: string) => ({ brief, isTurn: true })

/** A note's place in the chain below the headline. */
const linkOf = byType<ShopNote, Partial<Sentence>, [id: ProcessId]>({
  decided: ({ commit }) => turn(`the desk decided to ${commit ? 'commit' : 'abort'}`),
  prepared: (_, id) => ({ brief: `the ${id} voted yes` }),
  finished: ({ alone }, id) => (alone ? turn(`the ${id} aborted alone`) : {}),
  stepDone: ({ step, order }) => (step === 'pay' ? { brief: `${nameOf(order)} paid` } : {}),
  stepRefused: ({ why }, id) => turn(`the ${id} refused: ${why}`),
  stepUndone: ({ step, order }) => ({ brief: UNDONE[step](nameOf(order)), isTurn: step === 'pay' }),
  repeated: ({ step }) => ({ brief: `the desk asked the ${SERVICE_OF[step]} again` }),
  poured: { brief: 'the drink was poured away' },
  default: {},
})

const orderOf = ({ order }: ShopNote): string => `${nameOf(order)}’s order`

const noteSentence = linesByType<Shop, ShopNote>({
  received: (id, { order, drink }) => say(`${nameOf(order)} orders ${aDrink(drink)}`, [order.slice(0, 2), id]),
  decided: (id, note) =>
    note.commit
      ? say(`All four voted yes, so the coordinator commits ${orderOf(note)}`, [id], 'good')
      : say(`The coordinator aborts ${orderOf(note)}: ${note.why ?? 'no vote'}`, [id], 'bad'),
  prepared: (id, note) => `The ${id} is prepared: it votes yes to ${orderOf(note)} and cannot take that back`,
  inDoubt: (id, note) =>
    note.asks > 1
      ? null
      : say(`The ${id} voted yes to ${orderOf(note)} and hears no decision. It keeps its lock`, [id], 'bad'),
  finished: (id, note) => {
    if (note.commit) return null
    return note.alone
      ? `The ${id} aborts ${orderOf(note)} on its own`
      : `The ${id} aborts ${orderOf(note)} and releases its lock`
  },
  stepDone: (_, { step, order }) => DONE[step](nameOf(order)),
  stepUndone: (id, { step, order }) => say(`Compensation: ${UNDONE[step](nameOf(order))}`, [id], 'good'),
  stepRefused: (id, note) => say(`${orderOf(note)} fails at the ${id}: ${note.why}`, [id], 'bad'),
  repeated: (_, note) => `The desk gets no answer for ${orderOf(note)} and retries with the same key`,
  broke: (_, { barista, order }) =>
    say(`Machine ${barista[1]} cannot froth milk for ${nameOf(order)}’s latte`, [barista]),
  gone: (_, { barista, order }) =>
    say(`Barista ${barista[1]} does not finish ${nameOf(order)}’s drink in time`, [barista], 'bad'),
  poured: (id, { order }) =>
    say(`A drink for ${nameOf(order)} is poured away: no database can unmake a coffee`, [id], 'bad'),
  writtenOff: (id, { order }) => say(`Nobody fetches ${nameOf(order)}’s drink, so it is written off`, [id], 'bad'),
  default: null,
})

const DONE: Readonly<Record<Step, (name: string) => string>> = {
  pay: (name) => `${name} has paid: the till commits this step on its own`,
  enqueue: (name) => `The stock gives beans for ${name}’s drink, and a cup joins the queue`,
  make: (name) => `${name}’s drink is made`,
  deliver: (name) => `${name}’s drink is handed over`,
}
const UNDONE: Readonly<Record<Step, (name: string) => string>> = {
  pay: (name) => `the till refunds ${name}`,
  enqueue: (name) => `the stock undoes its step for ${name}`,
  make: (name) => `the bar cancels ${name}’s drink`,
  deliver: (name) => `${name}’s drink is taken back`,
}
