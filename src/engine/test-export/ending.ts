import { gradeOf, harmCount, isBad, resultText, type RunResult } from '../../features/outcome/result.ts'
import { type OutcomeParts, outcomeOf } from '../outcome/outcome.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { keyText, literal } from './source.ts'

/** The last statements of a test. Words may change between releases, so they are only comments. */
export function endingOf(timeline: Timeline, parts: OutcomeParts): string[] {
  const entries = outcomeOf(timeline, parts)
    .filter(isAsserted)
    .flatMap((result) => [
      ...(isBad(result) ? [`  // ${resultText(result).replaceAll(/[\p{C}\s]+/gu, ' ')}`] : []),
      `  ${keyText(result.id)}: ${literal(fieldsOf(result))},`,
    ])
  return [
    ...(timeline.chronicle.violations.length === 0 ? ['await expect(lab).toHaveNoViolation()'] : []),
    'await expect(lab).toHaveResults({',
    ...entries,
    '})',
  ]
}

/** The steps check each answer, whose id would change with any earlier wait. */
function isAsserted(result: RunResult): boolean {
  if (result.request !== undefined || result.isRepeat) return false
  return isBad(result) || (result.state !== undefined && result.id !== 'headline')
}

/** The fields that a test expects of a result. */
function fieldsOf(result: RunResult) {
  const { state } = result
  const value = harmCount(result)
  return state === undefined && value === undefined ? { grade: gradeOf(result) } : { state, value }
}
