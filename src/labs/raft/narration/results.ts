import {
  amountOf,
  type LabResults,
  listOf,
  type Played,
  plural,
  resultsOf,
  type RunResult,
  subjects,
  timeOf,
  who,
  whoAll,
} from '../../../kit/index.ts'
import { canElect } from '../checks/monitors/leader-elected.ts'
import { writingLeaders } from '../checks/takes-writes.ts'
import { membersOf } from '../protocol/membership/config-entry.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { linesOf } from './facts.ts'
import { recoveryResults, wipedMembers } from './situation/recovery-results.ts'
import { isMajorityUp } from './votes.ts'

export const results: LabResults<Raft> = (run) => [
  majority(run),
  leader(run),
  failover(run),
  oldLeader(run),
  followers(run),
  outage(run),
  term(run),
  wipedMembers(run),
  ...recoveryResults(run),
]

/** The elections that were won from the first action on. Without an action, the one that opens an experiment is left out. */
function electionsOf({ lines, actions, since, world }: Played<Raft>) {
  const from = actions.length > 0 ? since : since + world.config.electionTimeoutMax
  return linesOf(lines, 'elected').filter(({ at }) => at >= from)
}

/** The running servers, without those that a forced cluster has replaced. */
const runningIn = ({ world, view }: Played<Raft>) =>
  world.ids('server').filter((id) => world.status(id) === 'up' && !view.recovery.former.includes(id))

/** The leader of the newest cluster that can commit. */
const ableLeader = ({ world, view }: Played<Raft>) =>
  writingLeaders(world).find((id) => !view.recovery.former.includes(id))

function majority(run: Played<Raft>): RunResult {
  const { world, view, situation } = run
  const result = resultsOf({ id: 'majority', topic: 'whether writes can commit', weight: 50 })
  if (world.network.hold) return result.stuck('none', 'all messages are held, so no write commits')
  const able = ableLeader(run)
  if (able !== undefined) {
    const says = `${who(able)} leads a majority and can commit writes`
    const subject = subjects.process(able)
    return result.fine('led', says, { weight: 10, generally: 'a leader can commit writes', subject, at: undefined })
  }
  const voters = view.members?.voters ?? []
  const subject = subjects.headline(hasElectable(run) ? 'elections' : 'no-majority', { about: voters })
  if (!hasElectable(run)) {
    const why = isMajorityUp(world) ? 'no server reaches a majority' : 'no majority is left'
    const says = view.recovery.founder
      ? 'the new cluster has no majority, so it commits no write'
      : `${why}, so no more writes commit`
    return result.stuck('none', says, {
      subject,
      isRepeat: world.ids('server').every((id) => world.status(id) === 'down'),
    })
  }
  if (situation.state === 'stuck')
    return result.stuck('none', 'no leader has a majority, so no write commits', { subject: situation.subject })
  // An election that is under way at this moment is chance, so it weighs less than a client's wait.
  return result.setback('none', 'no leader can commit writes at the moment', { subject, weight: 19 })
}

/** Whether some server reaches a majority that would vote for it. */
function hasElectable(run: Played<Raft>): boolean {
  const { world } = run
  const up = runningIn(run)
  const hears = (from: string, to: string) => from === to || (!world.isCut(from, to) && world.lossOf(from, to) < 1)
  const reachOf = (id: string) => up.filter((to) => hears(id, to) && hears(to, id))
  return up.some((id) => canElect(world, reachOf(id), [id]))
}

function leader(run: Played<Raft>): RunResult | false {
  const process = ableLeader(run)
  if (process === undefined) return false
  const subject = subjects.process(process)
  const result = resultsOf({ id: 'leader', topic: 'who leads', weight: 40, lasts: true, subject, at: undefined })
  const name = who(process)
  if (run.view.recovery.founder) return result.setback('forced', `${name} leads a forced new cluster`)
  // The first election does not count as a change of leader.
  const won = electionsOf(run).filter(({ details }) => details.term > 1)
  const last = won.at(-1)
  if (last === undefined) return result.fine('kept', `${name} stays leader`)
  return result.setback(
    'elected',
    `${name} ${won.length === 1 ? 'wins a new election' : `ends up as leader after ${won.length} more elections`}`,
    { generally: 'a new election is held', at: last.at, subject: subjects.event(last) },
  )
}

