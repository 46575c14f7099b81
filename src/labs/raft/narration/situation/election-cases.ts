import { joinSentences, casesOver, subjects, who } from '../../../../kit/index.ts'
import { dueAt, isCut, isLonely } from '../../view-model/reach.ts'
import { linesOf } from '../facts.ts'
import type { Facts } from './facts.ts'
import { busy, electionOf, resigns, until, WHY } from './words.ts'

const headlineCase = casesOver<Facts>()

/** The latest campaign of the servers that can win, or before any, the silence that they wait in. */
function electionSubject({ election: { tries, former }, electable }: Facts) {
  const waiter = electable.find((one) => one !== former)
  if (tries[0]) return subjects.headline('elections', { about: electable.map(({ id }) => id) })
  return former && waiter ? subjects.headline('silence', { about: [former.id, waiter.id] }) : null
}

/** The voter that calls the first election because the link from the latest leader to it is cut. */
function deafVoter({ linkCut, leader, election, view, voters, world, lines, config, electable }: Facts) {
  const source = leader ?? election.former
  const calls = linesOf(lines, 'campaigned').filter(({ seq }) => seq > (election.won?.seq ?? 0))
  if (linkCut === undefined || source?.status !== 'up') return undefined
  // It may call one election after another to no effect.
  const isHeard = (id: string) => electable.some((one) => one.id !== id && !isCut(world, id, one.id))
  const matters = (id: string) => !leader || !calls[1] || (!config.preVote && !config.checkQuorum && isHeard(id))
  const call = leader ? calls[0] : election.tries[0]
  return view.servers
    .filter((one) => (call ? one.id === call.about[0] : one.role === 'follower' && isLonely(one, view, world)))
    .filter(({ id, status }) => status === 'up' && voters.includes(id) && isCut(world, source.id, id) && matters(id))
    .map(({ id }) => ({ id, call, source: source.id, due: (!call && dueAt(world, id, 'election')) || Infinity }))
    .toSorted((a, b) => a.due - b.due)[0]
}

/** From the loss of a leader until the next one wins. */
export const ELECTION_CASES = [
  headlineCase('handover', {
    when({ leader, lines }) {
      const line = linesOf(lines, 'handsOver', 'keptLead', 'elected').at(-1)
      return (leader === undefined || leader.successor) && line?.details.type === 'handsOver' && line
    },
    say: ({ electable, fault }, { about: [from, to], seq }) =>
      busy(
        joinSentences(
          `${who(from)} ${electable.some(({ id }) => id === to) ? 'hands' : 'tries to hand'} its leadership to ${who(to)}.`,
          fault,
        ),
        electionOf({ seq }),
        { why: WHY.handover },
      ),
  }),
  headlineCase('split-vote', {
    when: ({ leader, election }) => leader === undefined && election.split,
    say: ({ election, fault, hasOtherFault }, { details: { term }, seq }) =>
      busy(
        joinSentences(
          `Term ${term}: split vote, no leader.`,
          hasOtherFault ? fault : 'The servers try again in a new term.',
        ),
        electionOf({ seq }),
        election.waits,
      ),
  }),
  headlineCase('race', {
    when({ leader, context, election }) {
      const [first, second, third] = election.tries
      if (leader || context.last?.type !== 'fire' || !first || third || election.refusals[0]) return false
      return second?.details.term === first.details.term && second.at === first.at && [first.about[0], second.about[0]]
    },
    say: ({ election }, [one, other]) =>
      busy(
        `${who(one)} and ${who(other)} race for votes. Each server votes only once per term.`,
        electionOf(election.tries[0]),
        election.waits,
      ),
  }),
  headlineCase('link-cut', {
    claim: 'certain',
    when: deafVoter,
    say: ({ leader, election, detour, outage }, { id, source, due, call }) =>
      busy(
        joinSentences(`${who(id)} cannot hear ${who(source)}, so it calls an election.`, !outage && detour),
        electionOf(call) ?? subjects.headline('silence', { about: [source, id] }),
        leader ? until(due) : election.waits,
      ),
  }),
  headlineCase('higher-term', {
    when({ leader, election: { outdated, deposals, former, refusals }, electable, context, isRepair }) {
      const deposal = deposals.findLast(({ about }) => about[0] === former?.id)
      const term = outdated ? Math.max(...electable.map((one) => one.term)) : deposal?.details.term
      const calls = linesOf(context.events, 'campaigned').filter(({ details }) => details.term === term)
      const call = calls.find(({ about }) => !outdated && about[0] === deposal?.about[1]) ?? calls.at(-1)
      return (
        !leader &&
        (isRepair || !refusals[0]) &&
        call && { by: call.about[0], old: (outdated ?? former)?.id, line: outdated ? call : deposal }
      )
    },
    say: ({ election, fault }, { by, old, line }) =>
      busy(
        joinSentences(`${who(by)} has called an election, and ${who(old)} must yield to its higher term.`, fault),
        electionOf(line),
        election.waits,
      ),
  }),
  headlineCase('candidate-refused', {
    when: ({ leader, election }) => leader === undefined && election.refusals[0]?.about[1],
    say({ election: { refusals, waits }, voters }, id) {
      const text = `${who(id)}’s log is behind, so it is refused by ${refusals.length} of the ${voters.length} voters.`
      return busy(text, electionOf(refusals[0]), waits)
    },
  }),
  headlineCase('leader-resigns', {
    when: ({ leader, election: { resignation, former } }) =>
      leader === undefined && resignation?.about[0] === former?.id && resignation,
    say: ({ election, fault }, line) =>
      busy(
        joinSentences(resigns(line.about[0]), 'The servers need a new leader.', fault),
        subjects.event(line),
        election.waits,
      ),
  }),
  headlineCase('leader-lost', {
    claim: true,
    when: ({ leader, election }) => leader === undefined && election.absence,
    say(facts, absence) {
      const { election, outage } = facts
      const text =
        election.former && outage?.away.includes(election.former.id)
          ? joinSentences(
              [`${outage.clause}, with the leader ${who(election.former.id)}.`, `The leader ${absence}.`],
              'The others elect a new one.',
            )
          : `The leader ${absence}, so no heartbeats come. The others elect a new one.`
      return busy(text, electionSubject(facts), { ...election.waits, why: WHY.timers })
    },
  }),
  headlineCase('no-leader', {
    when: ({ leader }) => leader === undefined,
    say(facts) {
      const { former, waits } = facts.election
      const gone = former && former.status !== 'up' && `The leader ${who(former.id)} is ${former.status}.`
      const text = joinSentences(gone, 'The servers need a new leader.', facts.fault)
      return busy(text, electionSubject(facts), { ...waits, why: WHY.timers })
    },
  }),
]
