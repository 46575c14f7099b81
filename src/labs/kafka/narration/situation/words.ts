import {
  blockerOf,
  cutOffServers,
  type Headline,
  listOf,
  obstacle,
  type ProcessId,
  shorten,
  type Subject,
  subjects,
  type SuggestionContext,
  type ToldEvent,
  who,
} from '../../../../kit/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { Operation } from '../../protocol/producer/state.ts'
import type { PartitionId } from '../../protocol/record.ts'
import { wordOf } from '../../view-model/names.ts'
import type { KafkaView, RequestView } from '../../view-model/view-types.ts'
import type { Details } from '../facts.ts'

/** The view, and what has happened. */
export interface Now extends SuggestionContext {
  view: KafkaView
  config: KafkaConfig
}

/** A situation before its topic's usual suggestions are added. */
export interface KafkaHeadline extends Headline {
  /** A partition's trouble as a clause, which can follow the fate of a request. */
  cause?: string | undefined
}

export const quote = ({ value }: { value: string }): string => `“${shorten(wordOf(value), 14)}”`

export function quotes(values: readonly string[]): string {
  const all = values.map((value) => quote({ value }))
  return listOf(all, { max: 3, empty: 'nothing new' })
}

const INTERNAL: Readonly<Record<string, string>> = {
  offsets: 'the group’s log',
  txns: 'the transaction log',
  out: 'the output',
}

export const logName = (id: PartitionId): string => INTERNAL[id] ?? who(id)

/** What keeps `id` from talking to `other`, which runs. Only the side that the user has cut off is called so. */
export function faultOf({ world }: Now, id: ProcessId, other: ProcessId): string | null {
  const { status = 'up', beside } = world.processes.find((one) => one.id === id) ?? {}
  if (status !== 'up') return status
  if (obstacle(world, other, id) === null) return null
  const apart = cutOffServers(world)
  const isMute = world.cuts.some(({ from }) => from === id)
  return isMute && (apart.length === 0 || apart.includes(beside ?? id)) ? 'cut off' : 'out of reach'
}

/** Like `obstacle`, but it blames neither side of a cut. */
export const hindrance = ({ world }: Now, from: ProcessId, to: ProcessId): string | null =>
  blockerOf(world, from, to)?.state === 'cut off' ? `${who(from)} cannot reach ${who(to)}` : obstacle(world, from, to)

type Told<T> = ToldEvent & { details: Extract<Details, { type: T }> }

/** The event lines of one type that follow the event `after`. */
export const eventsOf = <T extends Details['type']>({ events }: Now, type: T, after = -1): Told<T>[] =>
  events.filter((event): event is Told<T> => event.seq > after && event.details?.type === type)

/** The records of the user's last action, as far as their producer remembers them. */
export function justSent(now: Now): readonly RequestView[] {
  const { view, world, last, actedAt } = now
  if (last?.type !== 'invoke' || world.workload !== null) return []
  const { length } = eventsOf(now, 'sent').filter(({ at }) => at === actedAt)
  const own = view.producers.find(({ id }) => id === last.client)?.requests.filter(({ isPoem }) => !isPoem) ?? []
  return length === 0 ? [] : own.slice(-length)
}

/** The user's latest request, if it sent this record. */
export function sendOf({ request }: Now, { value }: { value: string }): Subject | null {
  const operation = request?.operation as Operation | undefined
  return operation?.type === 'send' && operation.value === value ? subjects.request(request) : null
}

export const isGivenUp = ({ state }: RequestView): boolean => state === 'failed' || state === 'unknown'

/** The user's records that have no answer yet, the oldest first. */
export const unanswered = ({ producers }: KafkaView): (RequestView & { producer: ProcessId })[] =>
  producers.flatMap(({ id: producer, requests }) =>
    requests
      .filter(({ isPoem, state }) => !isPoem && (state === 'waiting' || state === 'sent'))
      .map((one) => ({ ...one, producer })),
  )

/** The only one of its kind has no number, and reads better as “the producer”. Quoted values stay as they are. */
export const withArticles = (text: string): string =>
  text.replaceAll(
    /“[^”]*”|(?:(^|[.\n] ?)|\b)(Controller|Producer|Consumer)\b(?! \d)/g,
    (all, start?: string, name?: string) =>
      name === undefined ? all : `${start === undefined ? 'the' : `${start}The`} ${name.toLowerCase()}`,
  )
