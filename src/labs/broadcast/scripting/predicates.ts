import { type Predicate, type Seen, shownBy, type World } from '../../../kit/index.ts'
import { broadcastsIn } from '../checks/everyone-delivers.ts'
import { causal, fifo, sameOrder } from '../checks/order-monitors.ts'
import { coinsOn, moneyAddsUp, type Photo, totalOf } from '../checks/snapshot-monitors.ts'
import { OPENING_BALANCE } from '../protocol/config.ts'
import type { Broadcast } from '../types.ts'
import { bankOf, chatOf, distinctDeliveries, packetsSent } from '../checks/states.ts'
import { allOrNone, snapshotEnds } from '../checks/standstill-monitors.ts'

type Holds = (world: World<Broadcast>, args: readonly string[], seen: Seen) => boolean

const sentence = (pattern: string, says: string, holds: Holds): Predicate<Broadcast> => ({ pattern, says, holds })

const textsOf = (world: World<Broadcast>, id = ''): string[] =>
  chatOf(world, id)?.lines.map(({ post }) => post.text) ?? []

const noBroadcast = (world: World<Broadcast>, _args: unknown, seen: Seen): string | null =>
  broadcastsIn(world, seen) === 0 ? 'nothing was broadcast' : null

const broken = (monitor: typeof fifo, order: string) => ({
  ...sentence(
    `${order} was broken`,
    `A delivery has broken ${monitor.name}, whether the setting promises it or not.`,
    (_world, _args, seen) => (shownBy(seen, monitor) ?? []).length > 0,
  ),
  vacuous: noBroadcast,
})

export const commonPredicates = [
  sentence(
    'NUMBER messages were sent',
    'Exactly this many, without acknowledgements and repetitions.',
    (world, [count]) => packetsSent(world) === Number(count),
  ),
]

export const chatPredicates = [
  sentence('SERVER shows VALUE', 'The text is among its last 8 deliveries.', (world, [id, text = '']) =>
    textsOf(world, id).includes(text),
  ),
  sentence('SERVER shows VALUE before VALUE', 'Both are among its last 8, in this order.', (world, [id, a, b]) => {
    const texts = textsOf(world, id)
    return texts.includes(a ?? '') && texts.indexOf(a ?? '') < texts.lastIndexOf(b ?? '')
  }),
  sentence(
    'SERVER holds back VALUE',
    'The text is in its hold-back queue.',
    (world, [id = '', text]) => chatOf(world, id)?.waiting.some((post) => post.text === text) ?? false,
  ),
  sentence(
    'SERVER has delivered NUMBER messages',
    'Exactly this many.',
    (world, [id = '', count]) => chatOf(world, id)?.delivered === Number(count),
  ),
  sentence(
    'NUMBER messages were broadcast',
    'Exactly this many, by all servers together.',
    (world, [count], seen) => broadcastsIn(world, seen) === Number(count),
  ),
  sentence(
    'SERVER has the value NUMBER',
    'The result of the commands that it has delivered, starting from 100.',
    (world, [id = '', value]) => chatOf(world, id)?.value === Number(value),
  ),
  {
    ...sentence('all values agree', 'All servers have the same value.', (world) => {
      return new Set(world.ids('server').map((id) => chatOf(world, id)?.value)).size === 1
    }),
    vacuous: noBroadcast,
  },
  {
    ...sentence('everything is delivered', 'Every server has delivered every message so far.', (world, _args, seen) =>
      world.ids('server').every((id) => distinctDeliveries(world, id) >= broadcastsIn(world, seen)),
    ),
    vacuous: noBroadcast,
  },
  sentence(
    'a message is stranded',
    'A server is down, and a message that one running server has delivered will not reach another by itself.',
    (_world, _args, seen) => shownBy(seen, allOrNone) === true,
  ),
  broken(fifo, 'fifo order'),
  broken(causal, 'causal order'),
  broken(sameOrder, 'total order'),
]

/** A sentence about the latest snapshot. */
const ofPhoto = (pattern: string, says: string, holds: (photo: Photo, args: readonly string[]) => boolean) =>
  sentence(pattern, says, (_world, args, seen) => {
    const photo = shownBy(seen, moneyAddsUp)
    return photo ? holds(photo, args) : false
  })

export const bankPredicates = [
  sentence(
    'SERVER has NUMBER coins',
    'Its balance now.',
    (world, [id = '', coins]) => bankOf(world, id)?.balance === Number(coins),
  ),
  sentence('NUMBER coins are under way', 'At least this many are paid and not yet credited.', (world, [coins]) => {
    const paid = world.ids('server').map((id) => OPENING_BALANCE - (bankOf(world, id)?.balance ?? OPENING_BALANCE))
    return paid.reduce((sum, amount) => sum + amount, 0) >= Number(coins)
  }),
  ofPhoto('a snapshot has begun', 'The sentences below are about the latest one.', () => true),
  ofPhoto('SERVER has recorded', 'It has recorded its balance.', ({ parts }, [id = '']) => parts[id] !== undefined),
  ofPhoto(
    'SERVER has recorded NUMBER coins',
    'The balance that it has recorded.',
    ({ parts }, [id = '', coins]) => parts[id]?.balance === Number(coins),
  ),
  ofPhoto(
    'SERVER has caught NUMBER coins',
    'The sum of the payments that it has recorded on its incoming links.',
    ({ parts }, [id = '', coins]) => parts[id] !== undefined && coinsOn(parts[id]) === Number(coins),
  ),
  ofPhoto('the snapshot is complete', 'Every server has finished its part.', ({ isComplete }) => isComplete),
  ofPhoto(
    'the snapshot counts NUMBER coins',
    'Its balances and payments so far.',
    (photo, [coins]) => totalOf(photo) === Number(coins),
  ),
  ofPhoto(
    'the snapshot matches no moment',
    'It is complete, and the servers never had its balances at once while it was taken.',
    ({ neverWas }) => neverWas,
  ),
  sentence(
    'the snapshot is stalled',
    'A snapshot lacks a marker, and nothing more reaches a running server by itself.',
    (_world, _args, seen) => shownBy(seen, snapshotEnds) === true,
  ),
]
