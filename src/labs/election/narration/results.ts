import {
  amountOf,
  type LabResults,
  type Played,
  plural,
  resultsOf,
  type RunResult,
  subjects,
} from '../../../kit/index.ts'
import { isLock } from '../protocol/config.ts'
import type { Election } from '../types.ts'
import { all, few, gapIn } from './situation/words.ts'

type Run = Played<Election>

export const results: LabResults<Election> = (run) =>
  isLock(run.view.algorithm)
    ? [lock(run), lostUpdates(run), turns(run), cost(run, 'the latest requests for the lock need')]
    : [leaders(run), followers(run), ring(run), cost(run, 'the latest election needs')]

/** The headline may tell a fault instead, so the round is asked too. */
const isHalted = ({ view: { round }, situation: { state } }: Run): boolean =>
  state === 'stuck' || (state !== 'waiting' && (round.isStuck || round.waitsFor.length > 0))

/** Several leaders, or several servers in the critical section. */
function rivals(result: ReturnType<typeof resultsOf>, { view: { holders, blame } }: Run, what: string): RunResult {
  const says = `${few(holders)} ${holders.length === 2 ? 'both' : 'all'} ${what}`
  const graded = blame === 'mistake' ? result.broken : result.allowed
  return graded(`${holders.length} at once`, says, {
    weight: 95,
    generally: `${holders.length} servers ${what} at once`,
  })
}

function leaders(run: Run): RunResult {
  const { view } = run
  const [leader] = view.holders
  const result = resultsOf({ id: 'leaders', topic: 'who leads', subject: subjects.process(leader), weight: 55 })
  if (view.holders.length > 1) return rivals(result, run, 'act as leader')
  if (leader === undefined)
    return isHalted(run)
      ? result.stuck('none', 'no leader is running, and the servers fail to elect one')
      : result.setback('none yet', 'there is no leader yet', { weight: 30 })
  const highest = view.servers.toSorted((a, b) => b.candidateId - a.candidateId)[0]?.id
  return result.fine(leader, `${leader} is the only leader`, { isSetback: leader !== highest, weight: 40 })
}

function followers(run: Run): RunResult | false {
  const { servers, holders, round } = run.view
  if (holders.length === 0) return false
  const result = resultsOf({ id: 'followers', topic: 'who knows the leader', weight: 25 })
  const out = servers.filter(
    ({ status, leader, election }) => status !== 'up' || election !== null || !holders.includes(leader ?? ''),
  )
  if (out.length === 0) return result.fine('all', 'all servers know a leader')
  const running = out.filter(({ status }) => status === 'up')
  const electing = running.flatMap(({ id, election }) => (election === null ? [] : id))
  if (electing.length > 0 && isHalted(run) && (round.isStuck || holders.length === 1))
    return result.stuck('stuck', `${all(electing, 'is', 'are')} stuck in an election`, {
      weight: 50,
      otherwise: 'there is no leader',
      subject: subjects.process(electing[0]),
    })
  const count = servers.length - out.length
  const says = `only ${count} of ${servers.length} servers ${count === 1 ? 'is running and knows' : 'are running and know'} a leader`
  return result.setback(`${count} servers`, says, { subject: subjects.process(out[0]?.id) })
}

/** A gap harms nobody until the next election. */
function ring({ view, context, world }: Run): RunResult | false {
  if (view.algorithm !== 'ring') return false
  const result = resultsOf({ id: 'ring', topic: 'whether the ring has a gap', weight: 28 })
  if (!gapIn(view, context.world)) return result.fine('whole', 'the ring has no gap')
  return world.config.skipDead
    ? result.setback('skipped', 'the ring has a gap, which elections skip')
    : result.setback('broken', 'the ring has a gap, which would stop a new election')
}

function cost({ view: { round, algorithm } }: Run, start: string): RunResult | false {
  // The token circles whether or not anybody asks.
  if (!round.isOver || round.isStuck || algorithm === 'token' || round.hops.some(({ fate }) => fate === 'lost'))
    return false
  const amount = { title: 'Messages', value: round.total, unit: 'messages', margin: Math.max(2, round.total / 5) }
  const result = resultsOf({ id: 'messages', topic: 'the number of messages', weight: 15 })
  return result.measured(amountOf(start, amount))
}

function lock(run: Run): RunResult {
  const { view, situation, context } = run
  const inside = view.servers.find((one) => one.lock.phase === 'inside')
  const waiting = view.servers.flatMap((one) => (one.lock.phase === 'waiting' && one.status !== 'down' ? one.id : []))
  const result = resultsOf({
    id: 'lock',
    topic: 'who can get the lock',
    subject: subjects.process(view.holders.length > 1 ? inside?.id : waiting[0]),
    weight: 55,
  })
  if (view.holders.length > 1) return rivals(result, run, 'hold the lock')
  if (inside ? inside.status !== 'up' : isHalted(run)) {
    if (inside) return result.stuck('kept', `${inside.id} is ${inside.status}, but still holds the lock`)
    if (waiting.length === 0) return result.stuck('lost', 'no server can get the lock')
    const says = situation.isHopeless
      ? `${all(waiting, 'waits', 'wait')} for the lock forever`
      : `${few(waiting)} cannot get the lock`
    return result.stuck(`${waiting.length} waiting`, says)
  }
  if (inside) return result.fine('used', `${inside.id} alone holds the lock`, { weight: 10 })
  if (waiting.length > 0) return result.fine('used', `${all(waiting, 'waits', 'wait')} for the lock`, { weight: 10 })
  const stopped = context.world.processes.find(({ status }) => status !== 'up')
  const fault = stopped ? `${stopped.id} is ${stopped.status}` : context.world.cuts.length > 0 && 'the network is cut'
  return fault
    ? result.setback(fault, `${fault}, but no server is waiting for the lock`, { weight: 20 })
    : result.fine('free', 'the lock is free, and every server can get it', { weight: 10 })
}

function turns({ view: { file } }: Run): RunResult {
  const says = `the servers finish ${file.updates === 0 ? 'no turn' : plural(file.updates, 'turn')} in the critical section`
  const result = resultsOf({ id: 'turns', topic: 'how often the lock is used', weight: 35 })
  return result.fine(`${file.updates}`, says)
}

/** Two servers that are inside together read the same count, so one overwrites the other's update. */
function lostUpdates({ view: { file, blame } }: Run): RunResult | false {
  const lost = file.updates - file.count
  if (lost <= 0) return false
  const result = resultsOf({ id: 'lost updates', topic: 'the shared file', weight: 80 })
  const says = `${plural(lost, 'update')} to the shared file ${lost === 1 ? 'was' : 'were'} overwritten`
  const toResult = blame === 'mistake' ? result.broken : result.allowed
  return toResult('lost', says, {
    isPast: true,
    generally: 'an update to the shared file is overwritten',
    otherwise: 'the shared file keeps every update',
    amount: { title: 'Overwritten updates', value: lost, unit: 'updates', margin: 1 },
  })
}
