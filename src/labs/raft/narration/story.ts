import {
  type Command,
  type Event,
  linesByType,
  listOf,
  nameIds,
  plural,
  type ProcessId,
  say,
  type Sentence,
  who,
  type World,
} from '../../../kit/index.ts'
import { isDoomed } from '../checks/monitors/memory.ts'
import { changeText, requestText } from '../protocol/membership/config-entry.ts'
import type { Note } from '../protocol/notes.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Action, Raft } from '../types.ts'
import { factOf, withFact } from './facts.ts'
import { forcedText } from './forced.ts'
import { configText, entriesText, operationText, plainText, READ_NAMES, resultText, shownText } from './labels.ts'
import { tellCommit, tellProgress } from './progress.ts'
import { tellRepair } from './repair.ts'
import { splitVoteText, tooFewText, votesText } from './votes.ts'

/** This lab's stories. Generic events, such as commands, crashes and cuts, are narrated elsewhere. */
export function story(event: Event<Raft>, world: World<Raft>): Sentence | null {
  switch (event.type) {
    case 'noted': {
      const told = tellInWorld(event.process, event.note, world)
      const fact = told && factOf(event.note, event.process, world)
      return told && fact ? withFact(told, fact) : told
    }
    case 'sent':
    case 'delivered':
    case 'synced':
      return tellStep(event, world)
    case 'crashed': {
      const tooFew = world.ids('server').includes(event.process) ? tooFewText(world, 'writes need') : null
      return tooFew === null ? null : withFact(say(tooFew, [event.process], 'bad'), { type: 'lostMajority' })
    }
    case 'invoked':
      return say(
        `${who(event.process, `Client ${who(event.process)}`)} asks${via(event.what)}: ${plainText(operationText(event.what))}`,
        [event.process],
      )
    case 'completed':
      return withFact(tellOutcome(event.process, event.outcome, world), { type: 'ended', operation: event.operation })
    default:
      return null
  }
}

function tellStep(event: Event<Raft>, world: World<Raft>): Sentence | null {
  if (event.type !== 'synced') return tellRepair(event, world) ?? tellProgress(event, world)
  const split = splitVoteText(world, event.process)
  return split === null ? null : say(split, [event.process], 'bad')
}

/** The steps of a request and of a log's repair leave no note, so their messages are told. So is the sync that splits a vote. */
export const isTold = (event: Event<Raft>, world: World<Raft>): boolean => tellStep(event, world) !== null

/** Describes an action, as a phrase that follows “You”. */
export function actionText(action: Action, on: ProcessId): string {
  if (action.type === 'propose') return `proposed ${shownText(action.command)} to ${who(on)}`
  if (action.type === 'campaign') return `let ${who(on)} campaign`
  if (action.type === 'stop') return `shut ${who(on)} down`
  if (action.type === 'forceNewCluster') return `forced a new cluster from ${who(on)}`
  if (action.type === 'transfer') return `asked ${who(on)} to hand over to ${who(action.to)}`
  if (action.type === 'askToJoin') return `let ${who(on)} ask to join as a ${action.as}`
  if (action.type === 'changeConfig')
    return `asked ${who(on)} for a change of the configuration: ${nameIds(requestText(action))}`
  if (action.type === 'damageDisk')
    return `erased ${action.keeps === null ? 'the vote' : `the log from index ${action.keeps + 1} on`} from the disk of ${who(on)}`
  if (action.so === 'given') return `set the election timer of ${who(on)}`
  return action.so === 'aligned' ? 'aligned the election timers' : 'spread the election timers'
}

/** The server that a command adds or removes, if it is only one. */
function changeIn(command: Command<Raft>) {
  const changes = command.type === 'act' && 'changes' in command.action ? command.action.changes : []
  return changes?.length === 1 ? changes[0] : undefined
}

/** A click that changes the members also stops, wipes or starts the server, and sends its clients elsewhere. */
export function jointAction(commands: readonly Command<Raft>[]) {
  const [first, second] = commands.flatMap((one) => changeIn(one) ?? [])
  const isRemoved = first?.type === 'remove'
  if (first === undefined || (second && !(isRemoved && second.id === first.id))) return undefined
  const steps = commands.filter(
    (one) =>
      changeIn(one) ??
      (one.type === 'crash' || one.type === 'wipe' || one.type === 'restart'
        ? one.process === first.id
        : one.type === 'move' && isRemoved),
  )
  const has = (type: string) => steps.some((one) => one.type === type)
  const name = who(first.id)
  const text = second
    ? `replaced ${name}`
    : isRemoved
      ? `removed ${name}${has('crash') ? ' and switched it off' : ''}`
      : `added ${name}${has('wipe') ? ' with an empty disk' : ''}`
  return steps[1] && { text, steps }
}

