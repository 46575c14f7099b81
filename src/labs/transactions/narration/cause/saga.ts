import { firstPerLink, type Holding, isLostTrip, type ProcessId, valueRow, type World } from '../../../../kit/index.ts'
import { PRICE, type Service } from '../../protocol/shop/config.ts'
import type { Shop } from '../../types.ts'
import { booksOf, rowOf, serviceOf } from '../../view-model/shop/states.ts'
import { answerAt } from '../../view-model/shop/tickets-view.ts'
import { BROKEN, capitalized, drawCrash, drawFaults, lossesOf, type Note, type Order, the } from './order.ts'

const WORDS = {
  till: { order: 'charge', done: 'paid', undo: 'refund', undone: 'refunded' },
  stock: { order: 'take beans', done: 'beans taken', undo: 'undo', undone: 'undone' },
  bar: { order: 'make it', done: 'made', undo: 'cancel', undone: 'cancelled' },
  shelf: { order: 'serve it', done: 'served', undo: 'undo', undone: 'undone' },
} as const

const wordsOf = (id: ProcessId) => (id in WORDS ? WORDS[id as Service] : null)

export function drawSteps({ sketch, id: order }: Order): void {
  sketch.show('desk')
  sketch.bars((world: World<Shop>, id: ProcessId): Holding | null => {
    const words = wordsOf(id)
    const self = serviceOf(world, id)
    if (words === null || self === null) return null
    const answer = answerAt(world, id as Service, order)?.answer
    if (self.unsent.some((row) => row.order === order))
      return { label: 'message for the bar, in memory', kind: 'lacks' }
    if (answer === 'done') return { label: words.done, hue: 1 }
    return answer === 'undone' ? { label: words.undone, kind: 'lacks' } : null
  })
}

const commandsOf = (order: Order, id: ProcessId, isUndo: boolean) =>
  order.trips('Command', { to: id, message: { undo: isUndo } })

/** Each service's command, or all its tries if the first did not arrive. */
export function drawCommands(order: Order, isUndo: boolean, ids: readonly ProcessId[] = Object.keys(WORDS)): void {
  for (const id of ids) {
    const own = commandsOf(order, id, isUndo)
    order.sketch.arrow(own[0]?.fate === 'arrived' ? own[0] : own, wordsOf(id)?.[isUndo ? 'undo' : 'order'] ?? '')
  }
}

/** Why the desk has turned back. Returns false if it has not. */
export function drawUndone(order: Order): boolean {
  const { sketch, name } = order
  const undo = order.firstTrip('Command', { message: { undo: true } })?.sent
  const turn = undo ?? order.firstNote('ended', { note: { well: false } })
  if (turn === undefined) return false
  const refusal = order.firstTrip('Event', { message: { answer: 'refused' }, arrivedBefore: turn })
  const before = order.trips(['Command', 'Event'], { sentBefore: turn })
  const silent = before.findLast(({ message }) => message.type === 'Command')?.to ?? ''
  const failures = order.notes('broke', 'gone')
  const last = failures.at(-1)
  sketch.ask(`Why ${undo ? `is ${name} undone` : `does ${name} fail`}?`)
  drawSteps(order)
  drawCommands(order, false)
  sketch.arrow(refusal, refusal?.message.why ?? 'refused', { verdict: 'allowed' })
  const unanswered = before.filter(({ from, to }) => from === silent || to === silent)
  if (refusal === undefined) drawFaults(order, unanswered, turn)
  else if (last !== undefined) {
    const tries = failures.length > 1 ? `${failures.length} tries fail` : 'its try fails'
    drawFaults(order, order.trips('Make', 'Made'))
    sketch.mark(last, tries, { verdict: 'allowed', tell: `The bar cannot make the drink: ${tries}.` })
  }
  const fault = refusal
    ? `${capitalized(refusal.from)} refuses: ${refusal.message.why}`
    : `${capitalized(silent)} does not answer in time`
  const remedy = undo
    ? 'A committed step cannot be rolled back, so the desk undoes each with a new one, last first.'
    : 'No step has committed, so there is nothing to undo.'
  sketch.mark(turn, refusal ? 'turns back' : 'no answer: turns back', { tell: `${fault}. ${remedy}` })
  drawCommands(order, true)
  const undone = order.lastNote('stepUndone')
  if (undone !== undefined) {
    const deed = undone.note.step === 'pay' ? 'gives the money back' : 'undoes its step'
    sketch.mark(undone, '', { tell: `${capitalized(undone.process)} ${deed}.` })
  }
  return true
}

