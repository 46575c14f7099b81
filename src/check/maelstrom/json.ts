import { shorten } from '../../base/text/shorten.ts'
import { isMapping } from '../../base/formats/json.ts'

/** The body of a Maelstrom message. */
export type Body = Readonly<Record<string, unknown>>

/** Matches texts, and numbers with their fraction and exponent. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g
const MARK = String.raw`\u0000int:`
const MARKED = /"\\u0000int:(-?\d+)"/g

const keepExact = (token: string): string =>
  /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${MARK}${token}"` : token

/**
 * Parses a body; anything else gives an empty one. Integers beyond 2^53, such as 64-bit ids, become marked texts so
 * that they stay distinct. `jsonOf` writes them as numbers again.
 */
export function parseBody(text: string): Body {
  try {
    const value: unknown = JSON.parse(/\d{16}/.test(text) ? text.replaceAll(TOKEN, keepExact) : text)
    return isMapping(value) ? value : {}
  } catch {
    return {}
  }
}

export const jsonOf = (value: unknown): string => (JSON.stringify(value) ?? 'nothing').replaceAll(MARKED, '$1')

/** A value for a sentence. */
export const brief = (value: unknown): string => shorten(jsonOf(value), 60)

export const typeOf = (body: Body): string => (typeof body['type'] === 'string' ? shorten(body['type'], 40) : 'message')

/** Go writes an empty list as null, and Maelstrom accepts that. */
export const listIn = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])

export const entriesIn = (value: unknown): [string, unknown][] => (isMapping(value) ? Object.entries(value) : [])
