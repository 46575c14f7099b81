import { amountOf, type LabResults, type Played, type RunResult, timeOf, who } from '../../../kit/index.ts'
import { isQuorum } from '../checks/monitors/memory.ts'
import { takesWrites } from '../checks/takes-writes.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'
import { linesOf } from './facts.ts'

export const results: LabResults<Raft> = (run) => [majority(run), leader(run), failover(run), oldLeader(run), term(run)]

/** The elections that were won from the first action on. */
const electionsOf = ({ lines, actions }: Played<Raft>) =>
  linesOf(lines, 'elected').filter(({ at }) => at >= (actions[0]?.at ?? 0))

function majority({ world }: Played<Raft>): RunResult {
  const common = { id: 'majority', topic: 'whether writes can commit' }
  const leading = currentLeader(world)
  if (leading !== null && takesWrites(world)) {
    const subject = { type: 'process', process: leading } as const
    return { ...common, state: 'led', weight: 10, says: `${who(leading)} leads a majority, and can commit`, subject }
  }
  const process = leading ?? world.ids('server').find((one) => world.status(one) === 'up')
  const isPassing = canElect(world)
  return {
    ...common,
    state: 'none',
    // An election that happens to be under way says less than a client's wait.
    ...(isPassing
      ? { isSetback: true, weight: 19, says: 'no leader can commit at the moment' }
      : { kind: 'stuck', grade: 'allowed', weight: 50, says: 'no majority is left, so no more writes commit' }),
    at: world.now,
    subject: process === undefined ? undefined : { type: 'process', process },
  }
}

function canElect(world: Played<Raft>['world']): boolean {
  const up = world.ids('server').filter((id) => world.status(id) === 'up')
  return up.some((id) => {
    const self = serverState(world, id)
    return self && isQuorum(self, (to) => up.includes(to) && !world.isCut(id, to) && !world.isCut(to, id))
  })
}

function leader(run: Played<Raft>): RunResult | false {
  const { world } = run
  // The first election unseats nobody.
  const won = electionsOf(run).filter(({ details }) => details.term > 1)
  const last = won.at(-1)
  const process = currentLeader(world)
  if (process === null || !takesWrites(world)) return false
  const common = { id: 'leader', topic: 'who leads', weight: 40, lasts: true }
  if (last === undefined)
    return { ...common, state: 'kept', says: `${who(process)} stays leader`, subject: { type: 'process', process } }
  return {
    ...common,
    says: `${who(process)} ${won.length === 1 ? 'wins a new election' : `leads after ${won.length} new elections`}`,
    state: 'elected',
    isSetback: true,
    generally: 'a new election is held',
    at: last.at,
    subject: { type: 'event', seq: last.seq },
  }
}

function failover(run: Played<Raft>): RunResult | undefined {
  const { actions } = run
  const [won] = electionsOf(run)
  const fault =
    won &&
    actions.findLast(
      ({ at, command }) => at < won.at && ['crash', 'pause', 'cut', 'mend', 'restart'].includes(command.type),
    )
  if (won === undefined || fault === undefined) return undefined
  const time = timeOf('a leader is elected after', 'Time until a new leader', won.at - fault.at)
  return {
    id: `failover at ${fault.at / 1000} ms`,
    topic: 'the time until a new leader',
    ...time,
    weight: 22,
    at: won.at,
    isRace: true,
    subject: { type: 'event', seq: won.seq },
  }
}

/** A running server that acts as leader, but cannot commit. */
function oldLeader({ world }: Played<Raft>): RunResult {
  const able = takesWrites(world) ? currentLeader(world) : null
  const process = world
    .ids('server')
    .find((id) => id !== able && world.status(id) === 'up' && serverState(world, id)?.role === 'leader')
  if (process === undefined)
    return {
      id: 'old leader',
      topic: 'who leads',
      state: 'none',
      weight: 0,
      says: 'no server goes on leading without a majority',
    }
  const says = `${who(process)} goes on leading without a majority`
  return {
    id: 'old leader',
    topic: 'who leads',
    state: 'leads',
    grade: 'allowed',
    weight: 35,
    says,
    at: world.now,
    subject: { type: 'process', process },
  }
}

function term({ world }: Played<Raft>): RunResult {
  const value = Math.max(0, ...world.ids('server').map((id) => serverState(world, id)?.currentTerm ?? 0))
  const amount = { title: 'Highest term', value, unit: '', margin: Math.max(3, 0.6 * value) }
  return {
    id: 'term',
    topic: 'the highest term',
    ...amountOf('the highest term is', amount),
    weight: 18,
    at: world.now,
  }
}
