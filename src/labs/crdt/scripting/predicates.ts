import { byPattern, type Meaning, type Predicate, type World } from '../../../kit/index.ts'
import { agreementOf, isOversold, keysOf, replicaState, savedBy, valueOf } from '../checks/values.ts'
import { writesTo } from '../protocol/map.ts'
import { itemsOf } from '../protocol/set.ts'
import type { Saved } from '../protocol/state.ts'

import type { Crdt } from '../types.ts'

/** A sentence about what one device holds. */
const ofDevice = (
  says: string,
  holds: (saved: Saved, args: readonly string[], world: World<Crdt>) => boolean,
): Meaning<Crdt> => ({
  says,
  holds: (world, [id = '', ...args]) => world.ids('server').includes(id) && holds(savedBy(world, id), args, world),
})

export const predicates: readonly Predicate<Crdt>[] = byPattern({
  'all devices agree': {
    says: 'All devices have seen the same updates and hold the same value.',
    vacuous: noUpdates,
    holds: (world) => agreementOf(world) === 'same',
  },
  'all updates have arrived': {
    says: 'All devices have seen the same updates.',
    vacuous: noUpdates,
    holds: (world) => agreementOf(world) !== 'pending',
  },
  'tickets are oversold': { says: 'A counter of tickets is below zero on some device.', holds: isOversold },
  'SERVER shows VALUE': {
    ...ofDevice(
      'The device’s text or counter is exactly this. Put a text with spaces in double quotes.',
      (saved, [value], { config }) => valueOf(saved, config) === value,
    ),
    anyName: true,
  },
  'SERVER lists VALUE': ofDevice('The item is in the device’s set.', ({ tags }, [item = '']) =>
    itemsOf(tags).includes(item),
  ),
  'SERVER has NUMBER tags of VALUE': ofDevice(
    'The device’s set has at least this many unmarked tags of the item.',
    ({ tags }, [count, item]) => tags.filter((tag) => tag.item === item && !tag.removed).length >= Number(count),
  ),
  'SERVER holds KEY = VALUE': ofDevice(
    'This value wins the key in the device’s map.',
    ({ writes }, [key = '', value]) => writesTo(writes, key)[0]?.value === value,
  ),
  'SERVER has NUMBER conflicts': ofDevice(
    'Exactly this many current writes of the device’s map are not shown, because a concurrent one wins.',
    ({ writes }, [count]) => writes.length - keysOf(writes).length === Number(count),
  ),
  'SERVER has NUMBER tombstones': ofDevice(
    'The device stores exactly this many deleted characters or marked tags.',
    ({ chars, tags }, [count]) =>
      chars.length - chars.visible.length + tags.filter(({ removed }) => removed).length === Number(count),
  ),
  'SERVER has made NUMBER updates': ofDevice(
    'At least this many updates are the device’s own. Each typed or deleted character is one.',
    ({ actor, logs, seen }, [count]) => (logs[actor]?.length ?? seen[actor] ?? 0) >= Number(count),
  ),
  'SERVER is offline': ofDevice('The device’s switch is set to offline.', ({ offline }) => offline),
  'SERVER holds back NUMBER updates': {
    says: 'Exactly this many operations wait at the device for their causes.',
    holds: (world, [id, count]) => replicaState(world, id)?.waiting.length === Number(count),
  },
})

function noUpdates(world: World<Crdt>): string | null {
  const hasUpdates = (id: string) => Object.values(savedBy(world, id).seen).some((count) => count > 0)
  return world.ids('server').some(hasUpdates) ? null : 'no device has made an update'
}
