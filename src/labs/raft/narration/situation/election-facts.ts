import { who } from '../../../../kit/index.ts'
import { isVoter } from '../../protocol/membership/config-entry.ts'
import { savedVoteOf } from '../../view-model/ballots.ts'
import { campaigns, dueAt } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { type Line, linesOf } from '../facts.ts'
import type { ClusterFacts } from './cluster-facts.ts'
import { until } from './words.ts'

/** The change of leader that is under way, or else the latest one since the last action. */
export function electionFacts(facts: ClusterFacts) {
  const { view, world, lines, leader, electable } = facts
  const wins = linesOf(lines, 'elected')
  const won = wins.findLast(({ details }) => details.term === leader?.term)
  const before = wins.findLast((line) => line !== won)?.seq ?? 0
  const own = lines.filter(({ seq }) => seq > before && seq < (won?.seq ?? Infinity))
  // The candidates of a minority come and go, and explain nothing.
  const isElectable = (id?: string) => electable.some((one) => one.id === id)
  const tries = linesOf(own, 'campaigned').filter(({ about }) => isElectable(about[0]))
  const refusals = linesOf(own, 'refusedVote').filter(({ about }) => isElectable(about[1]))
  const stale = refusals.filter(({ details }) => details.why === 'notUpToDate')
  const behind = stale.filter(({ about }) => about[1] === stale[0]?.about[1])
  const reign = view.reigns.findLast(({ term }) => term < (leader?.term ?? Infinity))
  const former = view.servers.find(({ id }) => reign?.leaders.includes(id))
  const outdated = electable.find((one) => one.role === 'leader' && one !== leader)
  const favourite = favouriteOf(facts, tries)
  const timeouts = tries.filter(({ details }) => details.after === 'timeout').map(({ about }) => about[0])
  const nextTimeout = Math.min(...electable.map(({ id }) => dueAt(world, id, 'election') ?? Infinity))
  return {
    won,
    tries,
    mostTries: Math.max(0, ...electable.map(({ id }) => timeouts.filter((one) => one === id).length)),
    deposals: linesOf(lines, 'deposed'),
    /** The latest step-down for lack of a majority. A leader that has lost its vote resigns too. */
    resignation: linesOf(lines, 'resigned').findLast(({ about }) => facts.voters.includes(about[0] ?? '')),
    /** The leader before this election, and why it is out, as a clause. */
    former,
    absence: former && !electable.includes(former) && `${who(former.id)} ${absenceOf(former)}`,
    /** A leader that has yet to hear of a higher term. */
    outdated,
    /** The refusals of the first candidate whose log is behind, one for each voter. */
    refusals: behind.filter(({ about }, i) => behind.findIndex((one) => one.about[0] === about[0]) === i),
    split: refusals.findLast((line) => !stale[0] && isSplit(facts, line, tries)),
    favourite,
    waits: until(leader || favourite || outdated ? undefined : nextTimeout),
  }
}

function absenceOf({ id, status, role, configuration }: ServerView): string {
  if (status !== 'up') return `is ${status}`
  if (role === 'leader' || (configuration !== null && isVoter(configuration, id))) return 'is cut off'
  return configuration?.learners.includes(id) ? 'stepped down to be a learner' : 'stepped down after its removal'
}

/** A voter had given its vote to a rival, and no vote is left to win with. Late votes may also end a term. */
function isSplit(facts: ClusterFacts, { details }: Line<'refusedVote'>, tries: readonly Line<'campaigned'>[]): boolean {
  const { view, electable, majority, isSound, hasOtherFault } = facts
  const { term, why } = details
  if (why !== 'alreadyVoted' || view.reigns.some((one) => one.term === term)) return false
  const isLost = (one: ServerView) => {
    const vote = savedVoteOf(one)
    return one.term === term && vote !== null && supportOf(facts, vote, term) < majority
  }
  return electable.every(isLost) || (isSound && !hasOtherFault && tries.some((one) => one.details.term > term))
}

const supportOf = ({ view }: ClusterFacts, id: string, term: number): number =>
  view.servers.filter((one) => one.term === term && one.votedFor === id).length

/** The candidate of the newest term with the most votes cast, among those that still wait for replies. */
function favouriteOf(facts: ClusterFacts, tries: readonly Line<'campaigned'>[]): ServerView | undefined {
  const { electable, world } = facts
  const newest = Math.max(...electable.map(({ term }) => term))
  const waits = ({ id, votesGranted, votesRefused }: ServerView) =>
    tries.some(({ about }) => about[0] === id)
      ? votesGranted.length + votesRefused.length < electable.length
      : world.flights.some(({ from, to, type }) => (from === id || to === id) && type.includes('Vote'))
  const support = ({ id, role, votesGranted }: ServerView) =>
    role === 'candidate' ? supportOf(facts, id, newest) : votesGranted.length
  return electable
    .filter((one) => campaigns(one) && one.term === newest && waits(one))
    .toSorted((a, b) => support(b) - support(a))[0]
}
