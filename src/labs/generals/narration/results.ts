import {
  isUnderWay,
  type LabResults,
  type Played,
  resultsOf,
  type RunResult,
  subjects,
  timeOf,
  toMs,
  who,
} from '../../../kit/index.ts'
import type { Outcome } from '../protocol/operations.ts'
import { operationText, type StoreOperation } from '../protocol/pbft/messages.ts'
import type { Generals } from '../types.ts'
import { liarsOf } from '../view-model/describe.ts'
import type { ArmiesView, CouncilView, LogView, WallView } from '../view-model/view-types.ts'
import { short } from './labels.ts'
import { beliefsOf } from './situation/monitors.ts'
import { coreOf, isMute } from './situation/quorum.ts'
import { absence, names, they } from './situation/words.ts'

type Run = Played<Generals>

export const results: LabResults<Generals> = (run) => {
  const { armies, wall, council, log } = run.view
  return [
    armies && (armies.call ? charges(armies.call, run) : attack(run)),
    ...(wall ? [verdicts(wall, run), runningMonitors(wall, run)] : []),
    council && decisions(council, run),
    ...(log ? [agreement(log, run), quorum(log, run), viewChanges(log), latestRequest(run)] : []),
    (council ?? log) && traitors(run),
  ]
}

/** A missed goal is a broken promise only within the algorithm's guarantee. */
const missed = ({ context }: Run) =>
  ({ grade: context.violations.length > 0 ? 'broken' : 'allowed', weight: 102, lasts: true }) as const

function attack(run: Run): RunResult {
  const result = resultsOf({ id: 'attack', topic: 'who attacks', weight: 45 })
  const armies = run.view.people.filter(({ role }) => role === 'army')
  const open = armies.find(({ decision }) => decision === 'open')
  if (open && run.ownHeadline.state === 'stuck')
    return result.stuck('stuck', `${who(open.id)} is ${open.status}, and cannot decide`, { weight: 66 })
  if (open) return result.fine('open', 'the armies have not decided yet')
  const [first, second] = armies.filter(({ decision }) => decision === 'attack')
  if (second) return result.fine('both', 'both armies attack, and win')
  if (first === undefined) return result.setback('none', 'neither army attacks')
  const subject = armies.some((one) => absence(one) !== null) ? null : subjects.headline('dawn')
  const says = `${who(first.id)} attacks alone`
  return result.allowed('alone', says, { ...missed(run), generally: 'one army attacks alone', subject })
}

function charges({ times, attempts }: NonNullable<ArmiesView['call']>, run: Run): RunResult {
  const result = resultsOf({ id: 'charges', topic: 'how often Ada is charged', weight: 62 })
  if (times > 1) {
    const says = `Ada is charged ${times} times`
    return result.allowed('repeated', says, { ...missed(run), generally: 'Ada is charged more than once' })
  }
  if (attempts.at(-1)?.isAnswered) return result.fine('once', 'Ada is charged once, and the shop knows it')
  const says =
    times === 0 ? 'Ada is not charged, and the shop has no answer' : 'Ada is charged, but the shop does not know it'
  const state = times === 0 ? 'never' : 'unknown'
  return isUnderWay(run.ownHeadline) ? result.setback(state, says) : result.stuck(state, says, { weight: 66 })
}

function verdicts(wall: WallView, { view, context, ownHeadline, world }: Run): RunResult | false {
  const result = resultsOf({ id: 'verdicts', topic: 'what the monitors say', weight: 45 })
  const all = beliefsOf(view, wall, context)
  if (all.length === 0) return false
  const wrong = all.filter(({ status, verdict }) => verdict !== (status === 'down' ? 'down' : 'up'))
  const [first] = wrong
  if (first === undefined) {
    const down = wall.machines.flatMap(({ id, up }) => (up ? [] : id))
    const truth = down.length === 0 ? 'every server is up' : `${they(down, 'is', 'are')} down`
    return result.fine('right', `the running monitors correctly report that ${truth}`, { which: down.join() })
  }
  const { id, verdict, status, monitor } = first
  const alike = wrong.flatMap((one) => (one.id === id && one.verdict === verdict ? one.monitor : []))
  const claim =
    verdict === 'unclear'
      ? `${names(alike)} cannot tell whether ${id} is up`
      : `${they(alike, 'says', 'say')} that ${id} is ${verdict}`
  const says = `${claim}, although ${id} ${status === 'up' ? 'is running' : status === 'down' ? 'has crashed' : 'is only paused'}`
  // A timeout or the next heartbeat may still put it right.
  const toResult = isUnderWay(ownHeadline) ? result.setback : result.allowed
  return toResult('wrong', says, {
    which: wrong.map((one) => `${one.monitor} ${one.id} ${one.verdict}`).join(),
    generally: 'a monitor is wrong about a server',
    subject: verdict === 'down' && !world.config.exchange ? subjects.headline('alert', { about: [monitor, id] }) : null,
  })
}

