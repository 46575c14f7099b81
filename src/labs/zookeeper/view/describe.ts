import type { ProcessId } from '../../../kernel/types.ts'
import { listOf } from '../../../kit/text.ts'
import type { ClientView, Queue, ServerView, ZooView } from '../view-model/view-types.ts'

export function describe(view: ZooView, id: ProcessId): string {
  const server = view.servers.find((one) => one.id === id)
  if (server !== undefined) return serverLabel(server)
  const client = view.clients.find((one) => one.id === id)
  return client === undefined ? 'The shared store' : `${id}, ${clientText(client, view.queue.kind)}`
}

export function serverLabel({ id, role, status, epoch, leader, phase }: ServerView): string {
  if (status !== 'up') return `${id}, ${status}`
  if (role === 'looking') return `${id}, looking, votes for ${leader}`
  return `${id}, ${role} in epoch ${epoch}${phase === 'broadcast' ? '' : `, ${phase}`}`
}

/** What a client is doing. The short form fits under a narrow column. */
export function clientText(client: ClientView, kind: Queue['kind'], short = false): string {
  const { status, activity, session, phase, knows } = client
  const pick = (long: string, brief: string): string => (short ? brief : long)
  const holds = kind === 'elect' ? 'leads' : 'holds the lock'
  if (status === 'down') return pick(session === 'expired' ? 'crashed; its session is gone' : 'crashed', 'crashed')
  if (activity === 'holding' && session === 'expired')
    return pick(`${status === 'up' ? '' : 'paused, '}still believes it ${holds}`, 'believes so too')
  if (status !== 'up') return status
  if (activity === 'holding') return pick(holds, kind === 'elect' ? 'leads' : 'has the lock')
  if (phase !== 'connected') return phase === 'closed' ? 'no session' : 'connecting'
  if (activity === 'waiting') return pick('sleeps until its watch fires', 'asleep')
  if (activity === 'woken') return pick('wakes up and looks again', 'wakes up')
  if (activity === 'watching')
    return pick(`knows ${listOf(knows, { empty: 'no services', max: 3 })}`, `knows ${knows.length}`)
  return activity === 'asking' ? pick('asks ZooKeeper', 'asking') : activity
}
