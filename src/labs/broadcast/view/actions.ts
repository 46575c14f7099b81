import type { ProcessId } from '../../../kit/index.ts'
import type { Action, Offers } from '../../../ui/index.ts'
import { ADD, DOUBLE } from '../protocol/commands.ts'
import type { Request } from '../protocol/requests.ts'
import { hasLink } from '../protocol/topology.ts'
import { request, slowLink } from '../view-model/requests.ts'
import type { BroadcastView } from '../view-model/view-types.ts'

/** With more neighbours than this, the dock's popover chooses whom to pay. */
const MOST_PEERS = 3

export const offers: Offers<BroadcastView> = (view, id, world) => {
  const ids = view.servers.map((server) => server.id)
  const status = view.servers[ids.indexOf(id)]?.status
  const offer = (key: string, label: string, action: Request, problem: string | null = null): Action => ({
    id: key,
    label,
    disabled: status === 'up' ? problem : `${id} is ${status}`,
    command: request(id, action),
  })
  const topology = view.topic === 'order' ? 'mesh' : view.topology
  const peers = ids.filter((peer) => hasLink(id, peer, ids, topology)).slice(0, MOST_PEERS)
  const pace = (to: ProcessId): Action => {
    const isSlow = view.slow.some((link) => link.from === id && link.to === to)
    const usual = { type: 'link', link: { from: id, to }, settings: { latency: world.network.latency } } as const
    const label = `${isSlow ? 'Speed up' : 'Slow down'} the link to ${to}`
    return { id: `pace-${to}`, label, disabled: null, command: isSlow ? usual : slowLink(id, to) }
  }
  if (view.topic === 'order')
    return [
      ['Hello!', ADD, DOUBLE].map((text) => offer(text, `Write “${text}”`, { type: 'post', text })),
      peers.map(pace),
    ]
  const isPoor = (view.servers[ids.indexOf(id)]?.balance ?? 0) < 10
  const problem = isPoor ? `${id} has too few coins` : null
  const pay = (to: ProcessId) => offer(`pay-${to}`, `Pay 10 coins to ${to}`, { type: 'pay', amount: 10, to }, problem)
  return [[offer('snapshot', 'Start a snapshot', { type: 'snapshot' }), ...peers.map(pay)], peers.map(pace)]
}
