import type { Micros } from '../../base/units.ts'
import type { Strip, StripStretch } from '../../features/move/strip.ts'
import { isBad, type RunResult, severityOf } from '../../features/outcome/result.ts'
import { counterpartOf } from '../what-if/paired.ts'

/** A position of a handle that has been played. */
export interface PlayedPosition {
  at: Micros
  findings: readonly RunResult[]
}

/** A lighter result, such as an election that happens to be under way at the end, is chance. */
const LEAST_WEIGHT = 20

/**
 * Tells the positions by one result: the first of `preferred` that differs between them, or else the weightiest that
 * does. Where another result that differs is worse, it is told too, so no stretch looks better than its runs.
 */
export function stretchesOf(
  played: readonly PlayedPosition[],
  preferred: readonly string[],
): Pick<Strip, 'lead' | 'stretches'> {
  const rankOf = ({ id }: Row) => (preferred.includes(id) ? preferred.indexOf(id) : preferred.length)
  const rows = rowsOf(played).toSorted((a, b) => rankOf(a) - rankOf(b) || b.weight - a.weight)
  const differing = rows.filter(
    ({ id, weight, cells }) =>
      (preferred.includes(id) || weight >= LEAST_WEIGHT || cells.some(isBad)) && new Set(cells.map(stateOf)).size > 1,
  )
  // If nothing differs, the reader still wants to know about the requests.
  const asked = rows.find(({ id, cells }) => preferred.includes(id) || cells[0]?.request !== undefined)
  const main = differing[0] ?? asked ?? rows[0]
  const told = played.map((_, i) => {
    const cell = main?.cells[i]
    if (cell === undefined) return { words: 'nothing to report', tone: 'plain' } as const
    const worse = differing
      .flatMap(({ cells }) => cells[i] ?? [])
      .filter((one) => isBad(one) && !one.isRepeat && severityOf(one) > severityOf(cell))
      .toSorted((a, b) => severityOf(b) - severityOf(a))[0]
    if (worse === undefined) return { words: cell.says, tone: toneOf(cell) }
    const isWanted = cell.request !== undefined || preferred.includes(cell.id)
    return { words: isWanted ? `${cell.says}; ${worse.says}` : worse.says, tone: toneOf(worse) }
  })
  const lead = sharedStart(told.map(({ words }) => words))
  const stretches: (StripStretch & { positions: Micros[] })[] = []
  for (const [i, { words: all, tone }] of told.entries()) {
    const words = all.slice(lead.length).trim()
    const at = played[i]?.at ?? 0
    const last = stretches.at(-1)
    if (last?.words === words && last.tone === tone) last.positions.push(at)
    else stretches.push({ words, tone, positions: [at] })
  }
  return { lead, stretches }
}

/** One result at every position. */
interface Row {
  id: string
  weight: number
  cells: readonly RunResult[]
}

function rowsOf(played: readonly PlayedPosition[]): Row[] {
  const ids = new Set(played.flatMap(({ findings }) => findings.map(({ id }) => id)))
  return [...ids].map((id) => {
    const found = played.map(({ findings }) => findings.find((one) => one.id === id))
    const all = found.filter((one) => one !== undefined)
    const absent = absenceOf(all.find(isBad) ?? (all[0] as RunResult))
    const cells = inGeneralWords(found.map((one) => one ?? absent))
    return { id, weight: Math.max(...all.map(({ weight }) => weight)), cells }
  })
}

/** The result of a run that lacks this one. */
function absenceOf(result: RunResult): RunResult {
  const { id, topic } = result
  const unsaid = { id, topic, state: 'absent', weight: 0, isSetback: true, subject: null }
  return counterpartOf(result)[0] ?? { ...unsaid, says: `nothing is known about ${topic}` }
}

const stateOf = ({ state, which, grade = 'fine' }: RunResult): string => `${state} ${which} ${grade}`

/** Where one state has several wordings, such as with the winner of an election, it gets the one that fits all. */
function inGeneralWords(cells: readonly RunResult[]): RunResult[] {
  const wordings = new Map(cells.map((cell) => [stateOf(cell), cell.says]))
  const varied = new Set(cells.filter((cell) => wordings.get(stateOf(cell)) !== cell.says).map(stateOf))
  return cells.map((cell) => (varied.has(stateOf(cell)) ? { ...cell, says: cell.generally ?? cell.says } : cell))
}

function toneOf({ grade, isSetback, id }: RunResult): StripStretch['tone'] {
  if (grade === 'allowed' || grade === 'broken') return grade
  return isSetback || grade === 'not checked' || id === 'decision' ? 'plain' : 'fine'
}

/** The words with which all clauses begin. Each clause keeps at least one, and a single clause stays whole. */
function sharedStart(clauses: readonly string[]): string {
  const [first = [], ...others] = [...new Set(clauses)].map((clause) => clause.split(' '))
  if (others.length === 0) return ''
  const length = first.findIndex((word, i) => others.some((other) => other[i] !== word || i === other.length - 1))
  return first.slice(0, length < 0 ? first.length - 1 : length).join(' ')
}
