import {
  byType,
  capitalize,
  type Event,
  linesByType,
  onPage,
  plural,
  type ProcessId,
  say,
  type Sentence,
  who,
  type World,
} from '../../../kit/index.ts'
import { type Ballot, ballotText, roundOf } from '../protocol/ballot.ts'
import type { Note } from '../protocol/notes.ts'
import type { Action, Outcome } from '../protocol/operations.ts'
import { acceptorCount, acceptQuorum } from '../protocol/quorum.ts'
import { PEOPLE, valueText } from '../protocol/value.ts'
import type { Paxos } from '../types.ts'
import { diskOf, valueState } from '../view-model/servers.ts'
import { claimantOf, operationText } from './labels.ts'
import { givenState } from '../protocol/given-state.ts'

type TellNote = (id: ProcessId, note: Note, world: World<Paxos>) => Sentence | null

/** Builds the story of one mode from its sentences for notes. */
const storyOf =
  (tellNote: TellNote) =>
  (event: Event<Paxos>, world: World<Paxos>): Sentence | null => {
    if (event.type === 'noted') {
      const told = tellNote(event.process, event.note, world) ?? tellCommon(event.process, event.note)
      return told && { ...told, fact: event.note.type, details: event.note, ...linkOf(event.note, event.process, told) }
    }
    if (event.type === 'completed') return tellOutcome(event.process, event.outcome, world)
    if (event.type !== 'invoked') return null
    const { process: id, what } = event
    const name = claimantOf(what)
    const server = what.via ?? 'its server'
    if (name !== null && 'key' in what) return say(`${name} asks ${server} for “${what.key}”`, [id])
    return say(`${who(id, `Client ${id}`)} asks ${server}: ${operationText(what)}`, [id])
  }

const turn = (brief: string) => ({ brief, isTurn: true })

/** A note's place in the chain below the headline. */
const linkOf = byType<Note, Partial<Sentence>, [id: ProcessId, told: Sentence]>({
  began: ({ ballot }, id) => ({ brief: `${id} began ballot ${roundOf(ballot)}` }),
  asks: ({ bound, value }, id) => (bound === null ? {} : turn(`${id} heard of a vote for ${valueText(value)}`)),
  voted: ({ value }, _id, told) => (told.tone === 'good' ? turn(`a quorum voted for ${valueText(value)}`) : {}),
  learned: ({ value, slot }) => (value.command === null ? {} : { brief: `slot ${slot} was chosen` }),
  beaten: (_, id) => ({ brief: `${id} was overtaken` }),
  leads: ({ ballot }, id) => turn(`${id} won ballot ${roundOf(ballot)}`),
  stepsDown: (_, id) => turn(`${id} stepped down`),
  finishes: (_, id) => turn(`${id} found an unfinished write`),
  default: {},
})

const tellOfValue = linesByType<Paxos>({
  began: (id, { ballot, value }, world) => {
    const known = valueState(world, id)?.chosen.at(0)
    const though = known ? `, although it knows that ${known.id} is chosen` : ''
    return `${id} starts ${roundText(ballot, world)} for ${value}${though}`
  },
  asks: tellAsked,
  voted: tellVote,
  learned: (id, { votes, value }) =>
    votes === null
      ? `${id} hears that ${value.id} is chosen`
      : `${id} counts ${votes} votes in one ballot and learns that ${value.id} is chosen`,
  default: null,
})

export const valueStory = storyOf(tellOfValue)

const tellOfLog = linesByType<Paxos>({
  began: (id, { ballot }) => `${id} hears no leader and starts ballot ${roundOf(ballot)}`,
  leads: (id, note) => say(`${id} leads ballot ${roundOf(note.ballot)}${takenText(note)}`, [id], 'good'),
  stepsDown: (id, { to }) => `${id} no longer leads: ${to ?? 'another'} has a higher ballot`,
  learned: (_, { votes, value, slot }) => {
    if (votes === null) return null
    return `${valueText(value)} is chosen in slot ${slot}, with ${votes} votes`
  },
  default: null,
})

export const logStory = storyOf(tellOfLog)

export const keysStory = storyOf((id, note) => {
  if (note.type === 'began') return say(`${id} starts ballot ${roundOf(note.ballot)}`, [id])
  if (note.type !== 'finishes') return null
  return say(`${id} first finishes a write that somebody else began: ${note.key} = ${note.value}`, [id])
})

export const actionText = ({ value }: Action, on: ProcessId): string =>
  value === undefined ? `let ${on} begin a ballot` : `let ${on} propose ${value}`

