import { type Labels, NO_LABELS } from '../../base/names.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { startOf } from '../start/start-of.ts'
import { namedIds } from './own-names.ts'

/** A whole id, also in a request's id such as `c1#2`. It is no part of a name such as `db-n1` or `n1.eu`. */
const ID = /(?<![\p{L}\d_]|[\p{L}\d_][-.'’])[nc]\d+(?![\p{L}\d_]|[-.][\p{L}\d])/gu

/**
 * The own names of a run, from its sites or its given state. An id that is also in a key or value of the run, or of
 * `typed`, is not replaced, because a finished sentence does not tell the two apart.
 */
export function labelsOf({ setup, commands }: Pick<Run<LabTypes>, 'setup' | 'commands'>, typed?: object): Labels {
  const processes = [
    ...setup.processes,
    ...commands.flatMap(({ command }) => (command.type === 'join' ? command.process : [])),
  ]
  const own = namedIds({ ...setup, processes }).filter(([id, name]) => id.match(ID) && !name.match(ID))
  if (own.length === 0) return NO_LABELS
  const names = Object.fromEntries(own)
  const kept = new Set(
    dataIn([commands, startOf(setup.config), typed])
      .join(' ')
      .match(ID),
  )
  return {
    names,
    apply: (text) => text.replaceAll(ID, (id) => (kept.has(id) ? id : (names[id] ?? id))),
    key: JSON.stringify([own, [...kept]]),
  }
}

/** The texts of all fields that hold keys or values. */
function dataIn(part: unknown, isData = false): string[] {
  if (typeof part === 'string') return isData ? [part] : []
  return Object.entries(part ?? {}).flatMap(([field, inner]) =>
    dataIn(inner, isData || /^(?:keys?|value|expected)$/.test(field)),
  )
}

/** The field `names` of a report in JSON, which keeps the ids everywhere else. A run without names has none. */
export function namesField(run: Parameters<typeof labelsOf>[0]): { names?: Labels['names'] } {
  const { names, key } = labelsOf(run)
  return key === '' ? {} : { names }
}