/** Notes whose sentence depends on the state of the cluster. */
const tellInWorld = linesByType<Raft>({
  committed: (id, note, world) => tellCommit(id, note, world),
  becameLeader: (id, { term, votes }, world) =>
    asTurn(say(`${who(id)} wins term ${term} with ${votesText(world, id, votes)}`, [id, ...votes], 'good')),
  becameCandidate: (id, { after, term }, world) => {
    const text = `${who(id)} ${CAMPAIGNS[after]} for term ${term}`
    return withOutcome(tooFewText(world, 'a leader needs'), text, [id])
  },
  voted: (id, { candidate, term }) =>
    say(`${who(id)} decides to vote for ${who(candidate)} in term ${term}`, [id, candidate]),
  forcedCluster: (id, note, world) => ({
    ...asTurn(say(forcedText(id, note, world), [id], 'bad')),
    damage: 'New cluster forced',
  }),
  expelled: (id, { by }) =>
    asTurn(say(`${who(id)} stops: ${who(by)} says that it was removed for good`, [id, by], 'bad')),
  exitedEmpty: (id, { by }) => {
    const text = `${who(id)} exits: its disk is empty, but ${who(by)} knows it as a member. Remove it, and add it again`
    return asTurn(say(text, [id, by], 'bad'))
  },
  exitedAlone: (id) =>
    asTurn(say(`${who(id)} exits: it is new, and reaches no server that lists it as a member`, [id], 'bad')),
  stopped: (id) => `${who(id)} shuts down`,
  startedEmpty: (id) => `${who(id)} gives up its old data, and enters the new cluster with an empty disk`,
  becamePreCandidate: (id, { term }) => `${who(id)} timed out and asks whether it could win term ${term} (pre-vote)`,
  transferBegun: (id, { to }) =>
    say(`${who(id)} hands its leadership over to ${who(to)}, and takes no requests meanwhile`, [id, to]),
  transferAborted: (id, { to }) =>
    say(`${who(id)} stays leader: ${who(to)} has not taken over within an election timeout`, [id, to], 'bad'),
  transferGivenUp: (id, { to }) => say(`${who(id)} stays leader: ${who(to)} is losing its vote`, [id, to], 'bad'),
  forgotEntries: (id, note) => say(forgotText(id, note), [note.server, id], 'bad'),
  forwarded: (id, { client, to }) =>
    say(`${who(id)} forwards the request of ${who(client)} to ${who(to)}`, [id, client, to]),
  steppedDown: tellStepDown,
  refusedVote: tellRefusal,
  askedAgain: (id, { from, to, text }) =>
    say(`${who(id)} has no result from ${who(from)} and tries ${who(to)}: ${plainText(text)}`, [id, from, to]),
  redirected: (id, { to, from }) =>
    to === null
      ? say(`${who(from)} tells ${who(id)} that it knows no leader`, [id, from])
      : say(`${who(from)} redirects ${who(id)} to ${who(to)}, the leader`, [id, from, to]),
  truncated: (id, note) => asTurn(say(truncatedText(id, note), [id, note.leader], 'bad')),
  tookSnapshot: (id, { index }) => `${who(id)} takes a snapshot of entries 1 to ${index}`,
  sendsSnapshot: (id, { to, index }) =>
    say(`${who(id)} sends ${who(to)} its snapshot up to entry ${index}: the entries that it lacks are gone`, [id, to]),
  installedSnapshot: (id, { from, index }) =>
    say(`${who(id)} installs the snapshot of ${who(from)}, up to entry ${index}`, [id, from], 'good'),
  restored: (id, { snapshot, entries, term }) => {
    const both = `a snapshot up to entry ${snapshot}, a log up to entry ${entries}`
    const log = snapshot > 0 ? both : plural(entries, 'entry', 'entries')
    return `${who(id)} is back with ${log} and term ${term} from its disk`
  },
  configProposed: (id, note) => say(proposedText(id, note), [id, ...note.changes.map((change) => change.id)]),
  configCommitted: (id, { index, config }) =>
    say(`The configuration of entry ${index} is committed: ${configText(config)}`, [id], 'good'),
  unreadable: (id, { message, from, why }) =>
    say(`${who(id)} cannot read ${message} from ${who(from)} and drops it: ${why}`, [id, from]),
  misread: (id, note) =>
    say(`${who(id)} reads ${note.field} ${note.read} in ${note.message}; ${who(note.from)} meant ${note.meant}`, [
      id,
      note.from,
    ]),
  asksToJoin: (id, { as }) => `${who(id)} asks to join as a ${as}`,
  default: null,
})

/** A change of role, a loss or a refusal. */
const asTurn = (sentence: Sentence): Sentence => ({ ...sentence, isTurn: true })

function tellStepDown(id: ProcessId, { because, was, term }: Extract<Note, { type: 'steppedDown' }>): Sentence {
  if (because === id)
    return asTurn(say(`${who(id)} steps down: no majority has answered it for an election timeout`, [id], 'bad'))
  if (because === null) return asTurn(say(`${who(id)} is no longer in the configuration and steps down`, [id]))
  if (was !== 'leader')
    return say(`${who(id)} gives up its candidacy: it heard from ${who(because)} in term ${term}`, [id, because])
  return asTurn(say(`${who(id)} steps down: ${who(because)} is in term ${term}`, [id, because]))
}

