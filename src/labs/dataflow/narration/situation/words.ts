import {
  cutOffServers,
  formatDuration,
  type Headline,
  headlines,
  listOf,
  obstacle,
  repairs,
  shorten,
  type SuggestionContext,
} from '../../../../kit/index.ts'
import { type Config, LOG, MASTER, STORE } from '../../protocol/config.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import type { Fact } from '../story.ts'

/** The view, and what has happened. */
export interface Now extends SuggestionContext {
  view: FlowView
  config: Config
}

type Told<T> = Now['events'][number] & { details: Fact & { type: T } }

/** The events of one type since the user's last action. */
export function sinceAction<T extends Fact['type']>({ events }: Now, type: T): Told<T>[] {
  const later = events.slice(events.findLastIndex(({ tone }) => tone === 'user') + 1)
  return later.filter((event): event is Told<T> => event.details?.type === type)
}

export const quote = (word: string): string => `“${shorten(word, 14)}”`

export const masterName = ({ config }: Now): string => (config.system === 'stream' ? 'Nimbus' : 'the master')

export const nameOf = (now: Now, id: string): string =>
  ({ [MASTER]: masterName(now), [STORE]: 'the store', [LOG]: 'the log' })[id] ?? id

export const statusOf = ({ view }: Now, id: string) => view.machines.find((one) => one.id === id)?.status ?? 'up'

/** What keeps two machines from talking, as a clause: `the store is down`. Null if nothing does. */
export function hindrance(now: Now, from: string, to: string): string | null {
  const still = [to, from].find((id) => statusOf(now, id) !== 'up')
  if (still !== undefined) return `${nameOf(now, still)} is ${statusOf(now, still)}`
  const apart = cutOffServers(now.world)
  const [one, other] = apart.includes(from) && !apart.includes(to) ? [from, to] : [to, from]
  return obstacle(now.world, from, to) && `${nameOf(now, one)} is cut off from ${nameOf(now, other)}`
}

/** The master's wait for the heartbeats of these workers. `lead` says what is held up, and `then` what follows. */
export function awaited(now: Now, workers: readonly (string | null)[], lead: string, then: string): Headline | null {
  const silent = now.view.machines.filter((one) => workers.includes(one.id) && one.timeout?.timer === 'silence')
  if (silent.length === 0) return null
  const ids = silent.map(({ id }) => id)
  const apart = cutOffServers(now.world)
  const faults = new Set(
    silent.map(({ id, status }) => (status === 'up' ? (apart.includes(id) ? 'cut off' : 'out of reach') : status)),
  )
  const is = ids.length === 1 ? 'is' : 'are'
  const subject = ids.length > 2 ? `${ids.length} workers` : listOf(ids)
  const text = `${lead}: ${subject} ${is} ${faults.size === 1 ? [...faults][0] : 'silent'}, but ${masterName(now)} has not given ${ids.length === 1 ? 'it' : 'them'} up yet.`
  const why = `A crash looks like a delay, so ${masterName(now)} gives a worker up only after ${formatDuration(now.config.lostAfter)} without a heartbeat. ${then}`
  return headlines.waiting(text, why, {
    waitsUntil: Math.min(...silent.map(({ timeout }) => timeout?.dueAt ?? Infinity)),
    about: ids,
    suggestions: silent.some(({ status }) => status === 'up') ? repairs(now.world) : repairs(now.world, ids),
  })
}
