import { least } from 'd3'
import type { ComponentType } from 'react'
import type { Size } from '../../../ui/use-size.ts'
import { fail, ok, type Result } from '../../../base/result.ts'
import type { Facts } from '../../../calculators/facts.ts'
import { type Kind, readQuantity } from '../../../calculators/quantity.ts'
import type { Trial } from '../../../calculators/trials.ts'
import { WRITTEN } from './words.ts'

export type Values = Record<string, number | string>

export interface NumberField {
  label: string
  kind: Kind
  initial: string
  min: number
  max: number
  whole?: true
  /** Accepts the word “all”, which reads as Infinity. */
  all?: true
  /** The values that the slider and a drag in the picture snap to. */
  stops: readonly number[]
}

/** The limits that most fields of a kind have. */
export const SHARE = { kind: 'share', min: 0, max: 1 } as const
export const COUNT = { kind: 'count', min: 1, whole: true } as const
export const TIME = { kind: 'time', min: 0, max: 60 } as const
export const RATE = { kind: 'rate', min: 0.001, max: 1e9 } as const

/** A text that starts empty is optional. */
export type Field = NumberField | { label: string; kind: 'text'; initial: string }

export interface PictureProps<V> extends Size {
  values: V
  facts: Facts | null
  /** Leaves out the results for larger values, which a question is about. */
  isAsking?: boolean | undefined
  /** Sets a field to the stop that is nearest to this value. */
  set(key: keyof V & string, value: number): void
}

/** One row of *Try it*. */
export interface Comparison {
  what: string
  formula: string
  /** Null until the run has shown it. */
  measured: string | null
}

/** A calculator. `V` holds the values of its fields, with times in seconds and shares of 1. */
export interface Tool<V = Values> {
  id: string
  /** Its title. */
  question: string
  /** One line on what the question means. */
  about: string
  /** The short name on its tab. */
  tab: string
  fields: Record<keyof V, Field>
  /** The field that has the slider. */
  main: keyof V & string
  /** Why these values do not fit together, by field. */
  conflicts?(values: V): Partial<Record<keyof V, string>>
  Picture: ComponentType<PictureProps<V>>
  sentence(values: V): string
  /** The assumptions, and what else follows. */
  note(values: V, facts: Facts | null): string
  /** The fields that this run knows. */
  take(facts: Facts): Partial<V>
  /** Shown if `take` finds nothing. */
  needs: string
  trial?: {
    /** The scenario, or why no lab can run these values. */
    scenario(values: V): Trial | string
    compare(values: V, facts: Facts): Comparison[]
  }
}

/** Erases the type of the values, so that all calculators fit in one list. */
export const tool = <V>(definition: Tool<V>): Tool => definition as unknown as Tool

/** 1, 2, 5, 10, … between two limits. */
export function roundStops(min: number, max: number): number[] {
  const all = Array.from({ length: 16 }, (_, i) => [1, 1.5, 2, 3, 5, 7].map((m) => Number(`${m}e${i - 6}`)))
  return all.flat().filter((stop) => stop >= min && stop <= max)
}

export function nearestStop({ stops }: NumberField, value: number): number {
  return stops.includes(value) ? value : (least(stops, (stop) => Math.abs(stop - value)) ?? value)
}

export const writeField = (field: Field, value: number | string): string =>
  field.kind === 'text' || typeof value === 'string' ? String(value) : WRITTEN[field.kind](value)

const EXAMPLES: Record<Kind, string> = {
  share: 'a share, such as 99.9% or 0.999',
  time: 'a time, such as 5 ms or 2 days',
  count: 'a number, such as 5',
  rate: 'a rate, such as 10k or 600/min',
  bytes: 'a size, such as 500 B or 1 kB',
}
const MAX_TEXT = 100

/** Parses and validates a field's text. The error says what the field accepts. */
export function readField(field: Field, text: string): Result<number | string> {
  if (field.kind === 'text') {
    const isMissing = text.trim() === '' && field.initial !== ''
    return isMissing || text.length > MAX_TEXT ? fail(`Type 1 to ${MAX_TEXT} characters.`) : ok(text.trim())
  }
  if (field.all && /^\s*all\s*$/i.test(text)) return ok(Number.POSITIVE_INFINITY)
  const value = readQuantity(field.kind, text)
  if (Number.isNaN(value)) return fail(`Type ${EXAMPLES[field.kind]}${field.all ? ', or “all”' : ''}.`)
  if (value < field.min || value > field.max)
    return fail(`It must be from ${writeField(field, field.min)} to ${writeField(field, field.max)}.`)
  return field.whole && !Number.isInteger(value) ? fail('It must be a whole number.') : ok(value)
}

/** The values of all fields, or null with an error for each field that is wrong. */
export function readFields(of: Tool, texts: Record<string, string>) {
  const values: Values = {}
  const errors: Partial<Record<string, string>> = {}
  for (const [key, field] of Object.entries(of.fields)) {
    const read = readField(field, texts[key] ?? field.initial)
    if (read.ok) values[key] = read.value
    else errors[key] = read.error
  }
  if (Object.keys(errors).length === 0) Object.assign(errors, of.conflicts?.(values))
  return { values: Object.keys(errors).length === 0 ? values : null, errors }
}
