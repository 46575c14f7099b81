import { castName, type Event, plural, say, type Sentence, who, type World } from '../../../kit/index.ts'
import { savedBy, valueOf } from '../checks/values.ts'
import type { Crdt } from '../types.ts'
import { FACT } from './facts.ts'
import { outcomeText, quote, requestText } from './words.ts'

export function story(event: Event<Crdt>, world: World<Crdt>): Sentence | null {
  if (event.type === 'invoked') return say(`${who(event.process)} asks: ${requestText(event.what)}`, [event.process])
  if (event.type === 'completed') {
    const { process, outcome } = event
    if (outcome.type === 'saved') return null
    if (outcome.type === 'read') return say(`${who(process)} reads ${outcomeText(outcome).text}`, [process])
    const what = outcome.type === 'refused' ? `is refused: ${outcome.why}` : 'gets no answer'
    return say(`${who(process)} ${what}`, [process], 'bad')
  }
  if (event.type !== 'noted') return null
  const { process, note } = event
  if (note.type !== 'merged' && note.type !== 'heldBack') return null
  const updates = `${note.updates === 0 ? 'old updates' : plural(note.updates, 'update')} from ${who(note.from)}`
  const about = [process, note.from]
  const brief = `${castName(process)} ${note.type === 'merged' ? 'merged' : 'held back'} ${castName(note.from)}’s updates`
  if (note.type === 'heldBack')
    return { ...say(`${who(process)} holds back ${updates}: an earlier one is missing`, about), brief, isTurn: true }
  const value = valueOf(savedBy(world, process), world.config)
  return { ...say(`${who(process)} merges ${updates} and shows ${quote(value, 40)}`, about), brief, fact: FACT.merged }
}
