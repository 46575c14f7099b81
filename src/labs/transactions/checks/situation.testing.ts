import { clientName, type ProcessId, seconds, type Situation, type World } from '../../../kit/index.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import { SERVICES } from '../protocol/shop/config.ts'
import type { Shop, Transactions } from '../types.ts'
import { databaseState } from '../view-model/database/states.ts'
import { customerOf, deskOf, openTickets, preparedAt } from '../view-model/shop/states.ts'

export const check: SituationCheck<Transactions> = {
  // A customer whose order was lost waits for a minute.
  patience: (topic) => seconds(topic === 'isolation' ? 1 : 70),
  contradiction: (situation, world, { request }) =>
    world.config.layout === 'shop'
      ? inShop(situation, world as World<Shop>, request?.client)
      : inDatabase(situation, world),
}

function inDatabase({ state, text }: Situation, world: World<Transactions>): string | null {
  if (world.status('db') !== 'up') return state === 'stuck' ? null : 'the database stands still'
  const isLocked = (databaseState(world)?.store.waits.length ?? 0) > 0
  if (state === 'stuck' && !isLocked) return 'no statement waits for a lock'
  const hasEnded = text.includes(':')
  return state === 'calm' && isLocked && !hasEnded ? 'a statement waits for a lock' : null
}

function inShop({ state, text }: Situation, world: World<Shop>, latest = 'c1'): string | null {
  const idOf = (name: string): ProcessId =>
    world.ids('client').find((id) => clientName(id) === name) ?? name.replace('Barista ', 'b')
  const isCut = (a: ProcessId, b: ProcessId) =>
    world.cuts().some(({ from, to }) => [from, to].toSorted().join() === [a, b].toSorted().join())
  const isParted = (id: ProcessId) => world.status('desk') !== 'up' || world.status(id) !== 'up' || isCut('desk', id)
  const [, still, status] = /(Barista \d|\w+) is (down|paused)/.exec(text) ?? []
  if (still !== undefined && world.status(idOf(still)) !== status) return `${still} is not ${status}`
  const [, a, b = ''] = /(Barista \d|\w+) is cut off from the (\w+)/.exec(text) ?? []
  if (a !== undefined && !isCut(idOf(a), b)) return `${a} and ${b} are connected`
  const isWhole = world.cuts().length === 0 && world.ids('server').every((id) => world.status(id) === 'up')
  if (state === 'stuck' && isWhole) return 'nothing is wrong'
  const prepared = SERVICES.filter((id) => preparedAt(world, id).length > 0)
  if (text.includes('is blocked') && prepared.length === 0) return 'nobody has voted yes'
  const isDecided = !Object.values(deskOf(world)?.tickets ?? {}).some(({ course }) => course === 'voting')
  const isTold = (id: ProcessId) =>
    world.unsynced(id) > 0 || world.flights().some(({ to, message }) => to === id && message.type === 'Decision')
  if (state === 'busy' && isDecided && prepared.some((id) => isParted(id) && !isTold(id)))
    return 'a prepared service cannot hear the desk'
  if (state !== 'calm') return null
  if (world.status('desk') !== 'up') return 'the desk stands still'
  const isOpen = prepared.length > 0 || openTickets(world).some(({ course }) => course !== 'committed')
  return isOpen || customerOf(world, latest)?.current ? 'an order is open' : null
}
