import { listOf } from '../../../kit/text.ts'
import type { Caption } from '../../../ui/lab-view.ts'
import type { ZooView } from '../view-model/view-types.ts'

export function caption(view: ZooView): Caption {
  const voters = view.servers.filter(({ role, status }) => role !== 'observer' && status === 'up').length
  if (voters < view.quorum) {
    const text = `Only ${voters} of the voting servers ${voters === 1 ? 'is' : 'are'} up, and a leader needs ${view.quorum}.`
    return { text, hint: 'Click a stopped server to bring it back.', tone: 'bad' }
  }
  if (view.leader === null) return { hint: 'Without a leader, the servers answer nothing, not even reads.' }
  if (view.topic === 'locks') return locksCaption(view)
  if (view.topic === 'zab') return { hint: 'Try this: kill the leader, write again, then restart it.' }
  return { hint: 'Try this: click a follower, delay its updates, then write and read there.' }
}

function locksCaption({ clients, queue }: ZooView): Caption {
  if (queue.kind === 'register') return { hint: 'Try this: crash a service. How long does the registry still list it?' }
  const holders = clients.filter(({ activity }) => activity === 'holding')
  const paused = holders.find(({ status }) => status === 'paused')
  const holds = queue.kind === 'elect' ? 'the leader' : 'the lock’s holder'
  if (holders.length > 1) {
    const text = `${listOf(holders.map(({ id }) => id))} each believe that they are ${holds}.`
    return {
      text,
      hint:
        paused === undefined
          ? 'Only fencing tokens protect the store now.'
          : `Try this: resume ${paused.id}. Can it still write to the store?`,
    }
  }
  if (paused !== undefined) return { hint: `${paused.id} sends no heartbeats. Wait until its session has run out.` }
  const [holder] = holders
  if (holder === undefined)
    return { hint: 'The znode with the lowest number is next. It goes only when its session ends.' }
  return {
    text: `${holder.id} is ${holds} and writes to the store.`,
    hint: `Try this: pause ${holder.id} until its session expires. Can two workers hold the lock at once?`,
  }
}