/** Why the bar never hears of a cup. Returns false if it still can. */
export function drawLostCup(order: Order): boolean {
  const { sketch, trace, end, name } = order
  const [posted] = order.notes('posted')
  if (posted === undefined || order.notes('arrived').length > 0) return false
  const world = trace.worldAfter(posted)
  const cups = order.trips('Cup')
  const lost = cups.find((trip) => isLostTrip(trip))
  const [crash] = lossesOf(order, 'stock', posted)
  const read = booksOf(world, 'stock')?.cursor?.last ?? 0
  const isSkipped = world.config.mistakes.relayByNumber && cups.length === 0 && read > posted.note.number
  const isUnkept = world.config.publish === 'both' && (lost ?? (cups.length === 0 ? crash : undefined)) !== undefined
  if (!isSkipped && !isUnkept) return false
  sketch.ask(`Why does the bar never hear of ${name}?`)
  drawSteps(order)
  drawCommands(order, false, ['till', 'stock'])
  if (isSkipped) drawSkippedRow(order, posted, read)
  else {
    const tell = 'The stock commits. Its message to the bar is in no outbox, so it is sent at most once.'
    sketch.mark(posted, 'commits without an outbox', { tell, mistake: 'sendAfterCommit' })
    sketch.arrow(lost, 'a cup to make')
    if (lost !== undefined) sketch.fault(lost)
    else if (crash !== undefined)
      drawCrash(order, crash, 'message never sent', { tell: 'It has not sent the message yet.' })
  }
  const tell = 'The beans are taken, but nobody will tell the bar of the cup.'
  sketch.mark(end, 'never hears of the cup', { on: 'bar', tell, ...BROKEN })
  return true
}

function drawSkippedRow(order: Order, posted: Note<'posted'>, read: number): void {
  const { sketch, trace } = order
  const { number } = posted.note
  const other = trace.firstTrip('Cup', { message: { number: read } })
  const numbered = commandsOf(order, 'stock', false).find(({ fate }) => fate === 'arrived')?.end
  sketch.mark(numbered, `row ${number}, not committed`, {
    tell: `The stock gives the cup outbox row ${number}, but has not committed yet.`,
  })
  sketch.arrow(other, `row ${read}`)
  sketch.mark(other?.sent, `relay reads row ${read}`, {
    tell: `Another order commits row ${read} first, and the relay sends it.`,
  })
  sketch.mark(posted, `skips row ${number}`, {
    mistake: 'relayByNumber',
    shows: [valueRow('last read', read), valueRow('this row', number)],
    tell: `Row ${number} commits. The relay should send every row, but asks only for numbers above ${read}.`,
  })
}

/** A service does a step again, because it does not look at its key. Returns whether that has happened. */
export function drawDoneTwice(order: Order, result: Note<'stepDone' | 'fetched'>): boolean {
  const { sketch, trace, name } = order
  const id = result.process
  const words = wordsOf(id)
  const commands = commandsOf(order, id, false)
  const done = order.firstNote('stepDone', { process: id })
  const arrived = commands.filter(({ fate }) => fate === 'arrived').toSorted((a, b) => a.arrival - b.arrival)
  const [first] = arrived
  const isRepeat = ({ end }: (typeof arrived)[number]) =>
    end !== null &&
    (id === 'shelf' || serviceOf(trace.worldBefore(end), id)?.tasks.every((task) => task.order !== order.id))
  const repeat = arrived.slice(1).find((trip) => isRepeat(trip))
  if (!words || !first?.end || !repeat?.end || !trace.worldAfter(repeat.end).config.mistakes.noKeys) return false
  const answers = firstPerLink(order.trips('Event', { from: id, sentBefore: repeat.arrival }))
  const isPayment = result.note.type === 'stepDone'
  sketch.ask(isPayment ? `Why is ${name} paid for twice?` : `Why does ${name} yield two drinks?`)
  drawSteps(order)
  sketch.arrow(first, words.order)
  sketch.arrow(answers, 'done')
  sketch.arrow(repeat, `${words.order} again`)
  sketch.mark(done ?? first.end, '', { tell: `${capitalized(id)} carries out the command “${words.order}”.` })
  drawFaults(order, answers)
  const keyRow = (row: string) => valueRow(row, repeat.message.key, 'decides')
  sketch.mark(repeat.end, 'ignores the key', {
    mistake: 'noKeys',
    shows: [keyRow('done'), keyRow('command')],
    tell: `The command arrives again. ${capitalized(id)} should recognise its key, but that rule is off.`,
  })
  const harm = isPayment ? 'charges a second time' : 'hands over a second drink'
  sketch.mark(result, harm, { tell: `${capitalized(id)} ${harm}.`, ...BROKEN })
  return true
}

