import {
  type Event,
  linesByType,
  type ProcessId,
  say,
  type Sentence,
  verb,
  who,
  type World,
  writeText,
} from '../../../kit/index.ts'
import { operationText } from '../checks/writes.ts'
import { candidateId } from '../protocol/ids.ts'
import type { Note, Trigger } from '../protocol/notes.ts'
import type { Election } from '../types.ts'
import { leadersIn } from '../view-model/states.ts'
import { outcomeText } from './labels.ts'

export const actionText = ({ type }: Election['action'], id: ProcessId): string =>
  type === 'elect' ? `made ${id} start an election` : `made ${id} ask for the lock`

export function story(event: Event<Election>, world: World<Election>): Sentence | null {
  if (event.type === 'noted') {
    const { process: id, note } = event
    const sentence = tellNote(id, note, world)
    return sentence && { ...sentence, ...briefOf(id, note), details: note }
  }
  if (event.type === 'invoked') return say(`${who(event.process)} asks: ${operationText(event.what)}`, [event.process])
  if (event.type !== 'completed') return null
  const { process, outcome } = event
  if (outcome.type === 'unknown') return say(`${who(process)} gets no answer`, [process], 'bad')
  if (outcome.type === 'noLeader') return say(`${who(process)} is refused: no leader is known`, [process], 'bad')
  return say(`${who(process)} gets “${outcomeText(outcome).text}” from ${outcome.by}`, [process, outcome.by], 'good')
}

/** The events of the chain below the headline. */
function briefOf(id: ProcessId, note: Note): Pick<Sentence, 'brief' | 'isTurn'> {
  if (note.type === 'won') return { brief: `${id} won`, isTurn: true }
  if (note.type === 'follows' && note.wasLeading) return { brief: `${id} stepped down`, isTurn: true }
  if (note.type === 'started' && note.trigger === 'silence') return { brief: `${id} missed the heartbeats` }
  if (note.type === 'skipped') return { brief: `${id} skipped ${note.server}`, isTurn: true }
  if (note.type === 'deferred') return { brief: `${id} deferred its reply to ${note.to}` }
  return note.type === 'entered' || note.type === 'left' ? { brief: `${id} ${note.type} the critical section` } : {}
}

const TRIGGERS: Record<Trigger, string> = {
  user: 'starts an election',
  asked: 'answers “ok”, and starts its own election',
  silence: 'has missed five heartbeats, and starts an election',
  restart: 'is back, and starts an election',
  noResult: 'has heard of no winner, and starts again',
}

const tellNote = linesByType<Election>({
  started: (id, { trigger }) => `${id} ${TRIGGERS[trigger]}`,
  compared: (id, note, world) => {
    if (note.did === 'forwarded') return `${id} forwards the id ${note.id}`
    if (note.did === 'replaced')
      return `${id} replaces the id ${note.id} with its higher ${candidateId(id, world.config)}`
    return `${id} drops the id ${note.id}: it has already sent a higher one`
  },
  skipped: (id, { server }) => say(`${id} cannot reach ${server}, and skips it`, [id, server]),
  outranked: (id, { by }) => say(`${id} gets “ok” from ${by}, and waits for the winner`, [id, by]),
  won: (id, _note, world) => victory(id, world),
  follows: (id, { wasLeading, leader }) =>
    say(`${id} ${wasLeading ? 'steps down and ' : ''}follows ${leader}`, [id, leader]),
  saved: (id, { key, value }) => `${id} saves ${writeText(key, value)}`,
  copied: (id, { from }) => say(`${id} replaces its data with ${from}’s`, [id, from]),
  requested: (id, { stamp }) => `${id} asks for the lock${stamp > 0 ? `, with timestamp ${stamp}` : ''}`,
  deferred: (id, { to, isInside }) =>
    say(`${id} defers its reply to ${to}: ${isInside ? 'it is inside' : 'its own request comes first'}`, [id, to]),
  queued: (id, { server, behind }) => say(`${id} queues ${server}: ${behind} has the lock`, [id, server, behind]),
  entered: (id) => say(`${id} enters the critical section`, [id], 'good'),
  left: (id) => `${id} leaves the critical section`,
  madeToken: (id) => say(`${id} has waited long for the token, and makes a new one`, [id], 'bad'),
  default: null,
})

function victory(id: ProcessId, world: World<Election>): Sentence {
  const rivals = leadersIn(world).filter((other) => other !== id)
  const isHighest = id === world.ids('server').at(-1)
  const bully = isHighest ? 'no id is higher' : 'no higher server has answered'
  const text = `${id} leads: ${world.config.algorithm === 'ring' ? 'its own id has come back' : bully}`
  if (rivals.length === 0) return say(text, [id], 'good')
  return say(`${text}. But ${verb(rivals, 'still leads', 'still lead')} too`, [id, ...rivals], 'bad')
}
