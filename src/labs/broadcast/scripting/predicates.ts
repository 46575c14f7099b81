import { byPattern, type Meaning, type Predicate, type Seen, shownBy, type World } from '../../../kit/index.ts'
import { broadcastsIn } from '../checks/everyone-delivers.ts'
import { causal, fifo, sameOrder } from '../checks/order-monitors.ts'
import { coinsOn, moneyAddsUp, type Photo, totalOf } from '../checks/snapshot-monitors.ts'
import { OPENING_BALANCE } from '../protocol/config.ts'
import type { Broadcast } from '../types.ts'
import { bankOf, chatOf, distinctDeliveries, packetsSent } from '../checks/states.ts'
import { allOrNone, snapshotEnds } from '../checks/standstill-monitors.ts'

const textsOf = (world: World<Broadcast>, id = ''): string[] =>
  chatOf(world, id)?.lines.map(({ post }) => post.text) ?? []

const noBroadcast = (world: World<Broadcast>, _args: unknown, seen: Seen): string | null =>
  broadcastsIn(world, seen) === 0 ? 'nothing was broadcast' : null

const broken = (monitor: typeof fifo): Meaning<Broadcast> => ({
  says: `A delivery has broken ${monitor.name}, whether the setting promises it or not.`,
  vacuous: noBroadcast,
  holds: (_world, _args, seen) => (shownBy(seen, monitor) ?? []).length > 0,
})

export const commonPredicates: readonly Predicate<Broadcast>[] = byPattern({
  'NUMBER messages were sent': {
    says: 'Exactly this many, without acknowledgements and repetitions.',
    holds: (world, [count]) => packetsSent(world) === Number(count),
  },
})

export const chatPredicates: readonly Predicate<Broadcast>[] = byPattern({
  'SERVER shows VALUE': {
    says: 'The text is among its last 8 deliveries.',
    holds: (world, [id, text]) => textsOf(world, id).includes(text),
  },
  'SERVER shows VALUE before VALUE': {
    says: 'Both are among its last 8, in this order.',
    holds: (world, [id, a, b]) => {
      const texts = textsOf(world, id)
      return texts.includes(a) && texts.indexOf(a) < texts.lastIndexOf(b)
    },
  },
  'SERVER holds back VALUE': {
    says: 'The text is in its hold-back queue.',
    holds: (world, [id, text]) => chatOf(world, id)?.waiting.some((post) => post.text === text) ?? false,
  },
  'SERVER has delivered NUMBER messages': {
    says: 'Exactly this many.',
    holds: (world, [id, count]) => chatOf(world, id)?.delivered === Number(count),
  },
  'NUMBER messages were broadcast': {
    says: 'Exactly this many, by all servers together.',
    holds: (world, [count], seen) => broadcastsIn(world, seen) === Number(count),
  },
  'SERVER has the value NUMBER': {
    says: 'The result of the commands that it has delivered, starting from 100.',
    holds: (world, [id, value]) => chatOf(world, id)?.value === Number(value),
  },
  'all values agree': {
    says: 'All servers have the same value.',
    holds: (world) => new Set(world.ids('server').map((id) => chatOf(world, id)?.value)).size === 1,
    vacuous: noBroadcast,
  },
  'everything is delivered': {
    says: 'Every server has delivered every message so far.',
    holds: (world, _args, seen) =>
      world.ids('server').every((id) => distinctDeliveries(world, id) >= broadcastsIn(world, seen)),
    vacuous: noBroadcast,
  },
  'a message is stranded': {
    says: 'A server is down, and a message that one running server has delivered will not reach another by itself.',
    holds: (_world, _args, seen) => shownBy(seen, allOrNone) === true,
  },
  'fifo order was broken': broken(fifo),
  'causal order was broken': broken(causal),
  'total order was broken': broken(sameOrder),
})

/** A sentence about the latest snapshot. */
const ofPhoto = (says: string, holds: (photo: Photo, args: readonly string[]) => boolean): Meaning<Broadcast> => ({
  says,
  holds(_world, args, seen) {
    const photo = shownBy(seen, moneyAddsUp)
    return photo ? holds(photo, args) : false
  },
})

export const bankPredicates: readonly Predicate<Broadcast>[] = byPattern({
  'SERVER has NUMBER coins': {
    says: 'Its balance now.',
    holds: (world, [id, coins]) => bankOf(world, id)?.balance === Number(coins),
  },
  'NUMBER coins are under way': {
    says: 'At least this many are paid and not yet credited.',
    holds: (world, [coins]) => {
      const paid = world.ids('server').map((id) => OPENING_BALANCE - (bankOf(world, id)?.balance ?? OPENING_BALANCE))
      return paid.reduce((sum, amount) => sum + amount, 0) >= Number(coins)
    },
  },
  'a snapshot has begun': ofPhoto('The sentences below are about the latest one.', () => true),
  'SERVER has recorded': ofPhoto('It has recorded its balance.', ({ parts }, [id = '']) => parts[id] !== undefined),
  'SERVER has recorded NUMBER coins': ofPhoto(
    'The balance that it has recorded.',
    ({ parts }, [id = '', coins]) => parts[id]?.balance === Number(coins),
  ),
  'SERVER has caught NUMBER coins': ofPhoto(
    'The sum of the payments that it has recorded on its incoming links.',
    ({ parts }, [id = '', coins]) => parts[id] !== undefined && coinsOn(parts[id]) === Number(coins),
  ),
  'the snapshot is complete': ofPhoto('Every server has finished its part.', ({ isComplete }) => isComplete),
  'the snapshot counts NUMBER coins': ofPhoto(
    'Its balances and payments so far.',
    (photo, [coins]) => totalOf(photo) === Number(coins),
  ),
  'the snapshot matches no moment': ofPhoto(
    'It is complete, and the servers never had its balances at once while it was taken.',
    ({ neverWas }) => neverWas,
  ),
  'the snapshot is stalled': {
    says: 'A snapshot lacks a marker, and nothing more reaches a running server by itself.',
    holds: (_world, _args, seen) => shownBy(seen, snapshotEnds) === true,
  },
})
