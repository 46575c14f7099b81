import {
  asSentence,
  casesOver,
  crashOf,
  idsOf,
  joinSentences,
  listOf,
  names,
  namesBySite,
  obstacle,
  plural,
  repairs,
  subjects,
  verb,
  who,
} from '../../../../kit/index.ts'
import { isCut } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import type { Facts } from './facts.ts'
import { busy, calm, electionOf, entryName, resigns, stuck, WHY } from './words.ts'

type LeaderFacts = Facts & { leader: ServerView }

const headlineCase = casesOver<LeaderFacts>()

const leads = ({ id, term }: ServerView): string => `${who(id)} leads term ${term}.`

function quorumText({ leader, isJoint, voters, majority }: LeaderFacts): string {
  if (isJoint) return 'The old and the new voters each need a majority.'
  return `${who(leader.id)} leads ${plural(voters.length, 'voter')}, and a majority is ${majority}.`
}

function changeSubject({ lines }: LeaderFacts) {
  const line = linesOf(lines, 'changeLogged').at(-1)
  return line ? subjects.headline('change', { seq: line.seq }) : null
}

const learnerOf = (id: string) => subjects.headline('learner', { about: [id] })

/** The election since the last action, or else whom the leader reaches. */
const withoutSubject = ({ leader, election, away }: LeaderFacts) =>
  election.won ? electionOf(election.won, away) : subjects.headline('reach', { about: [leader.id] })

/** After a repair: the follower that has caught up, or the one whose pre-votes have disturbed nobody. */
function repairSubject({ leader, lines, context, config }: LeaderFacts) {
  const [helped] = linesOf(lines, 'caughtUp', 'installedSnapshot').at(-1)?.about ?? []
  if (helped) return subjects.headline('catch-up', { about: [leader.id, helped] })
  const last = linesOf(context.events, 'campaigned', 'elected').at(-1)
  return config.preVote && last?.details.type === 'campaigned' ? subjects.process(last.about[0]) : null
}

const shutDown = ({ id }: ServerView) => crashOf(id, `Shut ${who(id)} down`)

