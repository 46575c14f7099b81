import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'
import { say, type Sentence } from './sentence.ts'

interface Typed {
  readonly type: string
}

/** A table needs an entry for each type, unless it has a `default`. */
type Table<Entries, Default> = Entries | (Partial<Entries> & { default: Default })

type Entry<Value, Words, More extends unknown[]> = Words | ((value: Value, ...more: More) => Words)

/**
 * Makes a function that describes a message, an action or an outcome, from a table with the words for each of its
 * types. `More` lists that function's further parameters.
 */
export function byType<Value extends Typed, Words = string, More extends unknown[] = []>(
  table: Table<{ [Type in Value['type']]: Entry<Value & { type: Type }, Words, More> }, Entry<Value, Words, More>>,
): (value: Value, ...more: More) => Words {
  return (value, ...more) => {
    const entry = entryFor(table, value)
    return (typeof entry === 'function' ? entry(value, ...more) : entry) as Words
  }
}

/** Text alone is a plain line about the process that made the note. Null means that the note is not told. */
type Tell<T extends LabTypes, Note> = ((id: ProcessId, note: Note, world: World<T>) => Sentence | string | null) | null

/** Makes a function that tells a process's note as an event line, from a table with an entry for each type of note. */
export function linesByType<T extends LabTypes, Note extends Typed = T['note']>(
  table: Table<{ [Type in Note['type']]: Tell<T, Note & { type: Type }> }, Tell<T, Note>>,
): (id: ProcessId, note: Note, world: World<T>) => Sentence | null {
  return (id, note, world) => {
    const told = (entryFor(table, note) as Tell<T, Note>)?.(id, note, world) ?? null
    return typeof told === 'string' ? say(told, [id]) : told
  }
}

const entryFor = (table: object, { type }: Typed): unknown =>
  (table as Record<string, unknown>)[Object.hasOwn(table, type) ? type : 'default']
