import {
  type Event,
  formatDuration,
  linesByType,
  onPage,
  say,
  type Sentence,
  turn,
  who,
  type World,
} from '../../../kit/index.ts'
import { writtenAt } from '../checks/saved-decisions.ts'
import { DINNER } from '../protocol/dinner.ts'
import type { Message } from '../protocol/messages.ts'
import type { Note } from '../protocol/notes.ts'
import { isTooDistant } from '../protocol/ntp/time-keeping.ts'
import type { Outcome } from '../protocol/operations.ts'
import type { Clocks } from '../types.ts'
import { FACT } from './facts.ts'
import { aheadText, lossText, operationText, roughly, valuesText, withNames } from './labels.ts'
import { diagramOf } from '../protocol/diagram.ts'
import { diagramStory } from './diagram-story.ts'

/** The sentences of this lab. Crashes, cuts and the like are narrated by shared code. */
export function story(event: Event<Clocks>, world: World<Clocks>): Sentence | null {
  const diagram = diagramOf(world.config)
  if (diagram !== null && event.type === 'noted') return diagramStory(diagram, event, world)
  const sentence = tell(event, world)
  return sentence && { ...sentence, text: spell(sentence.text, world) }
}

/** Letters are told when they are read. With several time servers, a poll is routine. */
export function arrival({ type }: Message, from: string, to: string, world: World<Clocks>): string | null {
  if (world.ids('time').length !== 1) return null
  if (type === 'TimeRequest') return `${who(to)} gets ${who(from)}’s request`
  return type === 'TimeReply' ? `${who(to)} gets the reply of ${who(from)}` : null
}

/** The command line has the friends' names too. */
export function spell(text: string, world: World<Clocks>): string {
  const lanes = diagramOf(world.config)?.lanes
  const named = lanes && text.replaceAll(/\bp(\d)\b/g, (id, n: string) => lanes[Number(n) - 1]?.name ?? id)
  return onPage(text, named ?? withNames(text, world.ids('server')))
}

function tell(event: Event<Clocks>, world: World<Clocks>): Sentence | null {
  if (event.type === 'noted') return tellNote(event.process, event.note, world)
  if (event.type === 'completed') return tellOutcome(event.process, event.outcome, world)
  const isQuestion = event.type === 'invoked' && event.what.type === 'ask'
  return isQuestion ? say(`Somebody asks ${operationText(event.what)}`, [event.process]) : null
}

const tellNote = linesByType<Clocks>({
  decided: tellDecided,
  told: (id, { to, values }) => say(`${who(id)} tells ${who(to)}: ${values.join(' or ') || 'nothing'}`, [id, to]),
  heard: tellHeard,
  overruled: (id, { lost, by }, world) => {
    if (world.config.commitWait && writtenAt(lost, world) < writtenAt(by, world))
      return `${who(id)} keeps ${by.value}, which was written after ${lost.value}`
    const loss = say(lossText(lost, by, world.config.stamp), [id, lost.writer], 'bad')
    return turn(`${who(id)} dropped ${lost.value}`, loss)
  },
  refused: (id, note) => {
    const ahead = formatDuration(roughly(note.ahead))
    const text = `${who(id)} refuses a message from ${who(note.from)}: its timestamp is ${ahead} ahead`
    return { ...turn(`${who(id)} refused it`, say(text, [id, note.from], 'bad')), fact: FACT.refused }
  },
  corrected: (id, note) => (Math.abs(note.by) < 10_000 ? null : tellCorrected(id, note)),
  distrusts: (id, { server, off }) =>
    say(`${who(id)} ignores ${who(server)}: compared with the majority, it is ${aheadText(off)}`, [id, server], 'good'),
  noMajority: (id, { sources }) =>
    say(`${who(id)} leaves the watch alone: ${sources} time servers do not agree`, [id], 'bad'),
  sampled: (id, note, world) =>
    world.config.sync !== 'single' && isTooDistant(note.distance, world) ? tellTooDistant(id, note) : null,
  answered: null,
})

function tellTooDistant(id: string, { server, sample }: Extract<Note, { type: 'sampled' }>): Sentence {
  const trip = formatDuration(roughly(sample.delay))
  const text = `${who(id)} cannot use the reply of ${who(server)}: after a round trip of ${trip} it may be over 1 s wrong`
  return say(text, [id, server], 'bad')
}

function tellDecided(id: string, { key, version, over }: Extract<Note, { type: 'decided' }>): Sentence {
  const { value } = version
  const known = over.map((other) => other.value)
  const about = key === DINNER ? '' : ` for ${key}`
  if (known.length > 1)
    return say(`${who(id)} has seen ${known.join(' and ')}, and chooses ${value}${about}`, [id], 'good')
  if (known[0] === value) return say(`${who(id)} agrees to ${value}${about}`, [id])
  return say(`${who(id)} proposes ${value}${about}${known.length === 0 ? '' : ` instead of ${known[0]}`}`, [id])
}

function tellHeard(id: string, { from, holds, isNew }: Extract<Note, { type: 'heard' }>): Sentence | null {
  if (holds.length === 0) return null
  if (holds.length > 1 && isNew) {
    const values = holds.join(' and ')
    const text = `${who(id)} now holds ${holds.length} plans: ${values} are concurrent`
    return turn(`${who(id)} got a concurrent plan`, say(text, [id, from], 'good'))
  }
  const text = isNew ? `now plans ${holds.join(' or ')}` : `keeps ${holds.join(' or ')}`
  const brief = `${who(id)} ${isNew ? 'took over' : 'kept'} ${holds.join(' and ')}`
  return { ...say(`${who(id)} hears from ${who(from)} and ${text}`, [id, from]), brief }
}

function tellCorrected(id: string, { by, atOnce }: Extract<Note, { type: 'corrected' }>): Sentence {
  const far = formatDuration(roughly(Math.abs(by)))
  const way = by > 0 ? 'forward' : 'back'
  const text = `${who(id)} sets the watch ${far} ${way}${atOnce ? '' : ', gradually'}`
  return turn(`${who(id)} set the clock ${far} ${way}`, say(text, [id], 'good'))
}

/** Clients only carry the user's requests, so the story leaves out their routine answers. */
const tellOutcome = linesByType<Clocks, Outcome>({
  held: (id, { versions }) => say(`The answer is ${valuesText(versions)}`, [id], 'good'),
  refused: (id, { by }) => say(`${who(by)} refuses the request`, [id], 'bad'),
  unknown: (id) => say('The request gets no answer', [id], 'bad'),
  decided: (id, { version }, { config }) =>
    config.commitWait ? say(`${version.value} is confirmed`, [id], 'good') : null,
  heard: null,
})
