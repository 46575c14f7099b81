import {
  type Event,
  formatDuration,
  linesByType,
  type ProcessId,
  say,
  type Sentence,
  turn,
  who,
  type World,
} from '../../../kit/index.ts'
import { isTraitor } from '../checks/guarantee.ts'
import type { Message } from '../protocol/messages.ts'
import type { Note } from '../protocol/notes.ts'
import type { Action, Operation } from '../protocol/operations.ts'
import { operationText } from '../protocol/pbft/messages.ts'
import { quorumOf } from '../protocol/pbft/quorum.ts'
import { votersFor } from '../protocol/pbft/votes.ts'
import type { TacticName } from '../protocol/state.ts'
import type { Generals } from '../types.ts'
import { serverState } from '../view-model/server-state.ts'
import { FACT } from './facts.ts'
import { outcomeText, payload } from './labels.ts'

/** The sentences of this lab. Crashes, cuts and the like are narrated by shared code. */
export function story(event: Event<Generals>, world: World<Generals>): Sentence | null {
  if (event.type === 'noted') {
    const sentence = tell(event.process, event.note, world)
    return sentence && { ...sentence, details: event.note }
  }
  if (event.type === 'lost' && event.message.type === 'Word') {
    const text = `The messenger of ${who(event.process)} with message ${event.message.n} is captured`
    return say(text, [event.process, event.to], 'bad')
  }
  if (event.type === 'invoked') return say(`${who(event.process)} asks: ${asked(event.what)}`, [event.process])
  if (event.type !== 'completed') return null
  const { process: id, outcome } = event
  if (outcome.type === 'unknown') return say(`${who(id)} gives up, and does not know whether it was done`, [id], 'bad')
  return { ...say(`${who(id)} is told: ${outcomeText(outcome).text}`, [id], 'good'), fact: FACT.answered }
}

/** Of PBFT's votes, only the one that completes a quorum matters. Heartbeats never do. */
export function arrival(message: Message, from: ProcessId, to: ProcessId, world: World<Generals>): string | null {
  const state = serverState(world, to)
  const text = payload(message)
  if (text === null || message.type === 'Report') return null
  if (message.type === 'PrePrepare') return `${from} proposes “${text}” for line ${message.number} to ${to}`
  if ((message.type !== 'Prepare' && message.type !== 'Commit') || state?.kind !== 'replica')
    return `${who(to)} receives “${text}” from ${who(from)}`
  const quorum = quorumOf(world.ids('server').length, world.config)
  // The primary's proposal counts as its vote.
  const [count, what] = message.type === 'Prepare' ? [quorum - 1, 'votes'] : [quorum, 'confirms']
  return votersFor(state.votes, message).length === count ? `${to} has ${quorum} ${what} for “${text}”` : null
}

const asked = (what: Operation): string => (what.type === 'deed' ? `run a job on ${who('A2')}` : operationText(what))

const tell = linesByType<Generals>({
  turned: (id, { plan }) => `${who(id)} ${plan === 'honest' ? '' : 'is a traitor: it '}${HOW[plan]}`,
  lied: (id, { to, value }) => say(`${who(id)} lies to ${who(to)}: the order is “${value}”`, [id, to]),
  dawned: (id, note) => turn(`${who(id)} ${note.attacks ? 'attacked' : 'stayed'}`, say(dawned(id, note), [id])),
  captured: (id, { n }, world) => turn('a messenger was captured', say(captured(n, world), [id], 'bad')),
  did: (id, { times }) =>
    say(`The bank charges Ada${times > 1 ? ` again (${times} times in all)` : ''}`, [id], times > 1 ? 'bad' : 'good'),
  alerted: (id, note, world) =>
    turn(`${id} called ${note.about} down`, say(alerted(id, note, world), [id, note.about], 'bad')),
  cleared: (id, { about }) =>
    turn(`${id} called ${about} up`, say(`${who(id)} considers ${about} healthy again`, [id, about], 'good')),
  decided: (id, { value, because }, world) => {
    if (isTraitor(world, id)) return null
    return {
      ...say(`${who(id)} decides to ${value}: ${because}`, [id]),
      brief: `${id} chose ${value}`,
    }
  },
  executed: null,
  suspects: (id, { view, why }) =>
    turn(`a replica asked for view ${view}`, say(`${who(id)} asks for view ${view}: ${WHY[why]}`, [id], 'bad')),
  entered: (id, { leads, view }) =>
    leads ? turn(`${id} became primary`, say(`${who(id)} leads view ${view}`, [id], 'good')) : null,
  stable: null,
  caughtUp: (id, { from, to }) => `${who(id)} fetches ${numbers(from + 1, to)} from the others`,
})

const numbers = (from: number, to: number): string => (from === to ? `number ${to}` : `numbers ${from} to ${to}`)

function captured(n: number | null, { config }: World<Generals>): string {
  if (n === null) return 'The enemy takes a messenger'
  return `The enemy captures message ${n} of ${config.words}${config.capture === 'worst' ? ': without it one army is alone' : ''}`
}

function dawned(id: ProcessId, { attacks, missing }: Extract<Note, { type: 'dawned' }>): string {
  const lacks =
    missing === 0
      ? 'it has every message that it expects'
      : `${missing === 1 ? 'one message is' : `${missing} messages are`} missing`
  return `Dawn: ${who(id)} ${attacks ? 'attacks' : 'stays'}, ${lacks}`
}

function alerted(id: ProcessId, { about, status }: Extract<Note, { type: 'alerted' }>, world: World<Generals>): string {
  const why =
    status === 'silent' ? `no report for ${formatDuration(world.config.freshness)}` : 'it was told that it is critical'
  const truth = world.has(about) && world.status(about) === 'up' ? ' (it runs)' : ''
  return `${who(id)} alerts: ${about} is down, ${why}${truth}`
}

const HOW: Readonly<Record<TacticName, string>> = {
  split: 'says different things to different receivers',
  flip: 'says the opposite of what is true',
  silent: 'says nothing',
  byHand: 'says what you make it say',
  honest: 'has stopped lying',
}
const WHY = {
  waited: 'a request has not been executed in time',
  others: 'others ask for it, and one of them must be loyal',
  noView: 'the next primary does not begin its view',
  badView: 'the next primary has left out what had prepared',
} as const

/** Describes an action, as a phrase that follows “You”. */
export function actionText(action: Action, id: ProcessId): string {
  if (action.type === 'traitor' && action.plan === 'honest') return `stopped ${who(id)} lying`
  return action.type === 'traitor'
    ? `made ${who(id)} a traitor`
    : `had ${who(id)} say ${action.value} to ${who(action.to)}`
}
