import { type Inquiry, plural, who } from '../../../../kit/index.ts'
import type { Generals } from '../../types.ts'
import { hue, letterText } from '../labels.ts'

/** The armies' decisions at dawn, after a message has not arrived. */
export function drawDawn({ trace, sketch }: Inquiry<Generals>): void {
  const dawns = trace.notes('dawned')
  const words = trace.trips('Word')
  const n = words.at(-1)?.message.n
  const sent = words.find(({ message }) => message.n === n)
  const waiting = dawns.find(({ process, note }) => process !== sent?.from && note.missing > 0)
  const sender = dawns.find(({ process }) => process === sent?.from)
  if (!sent || !waiting || !sender) return
  const attackers = dawns.filter(({ note }) => note.attacks)
  // A payment has its own space-time diagram on the stage.
  if (attackers.length === 2 || trace.trips('Ask').length > 0) return
  const [alone] = attackers
  sketch.cast('A1', { hue: 1 })
  sketch.cast('A2', { hue: 2 })
  sketch.ask(alone ? `Why does ${who(alone.process)} attack alone?` : 'Why does nobody attack?')
  for (const number of new Set(words.map(({ message }) => message.n))) {
    const copies = words.filter(({ message }) => message.n === number)
    const arrived = copies.filter(({ fate }) => fate === 'arrived')
    const look = { hue: hue({ type: 'Word', n: number, copy: 1 }) }
    sketch.arrow(number === n ? copies : arrived, `${number}. ${letterText(number)}`, look)
  }
  const captured = trace.lastNote('captured', { note: { n } })
  sketch.mark(captured, `captures message ${n}`)
  const last = words.findLast(({ message }) => message.n === n)
  if (last?.fate === 'flying') sketch.faultBetween(last.to, last.to, trace.worldAfter(waiting))
  else sketch.fault(last)
  const unseen = `${who(sent.from)} sends message ${n}, and cannot see that it does not arrive in time. Any last message has this problem.`
  sketch.mark(sent.sent, '', { tell: unseen })
  sketch.shade([sender.process], sent.sent, sender, 'did it arrive?')
  for (const dawn of dawns) {
    const { attacks, missing } = dawn.note
    const reason = missing === 0 ? 'has every message that it expects' : `lacks ${plural(missing, 'message')}`
    const deed = attacks ? 'attacks' : 'stays'
    const tell = `At dawn, ${who(dawn.process)} ${reason}, and ${deed}.`
    const label = attacks ? 'attacks alone' : `${dawn === waiting ? `no message ${n}: ` : ''}stays`
    sketch.mark(dawn, label, { verdict: attacks ? 'allowed' : null, tell })
  }
}

/** A payment that the bank has made twice. */
export function drawRepeat({ trace, sketch }: Inquiry<Generals>, deed: string): void {
  const [first, second] = trace.notes('did', { note: { deed } })
  if (!first || !second) return
  const trips = trace.trips(['Deed', 'Done'], { message: { deed }, sentBefore: second })
  const answers = trips.filter(({ message }) => message.type === 'Done')
  const requests = trips.filter(({ message }) => message.type === 'Deed')
  const retry = requests.findLast(({ from, sent }) => from === 'A1' && sent.seq > (requests[0]?.sent.seq ?? 0))
  sketch.cast('A1', { hue: 1, role: 'shop' })
  sketch.cast('A2', { hue: 2, role: 'bank' })
  sketch.ask('Why is Ada charged twice?')
  for (const trip of requests) sketch.arrow(trip, 'charge Ada', { hue: 1 })
  for (const trip of answers) sketch.arrow(trip, 'done', { hue: 2 })
  sketch.mark(first, 'charges', { tell: 'The bank charges Ada, and answers.' })
  sketch.mark(retry?.sent, 'timeout', { tell: 'The shop has no answer in time, so it asks again.' })
  sketch.mark(second, 'charges again', {
    mistake: 'actOnEveryCopy',
    tell: 'The bank keeps no ids, so it takes this copy for a new purchase.',
  })
}