function runningMonitors({ monitors }: WallView, { world }: Run): RunResult {
  const result = resultsOf({ id: 'monitors', topic: 'which monitors run', weight: 15 })
  const up = monitors.filter((id) => world.status(id) === 'up')
  if (up.length === 0) return result.stuck('none', 'no monitor is running', { weight: 66 })
  if (up.length === monitors.length) return result.fine('all', 'every monitor is running')
  const says = `${up.length} of ${monitors.length} monitors ${up.length > 1 ? 'are' : 'is'} running`
  return result.setback(up.join(), says)
}

function decisions({ outcome, lieutenants }: CouncilView, run: Run): RunResult {
  const result = resultsOf({ id: 'decisions', topic: 'what the loyal lieutenants do', weight: 45 })
  if (outcome === null)
    return run.ownHeadline.state === 'stuck'
      ? result.stuck('stuck', 'the loyal lieutenants cannot all decide', { weight: 66 })
      : result.fine('open', 'the lieutenants have not decided yet')
  const liars = liarsOf(run.view)
  const doing = (order: string) =>
    lieutenants.flatMap(({ id, decided }) => (decided === order && !liars.includes(id) ? id : []))
  const attackers = doing('attack')
  const others = doing('retreat')
  if (attackers.length > 0 && others.length > 0) {
    const says = `${they(attackers, 'attacks', 'attack')} while ${they(others, 'retreats', 'retreat')}`
    return result.allowed('split', says, {
      ...missed(run),
      generally: 'the loyal lieutenants disagree',
      subject: subjects.process(others[0]),
    })
  }
  const deed = attackers.length > 0 ? they(attackers, 'attacks', 'attack') : they(others, 'retreats', 'retreat')
  if (!outcome.good) {
    const says = `${deed}, against the loyal commander’s order`
    return result.allowed('disobeyed', says, { ...missed(run), subject: subjects.process(attackers[0] ?? others[0]) })
  }
  const state = attackers.length > 0 ? 'attack' : 'retreat'
  return result.fine(state, `the loyal lieutenants agree to ${state}`)
}

function traitors({ view: { people, promise, council }, ownHeadline }: Run): RunResult | false {
  if (promise === null) return false
  const result = resultsOf({ id: 'guarantee', topic: 'whether agreement is guaranteed', weight: 8 })
  const { length } = people.filter(({ traitor, hasLied }) => traitor !== null || hasLied)
  // A council's headline also counts the generals whose letters were missed.
  if (length <= promise.most && !(council && ownHeadline.tone === 'allowed'))
    return result.fine('within', 'there are few enough traitors to guarantee agreement')
  const says = `too many ${council ? 'generals' : 'replicas'} are faulty, so agreement is not guaranteed`
  return result.allowed('beyond', says, { weight: 30 })
}

function agreement({ split }: LogView, run: Run): RunResult {
  const result = resultsOf({ id: 'agreement', topic: 'whether the replicas agree', weight: 10 })
  if (split === null) return result.fine('kept', 'the honest replicas do not contradict each other')
  const [first, second] = split.sides.map(({ id, digest }) => `${id} executes “${short(digest)}”`)
  const says = `${first} where ${second}`
  return result.allowed('split', says, { ...missed(run), generally: 'two honest replicas execute different requests' })
}

function quorum(log: LogView, { view, context }: Run): RunResult {
  const result = resultsOf({ id: 'quorum', topic: 'whether a quorum is left', weight: 15 })
  const voters = view.people.filter((one) => !isMute(one))
  const { length } = coreOf(voters, log.quorum, context)
  if (length === 0) {
    const says = `fewer than ${log.quorum} replicas can vote together, so no new request is executed`
    return result.stuck('none', says, { weight: 66 })
  }
  const all = log.replicas.length
  if (length === all) return result.fine('all', `all ${all} replicas can vote`)
  return result.setback('enough', `${length} of ${all} replicas can vote, which is enough`)
}

/** A liar can delay the user's request for long, and still not stop it. One that fails has its own result. */
function latestRequest({ operations, since }: Run): RunResult | false {
  const record = operations.findLast(({ byCommand, call }) => byCommand && call >= since)
  if (record === undefined || record.return === null || (record.outcome as Outcome).type !== 'ok') return false
  const request = `${who(record.client)}’s “${operationText(record.what as StoreOperation)}”`
  const result = resultsOf({ id: `success at ${toMs(record.call)} ms`, topic: 'the answers to requests', weight: 26 })
  return result.measured(timeOf(`${request} succeeds after`, 'Time until the answer', record.return - record.call), {
    at: record.return,
    subject: { type: 'operation', id: record.id },
  })
}

function viewChanges({ view }: LogView): RunResult {
  const amount = { title: 'Latest view', value: view, unit: '', margin: Math.max(2, view / 2) }
  const result = resultsOf({ id: 'view', topic: 'who is the primary', weight: 18 })
  if (view === 0) return result.fine('kept', 'the primary is never replaced')
  return result.setback('changed', `the replicas replace their primary and reach view ${view}`, { amount })
}