/** Like the stage, it names the whole ballot if another server has begun the same round. */
function roundText(ballot: Ballot, world: World<Paxos>): string {
  const tried = world.ids('server').map((id) => diskOf(world, id)?.tried ?? ballot)
  const isShared = tried.some((other) => other !== ballot && roundOf(other) === roundOf(ballot))
  return `ballot ${isShared ? ballotText(ballot) : roundOf(ballot)}`
}

function tellCommon(id: ProcessId, note: Note): Sentence | null {
  if (note.type === 'restored')
    return say(`${id} is back: its disk has kept its promise (${ballotText(note.promised)}) and its votes`, [id])
  if (note.type !== 'beaten') return null
  const [ballot, higher] = [note.ballot, note.by].map(ballotText)
  const plain = `ballot ${ballot}: the higher ballot ${higher} has overtaken it`
  const text = `${id} gives up ${onPage(`ballot ${roundOf(note.ballot)}: a higher ballot has overtaken it`, plain)}`
  return say(text, [id])
}

/** The vote that completes a quorum chooses the value, before any server knows it. */
function tellVote(id: ProcessId, { ballot, value }: Extract<Note, { type: 'voted' }>, world: World<Paxos>): Sentence {
  const text = `${id} votes for ${value.id} in ${roundText(ballot, world)}`
  const servers = world.ids('server')
  const votes = servers.filter((one) =>
    diskOf(world, one)?.record.some((mark) => mark.ballot === ballot && mark.value === value.id),
  ).length
  return votes === acceptQuorum(world, servers.length)
    ? say(
        `With ${votes} of ${acceptorCount(world, servers.length)} votes in ${roundText(ballot, world)}, ${value.id} is chosen`,
        [id],
        'good',
      )
    : say(text, [id])
}

function tellAsked(id: ProcessId, note: Extract<Note, { type: 'asks' }>, world: World<Paxos>): Sentence {
  const { ballot, value, bound } = note
  const text = valueText(value)
  if (givenState(world.config)?.proposes[id]?.ballot === ballot)
    return say(`${id} already has its promises for ballot ${ballotText(ballot)}, and proposes ${text}`, [id])
  if (bound === null)
    return say(`No promise for ${roundText(ballot, world)} reports a vote, so ${id} proposes ${text}`, [id])
  const { wanted = text, promises = [] } = valueState(world, id)?.proposals.find((one) => one.ballot === ballot) ?? {}
  const witness = promises.find(({ votes }) => votes[0]?.vote.ballot === bound)?.from ?? 'An acceptor'
  const reason = `${witness} reported a vote for ${text}, so ${id} must propose ${text}`
  return wanted === text ? say(reason, [id]) : say(`${reason} instead of ${wanted}`, [id], 'good')
}

function takenText({ taken, gaps }: Extract<Note, { type: 'leads' }>): string {
  const parts = [
    ...(taken > 0 ? [`finishes ${plural(taken, 'slot')} that had votes`] : []),
    ...(gaps > 0 ? [`fills ${plural(gaps, 'empty slot')} with no-ops`] : []),
  ]
  return parts.length === 0 ? '' : `. It first ${parts.join(' and ')}`
}

function tellOutcome(id: ProcessId, outcome: Outcome, world: World<Paxos>): Sentence {
  const state = world.state(id)
  const what = state?.kind === 'client' ? state.last?.what : undefined
  const name = (what && claimantOf(what)) ?? who(id, `Client ${id}`)
  switch (outcome.type) {
    case 'chosen':
      return say(`${who(id, 'The client')} is told that ${outcome.value} is chosen`, [id], 'good')
    case 'cannotTell':
      return say(`${who(id)} is told: the votes show no chosen value (${votesText(outcome.votes)})`, [id], 'bad')
    case 'written':
      if (what?.type === 'write' && PEOPLE.has(what.value))
        return say(`${capitalize(what.value)} is told that “${what.key}” is saved`, [id], 'good')
      return say(
        `${what === undefined ? 'The value' : operationText(what)} is written, and ${who(id, 'its client')} is told so`,
        [id],
        'good',
      )
    case 'read':
      return say(`${who(id)} reads ${outcome.value ?? 'nothing'}`, [id], 'good')
    case 'applied':
      return say(`${name} is told: applied`, [id], 'good')
    case 'notApplied':
      return say(`${name} is told: not applied, the key holds ${outcome.value ?? 'nothing'}`, [id], 'good')
    case 'unknown':
      return say(`${who(id)} does not know whether it happened: ${outcome.why}`, [id], 'bad')
    case 'failed':
      return say(`${who(id)} has no answer: ${outcome.why}`, [id], 'bad')
  }
}

const votesText = (votes: readonly (string | null)[]): string => votes.map((vote) => vote ?? 'no vote').join(', ')
