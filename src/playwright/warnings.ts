import { type Page, test } from '@playwright/test'
import type { Findings } from '../app/core/test-api.ts'
import { complain } from '../cli/print.ts'

/** The pages of tests with `labStrict`. It applies to each lab in them, such as one from `Lab.inFrame`. */
export const strictPages = new WeakSet<Page>()

/** Warns if a check that has passed had nothing to look at. In a strict test, returns that text as its failure instead. */
export async function warnIfVacuous(
  lab: { page: Page; findings(condition: string): Promise<Partial<Findings> | undefined> },
  condition: string,
): Promise<string | null> {
  // A page of an earlier release lacks this call, or its warnings.
  const { warnings = [] } = (await lab.findings(condition)) ?? {}
  if (warnings.length === 0) return null
  const description = `“${condition}” had nothing to check: ${warnings.join('; ')}`
  if (strictPages.has(lab.page)) return description
  complain(`warning: ${description}`)
  try {
    test.info().annotations.push({ type: 'warning', description })
  } catch {
    // Outside a test there is no report.
  }
  return null
}
