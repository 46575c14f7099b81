import {
  listOf,
  type Played,
  plural,
  type ProcessId,
  resultsOf,
  type RunResult,
  subjects,
  who,
  whoAll,
} from '../../../../kit/index.ts'
import { writingLeaders } from '../../checks/takes-writes.ts'
import { membersOf } from '../../protocol/membership/config-entry.ts'
import type { Raft } from '../../types.ts'
import { linesOf } from '../facts.ts'

/** What forcing a new cluster has led to. The writes that it lost are a result of every lab. */
export const recoveryResults = (run: Played<Raft>) =>
  run.view.recovery.founder ? [splitBrain(run), doomedWrites(run), shutDown(run), oldServers(run), onlyVoter(run)] : []

/** `n1 and n2 have`, or `3 servers have`. */
const serversThat = (ids: readonly ProcessId[], one: string, many: string): string =>
  `${ids.length > 2 ? `${ids.length} servers` : listOf(whoAll(ids))} ${ids.length > 1 ? many : one}`

function splitBrain({ world, view: { recovery }, lines }: Played<Raft>): RunResult | false {
  const leaders = writingLeaders(world)
  const old = leaders.find((id) => recovery.former.includes(id))
  const result = resultsOf({
    id: 'split brain',
    topic: 'how many clusters take writes',
    otherwise: 'only one cluster takes writes',
    weight: 88,
  })
  if (old === undefined) {
    const forced = linesOf(lines, 'forcedCluster').at(-1)
    const says = `the old cluster took ${plural(recovery.lateWrites, 'write')} after the new one was forced (split brain)`
    const subject = subjects.event(forced)
    return recovery.lateWrites > 0 && result.allowed('ended', says, { subject, at: undefined })
  }
  const fresh = leaders.find((id) => !recovery.former.includes(id))
  const says = fresh
    ? `two clusters take writes (split brain): ${who(fresh)} leads the new one, and ${who(old)} the old one`
    : `${who(old)} still takes writes for the old cluster, although a new one was forced`
  const subject = { type: 'process', process: old } as const
  return result.allowed('split', says, { generally: 'the old cluster still takes writes', subject })
}

function doomedWrites({ world, view }: Played<Raft>): RunResult | false {
  const { doomed } = view.recovery
  return (
    doomed > 0 && {
      id: 'doomed writes',
      topic: 'the writes that will be lost',
      kind: 'loss',
      grade: 'allowed',
      state: 'some',
      weight: 95,
      says: `${plural(doomed, 'acknowledged write')} will be lost, because only the old cluster has ${doomed > 1 ? 'them' : 'it'}`,
      otherwise: 'no write goes to an old cluster',
      amount: { title: 'Writes that will be lost', value: doomed, unit: 'writes', margin: 1 },
      subject: subjects.headline('forced', { about: view.recovery.former.filter((id) => world.status(id) === 'up') }),
    }
  )
}

function shutDown({ world, view, lines }: Played<Raft>): RunResult | undefined {
  const stops = linesOf(lines, 'expelled').filter(
    ({ about: [id = ''] }) => world.status(id) === 'down' && view.recovery.former.includes(id),
  )
  const last = stops.at(-1)
  const ids = [...new Set(stops.flatMap(({ about }) => about.slice(0, 1)))].toSorted()
  return (
    last && {
      id: 'shut down',
      topic: 'the old servers',
      grade: 'allowed',
      state: 'some',
      weight: 34,
      says: `${serversThat(ids, 'has', 'have')} shut down, because the new cluster removed ${ids.length > 1 ? 'them' : 'it'}`,
      otherwise: 'no server shuts down',
      at: last.at,
      lasts: true,
      subject: subjects.event(last),
    }
  )
}

/** Members that have exited because their disks were wiped. */
export function wipedMembers({ world, view, lines }: Played<Raft>): RunResult | undefined {
  const members = view.members ? membersOf(view.members) : []
  const exits = linesOf(lines, 'exitedEmpty').filter(
    ({ about: [id = ''] }) => members.includes(id) && world.status(id) === 'down' && !world.durable(id)?.log.length,
  )
  const last = exits.at(-1)
  const ids = [...new Set(exits.flatMap(({ about }) => about.slice(0, 1)))].toSorted()
  return (
    last && {
      id: 'wiped members',
      topic: 'the running servers',
      grade: 'allowed',
      state: 'some',
      weight: 42,
      says: `${serversThat(ids, 'exits', 'exit')}, because a member cannot return with a wiped disk`,
      otherwise: 'no server exits',
      at: last.at,
      lasts: true,
      subject: subjects.event(last),
    }
  )
}

function oldServers({ world, view }: Played<Raft>): RunResult | undefined {
  const ids = view.recovery.former.filter((id) => world.status(id) === 'up')
  const [process] = ids
  if (process === undefined) return undefined
  return {
    id: 'old servers',
    topic: 'the old servers',
    grade: 'allowed',
    state: 'some',
    weight: 36,
    says: `${serversThat(ids, 'still runs', 'still run')} in the old cluster`,
    otherwise: 'no server runs in an old cluster',
    isRepeat: writingLeaders(world).some((id) => ids.includes(id)),

    subject: subjects.process(process),
  }
}

function onlyVoter({ world, view }: Played<Raft>): RunResult | undefined {
  const [process, another] = view.members?.voters ?? []
  if (process === undefined || another !== undefined || world.status(process) === 'down') return undefined
  return {
    id: 'only voter',
    topic: 'the new cluster’s size',
    grade: 'allowed',
    state: 'one',
    weight: 30,
    says: `${who(process)} is the only voter of the new cluster, so it must not fail`,
    otherwise: 'the cluster has several voters',

    subject: subjects.process(process),
  }
}
