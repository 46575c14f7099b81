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
  if (doomed === 0) return false
  const result = resultsOf({ id: 'doomed writes', topic: 'the writes that will be lost', weight: 95 })
  const says = `${plural(doomed, 'acknowledged write')} will be lost, because only the old cluster has ${doomed > 1 ? 'them' : 'it'}`
  return result.allowed('some', says, {
    kind: 'loss',
    otherwise: 'no write goes to an old cluster',
    amount: { title: 'Writes that will be lost', value: doomed, unit: 'writes', margin: 1 },
    subject: subjects.headline('forced', { about: view.recovery.former.filter((id) => world.status(id) === 'up') }),
  })
}

/** The servers that have ended by themselves, for a reason that `counts`, and the line of the last one. */
function exitsOf({ world, lines }: Played<Raft>, fact: 'expelled' | 'exitedEmpty', counts: (id: ProcessId) => boolean) {
  const exits = linesOf(lines, fact).filter(({ about: [id = ''] }) => counts(id) && world.status(id) === 'down')
  const ids = [...new Set(exits.flatMap(({ about }) => about.slice(0, 1)))].toSorted()
  const last = exits.at(-1)
  return { ids, shown: last && { at: last.at, lasts: true, subject: subjects.event(last) } }
}

function shutDown(run: Played<Raft>): RunResult | undefined {
  const result = resultsOf({ id: 'shut down', topic: 'the old servers', weight: 34, otherwise: 'no server shuts down' })
  const { ids, shown } = exitsOf(run, 'expelled', (id) => run.view.recovery.former.includes(id))
  const says = `${serversThat(ids, 'has', 'have')} shut down, because the new cluster removed ${ids.length > 1 ? 'them' : 'it'}`
  return shown && result.allowed('some', says, shown)
}

/** Members that have exited because their disks were wiped. */
export function wipedMembers(run: Played<Raft>): RunResult | undefined {
  const result = resultsOf({
    id: 'wiped members',
    topic: 'the running servers',
    weight: 42,
    otherwise: 'no server exits',
  })
  const members = run.view.members ? membersOf(run.view.members) : []
  const { ids, shown } = exitsOf(run, 'exitedEmpty', (id) => members.includes(id) && !run.world.durable(id)?.log.length)
  const says = `${serversThat(ids, 'exits', 'exit')}, because a member cannot return with a wiped disk`
  return shown && result.allowed('some', says, shown)
}

function oldServers({ world, view }: Played<Raft>): RunResult | undefined {
  const ids = view.recovery.former.filter((id) => world.status(id) === 'up')
  const [process] = ids
  if (process === undefined) return undefined
  const result = resultsOf({ id: 'old servers', topic: 'the old servers', weight: 36 })
  const says = `${serversThat(ids, 'still runs', 'still run')} in the old cluster`
  return result.allowed('some', says, {
    otherwise: 'no server runs in an old cluster',
    isRepeat: writingLeaders(world).some((id) => ids.includes(id)),
    subject: subjects.process(process),
  })
}

function onlyVoter({ world, view }: Played<Raft>): RunResult | undefined {
  const [process, another] = view.members?.voters ?? []
  if (process === undefined || another !== undefined || world.status(process) === 'down') return undefined
  const result = resultsOf({ id: 'only voter', topic: 'the new cluster’s size', weight: 30 })
  const says = `${who(process)} is the only voter of the new cluster, so it must not fail`
  return result.allowed('one', says, {
    otherwise: 'the cluster has several voters',
    subject: subjects.process(process),
  })
}
