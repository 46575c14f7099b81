import {
  hasSites,
  headlines,
  isSiteDown,
  listOf,
  namesBySite,
  obstacle,
  plural,
  type ProcessId,
  siteOf,
  type Subject,
  subjects,
  type SuggestionContext,
  who,
  whoAll,
  withSetting,
  type WorldView,
} from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import type { KeyOperation, Operation } from '../../protocol/operations.ts'
import { coordinatorOf, requestBy } from '../../view-model/controls.ts'
import { copyOf, valuesText } from '../../view-model/standing.ts'
import type { KeyView, RingLabView, ServerView } from '../../view-model/view-types.ts'

/** The run at this instant. */
export interface StoreContext extends SuggestionContext {
  view: RingLabView
  config: RingConfig
  /** The key that the stage follows. */
  key: KeyView | null
}

export const list = (ids: readonly ProcessId[]): string => listOf(whoAll(ids), { max: 3 })

export const valueAt = (key: KeyView, id: ProcessId): string => valuesText(copyOf(key, id))

export const verb = (things: readonly unknown[], one: string, many: string): string =>
  things.length === 1 ? one : many

/** The user's own words must leave room for the sentence around them. */
export const clip = (text: string): string =>
  text.length > 14 ? `${text.slice(0, 13).replace(/\p{Surrogate}$/u, '')}…` : text

const namesOf = (keys: readonly { key: string }[]): string => listOf(keys.map(({ key }) => clip(key)))

/** Whether their names leave room for the rest of a headline. */
export const areNamed = (keys: readonly { key: string }[]): boolean => keys.length <= 3 && namesOf(keys).length <= 30

export const keysText = (keys: readonly { key: string }[]): string =>
  areNamed(keys) ? namesOf(keys) : `${keys.length} keys`

/** With one copy of each key, copies are called keys. */
export const copiesText = (count: number, { n }: RingLabView): string =>
  n === 1 ? plural(count, 'key') : plural(count, 'copy', 'copies')

/** `n5 and n6 have joined, and n1 has left` */
export function deedsText(deeds: readonly { server: ProcessId; did: string }[]): string {
  const clauses = [...new Set(deeds.map(({ did }) => did))].map((did) => {
    const ids = [...new Set(deeds.flatMap((one) => (one.did === did ? one.server : [])))]
    return `${list(ids)} ${did.endsWith('ing') ? verb(ids, 'is', 'are') : verb(ids, 'has', 'have')} ${did}`
  })
  return clauses.join(', and ')
}

/** `n1 and n2 are down` */
export function stoppedText(servers: readonly ServerView[], world?: WorldView): string {
  const ids = servers.map(({ id }) => id)
  const names = world ? namesBySite(world, ids) : whoAll(ids)
  const state = servers.every(({ status }) => status === servers[0]?.status) ? servers[0]?.status : 'not running'
  return `${listOf(names, { max: 3 })} ${verb(names, 'is', 'are')} ${state}`
}

/** Why a key’s owners hold what they do, or why none has it. */
export const copiesOfKey = (key: { key: string } | undefined): Subject | null =>
  key ? subjects.headline('copies', { key: key.key }) : null

export const ONE_COPY = 'With one copy, no other server can answer for a key. A crash or a cut moves no keys.'

export const twoQuorums = (w: number): string => `a write needs W = ${w} of the old owners and W = ${w} of the new ones`

export const isAtLiveSite = (world: WorldView, client: ProcessId): boolean =>
  !hasSites(world) || !isSiteDown(world, siteOf(world, client) ?? 0)

/** A suggestion that a client makes this request, unless it cannot reach the server that it would ask. */
export function letAsk({ world }: StoreContext, client: ProcessId, operation: KeyOperation, label?: string) {
  const via = operation.via ?? coordinatorOf(world, client)
  if (!isAtLiveSite(world, client) || obstacle(world, client, via ?? client) !== null) return false
  const wish = operation.type === 'put' ? `write ${clip(operation.value)}` : `read ${clip(operation.key)}`
  return { label: label ?? `Let ${who(client)} ${wish}`, ...requestBy(world, client, operation) }
}

/** The request by the dock's client if it can ask, and otherwise by another one on the stage. */
export function letAnyoneAsk(now: StoreContext, operation: KeyOperation, label: string) {
  const { view, world, inputs } = now
  const onStage = hasSites(world) ? view.clients : view.clients.slice(0, 2)
  const clients = [...view.clients.filter(({ id }) => id === inputs['client']), ...onStage]
  return clients.map(({ id }) => letAsk(now, id, operation, label)).find(Boolean)
}

/** The user's last request again, with the setting that changes its outcome. */
export function askAgainWith(now: StoreContext, config: object, setting: string) {
  if (now.request === undefined) return false
  const { client, operation } = now.request
  const what = operation as Operation
  if (what.type === 'find') return false
  const { via: _, ...again } = what
  return withSetting(letAsk(now, client, again), config, `Ask again with ${setting}`)
}

export const { busy, calm, good, stuck, waiting, warning } = headlines
