import { configures, listOf, plural, repairs, sample, type SuggestionContext, who } from '../../../../kit/index.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import { campaigns, canLead, dueAt, isCut, isLonely, reachedBy, votersIn } from '../../view-model/reach.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { refusalWords } from '../labels.ts'
import { logsText } from '../repair.ts'
import { roundTripText } from '../round-trip.ts'
import { deposal, deposalText, joined, named, type Told } from './words.ts'

const TIMERS =
  'Each heartbeat resets a follower’s election timer. The timers have random lengths, so one usually runs out first, and its server asks for votes.'
const RESTRICTION =
  'A vote goes only to a log that is at least as up-to-date: with a later last term, or the same and no shorter (§5.4.1).'

/** No leader can commit: why none can be elected, or how far the election has come. */
export function withoutLeader(view: RaftView, context: SuggestionContext): Told {
  const { world } = context
  const able = view.servers.filter((server) => canLead(server, view, world))
  if (able.length === 0) return noMajority(view, context)
  const newest = Math.max(...able.map(({ term }) => term))
  const candidates = able.filter((one) => campaigns(one) && one.term === newest)
  const usual = candidates.length > 0 ? election(view, context, candidates, able) : silence(view, context, able)
  const told = votersIn(view).length > 1 ? withSlowVotes(usual, context) : usual
  const deposed = deposal(context)
  return deposed === undefined ? told : { ...told, text: joined(deposalText(deposed), told.text) }
}

/** A long round trip spoils most elections. It spoils all if even the fastest outlasts the longest timeout. */
function withSlowVotes(told: Told, { world }: SuggestionContext): Told {
  const config = world.config as RaftConfig
  const slow = roundTripText(world.network, config)
  if (slow === null) return told
  const { electionTimeoutMin: min, electionTimeoutMax: max } = config
  const longer = configures({ electionTimeoutMin: min * 2, electionTimeoutMax: max * 2 })
  const suggestions = [{ label: 'Double the election timeout', ...longer }, ...(told.suggestions ?? [])]
  return 2 * sample(world.network.latency, 0) > max
    ? { state: 'stuck', text: 'Candidates give up before their votes can arrive.', why: `${slow}.`, suggestions }
    : { ...told, why: `${told.why}\nMost elections fail. ${slow}.`, suggestions }
}

function noMajority(view: RaftView, { world, requests }: SuggestionContext): Told {
  const voters = votersIn(view)
  const still = view.servers.filter(({ id, status }) => status !== 'up' && voters.includes(id))
  const [up, needed] = [voters.length - still.length, majorityOf(voters.length)]
  const waiter = view.clients.find(({ id, text }) => text !== null && requests.some(({ client }) => client === id))
  const waits = waiter?.text ? `${who(waiter.id)}’s ${named(waiter.text)} waits. ` : ''
  const rule = `Electing a leader and committing a write each take ${needed} of the ${plural(voters.length, 'voter')}.`
  if (up >= needed || still.length === 0)
    return {
      state: 'stuck',
      text: `${waits}No side has a majority, so nothing commits.`,
      why: `${rule} No server can reach that many. Raft stops rather than let the sides disagree.`,
      suggestions: repairs(world),
    }
  const ids = still.map(({ id }) => id)
  const verb = still.every(({ status }) => status === 'down') ? ['is up', 'are up'] : ['runs', 'run']
  const few = `Only ${up} of ${voters.length} servers ${verb[Number(up !== 1)]}, and Raft needs ${needed}.`
  return {
    state: 'stuck',
    text: up === 0 ? `${waits}No server is running.` : waits === '' ? `${few} Nothing commits.` : waits + few,
    about: ids,
    why: `${rule} ${listOf(ids)} cannot answer.${diskText(still)}`,
    suggestions: repairs(world, ids),
  }
}

function diskText(still: readonly ServerView[]): string {
  const down = still.filter(({ status }) => status === 'down')
  const empty = down.flatMap(({ id, lastIndex }) => (lastIndex === 0 ? id : []))
  if (empty.length > 0) return ` ${listOf(empty)} will restart with an empty log.`
  return down.length > 0 ? ' A crashed server restarts with the log that is on its disk.' : ''
}

