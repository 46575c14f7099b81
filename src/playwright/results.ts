import type { ReportedResult } from '../app/core/test-api.ts'
import { didYouMean } from '../base/did-you-mean.ts'
import { expectOptions } from './options.ts'

const FIELDS = ['state', 'value', 'grade'] as const

/** Some of a run's results by id, each with the fields that must match. */
export type ExpectedResults = Readonly<Record<string, Partial<Pick<ReportedResult, (typeof FIELDS)[number]>>>>

/** Throws unless every entry checks something. */
export function expectResults(expected: ExpectedResults): void {
  const entries = typeof expected === 'object' && expected !== null ? Object.entries(expected) : []
  if (entries.length === 0 || Array.isArray(expected))
    throw new TypeError("toHaveResults: expected results by id, as in { 'lost writes': { value: 2 } }")
  for (const [id, fields] of entries) {
    expectOptions(`toHaveResults, “${id}”`, fields, FIELDS)
    if (FIELDS.every((field) => fields?.[field] === undefined))
      throw new TypeError(`toHaveResults, “${id}”: expected at least one of ${FIELDS.join(', ')}`)
  }
}

/** A line for each expected result that the run lacks, and for each field that differs. */
export function mismatches(expected: ExpectedResults, results: readonly ReportedResult[]) {
  const ids = results.map(({ id }) => id)
  const missing = Object.keys(expected)
    .filter((id) => !ids.includes(id))
    .map((id) => `there is no result “${id}”${didYouMean(id, ids)}`)
  const different = results.flatMap((result) =>
    FIELDS.flatMap((field) => {
      const wanted = Object.hasOwn(expected, result.id) ? expected[result.id]?.[field] : undefined
      if (wanted === undefined || wanted === result[field]) return []
      return `“${result.id}”: expected the ${field} ${shown(wanted)}, found ${shown(result[field])}`
    }),
  )
  return { missing, different }
}

const shown = (value: unknown): string => JSON.stringify(value) ?? 'none'

export const resultLine = ({ id, grade, text }: ReportedResult): string => `${grade.padEnd(7)} ${id}: ${text}`
