import { listOf, type ProcessId, type Situation, type SuggestionContext, who } from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import type { KeyOperation } from '../../protocol/operations.ts'
import { requestBy } from '../../view-model/controls.ts'
import { copyOf, valuesText } from '../../view-model/standing.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'

export interface Now extends SuggestionContext {
  view: RingLabView
  config: RingConfig
  /** The key that the stage follows. */
  key: KeyView | null
}

/** Tells one kind of situation, or returns null if the run is not in it. */
export type Teller = (now: Now) => Situation | null

export const list = (ids: readonly string[]): string => listOf(ids, { max: 3 })

export const valueAt = (key: KeyView, id: ProcessId): string => valuesText(copyOf(key, id))

export const verb = (subjects: readonly unknown[], one: string, many: string): string =>
  subjects.length === 1 ? one : many

/** The user's own words must leave room for the sentence around them. */
export const clip = (text: string): string =>
  text.length > 14 ? `${text.slice(0, 13).replace(/\p{Surrogate}$/u, '')}…` : text

/** Keys by name, or their number if the names would fill the headline. */
export function keysText(keys: readonly { key: string }[]): string {
  const names = listOf(keys.map(({ key }) => clip(key)))
  return keys.length > 3 || names.length > 30 ? `${keys.length} keys` : names
}

export const ONE_COPY =
  'With one copy, no other server can answer for a key. A crash or a cut moves no keys, because the server keeps its place on the ring.'

/** What a hint on this server is. An owner keeps one only as coordinator. */
export const hintText = ({ owners }: KeyView, keeper: ProcessId): string =>
  `${keeper} has a hint: the write, kept for a server that missed it. ${
    owners.includes(keeper)
      ? `It keeps that as coordinator, so it never counts towards W.`
      : `It keeps that as a stand-in, which counts towards W only in a sloppy quorum.`
  }`

/** A suggestion that a client makes this request. */
export const letAsk = ({ world }: Now, client: ProcessId, operation: KeyOperation, label?: string) => ({
  label:
    label ??
    `Let ${who(client)} ${operation.type === 'put' ? `write ${clip(operation.value)}` : `read ${clip(operation.key)}`}`,
  ...requestBy(world, client, operation),
})
