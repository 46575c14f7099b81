import {
  type Command,
  type Event,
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
      const fact = told && factOf(event.process, event.note, world)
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
function tellInWorld(id: ProcessId, note: Note, world: World<Raft>): Sentence | null {
  switch (note.type) {
    case 'committed':
      return tellCommit(id, note, world)
    case 'becameLeader':
      return turn(
        say(`${who(id)} wins term ${note.term} with ${votesText(world, id, note.votes)}`, [id, ...note.votes], 'good'),
      )
    case 'becameCandidate': {
      const text = `${who(id)} ${CAMPAIGNS[note.after]} for term ${note.term}`
      return withOutcome(tooFewText(world, 'a leader needs'), text, [id])
    }
    case 'voted':
      return say(`${who(id)} decides to vote for ${who(note.candidate)} in term ${note.term}`, [id, note.candidate])
    case 'forcedCluster':
      return { ...turn(say(forcedText(id, note, world), [id], 'bad')), damage: 'New cluster forced' }
    case 'expelled':
      return turn(say(`${who(id)} stops: ${who(note.by)} says that it was removed for good`, [id, note.by], 'bad'))
    case 'exitedEmpty': {
      const text = `${who(id)} exits: its disk is empty, but ${who(note.by)} knows it as a member. Remove it, and add it again`
      return turn(say(text, [id, note.by], 'bad'))
    }
    case 'exitedAlone':
      return turn(say(`${who(id)} exits: it is new, and reaches no server that lists it as a member`, [id], 'bad'))
    case 'stopped':
      return say(`${who(id)} shuts down`, [id])
    case 'startedEmpty':
      return say(`${who(id)} gives up its old data, and enters the new cluster with an empty disk`, [id])
    default:
      return tellNote(id, note)
  }
}

/** A change of role, a loss or a refusal. */
const turn = (sentence: Sentence): Sentence => ({ ...sentence, isTurn: true })

function tellStepDown(id: ProcessId, { because, was, term }: Extract<Note, { type: 'steppedDown' }>): Sentence {
  if (because === id)
    return turn(say(`${who(id)} steps down: no majority has answered it for an election timeout`, [id], 'bad'))
  if (because === null) return turn(say(`${who(id)} is no longer in the configuration and steps down`, [id]))
  if (was !== 'leader')
    return say(`${who(id)} gives up its candidacy: it heard from ${who(because)} in term ${term}`, [id, because])
  return turn(say(`${who(id)} steps down: ${who(because)} is in term ${term}`, [id, because]))
}

function tellRefusal(id: ProcessId, note: Extract<Note, { type: 'refusedVote' }>): Sentence {
  const { candidate, pre, why } = note
  const text = `${who(id)} refuses ${who(candidate)} its ${pre ? 'pre-vote' : 'vote'}: ${refusalText(id, note)}`
  const told = say(text, [id, candidate])
  return why === 'notUpToDate' ? turn(told) : told
}

const withOutcome = (outcome: string | null, text: string, about: readonly ProcessId[]): Sentence =>
  outcome === null ? say(text, about) : say(`${outcome}. ${text}`, about, 'bad')

/** Makes the sentences that begin with this process, and are about it and some others. */
const sentenceOn =
  (id: ProcessId) =>
  (deed: string, others: readonly ProcessId[] = [], tone?: Sentence['tone']): Sentence =>
    say(`${who(id)} ${deed}`, [id, ...others], tone)

function tellNote(id: ProcessId, note: Note): Sentence | null {
  const tell = sentenceOn(id)
  switch (note.type) {
    case 'becamePreCandidate':
      return tell(`timed out and asks whether it could win term ${note.term} (pre-vote)`)
    case 'transferBegun':
      return tell(`hands its leadership over to ${who(note.to)}, and takes no requests meanwhile`, [note.to])
    case 'transferAborted':
      return tell(`stays leader: ${who(note.to)} has not taken over within an election timeout`, [note.to], 'bad')
    case 'transferGivenUp':
      return tell(`stays leader: ${who(note.to)} is losing its vote`, [note.to], 'bad')
    case 'forgotEntries':
      return say(forgotText(id, note), [note.server, id], 'bad')
    case 'forwarded':
      return tell(`forwards the request of ${who(note.client)} to ${who(note.to)}`, [note.client, note.to])
    case 'steppedDown':
      return tellStepDown(id, note)
    case 'refusedVote':
      return tellRefusal(id, note)
    case 'askedAgain':
      return tell(`has no result from ${who(note.from)} and tries ${who(note.to)}: ${plainText(note.text)}`, [
        note.from,
        note.to,
      ])
    case 'redirected':
      return note.to === null
        ? say(`${who(note.from)} tells ${who(id)} that it knows no leader`, [id, note.from])
        : say(`${who(note.from)} redirects ${who(id)} to ${who(note.to)}, the leader`, [id, note.from, note.to])
    default:
      return tellLogNote(id, note)
  }
}

/** Notes about logs, snapshots, restarts and membership. */
function tellLogNote(id: ProcessId, note: Note): Sentence | null {
  const tell = sentenceOn(id)
  switch (note.type) {
    case 'truncated':
      return turn(say(truncatedText(id, note), [id, note.leader], 'bad'))
    case 'tookSnapshot':
      return tell(`takes a snapshot of entries 1 to ${note.index}`)
    case 'sendsSnapshot':
      return tell(`sends ${who(note.to)} its snapshot up to entry ${note.index}: the entries that it lacks are gone`, [
        note.to,
      ])
    case 'installedSnapshot':
      return tell(`installs the snapshot of ${who(note.from)}, up to entry ${note.index}`, [note.from], 'good')
    case 'restored': {
      const both = `a snapshot up to entry ${note.snapshot}, a log up to entry ${note.entries}`
      const log = note.snapshot > 0 ? both : plural(note.entries, 'entry', 'entries')
      return tell(`is back with ${log} and term ${note.term} from its disk`)
    }
    case 'configProposed':
      return say(proposedText(id, note), [id, ...note.changes.map((change) => change.id)])
    case 'configCommitted':
      return say(`The configuration of entry ${note.index} is committed: ${configText(note.config)}`, [id], 'good')
    case 'unreadable':
      return tell(`cannot read ${note.message} from ${who(note.from)} and drops it: ${note.why}`, [note.from])
    case 'misread':
      return tell(`reads ${note.field} ${note.read} in ${note.message}; ${who(note.from)} meant ${note.meant}`, [
        note.from,
      ])
    case 'asksToJoin':
      return tell(`asks to join as a ${note.as}`)
    default:
      return null
  }
}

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

function refusalText(id: ProcessId, note: Extract<Note, { type: 'refusedVote' }>): string {
  switch (note.why) {
    case 'alreadyVoted':
      return `it has voted for ${note.votedFor === id ? 'itself' : who(note.votedFor ?? 'nobody')} in term ${note.term}`
    case 'notUpToDate':
      return 'its own log is more up-to-date'
    case 'oldTerm':
      return `it is in term ${note.term} already`
    case 'leaderCurrent':
      return 'it has heard from a leader within the minimum election timeout'
  }
}

function tellOutcome(client: ProcessId, outcome: Outcome, world: World<Raft>): Sentence {
  switch (outcome.type) {
    case 'ok': {
      const text = answerText(client, outcome, world)
      const about = [client, outcome.from]
      return isDoomed(outcome, world)
        ? say(`${text}. Only the old cluster has it, so it will be lost`, about, 'bad')
        : say(text, about, 'good')
    }
    case 'failed':
      if (outcome.byLearner)
        return turn(say(`${who(client, `Client ${client}`)} is refused: ${nameIds(outcome.why)}`, [client], 'bad'))
      return turn(say(`${who(client, `Client ${client}`)} gives up its read: ${nameIds(outcome.why)}`, [client], 'bad'))
    case 'unknown': {
      const state = world.state(client)
      const isRead = state?.kind === 'client' && state.ended?.what.command.type === 'get'
      const rest = isRead ? 'its read has no answer' : 'its write may or may not count'
      return turn(
        say(`${who(client, `Client ${client}`)} gives up waiting (${nameIds(outcome.why)}): ${rest}`, [client], 'bad'),
      )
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
