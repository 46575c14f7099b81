import {
  type Event,
  names,
  type ProcessId,
  say,
  type Sentence,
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
    const sentence = electionSentence(id, note, world) ?? lockSentence(id, note)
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

function electionSentence(id: ProcessId, note: Note, world: World<Election>): Sentence | null {
  switch (note.type) {
    case 'started':
      return say(`${id} ${TRIGGERS[note.trigger]}`, [id])
    case 'compared':
      if (note.did === 'forwarded') return say(`${id} forwards the id ${note.id}`, [id])
      if (note.did === 'replaced')
        return say(`${id} replaces the id ${note.id} with its higher ${candidateId(id, world.config)}`, [id])
      return say(`${id} drops the id ${note.id}: it has already sent a higher one`, [id])
    case 'skipped':
      return say(`${id} cannot reach ${note.server}, and skips it`, [id, note.server])
    case 'outranked':
      return say(`${id} gets “ok” from ${note.by}, and waits for the winner`, [id, note.by])
    case 'won':
      return victory(id, world)
    case 'follows':
      return say(`${id} ${note.wasLeading ? 'steps down and ' : ''}follows ${note.leader}`, [id, note.leader])
    case 'saved':
      return say(`${id} saves ${writeText(note.key, note.value)}`, [id])
    case 'copied':
      return say(`${id} replaces its data with ${note.from}’s`, [id, note.from])
    default:
      return null
  }
}

function victory(id: ProcessId, world: World<Election>): Sentence {
  const rivals = leadersIn(world).filter((other) => other !== id)
  const isHighest = id === world.ids('server').at(-1)
  const bully = isHighest ? 'no id is higher' : 'no higher server has answered'
  const text = `${id} leads: ${world.config.algorithm === 'ring' ? 'its own id has come back' : bully}`
  if (rivals.length === 0) return say(text, [id], 'good')
  return say(
    `${text}. But ${names(rivals)} still ${rivals.length === 1 ? 'leads' : 'lead'} too`,
    [id, ...rivals],
    'bad',
  )
}

function lockSentence(id: ProcessId, note: Note): Sentence | null {
  switch (note.type) {
    case 'requested':
      return say(`${id} asks for the lock${note.stamp > 0 ? `, with timestamp ${note.stamp}` : ''}`, [id])
    case 'deferred':
      return say(
        `${id} defers its reply to ${note.to}: ${note.isInside ? 'it is inside' : 'its own request comes first'}`,
        [id, note.to],
      )
    case 'queued':
      return say(`${id} queues ${note.server}: ${note.behind} has the lock`, [id, note.server, note.behind])
    case 'entered':
      return say(`${id} enters the critical section`, [id], 'good')
    case 'left':
      return say(`${id} leaves the critical section`, [id])
    case 'madeToken':
      return say(`${id} has waited long for the token, and makes a new one`, [id], 'bad')
    default:
      return null
  }
}