function failover(run: Played<Raft>): RunResult | undefined {
  const [won] = electionsOf(run)
  const before = won && run.actions.filter(({ at }) => at < won.at)
  const fault = before?.findLast(({ command }) =>
    ['crash', 'pause', 'cut', 'mend', 'restart', 'act'].includes(command.type),
  )
  if (won === undefined || fault === undefined) return undefined
  const result = resultsOf({ id: `failover at ${fault.at / 1000} ms`, topic: 'how long an election takes', weight: 22 })
  return result.measured(timeOf('electing a new leader takes', 'Time until a new leader', won.at - fault.at), {
    at: won.at,
    isRace: true,
    subject: subjects.event(won),
  })
}

/** A running server that acts as leader, but cannot commit. */
function oldLeader(run: Played<Raft>): RunResult {
  const { world } = run
  const result = resultsOf({ id: 'old leader', topic: 'who leads', weight: 0 })
  const able = writingLeaders(world)
  const process = runningIn(run).find((id) => !able.includes(id) && serverState(world, id)?.role === 'leader')
  if (process === undefined)
    return result.fine('none', 'no server keeps acting as leader after losing its majority', { at: undefined })
  return result.allowed('leads', `${who(process)} keeps acting as leader after losing its majority`, {
    weight: 35,
    generally: 'a server keeps acting as leader after losing its majority',
    subject: subjects.process(process),
  })
}

/** The members that a working leader does not reach. */
function followers(run: Played<Raft>): RunResult | undefined {
  const { world, view } = run
  const able = ableLeader(run)
  if (able === undefined || view.members === undefined) return undefined
  const result = resultsOf({ id: 'followers', topic: 'whom the leader reaches', weight: 0 })
  const away = membersOf(view.members).filter(
    (id) => id !== able && (world.status(id) !== 'up' || world.isCut(able, id) || world.isCut(id, able)),
  )
  if (away.length === 0) return result.fine('all', 'the leader reaches every follower', { at: undefined })
  const count = plural(away.length, 'follower')
  const says = `the leader cannot reach ${away.length > 2 ? count : listOf(whoAll(away))}`
  return result.setback(`${away.length} away`, says, {
    weight: 12,
    generally: `the leader cannot reach ${count}`,
    subject: subjects.headline('reach', { about: [able] }),
  })
}

/** How long too few servers were up. Whether that is still so is told by the result `majority`. */
function outage({ lines, world }: Played<Raft>): RunResult {
  const result = resultsOf({ id: 'outage', topic: 'the time without a majority', weight: 0 })
  const turns = linesOf(lines, 'lostMajority', 'hasMajority', 'forcedCluster')
  const isLoss = (i: number) => turns[i]?.details.type === 'lostMajority'
  const first = turns.find((_, i) => isLoss(i))
  if (first === undefined) return result.fine('none', 'more than half of the voters keep running', { at: undefined })
  const time = turns.reduce((sum, { at }, i) => sum + (isLoss(i) ? (turns[i + 1]?.at ?? world.now) - at : 0), 0)
  const isPast = !isLoss(turns.length - 1)
  const { says, amount } = timeOf(
    `at least half of the voters ${isPast ? 'were' : 'are'} down for`,
    'Time without a majority',
    time,
  )
  return result.setback('some', says, { amount, isPast, weight: 25, at: first.at, subject: subjects.event(first) })
}

function term({ world }: Played<Raft>): RunResult {
  const terms = world.ids('server').map((id) => (serverState(world, id) ?? world.durable(id))?.currentTerm ?? 0)
  const value = Math.max(0, ...terms)
  const amount = { title: 'Highest term', value, unit: '', margin: Math.max(3, 0.6 * value) }
  const result = resultsOf({ id: 'term', topic: 'the highest term', weight: 18 })
  return result.measured(amountOf('the highest election term is', amount), {
    subject: subjects.process(world.ids('server').find((id) => serverState(world, id)?.currentTerm === value)),
  })
}
