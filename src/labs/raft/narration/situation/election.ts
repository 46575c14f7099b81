import { configures, type Headline, plural, sample, type ToldEvent } from '../../../../kit/index.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import { campaigns, dueAt, reachedBy, votersIn } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { type Line, linesOf } from '../facts.ts'
import { logsText } from '../repair.ts'
import { roundTripText } from '../round-trip.ts'
import { type Account, coming, done, type Draft, failed, tallyText, waitingUntil } from './phases.ts'
import type { Scene } from './scene.ts'
import { TERMS } from './words.ts'

const TIMERS =
  'Each heartbeat resets a follower’s election timer. The timers have random lengths, so one usually runs out first, and its server asks for votes.'
const RESTRICTION =
  'A vote goes only to a log that is at least as up-to-date: with a later last term, or the same and no shorter (§5.4.1).'
/** From this many terms in a row without a winner on, elections are told as one thing that repeats. */
const MANY_TERMS = 5

/** One headline from the loss of a leader until the next one wins. */
export function describeElection(scene: Scene): Account {
  const { view, lines } = scene
  const won = linesOf(lines, 'elected').at(-1)?.details.term ?? 0
  const terms = new Set(candidacies(scene, lines).flatMap(({ details: { term } }) => (term > won ? term : [])))
  const isRoutine = terms.size >= MANY_TERMS
  const rule = `A leader needs ${plural(majorityOf(votersIn(view).length), 'vote')}, and each server votes once per term.`
  return withSlowVotes(scene, {
    ...electionState(scene),
    text: isRoutine ? 'One election after another ends without a winner.' : occasionText(scene),
    why: `${rule}\n${refusalText(scene) ?? (oustedLeader(scene) === undefined ? TIMERS : TERMS)}`,
    draft: isRoutine ? REPEATING : electionPhases(scene, lines),
    isRoutine,
  })
}

export const REPEATING: Draft = [coming('elections', 'elections repeat')]

/** Why the leader before this election is out, as a clause: `n1 is down`. Null if it could lead again. */
export function absenceText(scene: Scene): string | null {
  const old = formerLeader(scene)
  if (old === undefined || scene.able.includes(old)) return null
  if (old.status !== 'up') return `${old.id} is ${old.status}`
  return `${old.id} ${old.configuration?.voters.includes(old.id) ? 'is cut off' : 'has given up its vote'}`
}

function formerLeader({ view, leader }: Scene): ServerView | undefined {
  const reign = view.reigns.findLast(({ term }) => term < (leader?.term ?? Infinity))
  return view.servers.find(({ id }) => reign?.leaders.includes(id))
}

const doomedLeader = ({ able, leader }: Scene): ServerView | undefined =>
  able.find((one) => one.role === 'leader' && one !== leader)

const oustedLeader = (scene: Scene): string | undefined =>
  doomedLeader(scene)?.id ?? linesOf(scene.lines, 'deposed').at(-1)?.about[0]

export const handoverText = (from = '', to = ''): string => `${from} hands its leadership to ${to}.`

function occasionText(scene: Scene): string {
  const absence = absenceText(scene)
  if (absence !== null) return `The leader ${absence}, so no heartbeats come. The others elect a new one.`
  const handover = linesOf(scene.lines, 'handsOver', 'keptLead', 'elected').at(-1)
  if (handover?.details.type === 'handsOver') return handoverText(...handover.about)
  const ousted = oustedLeader(scene)
  const cause = ousted === undefined ? 'Nobody leads' : `A higher term ends ${ousted}’s leadership`
  return `${cause}, so the servers hold an election.`
}

/** Those of a minority come and go, and explain nothing. */
const candidacies = ({ able }: Scene, lines: readonly ToldEvent[]): Line<'campaigned'>[] =>
  linesOf(lines, 'campaigned').filter(({ about }) => able.some(({ id }) => id === about[0]))

/** The candidate of the newest term with the most votes cast, among those that can still win. */
function favourite(scene: Scene): ServerView | undefined {
  const { able, view, world } = scene
  const newest = Math.max(...able.map(({ term }) => term))
  const mayWin = ({ id, votesRefused, configuration }: ServerView) =>
    reachedBy(id, view.servers, world).length - votesRefused.length >= majorityOf(configuration?.voters.length ?? 1)
  const isCounting = ({ id, disk }: ServerView) =>
    disk.unsynced > 0 ||
    able.some((voter) => voter.votedFor === id && voter.disk.unsynced > 0) ||
    world.flights.some(({ from, to, type }) => (from === id || to === id) && BALLOTS.has(type))
  const support = ({ id, role, term, votesGranted }: ServerView) =>
    role === 'candidate'
      ? view.servers.filter((one) => one.term === term && one.votedFor === id).length
      : votesGranted.length
  const began = ({ id }: ServerView) => linesOf(scene.lines, 'campaigned').findLastIndex(({ about }) => about[0] === id)
  return able
    .filter((one) => campaigns(one) && one.term === newest && mayWin(one) && (isCounting(one) || isFresh(scene, one)))
    .toSorted((a, b) => support(b) - support(a) || began(a) - began(b))[0]
}

const BALLOTS = new Set(['RequestVote', 'RequestVoteReply', 'PreVote', 'PreVoteReply'])