/** The servers that could lead wait for their timers, unless heartbeats from a leader that cannot hear them reset those. */
function silence(view: RaftView, context: SuggestionContext, able: readonly ServerView[]): Told {
  const { world } = context
  const old = view.servers.find(({ id }) => id === view.leader)
  const lonely = able.filter((server) => isLonely(server, view, world))
  const isHeard = old?.status === 'up' && lonely.length === 0 && able.every(({ id }) => !isCut(world, old.id, id))
  if (isHeard && !able.includes(old)) return deafLeader(old, context)
  const lost = able
    .map(({ leaderId }) => view.servers.find(({ id }) => id === leaderId))
    .find((one) => one !== undefined)
  const fate =
    lost === undefined || able.includes(lost) ? null : lost.status === 'up' ? 'is cut off' : `is ${lost.status}`
  const lead = fate === null ? 'Nobody leads.' : `The leader ${lost?.id} ${fate}, so no heartbeats come.`
  return { ...untilTimeout(context, able), text: `${lead} The first timer to run out starts an election.`, why: TIMERS }
}

function deafLeader({ id }: ServerView, { world, at }: SuggestionContext): Told {
  const text = `${id} cannot hear a majority, but its heartbeats keep the others from electing.`
  const check = dueAt(world, id, 'quorum')
  if (check !== undefined)
    return { state: 'waiting', text, waitsUntil: Math.max(at, check), why: `With check-quorum, ${id} will step down.` }
  return {
    state: 'stuck',
    text,
    about: [id],
    why: `${id} can commit nothing without replies. Check-quorum makes such a leader step down.`,
    suggestions: [{ label: 'Switch check-quorum on', ...configures({ checkQuorum: true }), more: true }],
  }
}

function untilTimeout({ world, at }: SuggestionContext, able: readonly ServerView[]) {
  const first = Math.min(...able.map(({ id }) => dueAt(world, id, 'election') ?? Infinity))
  return first === Infinity
    ? ({ state: 'busy' } as const)
    : ({ state: 'waiting', waitsUntil: Math.max(at, first) } as const)
}

function election(view: RaftView, context: SuggestionContext, candidates: ServerView[], able: ServerView[]): Told {
  const { servers } = view
  const best = candidates.reduce((a, b) => (b.votesGranted.length > a.votesGranted.length ? b : a))
  const { id, term, role, decided, votesGranted } = best
  const needed = majorityOf(best.configuration?.voters.length ?? 1)
  const mayWin = (one: ServerView) =>
    reachedBy(one.id, servers, context.world).length - one.votesRefused.length >= needed
  const stage = candidates.some(mayWin) ? ({ state: 'busy' } as const) : untilTimeout(context, able)
  const refusals = servers.flatMap(({ id: voter, decided: its }) =>
    its?.type === 'vote' && its.why === 'notUpToDate' && its.message.candidateId === id ? { voter, its } : [],
  )
  const [first] = refusals
  if (first !== undefined && candidates.length === 1)
    return {
      ...stage,
      text: `${id} is refused by ${listOf(
        refusals.map(({ voter }) => voter),
        { max: 4 },
      )}: ${refusalWords(first.its, id)}.`,
      why: `${logsText(first.voter, first.its)}.\n${RESTRICTION}`,
    }
  const why = `A leader needs ${plural(needed, 'vote')}, and each server votes once per term.\n${TIMERS}`
  const about = candidates.map((one) => one.id)
  if (stage.state === 'waiting')
    return {
      ...stage,
      text: `Term ${term}: ${candidates.length > 1 ? 'a split vote' : 'too few votes'}, so nobody has ${needed}. The next timer starts a new term.`,
      why,
    }
  if (role === 'preCandidate')
    return { ...stage, text: `${id} asks whether it could win an election (a pre-vote).`, why }
  if (candidates.length > 1)
    return { ...stage, about, why, text: `${listOf(about, { max: 3 })} ask for votes. Only one can win term ${term}.` }
  const count =
    votesGranted.length === 0
      ? 'It first saves its own to disk.'
      : `It has ${votesGranted.length} of ${best.configuration?.voters.length}, and needs ${needed}.`
  const asks =
    decided?.type === 'campaign' && decided.after === 'transfer' ? 'was asked to take over, and asks' : 'asks'
  return {
    ...stage,
    about,
    why,
    text: `${id} ${asks} for votes in term ${term}. ${count}`,
  }
}