function tellRefusal(id: ProcessId, note: Extract<Note, { type: 'refusedVote' }>): Sentence {
  const { candidate, pre, why } = note
  const text = `${who(id)} refuses ${who(candidate)} its ${pre ? 'pre-vote' : 'vote'}: ${refusalText(id, note)}`
  const told = say(text, [id, candidate])
  return why === 'notUpToDate' ? asTurn(told) : told
}

const withOutcome = (outcome: string | null, text: string, about: readonly ProcessId[]): Sentence =>
  outcome === null ? say(text, about) : say(`${outcome}. ${text}`, about, 'bad')

type Truncated = Extract<Note, { type: 'truncated' }>

/** It does not say that they were uncommitted: after wipes, a lying disk or a mistake, they may have been. */
function truncatedText(id: ProcessId, note: Truncated): string {
  const asked = note.entries.filter((entry) => entry.client !== '')
  const terms = new Set(note.entries.map(({ term }) => `term ${term}`))
  const lost = (asked.length === 0 ? [...terms] : asked.map((entry) => plainText(entry.text))).join(', ')
  const where = entriesText(note.from, note.from + note.entries.length - 1)
  const one = note.entries.length === 1
  const why = `${one ? 'it is' : 'they are'} not in the log of ${who(note.leader)}, which leads term ${note.term}`
  return `${who(id)} erases ${where} (${lost}): ${why}`
}

function proposedText(id: ProcessId, { index, op, changes }: Extract<Note, { type: 'configProposed' }>): string {
  if (op === 'leaveJoint') return `${who(id)} leaves the joint configuration with entry ${index}`
  const what = listOf(changes.map(changeText).map(nameIds), { empty: '' })
  if (op === 'simple') return `${who(id)} logs a change of the configuration as entry ${index}: ${what}`
  return `${who(id)} logs a joint configuration as entry ${index}: ${what}; both majorities decide from now on`
}

/** Reports the lost entries, the leader's response, and the advice for operators. */
function forgotText(leader: ProcessId, { server, upTo }: Extract<Note, { type: 'forgotEntries' }>): string {
  const what = `${who(server)} has forgotten entries that it had acknowledged, up to entry ${upTo}: its disk lost them`
  return `${what}. ${who(leader)} sends them again. In production, remove a server that lost its disk and add it as a new one`
}

const refusalText = (id: ProcessId, { why, votedFor, term }: Extract<Note, { type: 'refusedVote' }>): string =>
  ({
    alreadyVoted: `it has voted for ${votedFor === id ? 'itself' : who(votedFor ?? 'nobody')} in term ${term}`,
    notUpToDate: 'its own log is more up-to-date',
    oldTerm: `it is in term ${term} already`,
    leaderCurrent: 'it has heard from a leader within the minimum election timeout',
  })[why]

function tellOutcome(client: ProcessId, outcome: Outcome, world: World<Raft>): Sentence {
  const name = who(client, `Client ${client}`)
  switch (outcome.type) {
    case 'ok': {
      const text = answerText(client, outcome, world)
      const about = [client, outcome.from]
      return isDoomed(outcome, world)
        ? say(`${text}. Only the old cluster has it, so it will be lost`, about, 'bad')
        : say(text, about, 'good')
    }
    case 'failed':
      if (outcome.byLearner) return asTurn(say(`${name} is refused: ${nameIds(outcome.why)}`, [client], 'bad'))
      return asTurn(say(`${name} gives up its read: ${nameIds(outcome.why)}`, [client], 'bad'))
    case 'unknown': {
      const state = world.state(client)
      const isRead = state?.kind === 'client' && state.ended?.what.command.type === 'get'
      const rest = isRead ? 'its read has no answer' : 'its write may or may not count'
      return asTurn(say(`${name} gives up waiting (${nameIds(outcome.why)}): ${rest}`, [client], 'bad'))
    }
  }
}

function answerText(client: ProcessId, outcome: Extract<Outcome, { type: 'ok' }>, world: World<Raft>): string {
  const state = world.state(client)
  const last = state?.kind === 'client' ? state.last : null
  const what = last === null ? 'The request' : plainText(operationText(last.what))
  const answer = `${who(outcome.from)} answers ${who(client, `client ${client}`)}: ${resultText(outcome.result)}`
  return outcome.result.type === 'value' ? `${answer}${servedText(outcome)}` : `${what} is committed, and ${answer}`
}

const CAMPAIGNS: Record<Extract<Note, { type: 'becameCandidate' }>['after'], string> = {
  timeout: 'timed out and starts an election',
  preVotes: 'could win, and starts an election',
  transfer: 'was asked to take over and starts an election',
}

/** Describes how a read was served: mode, log index and term. */
function servedText({ served: { mode, index, term } }: Extract<Outcome, { type: 'ok' }>): string {
  return ` (${READ_NAMES[mode]}, as of entry ${index}, in term ${term})`
}

const via = (what: Operation): string => (what.via === undefined ? ' a server' : ` ${who(what.via)}`)