/** A leader is connected to a majority: its work, or else the outcome of the last action. */
export const LEADER_CASES = [
  headlineCase('join-stuck', {
    claim: 'certain',
    when({ join, leader, world }) {
      if (join === undefined || join.isListed) return false
      if (world.flights.some(({ from, to }) => from === join.id && to === leader.id && !isCut(world, from, to)))
        return false
      const hasLog = leader.followers.some(({ id, matchIndex }) => id === join.id && matchIndex >= leader.commitIndex)
      return !hasLog && (obstacle(world, join.id, join.id) || isCut(world, join.id, leader.id)) && join.id
    },
    say({ leader, world }, id) {
      const text = `${who(id)} cannot finish joining while ${obstacle(world, id, id) ?? `it is cut off from ${who(leader.id)}`}.`
      return stuck(text, WHY.learner, { about: [id], suggestions: repairs(world, [id]) })
    },
  }),
  headlineCase('awaits-own-entry', {
    claim: true,
    when({ config: { leaderNoop, mistakes }, leader, join, laggards, election }) {
      const isRepairing = laggards.length > 0 && election.won === undefined
      if (leaderNoop || leader.lastTerm === leader.term || isRepairing) return false
      if (leader.commitIndex < leader.lastIndex)
        return !mistakes.commitEarlierTerms && `commit entry ${leader.lastIndex}`
      return join !== undefined && !join.isDone && !mistakes.changeBeforeOwnTerm && 'add a server'
    },
    say: ({ leader }, deed) =>
      calm(`${leads(leader)} Without a no-op, it needs a new entry before it can ${deed}.`, WHY.ownTerm, {
        about: [leader.id],
      }),
  }),
  headlineCase('join-refused', {
    when: ({ join, config, away, view }) =>
      config.strictReconfigCheck &&
      away[0] &&
      join &&
      !join.isListed &&
      !view.members?.learners.includes(join.id) &&
      join.id,
    say: ({ world, away }, id) =>
      calm(`${who(id)} asks to join. The leader adds no member while ${who(away[0])} is silent.`, WHY.strict, {
        tone: 'allowed',
        suggestions: repairs(world, away),
      }),
  }),
  headlineCase('joins', {
    claim: true,
    when: ({ join }) => !join?.isDone && join,
    say(facts, { id, ids, willVote }) {
      const { config, voters } = facts
      const subject = voters.includes(id) ? changeSubject(facts) : learnerOf(id)
      const how =
        willVote && config.catchUpFirst
          ? `${ids[1] ? 'Each' : 'It'} copies the log before it gets a vote.`
          : 'A majority must store that.'
      const text = `${verb(ids, 'joins', 'join')}. ${how}`
      return busy(text, ids[1] ? null : subject, { about: ids, why: `${WHY.change} ${WHY.learner}` })
    },
  }),
  headlineCase('members-change', {
    claim: true,
    when: ({ openChange, leader }) => openChange?.term === leader.term,
    say(facts) {
      const { leaver, config, majority, voters } = facts
      const text =
        leaver && config.configTakesEffect === 'append'
          ? `${who(leaver)} leaves. That counts at once: a majority is ${majority} of ${voters.length}.`
          : `${leaver ? `${who(leaver)} leaves` : 'The members change'}. A majority must store that.`
      return busy(text, changeSubject(facts), { why: WHY.change })
    },
  }),
  headlineCase('members-changed', {
    when: ({ change, leader, openChange, join }) =>
      !openChange && (join ? join.isListed : change && (leader.configuration?.index ?? 0) >= change.details.index),
    say(facts) {
      const { join, leaver, outsiders } = facts
      const joins = join && `${verb(join.ids, 'has', 'have')} joined${join.willVote ? '' : ' as a learner'}`
      const text = `${joins ?? (leaver ? `${who(leaver)} has left` : 'The change is committed')}. ${(join && facts.detour) ?? quorumText(facts)}`
      const suggestions = outsiders.filter(({ id }) => id === leaver).map(shutDown)
      return calm(text, changeSubject(facts), { why: WHY.change, tone: join && 'good', suggestions })
    },
  }),
  headlineCase('catch-up', {
    claim: true,
    when: ({ election, laggards }) => election.won === undefined && laggards[0],
    say({ leader, lines, followers, laggards, isRepair }, { id: first }) {
      // One headline for the whole repair: it also names those that have caught up meanwhile.
      const helped = linesOf(lines, 'caughtUp', 'installedSnapshot').map(({ about }) => about[0])
      const about = followers.filter((one) => laggards.includes(one) || helped.includes(one.id)).map(({ id }) => id)
      const text = `${who(leader.id)} brings ${isRepair && about.length <= 2 ? names(about) : 'its followers'} up to date.`
      return busy(text, subjects.headline('catch-up', { about: [leader.id, first, ...about] }), {
        about,
        why: WHY.repair,
      })
    },
  }),
  headlineCase('replicates', {
    claim: true,
    when: ({ leader, world }) =>
      !world.workload && leader.recent.findLast((one) => one.kind === 'write' && !one.committed),
    say: ({ leader }, entry) =>
      busy(`${who(leader.id)} copies ${entryName(entry)} to its followers, and commits it once a majority confirms.`, {
        type: 'item',
        process: leader.id,
        name: String(entry.index),
      }),
  }),
  headlineCase('link-bypassed', {
    claim: 'certain',
    when: ({ linkCut, followers, world }) =>
      linkCut &&
      namesBySite(world, linkCut.about).length === 2 &&
      linkCut.about.every((id) => followers.some((one) => one.id === id)) &&
      linkCut,
    say: ({ leader, election: { won } }, { clause, about }) =>
      calm(
        asSentence(`${clause}, but the leader ${who(leader.id)} reaches both`),
        won ? electionOf(won, about) : WHY.star,
      ),
  }),
  headlineCase('candidate-lost', {
    when: ({ election: { won, refusals, deposals }, isRepair, leader }) =>
      won && !(isRepair && deposals[0]) && refusals[0]?.about[1] !== leader.id && refusals[0]?.about[1],
    say: ({ leader, election }, id) =>
      calm(
        `${who(id)} was refused votes, because its log was behind. ${leads(leader)}`,
        electionOf(election.refusals[0]),
      ),
  }),
  headlineCase('leader-deposed', {
    when: ({ election, context }) => context.last && election.deposals.at(-1),
    say({ leader, election, lines, fault }, { about: [old, by], seq }) {
      if (linesOf(lines, 'handsOver').some(({ about }) => about[1] === leader.id))
        return calm(`${who(old)} has handed over. ${leads(leader)}`, subjects.process(leader.id))
      const hasWonSince = (election.won?.seq ?? 0) > seq
      const cause = `${who(old)} saw ${who(by)}’s higher term and stepped down.`
      const text = [
        `${cause} ${hasWonSince ? 'After a new election, ' : ''}${leads(leader)}`,
        `${cause} ${leads(leader)}`,
      ]
      return calm(joinSentences(text, fault), electionOf({ seq }))
    },
  }),
  headlineCase('leader-resigned', {
    when: ({ election: { resignation, former } }) => resignation?.about[0] === former?.id && resignation,
    say: ({ leader, fault }, line) =>
      calm(joinSentences(resigns(line.about[0]), leads(leader), fault), subjects.event(line), {
        about: [leader.id, ...line.about],
      }),
  }),
  headlineCase('two-leaders', {
    when: ({ view }) => view.servers.find(({ stale, status }) => stale && status === 'up'),
    say({ leader, context, followers, outage }, old) {
      const about = [leader.id, old.id]
      const subject = subjects.headline('stale-leader', { about: [old.id, leader.id] })
      if (outage?.away.includes(old.id))
        return calm(`${leads(leader)} ${who(old.id)} still thinks that it leads.`, subject, { about })
      const isCutOff = context.faults.some(({ kind }) => kind === 'cut') && !followers.includes(old)
      const text = `${who(old.id)} ${isCutOff ? 'is cut off' : 'has not heard of it'}, and still thinks that it leads.`
      return calm(`${leads(leader)} ${text}`, subject, { about })
    },
  }),
  headlineCase('leads-without', {
    claim: true,
    when: ({ away, isJoint }) => away.length > 0 && !isJoint,
    say(facts) {
      const { leader, voters, away, outage, world } = facts
      const without = away.every((one) => outage?.away.includes(one))
        ? ''
        : ` without ${listOf(namesBySite(world, away), { max: 3 })}`
      const text = `${who(leader.id)} leads term ${leader.term}${without}: ${voters.length - away.length} of ${voters.length} are still a majority.`
      return calm(text, withoutSubject(facts), { about: [leader.id, ...away] })
    },
  }),
  headlineCase('no-vote', {
    when({ view, voters, join, hasOtherFault, context: { last } }) {
      const isNews = ({ id, status }: ServerView) => status === 'up' || (last?.type === 'crash' && last.process === id)
      return !join && !hasOtherFault && view.servers.find((one) => isNews(one) && !voters.includes(one.id))
    },
    say(facts, server) {
      const { id, status } = server
      const rest = quorumText(facts)
      if (facts.leader.followers.some((one) => one.id === id))
        return calm(`${who(id)} is a learner, without a vote. ${rest}`, learnerOf(id), { why: WHY.promotion })
      if (status !== 'up') return calm(`${who(id)} is down, and is no member. ${rest}`, WHY.change)
      return calm(`${who(id)} runs, but is no member. ${rest}`, WHY.removed, { suggestions: [shutDown(server)] })
    },
  }),
  headlineCase('at-rest', {
    claim: true,
    when: ({ away, voters }) => away.length === 0 && voters.length > 1,
    say(facts) {
      const { leader, followers, isRepair, view, election, world } = facts
      const agree = followers.every((one) => one.lastIndex === leader.lastIndex && one.lastTerm === leader.lastTerm)
      const isRepaired = (isRepair || view.isGiven) && election.won === undefined && agree && !view.broken[0]
      const idle = isRepaired
        ? `All ${followers.length + 1} logs agree.`
        : 'Its heartbeats tell the others that it is alive.'
      const rest = world.workload ? 'It copies the clients’ requests to its followers.' : idle
      const subject = isRepaired ? repairSubject(facts) : subjects.process(leader.id)
      const text = `${leads(leader)} ${rest}`
      return calm(text, subject, { about: [leader.id], why: isRepaired ? WHY.repair : WHY.timers })
    },
  }),
  headlineCase('leads', {
    when: () => true,
    say(facts) {
      const { leader, stopped, loneFault, hasOtherFault } = facts
      // Under a further fault, “without” would suggest that the rest can commit.
      const without = stopped[0] && !hasOtherFault ? ` without ${names(idsOf(stopped), { max: 3 })}` : ''
      const text = joinSentences(`${who(leader.id)} leads term ${leader.term}${without}.`, loneFault)
      const subject = without || facts.election.won ? withoutSubject(facts) : repairSubject(facts)
      return calm(text, subject, { about: [leader.id], why: WHY.timers })
    },
  }),
]
