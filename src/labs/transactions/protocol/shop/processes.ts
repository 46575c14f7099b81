import type { Process, ProcessId, ProcessSetup } from '../../../../kit/index.ts'
import type { Shop } from '../../types.ts'
import { barista } from './barista.ts'
import { BARISTAS, CUSTOMERS, isBarista, SERVICES } from './config.ts'
import { customer } from './customer.ts'
import { desk } from './desk.ts'
import type { ShopAction } from './operations.ts'
import type { ShopState } from './state.ts'
import { service } from './service.ts'

/** Every process of the shop. Customers are not located with any server. */
export const processes = (): readonly ProcessSetup[] => [
  ...['desk', ...SERVICES, ...BARISTAS].map((id) => ({ id, role: 'server' })),
  ...CUSTOMERS.map((id) => ({ id, role: 'client' })),
]

const BY_KIND: Readonly<Record<ShopState['kind'], Process<Shop>>> = { desk, service, barista, customer }

const processOf = (id: ProcessId): Process<Shop> => (id === 'desk' ? desk : isBarista(id) ? barista : service)

/** Dispatches to the desk, a service or a barista. */
export const server: Process<Shop> = {
  start: (durable, env) => processOf(env.self).start(durable, env),
  receive: (self, from, message, env) => BY_KIND[self.kind].receive(self, from, message, env),
  expire: (self, timer, env) => BY_KIND[self.kind].expire(self, timer, env),
  synced: (self, write, env) => BY_KIND[self.kind].synced?.(self, write, env),
  killed: (self, env) => BY_KIND[self.kind].killed?.(self, env),
  act: (self, action, env) => BY_KIND[self.kind].act?.(self, action, env),
  refusal: (_self, action, { self: id }) => refusalOf(action.type, id),
  copy: (self) => BY_KIND[self.kind].copy(self),
}

function refusalOf(action: ShopAction['type'], id: ProcessId): string | null {
  if (action === 'leave') return 'only a customer can leave'
  if (action === 'crashAfterVotes') return id === 'desk' ? null : 'only the desk collects votes'
  if (action === 'frother') return isBarista(id) ? null : `${id} has no machine; b1 and b2 have`
  return id === 'till' ? null : 'only the till can block a card'
}