/** A command takes effect after its undo. Returns whether that has happened. */
export function drawLateCommand(order: Order): boolean {
  const { sketch, trace, name, end } = order
  for (const done of order.notes('stepDone')) {
    const id = done.process
    const undo = commandsOf(order, id, true).find(({ arrival }) => arrival < done.seq)
    const late = order
      .trips(['Command', 'Cup'], { to: id, arrivedAfter: undo?.arrival ?? Infinity, arrivedBefore: done })
      .find(({ message }) => (message.type === 'Cup' ? id === 'bar' : !message.undo && id !== 'bar'))
    if (!undo?.end || !late?.end || !trace.worldAfter(undo.end).config.mistakes.forgetUndo) continue
    sketch.ask(`Why does ${the(id)} do its part of ${name} after the undo?`)
    drawSteps(order)
    sketch.arrow(late, wordsOf(id)?.order ?? '')
    sketch.arrow(undo, wordsOf(id)?.undo ?? '')
    sketch.mark(undo.sent, 'turns back', {
      tell: `The desk gives the order up, and tells ${the(id)} to undo its step.`,
    })
    sketch.mark(undo.end, 'forgets the undo', {
      mistake: 'forgetUndo',
      tell: `The undo overtakes the command. ${capitalized(id)} has nothing to undo, and should remember that. That rule is off.`,
    })
    sketch.mark(done, 'does it all the same', {
      tell: 'The late command takes effect, and nobody undoes it again.',
      ...BROKEN,
    })
    if (end !== done)
      sketch.mark(end, 'takes it for undone', { on: 'desk', tell: 'The desk ends the order as undone.' })
    return true
  }
  return false
}

/** A refund that puts an old balance back, and so erases what other orders did in between. */
export function drawOldBalance(order: Order, refund: Note<'stepUndone'>): void {
  const { sketch, trace, name } = order
  const paid = order.lastNote('stepDone', { note: { step: 'pay' } })
  const undo = commandsOf(order, 'till', true).find(({ arrival }) => arrival < refund.seq)
  if (paid === undefined || !undo?.end || !trace.worldAfter(undo.end).config.mistakes.restoreBalance) return
  const other = trace.lastNote(['stepDone', 'stepUndone'], { note: { step: 'pay' }, after: paid, before: refund })
  const drawerAfter = (event: Note<'stepDone' | 'stepUndone'>) => rowOf(trace.worldAfter(event), 'till', 'drawer')
  const before = rowOf(trace.worldBefore(refund), 'till', 'drawer')
  const after = drawerAfter(refund)
  sketch.ask(`Why do the coins not add up after the refund of ${name}?`)
  sketch.bars((world, id) => (id === 'till' ? { label: `drawer: ${rowOf(world, id, 'drawer')}`, hue: 1 } : null))
  drawCommands(order, false, ['till'])
  sketch.arrow(undo, 'refund')
  sketch.mark(paid, 'pays', { tell: `${name} is paid. Before that, the drawer held ${after} coins.` })
  if (other) sketch.mark(other, 'another order', { tell: `Another order changes the drawer to ${drawerAfter(other)}.` })
  sketch.mark(refund, 'restores the old balance', {
    mistake: 'restoreBalance',
    shows: [valueRow('should be', before - PRICE), valueRow('is', after)],
    tell: `The refund should take ${PRICE} from the drawer’s ${before}. It resets the drawer to ${after}, which erases the other change.`,
  })
}
