import type { Page } from '@playwright/test'
import type { Findings, ScenarioState } from '../app/core/test-api.ts'
import { recordLoss, tell } from './notes.ts'

/** The pages of tests with `labStrict`. It applies to each lab in them, such as one from `Lab.inFrame`. */
export const strictPages = new WeakSet<Page>()

/** Warns if a check that has passed had nothing to look at. In a strict test, returns that text as its failure instead. */
export async function warnIfVacuous(
  lab: { page: Page; findings(condition: string): Promise<Findings> },
  condition: string,
): Promise<string | null> {
  const { warnings, loss } = await lab.findings(condition)
  recordLoss(lab.page, loss)
  if (warnings.length === 0) return null
  const description = `“${condition}” had nothing to check: ${warnings.join('; ')}`
  if (strictPages.has(lab.page)) return description
  warn(description)
  return null
}

/** For each page, the failed expectations that its test has come across, and whether they are still to be reported. */
const failures = new WeakMap<Page, Map<string, 'due' | 'reported'>>()

function failuresOf(page: Page): Map<string, 'due' | 'reported'> {
  const known = failures.get(page) ?? new Map()
  failures.set(page, known)
  return known
}

const failureText = (text: string): string => `the scenario’s expectation “${text}” has failed`

/** Warns once of each failed expectation. A strict test fails at its end instead, so that it can still ask for the failure. */
export function noteExpectations(page: Page, scenario: ScenarioState | undefined): void {
  const known = failuresOf(page)
  for (const text of scenario?.failed ?? []) {
    if (known.has(text)) continue
    const isDue = strictPages.has(page) && !scenario?.isAltered
    known.set(text, isDue ? 'due' : 'reported')
    if (!isDue) warn(failureText(text))
  }
}

/** A matcher has reported these, or the test expects them to fail. */
export function excuseExpectations(page: Page, texts: readonly string[]): void {
  for (const text of texts) failuresOf(page).set(text, 'reported')
}

/** Why a strict test fails at its end, or null. */
export function expectationsProblem(page: Page): string | null {
  const due = [...failuresOf(page)].filter(([, state]) => state === 'due').map(([text]) => failureText(text))
  if (due.length === 0) return null
  return [...due, 'If that is meant, say so with: await expect(lab).not.toMeetExpectations()'].join('\n')
}

export const warn = (description: string): void => tell('warning', description)
