import {
  obstacle,
  type Played,
  plural,
  resultsOf,
  type RunResult,
  sidesOf,
  type SuggestionContext,
  whoAll,
  type WorldView,
} from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'
import { serverState } from '../../view-model/cluster.ts'
import { quorumOn } from '../../view-model/sides.ts'
import { isLost, standingOf } from '../../view-model/standing.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { clip, copiesOfKey, list, verb } from '../situation/words.ts'
import type { Facts } from '../../view-model/facts.ts'

/** `corn`, `3 of 10 keys`, `all 10 keys`. A large store shows only some of its keys. */
function someKeys(some: readonly KeyView[], { keys, keyCount }: RingLabView): string {
  if (keys.length < keyCount) return `at least ${plural(some.length, 'key')}`
  if (some.length === 1) return `the key “${clip(some[0]?.key ?? '')}”`
  return some.length === keyCount ? `all ${keyCount} keys` : `${some.length} of ${keyCount} keys`
}

const keysAmount = (title: string, { length }: readonly KeyView[]) => ({
  title,
  value: length,
  unit: 'keys',
  margin: 2,
})

export function lostKeys({ lost }: RingLabView, { answers }: SuggestionContext): RunResult | null {
  const [first, second] = lost
  if (first === undefined) return null
  const result = resultsOf({ id: 'lost keys', topic: 'whether keys are lost', weight: 55 })
  const says = `no copy is left of ${second ? `${lost.length} keys` : `the key “${clip(first.key)}”`}`
  return result.stuck('lost', says, {
    isRepeat: answers.some(({ verdict }) => verdict === 'lost'),
    generally: 'a key loses its last copy',
    otherwise: 'no key is lost',
    amount: keysAmount('Lost keys', lost),
    subject: copiesOfKey(first),
  })
}

/** What each side of the network can do with a key. */
function usesOf(key: KeyView, sides: readonly string[][], view: RingLabView) {
  const [leader] = view.servers
  const isUp = (id: string) => view.servers.some((one) => one.id === id && one.status === 'up')
  return sides.map((side) => {
    const { canRead, canWrite } = quorumOn(side, key, view)
    const hasLeader = view.layout !== 'replicas' || (leader?.status === 'up' && side.includes(leader.id))
    const hasCopy = key.copies.some(({ server }) => isUp(server) && side.includes(server))
    return { read: canRead && hasCopy, write: canWrite && hasLeader }
  })
}

/** Whether enough servers are in reach to read and write each key. */
export function availability(view: RingLabView, world: WorldView): RunResult {
  const running = view.servers.flatMap(({ id, status, member }) => (status === 'up' && member !== 'left' ? id : []))
  const sides = sidesOf(world).filter((side) => side.some((id) => running.includes(id)))
  const uses = new Map(view.keys.flatMap((key) => (isLost(key, view) ? [] : [[key, usesOf(key, sides, view)]])))
  const keysWhere = (test: (ofSides: ReturnType<typeof usesOf>) => boolean) =>
    [...uses].flatMap(([key, ofSides]) => (test(ofSides) ? key : []))
  const unread = keysWhere((all) => !all.some(({ read }) => read))
  const unwritten = keysWhere((all) => !all.some(({ write }) => write))
  const oneSided = keysWhere((all) => all.some(({ read, write }) => !read || !write))
  const result = resultsOf({ id: 'keys', topic: 'which keys are available', weight: 50 })
  // If any key is lost, the state is `lost`, whatever holds for the other keys.
  const stateOf = (otherwise: 'away' | 'kept') => (view.lost.length > 0 ? 'lost' : otherwise)
  const away = unread.length > unwritten.length ? unread : unwritten
  if (away.length > 0) {
    const use = away !== unwritten ? 'read' : unread.length < away.length ? 'written' : 'read or written'
    const other = use === 'read' ? 'written' : 'read'
    const fate = unread.length > 0 && unwritten.length > 0 ? `cannot be ${use}` : `can be ${other} but not ${use}`
    return result.stuck(
      stateOf('away'),
      away.length > 1 && away.length === view.keyCount ? `no key can be ${use}` : `${someKeys(away, view)} ${fate}`,
      {
        which: use,
        isRepeat: view.servers.every(({ status }) => status === 'down'),
        generally: 'some keys are unavailable',
        amount: keysAmount('Unavailable keys', away),
      },
    )
  }
  if (oneSided.length === 0) {
    const says = `every ${view.lost.length > 0 ? 'remaining ' : ''}key can be read and written`
    return result.fine(stateOf('kept'), says, { weight: 5 })
  }
  const hasOneCopy = oneSided.every(({ owners }) => owners.length === 1)
  const says = `${someKeys(oneSided, view)} can be read and written on only one side of the cut`
  const toResult = hasOneCopy ? result.stuck : result.setback
  return toResult(stateOf('kept'), says, {
    which: 'one side',
    weight: 44,
    generally: 'some keys are unavailable on one side of the cut',
  })
}

/** Whether a request, a hint or anti-entropy is about to make the running owners' copies alike. */
function isBeingRepaired(key: KeyView, { servers }: RingLabView, { world, context }: Played<Ring>): boolean {
  const { antiEntropyInterval, mistakes } = world.config
  const owners = key.owners.filter((id) => world.status(id) !== 'down')
  const reaches = (from: string, to: string) => world.status(from) === 'up' && !obstacle(context.world, from, to)
  const isOpenAt = (id: string) => [...(serverState(world, id)?.open.values() ?? [])].some((one) => one.key === key.key)
  const isCarried = ({ facts }: { facts?: Facts | undefined }) => facts?.keys?.includes(key.key)
  if (servers.some(({ id }) => isOpenAt(id)) || context.world.flights.some(isCarried)) return true
  if (servers.some(({ id, isRepairing }) => isRepairing && key.owners.includes(id))) return true
  if (mistakes.noHealing) return false
  if (key.copies.some(({ server, hintFor }) => hintFor && reaches(server, hintFor))) return true
  return antiEntropyInterval > 0 && owners.some((a) => owners.every((b) => a === b || reaches(a, b)))
}

/** Whether the running owners of each key hold the same. */
export function agreement(view: RingLabView, run: Played<Ring>): RunResult {
  const differing = view.keys.filter(({ agreed }) => !agreed)
  const result = resultsOf({
    id: 'copies',
    topic: 'whether the copies agree',
    subject: copiesOfKey(differing[0]),
    weight: 0,
  })
  const lasting = differing.filter((key) => !isBeingRepaired(key, view, run))
  const [first, second] = lasting
  if (differing.length === 0) return result.fine('agree', 'the copies on the running servers agree')
  if (first === undefined) {
    const says = `the copies of ${someKeys(differing, view)} do not agree yet`
    return result.setback('catching up', says, { weight: 10, generally: 'copies do not agree yet' })
  }
  const isOld = (id: string) => ['behind', 'missing'].includes(standingOf(first, id, view))
  const old = second ? [] : first.owners.filter((id) => run.world.status(id) !== 'down' && isOld(id))
  return result.allowed(
    'differ',
    old[0]
      ? `${list(whoAll(old))} ${verb(old, 'lacks', 'lack')} the latest value of “${clip(first.key)}”`
      : `the copies of ${someKeys(lasting, view)} stay different`,
    { weight: 32, generally: 'copies stay different', inputs: { followed: first.key }, subject: copiesOfKey(first) },
  )
}
