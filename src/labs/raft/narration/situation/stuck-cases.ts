import { crashOf, joinSentences, repairs, casesOver, subjects, who } from '../../../../kit/index.ts'
import { dueAt, isCut, isLonely } from '../../view-model/reach.ts'
import { linesOf } from '../facts.ts'
import { roundTripText } from '../round-trip.ts'
import type { Facts } from './facts.ts'
import { electionOf, repeats, stuck, until, WHY } from './words.ts'

const headlineCase = casesOver<Facts>()

/** From this many elections of one server, or deposed leaders, on, they are told as one thing that repeats. */
const MANY = 3
/** Unrest is over after this many election timeouts without news. */
const QUIET_TIMEOUTS = 4

/** The leader that hears no majority, while its heartbeats still reach every server that could replace it. */
function deafLeader({ linkCut, leader, view, world, config, voters, electable, election: { former } }: Facts) {
  if (!linkCut || leader || former?.role !== 'leader' || former.status !== 'up') return undefined
  const lonely = view.servers.filter((one) => voters.includes(one.id) && isLonely(one, view, world))
  // A voter without heartbeats calls an election, and its higher term frees those that hear it.
  const isFreed = (id: string) =>
    !config.preVote && !config.checkQuorum && lonely.some((one) => !isCut(world, one.id, id))
  const holdsAll = electable.every(
    (one) => one !== former && !isLonely(one, view, world) && !isCut(world, former.id, one.id) && !isFreed(one.id),
  )
  return holdsAll ? former.id : undefined
}

const hasNoMajority = ({ leader, electable, config }: Facts) =>
  leader === undefined && electable.length === 0 && !config.mistakes.halfQuorum

/** Only a removed server reaches a majority, of the old voters, and each of them has a better log. */
const hasOnlyOutsider = ({ leader, electable: [only, other], outsiders, view, isSound }: Facts) =>
  isSound &&
  !leader &&
  !other &&
  only !== undefined &&
  outsiders.includes(only) &&
  view.servers.every(
    (one) => one === only || one.status !== 'up' || (one.lastTerm >= only.lastTerm && one.lastIndex > only.lastIndex),
  )

/** The request that waits, or else the voters that make no majority. */
const shortfall = ({ request, voters }: Facts) =>
  subjects.request(request) ?? subjects.headline('no-majority', { about: voters })

const isNews = ({ context, config, request }: Facts, line: { at: number } | undefined) =>
  line !== undefined && !request?.isOpen && context.at - line.at <= QUIET_TIMEOUTS * config.electionTimeoutMax

/** Nothing commits, or the same trouble repeats. */
export const STUCK_CASES = [
  headlineCase('too-few-up', {
    claim: 'certain',
    when: (facts) =>
      (hasNoMajority(facts) || hasOnlyOutsider(facts)) && facts.voters.length - facts.stopped.length < facts.majority,
    say(facts) {
      const { voters, stopped, majority, request, world, view, context } = facts
      const up = voters.length - stopped.length
      const about = stopped.map(({ id }) => id)
      const verb = stopped.every(({ status }) => status === 'down') ? ['is up', 'are up'] : ['runs', 'run']
      const noun = voters.length === view.servers.length ? 'servers' : 'voters'
      const few = `Only ${up} of ${voters.length} ${noun} ${verb[Number(up !== 1)]}, and Raft needs ${majority}.`
      // Confirmations from before the fault may still commit a request.
      const text = joinSentences(request?.fate, up === 0 ? 'No voter is running.' : few, !request && 'Nothing commits.')
      const intact = about.filter((id) => !context.wiped?.empty.includes(id))
      return stuck(text, shortfall(facts), { about, why: WHY.majority, suggestions: repairs(world, intact) })
    },
  }),
  headlineCase('no-majority', {
    claim: 'certain',
    when: hasNoMajority,
    say(facts) {
      const { request, context } = facts
      const more = { why: WHY.majority }
      const hasSides = context.faults.some(({ kind }) => kind === 'cut')
      if (hasSides && !request) return stuck('No side has a majority, so nothing commits.', shortfall(facts), more)
      const none = hasSides ? 'No side has a majority.' : 'No voter reaches a majority both ways.'
      return stuck(joinSentences(request?.fate, none, !request && 'Nothing commits.'), shortfall(facts), more)
    },
  }),
  headlineCase('deaf-leader', {
    claim: 'certain',
    when: deafLeader,
    say({ world, request, config }, id) {
      const deaf = `${who(id)} cannot hear a majority`
      const text = request
        ? joinSentences(request.fate, `${deaf}.`)
        : `${deaf}, but its heartbeats keep the others from electing.`
      return stuck(text, subjects.request(request) ?? subjects.headline('reach', { about: [id] }), {
        // If check-quorum has just been switched on, its timer has not started.
        ...(config.checkQuorum && { state: 'busy' }),
        ...until(dueAt(world, id, 'quorum')),
        about: [id],
      })
    },
  }),
  headlineCase('removed-disturbs', {
    when(facts) {
      const line = linesOf(facts.lines, 'refusedVote').findLast(({ details, about: [voter = '', candidate] }) => {
        const isOutsider = facts.outsiders.some(({ id }) => id === candidate)
        return isOutsider && facts.voters.includes(voter) && details.why === 'notUpToDate' && !details.pre
      })
      return isNews(facts, line) && line
    },
    say({ election }, { about: [, id = ''], seq }) {
      const text = `${who(id)} has left, but does not know it. Its elections disturb the others.`
      const subject = electionOf(election.deposals.findLast(({ about }) => about[1] === id) ?? { seq })
      return repeats(text, subject, { suggestions: [crashOf(id, `Shut ${who(id)} down`)] })
    },
  }),
  headlineCase('elections-repeat', {
    when: ({ leader, election }) => leader === undefined && election.mostTries >= MANY,
    say({ request, fault, world, config, electable }) {
      const slow = roundTripText(world, config)
      const text = slow
        ? 'Candidates keep giving up before their votes arrive.'
        : 'Elections keep ending without a winner.'
      return repeats(
        joinSentences(request?.fate, text, fault),
        subjects.request(request) ?? subjects.headline('elections', { about: electable.map(({ id }) => id) }),
        { why: slow ? `${slow}.` : WHY.votes },
      )
    },
  }),
  headlineCase('leaders-change', {
    when(facts) {
      const deposals = facts.election.deposals.filter(({ at }) => at > (facts.context.request?.answeredAt ?? 0))
      return deposals.length >= MANY && isNews(facts, deposals.at(-1)) && deposals.length
    },
    say: ({ fault, election }, count) =>
      repeats(
        joinSentences(`Servers that missed heartbeats have deposed ${count} leaders.`, fault),
        electionOf(election.deposals.at(-1)),
      ),
  }),
]
