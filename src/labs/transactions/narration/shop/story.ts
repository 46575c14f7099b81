import { type Event, type ProcessId, say, type Sentence } from '../../../../kit/index.ts'
import type { ShopNote } from '../../protocol/shop/notes.ts'
import { SERVICE_OF, type Step } from '../../protocol/shop/steps.ts'
import type { Shop } from '../../types.ts'
import { aDrink, nameOf } from './labels.ts'

/** The sentences of the shop. */
export function story(event: Event<Shop>): Sentence | null {
  if (event.type === 'noted') {
    const told = noteSentence(event.process, event.note)
    return told && { ...told, ...linkOf(event.process, event.note), details: event.note }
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
function linkOf(id: ProcessId, note: ShopNote): Partial<Sentence> {
  switch (note.type) {
    case 'decided':
      return turn(`the desk decided to ${note.commit ? 'commit' : 'abort'}`)
    case 'prepared':
      return { brief: `the ${id} voted yes` }
    case 'finished':
      return note.alone ? turn(`the ${id} aborted alone`) : {}
    case 'stepDone':
      return note.step === 'pay' ? { brief: `${nameOf(note.order)} paid` } : {}
    case 'stepRefused':
      return turn(`the ${id} refused: ${note.why}`)
    case 'stepUndone':
      return { brief: UNDONE[note.step](nameOf(note.order)), isTurn: note.step === 'pay' }
    case 'repeated':
      return { brief: `the desk asked the ${SERVICE_OF[note.step]} again` }
    case 'poured':
      return { brief: 'the drink was poured away' }
    default:
      return {}
  }
}

function noteSentence(id: ProcessId, note: ShopNote): Sentence | null {
  const name = nameOf(note.order)
  const order = `${name}’s order`
  switch (note.type) {
    case 'received':
      return say(`${name} orders ${aDrink(note.drink)}`, [note.order.slice(0, 2), id])
    case 'decided':
      return note.commit
        ? say(`All four voted yes, so the coordinator commits ${order}`, [id], 'good')
        : say(`The coordinator aborts ${order}: ${note.why ?? 'no vote'}`, [id], 'bad')
    case 'prepared':
      return say(`The ${id} is prepared: it votes yes to ${order} and cannot take that back`, [id])
    case 'inDoubt':
      return note.asks > 1
        ? null
        : say(`The ${id} voted yes to ${order} and hears no decision. It keeps its lock`, [id], 'bad')
    case 'finished':
      if (note.commit) return null
      return note.alone
        ? say(`The ${id} aborts ${order} on its own`, [id])
        : say(`The ${id} aborts ${order} and releases its lock`, [id])
    case 'stepDone':
      return say(DONE[note.step](name), [id])
    case 'stepUndone':
      return say(`Compensation: ${UNDONE[note.step](name)}`, [id], 'good')
    case 'stepRefused':
      return say(`${order} fails at the ${id}: ${note.why}`, [id], 'bad')
    case 'repeated':
      return say(`The desk gets no answer for ${order} and retries with the same key`, [id])
    default:
      return cupSentence(id, note, name)
  }
}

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

function cupSentence(id: ProcessId, note: ShopNote, name: string): Sentence | null {
  switch (note.type) {
    case 'broke':
      return say(`Machine ${note.barista[1]} cannot froth milk for ${name}’s latte`, [note.barista])
    case 'gone':
      return say(`Barista ${note.barista[1]} does not finish ${name}’s drink in time`, [note.barista], 'bad')
    case 'poured':
      return say(`A drink for ${name} is poured away: no database can unmake a coffee`, [id], 'bad')
    case 'writtenOff':
      return say(`Nobody fetches ${name}’s drink, so it is written off`, [id], 'bad')
    default:
      return null
  }
}
