import { type Env, homeServer, type ProcessId } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { keyPlace } from './placement.ts'
import type { ClientState } from './state.ts'
import { clockwise, presentCircle, ringOf } from './store/view.ts'
import type { KeyOperation } from './operations.ts'
import { hasLevel } from './config.ts'

/** Picks the coordinator. Routing by key saves a hop but can create a hot spot. */
export function route(self: ClientState, { type, key }: KeyOperation, env: Env<Ring>): ProcessId {
  const { routing, layout } = env.config
  if (routing === 'inTurn' && (layout === 'ring' || layout === 'replicas'))
    return type === 'get' ? inTurn(self, env) : beside(self, env)
  if (routing === 'beside' || layout !== 'ring') return beside(self, env)
  const around = usable(onRing(key, env), env)
  const turned = [...around.slice(self.shift % around.length), ...around.slice(0, self.shift % around.length)]
  if (routing === 'owner') return turned[0] as ProcessId
  return turned.find((id) => hasRoom(self, id, around.length, env)) ?? (turned[0] as ProcessId)
}

/** The client's home server: `c2` uses the second. After a timeout it moves to the next server, unless it was given one. */
export function beside(self: ClientState, env: Env<Ring>): ProcessId {
  if (env.hasMoved === true && env.beside !== undefined) return env.beside
  const servers = usable(env.peers('server'), env)
  return servers[(servers.indexOf(homeServer(env)) + self.shift) % servers.length] as ProcessId
}

/** With a level, a client keeps to its own site, as Cassandra's drivers do. */
const usable = (servers: readonly ProcessId[], env: Env<Ring>): readonly ProcessId[] =>
  hasLevel(env.config) ? servers.filter((id) => env.siteOf?.(id) === env.siteOf?.(homeServer(env))) : servers

/** Reads go round all servers. The clients begin equally far apart. */
function inTurn(self: ClientState, env: Env<Ring>): ProcessId {
  const servers = usable(env.peers('server'), env)
  const clients = env.peers('client')
  const first = Math.floor((clients.indexOf(env.self) * servers.length) / clients.length)
  return servers[(first + self.turn++) % servers.length] as ProcessId
}

/** All servers clockwise from the key, using default tokens, because clients receive no gossip. */
function onRing(key: string, env: Env<Ring>): readonly ProcessId[] {
  const servers = env.founders('server')
  const circle = presentCircle(ringOf(servers, env.config))
  return clockwise(circle, keyPlace(env.config, key), servers.length, env)
}

/** Bounded loads (Mirrokni et al. 2016): at most ⌈c · m / n⌉ of m requests, the one to be sent included. */
function hasRoom(self: ClientState, id: ProcessId, servers: number, { config }: Env<Ring>): boolean {
  let requests = 1
  for (const count of self.asked.values()) requests += count
  return (self.asked.get(id) ?? 0) < Math.ceil((config.loadBound * requests) / (100 * servers))
}