/** A candidate from before a heal has lost its requests, and must time out again. */
const isFresh = ({ lines }: Scene, { id }: ServerView): boolean =>
  linesOf(lines, 'campaigned').some(({ about }) => about[0] === id)

function electionState(scene: Scene): Pick<Headline, 'state' | 'waitsUntil'> {
  if (favourite(scene) !== undefined || doomedLeader(scene) !== undefined) return { state: 'busy' }
  return waitingUntil(scene, Math.min(...scene.able.map(({ id }) => dueAt(scene.world, id, 'election') ?? Infinity)))
}

/** The change of leader that these lines tell, or that is under way. */
export function electionPhases(scene: Scene, lines: readonly ToldEvent[]): Draft {
  const { leader } = scene
  const doomed = doomedLeader(scene)
  const left = linesOf(lines, 'deposed', 'resigned').at(-1)
  const stepDown = doomed
    ? coming('stepDown', `${doomed.id} steps down`)
    : done('stepDown', `${left?.about[0]} steps down`, left)
  const wins = linesOf(lines, 'elected')
  const won = wins.findLast(({ details }) => details.term === leader?.term)
  if (leader !== undefined && won === undefined) return [stepDown]
  const before = wins.findLast((line) => line !== won)?.seq ?? 0
  const tries = candidacies(scene, lines).filter(({ seq }) => seq > before && seq < (won?.seq ?? Infinity))
  const [first] = tries
  const begun = [
    stepDown,
    first && done('timer', startText(first, tries), first),
    first && undecidedPhase(first, tries, lines),
  ]
  if (won !== undefined)
    return [
      ...begun,
      done('votes', plural(won.details.votes, 'vote'), won),
      done('elected', `${won.about[0]} wins term ${won.details.term}`, won),
    ]
  const best = favourite(scene)
  const count = best && votesText(best)
  return [
    ...begun,
    first === undefined && best === undefined && coming('timer', 'a timer runs out'),
    coming('votes', count ?? (first === undefined ? 'a majority votes' : 'too few votes: next timer')),
    coming('elected', 'new leader'),
  ]
}

function votesText(candidate: ServerView): string {
  const { id, role, votesGranted, disk, term } = candidate
  if (votesGranted.length === 0 && disk.term < term) return `${id} saves its own vote`
  return tallyText(`${id}: ${plural(votesGranted.length, role === 'candidate' ? 'vote' : 'pre-vote')}`, candidate)
}

/** Why the leader won, if it did so in these lines. A planted mistake may have changed the rules of the vote. */
export function victoryText(scene: Scene, lines: readonly ToldEvent[]): string | undefined {
  const won = linesOf(lines, 'elected').findLast(({ details }) => details.term === scene.leader?.term)
  if (won === undefined || won.details.votes < 2 || Object.values(scene.config.mistakes).some(Boolean)) return undefined
  const [first] = candidacies(scene, lines)
  const wasFirst = first?.details.after === 'timeout' && first.about[0] === won.about[0]
  return `${won.about[0]} ${wasFirst ? 'timed out first, and ' : ''}won with ${won.details.votes} votes: its log was at least as up-to-date as those voters’.`
}

function startText(
  { about: [id], details: { term, after } }: Line<'campaigned'>,
  tries: readonly Line<'campaigned'>[],
): string {
  if (after !== 'timeout') return `${id} campaigns`
  const rivals = new Set(tries.filter(({ details }) => details.term === term).map(({ about }) => about[0]))
  return rivals.size === 1 ? `${id} times out` : `${rivals.size} time out`
}

/** The first term goes wrong when its candidate is refused for its log, or a later term begins. */
function undecidedPhase(first: Line<'campaigned'>, tries: readonly Line<'campaigned'>[], lines: readonly ToldEvent[]) {
  const [{ term }, [id]] = [first.details, first.about]
  const refusal = linesOf(lines, 'refusedVote').find(({ details, about }) => details.term === term && about[1] === id)
  const isSplit = tries.some(({ details, about }) => details.term === term && about[0] !== id)
  const next = tries.find(({ details }) => details.term > term)
  return (
    failed('undecided', `${id}’s log is behind`, refusal) ??
    failed('undecided', isSplit ? 'split vote' : 'no winner', next)
  )
}

function refusalText({ able }: Scene): string | undefined {
  for (const { id, decided } of able)
    if (decided?.type === 'vote' && decided.why === 'notUpToDate')
      return `${id} refuses ${decided.message.candidateId}. ${logsText(id, decided)}. ${RESTRICTION}`
  return undefined
}

/** A long round trip spoils most elections. It spoils all if even the fastest outlasts the longest timeout. */
function withSlowVotes({ view, world, config }: Scene, account: Account): Account {
  const slow = votersIn(view).length > 1 ? roundTripText(world.network, config) : null
  if (slow === null) return account
  const { electionTimeoutMin: min, electionTimeoutMax: max } = config
  const longer = configures({ electionTimeoutMin: min * 2, electionTimeoutMax: max * 2 })
  const suggestions = [{ label: 'Double the election timeout', ...longer }]
  if (2 * sample(world.network.latency, 0) <= max)
    return { ...account, why: `${account.why}\nMost elections fail. ${slow}.`, suggestions }
  const text = 'Candidates give up before their votes can arrive.'
  return { state: 'stuck', text, why: `${slow}.`, suggestions, draft: REPEATING, isRoutine: true }
}
