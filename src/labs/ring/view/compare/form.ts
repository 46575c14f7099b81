import { fail, ok, readDecimal, type Result } from '../../../../kit/index.ts'
import type { HashName } from '../../protocol/hash/hash-function.ts'
import type { PartitionerKind, Server } from '../../protocol/partition/partitioner.ts'
import type { CompareRequest } from '../../studies/compare/compare.ts'
import { grouped } from './words.ts'

/** The raw form values. */
export interface Form {
  kinds: readonly PartitionerKind[]
  servers: string
  weights: string
  tokens: string
  hash: HashName
  /** Per cent of the mean that bounded loads allow. */
  bound: string
  slots: string
  leaves: 'last' | 'middle'
  source: 'uniform' | 'zipf' | 'list'
  count: string
  distinct: string
  exponent: string
  /** Keys, one a line. */
  text: string
  /** Keys loaded from a file. They override `text`. */
  file: { name: string; keys: readonly string[] } | null
}

/** The default form compares modulo (naive), ring (consistent) and jump (no lookup table). */
export const OPENING: Form = {
  kinds: ['modulo', 'ring', 'jump'],
  servers: '10',
  weights: '',
  tokens: '128',
  hash: 'murmur3',
  bound: '125',
  slots: '65537',
  leaves: 'last',
  source: 'uniform',
  count: '100000',
  distinct: '10000',
  exponent: '1',
  text: '',
  file: null,
}

/** Parses the form into a request, or an error that names the invalid field. */
export function readForm(form: Form): Result<CompareRequest> {
  if (form.kinds.length === 0) return fail('Rules: choose at least one')
  const servers = whole('Servers', form.servers, 1, 500)
  if (!servers.ok) return servers
  const tokens = whole('Tokens', form.tokens, 1, 1024)
  if (!tokens.ok) return tokens
  const slots = whole('Slots', form.slots, 2, 5_000_011)
  if (!slots.ok) return slots
  const bound = whole('Bound', form.bound, 101, 1000)
  if (!bound.ok) return bound
  const weights = readWeights(form.weights, servers.value)
  if (!weights.ok) return weights
  const keys = readKeys(form)
  if (!keys.ok) return keys
  const named = Array.from({ length: servers.value }, (_, i): Server => {
    const weight = weights.value[i]
    return weight === undefined ? { name: `n${i + 1}` } : { name: `n${i + 1}`, weight }
  })
  const options = { tokens: tokens.value, hash: form.hash, seed: 0, c: bound.value / 100, slots: slots.value }
  return ok({ kinds: form.kinds, servers: named, keys: keys.value, options, leaves: form.leaves })
}

/** Parses one key per line, skipping blank lines. */
export const keysOf = (text: string): string[] =>
  text
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '')

function readWeights(text: string, servers: number): Result<number[]> {
  const words = text.split(hasDecimalCommas(text) ? /[\s;]+/ : /[\s,;]+/).filter((word) => word !== '')
  const weights = words.map(readDecimal)
  const wrong = words.find((_, i) => !((weights[i] as number) > 0 && (weights[i] as number) <= 1000))
  if (wrong !== undefined) return fail(`Weights: expected numbers above 0 and up to 1000, found “${wrong}”`)
  if (words.length > servers)
    return fail(`Weights: expected at most ${servers}, one for each server, found ${words.length}`)
  return ok(weights)
}

/** The comma is a decimal mark in `1,5; 2` and `1,5 2`, but a separator in `1, 2` and `1,5`. */
const hasDecimalCommas = (text: string): boolean => /[\s;]/.test(text.trim()) && !/,(\s|$)/.test(text)

function readKeys(form: Form): Result<CompareRequest['keys']> {
  if (form.source === 'list') {
    const keys = form.file?.keys ?? keysOf(form.text)
    if (keys.length === 0) return fail('Keys: expected at least one, one a line, found none')
    if (keys.length > MOST) return fail(`Keys: expected at most ${grouped(MOST)}, found ${grouped(keys.length)}`)
    return ok({ type: 'list', keys })
  }
  const count = whole(form.source === 'zipf' ? 'Requests' : 'Keys', form.count, 1, MOST)
  if (!count.ok) return count
  if (form.source === 'uniform') return ok({ type: 'uniform', count: count.value })
  const distinct = whole('Different keys', form.distinct, 1, MOST)
  if (!distinct.ok) return distinct
  const exponent = readDecimal(form.exponent)
  if (!(exponent >= 0 && exponent <= 5)) {
    return fail(`Exponent: expected a number from 0 to 5, found “${form.exponent}”`)
  }
  return ok({ type: 'zipf', count: count.value, distinct: distinct.value, exponent, seed: 1 })
}

function whole(label: string, text: string, least: number, most: number): Result<number> {
  const value = readDecimal(text)
  if (Number.isInteger(value) && value >= least && value <= most) return ok(value)
  return fail(
    `${label}: expected a whole number from ${grouped(least)} to ${grouped(most)}, found “${text.slice(0, 30)}”`,
  )
}

const MOST = 1_000_000
