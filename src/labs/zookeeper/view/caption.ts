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
  if (view.topic === 'zab') return zabCaption(view)
  if (view.clients.some(({ last }) => last?.old))
    return { hint: 'A read asks only the client’s own server. A sync before it makes that server catch up.' }
  if (view.clients.some(({ last }) => last?.text.startsWith('sync ') && !last.bad))
    return { hint: 'The sync waited until the server had caught up. Try this: read again.' }
  return { hint: 'Try this: click a follower, delay its updates, then write and read there.' }
}

function zabCaption({ servers }: ZooView): Caption {
  const down = servers.find(({ status }) => status === 'down')
  if (down === undefined) return { hint: 'Try this: kill the leader and see who takes over.' }
  return { hint: `Try this: write, then restart ${down.id} and watch its log catch up.` }
}

function locksCaption({ clients, queue, store }: ZooView): Caption {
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
  if (store?.writes.some(({ verdict }) => verdict === 'refused'))
    return { hint: 'Only one worker holds the lock, but two can believe so. Fencing tokens keep the old one out.' }
  if (paused !== undefined) return { hint: `${paused.id} sends no heartbeats. Wait until its session has run out.` }
  const [holder] = holders
  if (holder === undefined)
    return { hint: 'The znode with the lowest number is next. It goes only when its session ends.' }
  return {
    text: `${holder.id} is ${holds} and writes to the store.`,
    hint: `Try this: pause ${holder.id} until its session expires. Can two workers hold the lock at once?`,
  }
}
