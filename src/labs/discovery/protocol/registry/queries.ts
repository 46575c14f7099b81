import { type Env, type Micros, type ProcessId, seconds } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Discovery } from '../../types.ts'
import { type Catalog, fooRows } from './catalog.ts'
import { newsAfter } from '../etcd/keys.ts'
import type { KeepAlive, Query, Response, Write } from '../messages.ts'
import { uniform, without } from '../rules.ts'
import { select } from './select.ts'
import type { ServerState } from './server-state.ts'

type E = Env<Discovery>
const WAIT = seconds(300)

const indexOf = (catalog: Catalog, env: E): number =>
  env.config.mistakes.oneIndexForAll ? catalog.index : catalog.fooIndex

export const lastContact = (self: ServerState, env: E): Micros =>
  self.role === 'leader' ? 0 : env.elapsed() - self.contactAt

/** Sends a response back the way that its request came. */
export function respond({ origin, via }: Query | Write | KeepAlive, response: Response, env: E): void {
  env.send(via ?? origin, via === undefined ? response : { ...response, origin })
}

/** Names this leader's time in office. Terms would not do, because they start again when all disks are lost. */
const leadershipOf = (self: ServerState): number => self.contactAt

export function answer(self: ServerState, query: Query, env: E): void {
  const { catalog } = self
  const { origin, id, filter } = query
  if (self.waits[origin]?.query.id === id) self.waits = without(self.waits, origin)
  respond(
    query,
    {
      type: 'Answer',
      id,
      index: indexOf(catalog, env),
      rows: select(fooRows(catalog), filter, origin),
      keys: catalog.keys,
      lastContact: lastContact(self, env),
      ...(self.role === 'leader' && since2.forgetsIndexOnError(env) && { leadership: leadershipOf(self) }),
    },
    env,
  )
}

/** Answers at once, or blocks. A repeated query keeps its place, and only shows that the server is still there. */
export function serve(self: ServerState, query: Query, env: E): void {
  const isBroken = query.leadership !== undefined && query.leadership !== leadershipOf(self)
  if (isBroken || query.index < indexOf(self.catalog, env)) return answer(self, query, env)
  const open = self.waits[query.origin]
  const until = open?.query.id === query.id ? open.until : env.elapsed() + uniform(env, WAIT, WAIT + WAIT / 16)
  self.waits = { ...self.waits, [query.origin]: { query, until } }
  respond(query, { type: 'Waiting', id: query.id }, env)
}

export function wake(self: ServerState, before: Catalog, env: E): void {
  const { catalog } = self
  for (const { query } of Object.values(self.waits)) {
    const about = { watcher: query.origin, asked: query.index }
    if (catalog.restores > before.restores) answer(self, query, env)
    else if (query.index < indexOf(catalog, env)) {
      env.note({ type: 'woken', ...about, changedAt: catalog.fooIndex })
      answer(self, query, env)
    } else if (catalog.fooIndex !== before.fooIndex && (catalog.restores > 0 || since2.forgetsIndexOnError(env)))
      env.note({ type: 'unwoken', ...about, index: catalog.fooIndex })
  }
}

export function endWaits(self: ServerState, env: E): void {
  for (const { query, until } of Object.values(self.waits)) if (until <= env.elapsed()) answer(self, query, env)
}

/** Any server serves a watch on keys, from its own copy. */
export function sendEvents(self: ServerState, watcher: ProcessId, after: number, env: E): void {
  const news = newsAfter(self.catalog, after)
  self.keyWatchers = { ...self.keyWatchers, [watcher]: news.revision }
  env.send(watcher, { type: 'Events', ...news })
}
