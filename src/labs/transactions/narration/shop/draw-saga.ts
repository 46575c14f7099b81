import { type Holding, type Inquiry, type ProcessId, who, type World } from '../../../../kit/index.ts'
import type { Service } from '../../protocol/shop/config.ts'
import type { Shop } from '../../types.ts'
import { serviceOf } from '../../view-model/shop/states.ts'
import { answerAt } from '../../view-model/shop/tickets-view.ts'

const WORDS = {
  till: { step: 'pay', order: 'charge', done: 'paid', undo: 'refund', undone: 'refunded' },
  stock: { step: 'enqueue', order: 'take beans', done: 'beans taken', undo: 'undo', undone: 'undone' },
  bar: { step: 'make', order: 'make it', done: 'made', undo: 'cancel', undone: 'cancelled' },
} as const

const wordsOf = (id: ProcessId) => (id === 'till' || id === 'stock' || id === 'bar' ? WORDS[id] : null)

const holdings =
  (order: string) =>
  (world: World<Shop>, id: ProcessId): Holding | null => {
    const words = wordsOf(id)
    const self = serviceOf(world, id)
    if (words === null || self === null) return null
    const answer = answerAt(world, id as Service, order)?.answer
    if (self.unsent.some((row) => row.order === order))
      return { label: 'message for the bar, in memory', hue: null, kind: 'lacks' }
    if (answer === 'done') return { label: words.done, hue: 1, kind: 'holds' }
    return answer === 'undone' ? { label: words.undone, hue: null, kind: 'lacks' } : null
  }

/** A saga whose message to the bar was never sent, or whose steps were undone. One that goes well stays words. */
export function drawSaga({ trace, sketch }: Inquiry<Shop>, order: string): void {
  const commands = trace.trips('Command').filter(({ message }) => message.order === order)
  const posted = trace.notes('posted').find(({ note }) => note.order === order)
  const crash = posted && trace.events('crashed').find(({ process, seq }) => process === 'stock' && seq > posted.seq)
  const isSent = trace.trips('Cup').some(({ message }) => message.order === order)
  const undo = commands.find(({ message }) => message.undo)
  const isUnsent = !isSent && trace.world.config.publish === 'both'
  const drawCommands = (isUndo: boolean, without?: ProcessId) => {
    for (const [id, words] of Object.entries(WORDS)) {
      const own = commands.filter(({ to, message }) => to === id && to !== without && message.undo === isUndo)
      sketch.arrow(own[0]?.fate === 'arrived' ? own[0] : own, isUndo ? words.undo : words.order)
    }
  }
  const events = trace.trips('Event').filter(({ message }) => message.order === order)
  sketch.bars(holdings(order))
  if (posted && crash && isUnsent) {
    drawCommands(false, 'bar')
    sketch.ask('Why does the bar never make the drink?')
    sketch.mark(posted, 'commits', { tell: 'The stock commits. Its message to the bar is only in its memory.' })
    sketch.mark(crash, 'message never sent', { verdict: 'broken', tell: 'It crashes before it sends the message.' })

    const tell = 'Nobody sends it again, so the bar never gets the cup.'
    return sketch.mark(undo?.sent ?? trace.end, 'never hears of the order', { on: 'bar', tell })
  }
  if (undo === undefined) return
  drawCommands(false)
  const refusal = events.find(({ message, arrival }) => message.answer === 'refused' && arrival < undo.sent.seq)
  const obstacle = sketch.obstacle([...commands, ...events].filter(({ sent }) => sent.seq < undo.sent.seq))
  const failures = trace.notes('broke').filter(({ note }) => note.order === order)
  sketch.ask('Why is the order undone?')
  const last = failures.at(-1)
  if (last && refusal) {
    const tries = failures.length > 1 ? `${failures.length} tries fail` : 'its try fails'
    sketch.mark(last, tries, { verdict: 'allowed', tell: `The bar cannot make the drink: ${tries}.` })
  }
  sketch.arrow(refusal, refusal?.message.why ?? 'refused', { verdict: 'allowed' })
  const fault = refusal
    ? `The ${who(refusal.from)} refuses`
    : `A step gets no answer${obstacle && `, because ${obstacle}`}`
  sketch.mark(undo.sent, refusal ? 'turns back' : 'no answer: turns back', {
    tell: `${fault}. The earlier steps have committed, so the desk undoes them, the last one first.`,
  })
  drawCommands(true)
  const refund = trace.notes('stepUndone').find(({ note }) => note.order === order && note.step === 'pay')
  if (refund) sketch.mark(refund, '', { tell: 'The till gives the money back.' })
}
