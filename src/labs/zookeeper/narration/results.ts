import {
  type LabResults,
  obstacle,
  type Played,
  plural,
  resultsOf,
  type RunResult,
  subjects,
  who,
} from '../../../kit/index.ts'
import type { Zoo } from '../types.ts'
import { barrier, isQuorate, isWith, names, they, workingLeader } from './situation/ensemble.ts'
import { prizeOf } from './situation/locks.ts'

type Run = Played<Zoo>

export const results: LabResults<Zoo> = (run) => [
  writes(run),
  followers(run),
  ...(run.view.topic === 'locks' ? [holder(run), queue(run), lateWrites(run)] : []),
]

const hasQuorum = (view: Run['view']): boolean => view.servers.some((one) => one.votes && isQuorate(view, one))

function writes({ view }: Run): RunResult {
  const result = resultsOf({ id: 'writes', topic: 'whether writes can commit', weight: 10 })
  const leader = workingLeader(view)
  if (leader !== undefined) {
    const isNew = leader.epoch > 1
    const says = `${leader.id} ${isNew ? 'wins a new election' : 'stays leader'} and can commit writes`
    const generally = `${isNew ? 'a leader is elected again' : 'the leader stays'} and can commit writes`
    const more = { generally, subject: subjects.process(leader.id) }
    return isNew ? result.setback('elected', says, { ...more, weight: 35 }) : result.fine('kept', says, more)
  }
  const subject = subjects.process(
    view.servers.find(({ status, phase }) => status === 'up' && phase !== 'broadcast')?.id,
  )
  return hasQuorum(view)
    ? result.setback('none yet', 'no leader can commit writes at the moment', { weight: 36, subject })
    : result.stuck('none', 'no quorum is left, so no write can commit', { weight: 50, subject })
}

function followers({ view, context }: Run): RunResult | false {
  const leader = workingLeader(view)
  if (leader === undefined) return false
  const { servers, rows } = view
  const result = resultsOf({ id: 'followers', topic: 'which servers are up to date', weight: 45 })
  const out = servers.filter((one) => !isWith(one, leader) || barrier(context, leader.id, one.id) !== null)
  const hasOldTree = (index: number) =>
    rows.some(({ deleted, copies }) => (deleted ? Boolean(copies[index]) : copies[index]?.old !== false))
  const stale = out.filter(
    (one) => one.status === 'up' && one.phase === 'broadcast' && hasOldTree(servers.indexOf(one)),
  )
  if (stale.length > 0)
    return result.allowed('stale', `${they(stale, 'answers', 'answer')} reads from an outdated copy`, {
      generally: 'a server answers reads from an outdated copy',
      otherwise: 'no leader has newer data than the other servers',
    })
  if (out.length === 0) return result.fine('all', 'every server gets updates from the leader', { weight: 5 })
  return result.setback(`${out.length} out`, `${they(out, 'gets', 'get')} no updates from the leader`, {
    weight: 20,
    generally: `${plural(out.length, 'server gets', 'servers get')} no updates from the leader`,
    subject: subjects.process(out[0]?.id),
  })
}

function holder({ view, context, situation }: Run): RunResult | false {
  if (view.queue.kind === 'register') return false
  const prize = prizeOf(view)
  const head = view.queue.tickets.find(({ deleted }) => !deleted)
  const owner = view.clients.find(({ id }) => id === head?.owner)
  const believers = view.clients.filter(({ activity }) => activity === 'holding')
  const result = resultsOf({ id: 'holder', topic: `who has ${prize}`, weight: 55 })
  const subject = subjects.process(owner?.id)
  if (believers.length > 1)
    return result.allowed('several', `${names(believers)} each believe that they have ${prize}`, {
      weight: 58,
      subject,
      generally: `several workers believe that they have ${prize}`,
    })
  const isUsed = owner?.status === 'up' && owner.activity === 'holding'
  const blocked = isUsed && view.store && obstacle(context.world, owner.id, 'store')
  if (blocked) return result.stuck('blocked', `${who(owner.id)} has ${prize}, but cannot write because ${blocked}`)
  if (isUsed)
    return result.fine(`number ${head?.number}`, `${who(owner.id)} has ${prize}`, {
      weight: 42,
      subject,
      generally: head?.number === 0 ? `the first worker keeps ${prize}` : `${prize} passes to another worker`,
    })
  if (situation.state === 'stuck' || !hasQuorum(view)) return result.stuck('none', `no worker can use ${prize}`)
  const says =
    owner && owner.status !== 'up'
      ? `${who(owner.id)} is ${owner.status}, but still has ${prize}`
      : `no worker is using ${prize} at the moment`
  return result.setback('none yet', says, { weight: 38 })
}

function queue({ view }: Run): RunResult {
  const { path, kind, tickets } = view.queue
  const live = tickets.filter(({ deleted }) => !deleted)
  const stopped = view.clients.filter(({ id, status }) => status !== 'up' && live.some(({ owner }) => owner === id))
  const size =
    kind === 'register'
      ? `${path} lists ${plural(live.length, 'service')}`
      : `the queue for ${prizeOf(view)} has ${plural(live.length, 'entry', 'entries')}`
  const [first] = stopped
  const rest = stopped.length > 1 ? `${names(stopped)} are not running` : first && `${who(first.id)} is ${first.status}`
  const result = resultsOf({ id: 'queue', topic: `which znodes are under ${path}`, weight: 30 })
  const says = rest ? `${size}, although ${rest}` : size
  return result.fine(`${live.length} with ${stopped.length} stopped`, says, { isSetback: first !== undefined })
}

/** The writes of a worker that has lost the lock to a later one. */
function lateWrites({ view: { store }, context }: Run): RunResult | false {
  const late = (verdict: string) => store?.writes.findLast((one) => one.verdict === verdict)
  const write = late('stale') ?? late('refused')
  if (write === undefined) return false
  const isAccepted = write.verdict === 'stale'
  return {
    id: 'late writes',
    topic: 'the shared file',
    state: write.verdict,
    says: `the shared file ${isAccepted ? 'accepted' : 'refused'} a late write from ${who(write.by)}, who had lost the lock`,
    isPast: true,
    generally: `the shared file ${isAccepted ? 'accepts' : 'refuses'} a late write`,
    otherwise: 'no former lock holder writes to the shared file',
    subject: subjects.process('store'),
    ...(isAccepted
      ? { grade: context.broken.length > 0 ? 'broken' : 'allowed', weight: 95 }
      : { isSetback: true, weight: 44 }),
  }
}
