import {
  type Headline,
  listOf,
  obstacle,
  type ProcessId,
  repairs,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import { shorten } from '../../../../kit/maelstrom.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { PartitionId } from '../../protocol/record.ts'
import { wordOf } from '../../view-model/names.ts'
import type { KafkaView, RequestView } from '../../view-model/view-types.ts'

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

export const quotes = (values: readonly string[]): string =>
  listOf(
    values.map((value) => quote({ value })),
    { max: 3, empty: 'nothing new' },
  )

const INTERNAL: Readonly<Record<string, string>> = {
  offsets: 'the group’s log',
  txns: 'the transaction log',
  out: 'the output',
}

export const logName = (id: PartitionId): string => INTERNAL[id] ?? who(id)

/** The way out begins with the first process that it is about and that stands still. */
export const stuck = ({ world }: Now, text: string, why: string, about: readonly ProcessId[]): KafkaHeadline => ({
  state: 'stuck',
  text,
  why,
  about,
  suggestions: repairs(world, about.filter((id) => obstacle(world, id, id)).slice(0, 1)),
})

/** What keeps `id` from talking to `other`, which runs: `down`, `paused`, `cut off`, or null. */
export function faultOf({ world }: Now, id: ProcessId, other: ProcessId): string | null {
  const status = world.processes.find((one) => one.id === id)?.status ?? 'up'
  return status === 'up' ? obstacle(world, other, id) && 'cut off' : status
}

/** The user's records that have no answer yet, the oldest first. */
export const unanswered = ({ producers }: KafkaView): (RequestView & { producer: ProcessId })[] =>
  producers.flatMap(({ id: producer, requests }) =>
    requests
      .filter(({ isPoem, state }) => !isPoem && (state === 'waiting' || state === 'sent'))
      .map((one) => ({ ...one, producer })),
  )
