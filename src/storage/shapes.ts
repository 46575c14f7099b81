/*
 * A shape divides stored JSON into parts, such as one program for each exercise. A tab writes only the parts that it
 * has changed. All others stay as they are: those of another tab, and those that this release cannot read.
 */

import * as v from 'valibot'
import { isMapping } from '../base/formats/json.ts'

/** The names that lead to a part, such as `['drafts', 'Echo']`. */
export type Path = readonly string[]

/** Receives a stored part that a merge replaces, although this tab has never shown it. */
export type OnReplaced = (path: Path, part: unknown, why: 'conflict' | 'unreadable') => void

export interface Shape<T> {
  empty: T
  fits(json: unknown): boolean
  /** The readable parts of JSON that fits. */
  read(json: unknown): T
  /** Applies the change from `base` to `mine` to the stored JSON, which fits or is undefined. */
  merge(stored: unknown, base: T, mine: T, path: Path, onReplaced: OnReplaced): unknown
}

export const isSameJson = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/** A three-way merge. `stored` may be anything. */
export function merged<T>(shape: Shape<T>, stored: unknown, base: T, mine: T, path: Path, on: OnReplaced): unknown {
  if (stored !== undefined && isSameJson(base, mine)) return stored
  const isUnreadable = stored !== undefined && !shape.fits(stored)
  if (isUnreadable) on(path, stored, 'unreadable')
  return shape.merge(isUnreadable ? undefined : stored, base, mine, path, on)
}

/**
 * One part in which the last change wins, such as the step that a reader has reached. The schema only says whether the
 * part is readable. It removes no field, so those of a newer release stay.
 */
export function plain<T>(schema: v.GenericSchema, empty?: T): Shape<T> {
  const fits = (json: unknown) => v.is(schema, json)
  return { empty: empty as T, fits, read: (json) => json as T, merge: (_stored, _base, mine) => mine }
}

/** One part that somebody has written. If two tabs change it, the other tab's version is set aside. */
export function work<T>(schema: v.GenericSchema, empty?: T): Shape<T> {
  return {
    ...plain(schema, empty),
    merge(stored, base, mine, path, onReplaced) {
      if (isSameJson(base, mine)) return stored
      if (stored !== undefined && !isSameJson(stored, base) && !isSameJson(stored, mine))
        onReplaced(path, stored, 'conflict')
      return mine
    },
  }
}

/** One part that only grows, such as a best score. If a backup or another tab has its own, the higher rank stays. */
export function best<T>(schema: v.GenericSchema, rankOf: (part: T) => number): Shape<T> {
  return {
    ...plain(schema),
    merge: (stored, base, mine) =>
      stored !== undefined && !isSameJson(stored, base) && rankOf(stored as T) > rankOf(mine) ? stored : mine,
  }
}

type Entries<T> = ReadonlyMap<string, T>

/** The entries that only the storage has come first, and then this tab's, in its order. */
function mergeEntries<T>(
  shape: Shape<T>,
  { stored, base, mine }: { stored: Entries<unknown>; base: Entries<T>; mine: Entries<T> },
  path: Path,
  onReplaced: OnReplaced,
): [string, unknown][] {
  const isUnchanged = (name: string, json: unknown) => base.has(name) && isSameJson(base.get(name), json)
  // An entry that one tab has removed stays if the other has changed it.
  const theirs = [...stored].filter(
    ([name, json]) => !mine.has(name) && !(shape.fits(json) && isUnchanged(name, shape.read(json))),
  )
  const own = [...mine].filter(([name, entry]) => stored.has(name) || !isUnchanged(name, entry))
  return [
    ...theirs,
    ...own.map(([name, entry]): [string, unknown] => [
      name,
      merged(shape, stored.get(name), base.get(name) ?? shape.empty, entry, [...path, name], onReplaced),
    ]),
  ]
}

/** An object with a part for each key. */
export function record<T>(shape: Shape<T>): Shape<Readonly<Record<string, T>>> {
  const entriesOf = <E>(json: Readonly<Record<string, E>> = {}) => new Map(Object.entries(json))
  return {
    empty: {},
    fits: isMapping,
    read: (json) =>
      Object.fromEntries(
        Object.entries(json as object).flatMap(([name, one]) => (shape.fits(one) ? [[name, shape.read(one)]] : [])),
      ),
    merge(stored, base, mine, path, onReplaced) {
      const all = { stored: entriesOf(stored as Record<string, unknown>), base: entriesOf(base), mine: entriesOf(mine) }
      return Object.fromEntries(mergeEntries(shape, all, path, onReplaced))
    },
  }
}

/** An array with a part for each entry. No two entries have the same name. */
export function list<T>(shape: Shape<T>, nameOf: (entry: T) => string): Shape<readonly T[]> {
  const entriesOf = (entries: readonly T[]) => new Map(entries.map((one) => [nameOf(one), one]))
  return {
    empty: [],
    fits: Array.isArray,
    read: (json) => (json as unknown[]).filter((one) => shape.fits(one)).map((one) => shape.read(one)),
    merge(json, base, mine, path, onReplaced) {
      const entries = (json ?? []) as unknown[]
      const stored = new Map(entries.filter((one) => shape.fits(one)).map((one) => [nameOf(shape.read(one)), one]))
      const readable = mergeEntries(shape, { stored, base: entriesOf(base), mine: entriesOf(mine) }, path, onReplaced)
      return [...readable.map(([, one]) => one), ...entries.filter((one) => !shape.fits(one))]
    },
  }
}

/** An object with known fields. If it has a `format`, JSON of any other format is unreadable as a whole. */
export function fields<T extends object>(shapes: { [K in keyof T]-?: Shape<T[K]> }, format?: number): Shape<T> {
  const names = Object.keys(shapes) as (keyof T & string)[]
  const shapeOf = (name: keyof T) => shapes[name] as Shape<unknown>
  const each = (value: (name: keyof T & string) => unknown) =>
    Object.fromEntries(names.map((name) => [name, value(name)]).filter(([, one]) => one !== undefined)) as T
  return {
    empty: each((name) => shapeOf(name).empty),
    fits: (json) => isMapping(json) && json['format'] === format,
    read: (json) =>
      each((name) => {
        const field = (json as T)[name]
        return shapeOf(name).fits(field) ? shapeOf(name).read(field) : shapeOf(name).empty
      }),
    merge: (stored, base, mine, path, onReplaced) => ({
      ...(format !== undefined && { format }),
      ...(stored as object | undefined),
      ...Object.fromEntries(
        names.map((name) => [
          name,
          merged(shapeOf(name), (stored as T | undefined)?.[name], base[name], mine[name], [...path, name], onReplaced),
        ]),
      ),
    }),
  }
}

/** A shape of several parts that is unreadable as a whole unless it also fits a schema. */
export const requiring = <T>(schema: v.GenericSchema, shape: Shape<T>): Shape<T> => ({
  ...shape,
  fits: (json) => v.is(schema, json),
})

/** A field that is left out until it is first set. */
export function optional<T>(shape: Shape<T>): Shape<T | undefined> {
  return {
    ...shape,
    empty: undefined,
    merge: (stored, base, mine, path, onReplaced) =>
      mine === undefined ? stored : shape.merge(stored, base ?? shape.empty, mine, path, onReplaced),
  }
}
