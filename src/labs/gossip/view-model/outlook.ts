import type { ProcessId, World } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { beliefOf, isLive, seedsIn } from './beliefs.ts'
import { isRepeated } from './spread.ts'
import { carries } from './trails.ts'
import type { GossipView } from './view-types.ts'

/** How a rumour can still reach a running server that lacks it, if nobody steps in. */
export function outlookOf(world: World<Gossip>, rumour: string, isFresh: boolean): GossipView['outlook'] {
  const tellers: ProcessId[] = []
  const waiting: ProcessId[] = []
  for (const id of world.ids('server'))
    if (isLive(world, id)) (world.state(id)?.rumours.has(rumour) ? tellers : waiting).push(id)
  if (waiting.length === 0) return null
  const gossips = (from: ProcessId) =>
    (isFresh || isRepeated([world.state(from)], rumour)) &&
    waiting.some((to) => !world.isCut(from, to) && ['alive', 'suspect'].includes(beliefOf(world, from, to)))
  if (tellers.some(gossips) || isOnItsWay(world, rumour, new Set(waiting))) return 'gossip'
  const { pushPullRumours, detector } = world.config
  const meet = (a: ProcessId, b: ProcessId) =>
    !world.isCut(a, b) && !world.isCut(b, a) && (calls(world, a, b) || calls(world, b, a))
  const syncs = pushPullRumours && detector === 'swim' && tellers.some((a) => waiting.some((b) => meet(a, b)))
  return syncs ? 'anti-entropy' : null
}

/** Servers also gossip to those whom they have just declared dead, so a copy may arrive against all beliefs. */
const isOnItsWay = (world: World<Gossip>, rumour: string, waiting: ReadonlySet<ProcessId>): boolean =>
  world
    .flights()
    .some(
      ({ to, message, fate, held }) =>
        message.type === 'Gossip' && fate === 'arrives' && !held && waiting.has(to) && carries(message, rumour),
    )

/** Whether one server may begin a push/pull with another: as a member, as a lost one, or as a seed. */
function calls(world: World<Gossip>, from: ProcessId, to: ProcessId): boolean {
  const state = world.state(from)
  const config = world.configOf(from)
  if (config.pushPullInterval > 0 && beliefOf(world, from, to) === 'alive') return true
  if (config.reconnectInterval > 0 && state?.lost.has(to)) return true
  return config.joinRetry > 0 && state?.phase === 'joining' && seedsIn(world, from).includes(to)
}
