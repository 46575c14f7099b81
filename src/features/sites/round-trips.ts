import { isMapping } from '../../base/formats/json.ts'
import { formatDuration, type Micros, MS, parseDuration } from '../../base/units.ts'
import { findName } from './own-names.ts'
import { foundText, oneOf, pairsOf, type PlanProblem } from './plan-problem.ts'
import type { SitePlan } from './plan.ts'

/** A text with its unit. The library also takes microseconds. */
type Time = string | Micros
type Row = readonly (Time | null)[]

/** One time for all, one for each pair such as `Frankfurt - Dublin`, or a matrix. */
export type RoundTrips =
  Time | readonly Row[] | Readonly<Record<string, Time | Row | Readonly<Record<string, Time | null>>>>

export const TRIPS_FORM =
  'expected a time with its unit, one for each pair, as in { Dublin - Paris: 18ms }, or a matrix'

/** A typed time between the sites `a` and `b`. */
interface Cell {
  a: number
  b: number
  time: unknown
  path: PlanProblem['path']
}

const FIELD = 'roundTrips'
const BETWEEN = /<[-=]*>|-+>|--|[-‐‑–—−↔⇄→/|,>_]|\s(?:to|and)(?=\s)|\s/gi
/** Two of the longest names, and a little more. */
const LONGEST_PAIR = 520

/** The times from each site to each site. `planProblem` checks their range. */
export function readRoundTrips(sites: SitePlan['sites'], said: unknown = {}): Micros[][] | PlanProblem {
  if (sites.length === 1 && !(isMapping(said) && Object.keys(said).length === 0))
    return { path: [FIELD], text: 'a single site has no round trips; leave them out, or set network.latency' }
  const pairs = pairsOf(sites)
  const times = new Map<string, Micros>()
  const keyOf = (x: number, y: number) =>
    pairs.find(({ a, b }) => a === Math.min(x, y) && b === Math.max(x, y))?.key ?? ''
  for (const cell of cellsOf(sites, said)) {
    if ('text' in cell) return cell
    const { a, b, time, path } = cell
    const micros = typeof time === 'string' ? parseDuration(time) : time
    if (time === null || time === '-' || (a === b && (micros === 0 || time === '0'))) continue
    if (a === b) return { path, text: `expected 0 within a site, ${foundText(time)}; network.latency sets that time` }
    // A small number is hardly meant as microseconds.
    if (typeof micros !== 'number' || (micros === time && micros < MS))
      return { path, text: `expected a time with its unit, as in “24ms” or “0.5ms”, ${foundText(time)}` }
    const key = keyOf(a, b)
    const known = times.get(keyOf(a, b))
    if (known !== undefined && known !== micros)
      return {
        path,
        text: `${key} is given twice, as ${formatDuration(known)} and ${formatDuration(micros)}; keep one, which holds both ways`,
      }
    times.set(key, micros)
  }
  const missing = pairs.find(({ key }) => !times.has(key))?.key
  if (missing !== undefined)
    return { path: [FIELD], text: `${missing} is missing; add “${missing}: 20ms”, or give one time for all` }
  return [...sites.keys()].map((a) => sites.map((_, b) => times.get(keyOf(a, b)) ?? 0))
}

function* cellsOf(sites: SitePlan['sites'], said: unknown): Generator<Cell | PlanProblem> {
  const names = sites.map(({ name }) => name)
  if (typeof said === 'string' || typeof said === 'number')
    for (const { a, b } of pairsOf(sites)) yield { a, b, time: said, path: [FIELD] }
  else if (Array.isArray(said)) {
    if (said.length !== names.length)
      yield { path: [FIELD], text: `expected a row for each of ${names.join(', ')}, ${foundText(said)}` }
    for (const [a, row] of said.entries()) yield* rowOf(names, a, row, [FIELD, a])
  } else if (isMapping(said))
    for (const [key, value] of Object.entries(said)) {
      const a = findName(names, key)
      const path = [FIELD, key]
      if (typeof value !== 'object' || value === null) yield pairOf(sites, key, value)
      else yield* a < 0 ? [oneOf(path, names, key)] : rowOf(names, a, value, path)
    }
  else yield { path: [FIELD], text: `${TRIPS_FORM}, ${foundText(said)}` }
}

/** A row of a matrix: times by site, or in the order of the sites. */
function rowOf(names: readonly string[], a: number, row: unknown, path: Cell['path']): (Cell | PlanProblem)[] {
  if (isMapping(row))
    return Object.entries(row).map(([name, time]) => {
      const b = findName(names, name)
      return b < 0 ? oneOf([...path, name], names, name) : { a, b, time, path: [...path, name] }
    })
  return Array.isArray(row) && row.length === names.length
    ? row.map((time: unknown, b) => ({ a, b, time, path: [...path, b] }))
    : [{ path, text: `expected a time for each of ${names.join(', ')}, with 0 for ${names[a]}, ${foundText(row)}` }]
}

/** A pair counts if it splits into two sites in only one way. */
function pairOf(sites: SitePlan['sites'], key: string, time: unknown): Cell | PlanProblem {
  const names = sites.map(({ name }) => name)
  const path = [FIELD, key]
  const splits = [...(key.length > LONGEST_PAIR ? '' : key).matchAll(BETWEEN)].map(({ 0: mark, index }) =>
    [key.slice(0, index), key.slice(index + mark.length)].map((end) => findName(names, end.trim())),
  )
  const pairs = pairsOf(sites)
  const meant = pairs.filter(({ a, b }) => splits.some((ends) => ends.includes(a) && ends.includes(b)))
  if (meant[0] === undefined)
    return oneOf(
      path,
      pairs.map((one) => one.key),
      key,
    )
  if (meant.length === 1) return { ...meant[0], time, path }
  return { path, text: `“${key}” has several meanings; write ${meant.map((one) => `“${one.key}”`).join(' or ')}` }
}
