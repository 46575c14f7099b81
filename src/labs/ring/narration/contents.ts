import { type ContentsField, formatDuration, plainContents, who } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { valuesText } from './labels.ts'

/** Ids and hashes that only the servers can read. */
const INTERNAL = new Set(['request', 'attempt', 'ring'])

/** A message's fields, with a line for each version, key or member. */
export const contents = (message: Ring['message']): readonly ContentsField[] =>
  plainContents({
    ...message,
    ...('versions' in message && {
      versions: message.versions.siblings.map(
        ({ value, stamp }) => `${value ?? 'deleted'}, stamped ${formatDuration(stamp)}`,
      ),
      clock: message.versions.clock,
    }),
    ...('items' in message && { items: message.items.map(({ key, versions }) => `${key} = ${valuesText(versions)}`) }),
    ...('view' in message && {
      view: Object.entries(message.view ?? {}).map(([id, { status }]) => `${who(id)}: ${status}`),
    }),
  }).filter(({ name }) => !INTERNAL.has(name))
