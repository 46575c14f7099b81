import { type Page, test } from '@playwright/test'
import type { Findings } from '../app/core/test-api.ts'
import { complain } from '../cli/print.ts'

type Loss = NonNullable<Findings['loss']>

/** For the page of each running test: what its checks have said of lost writes. */
const losses = new WeakMap<Page, Loss[]>()

/** A test may assert a loss after `toHaveNoViolation`, so notes wait for its end. */
export function holdNotes(page: Page): void {
  losses.set(page, [])
}

/** Records that a check has passed while writes are lost. One without a `note` has asserted the loss. */
export function recordLoss(page: Page, loss: Loss | undefined): void {
  if (loss === undefined) return
  const held = losses.get(page)
  if (held !== undefined) held.push(loss)
  else if (loss.note !== undefined) tell('note', loss.note)
}

/** At the end of a test, reports the largest number of lost writes, unless the test has asserted that loss. */
export function releaseNotes(page: Page): void {
  const all = losses.get(page) ?? []
  losses.delete(page)
  const [greatest] = all.toSorted((a, b) => b.count - a.count || Number('note' in a) - Number('note' in b))
  if (greatest?.note !== undefined) tell('note', greatest.note)
}

/** Prints a remark, and adds it to the test's report. */
export function tell(type: 'note' | 'warning', description: string): void {
  complain(`${type}: ${description}`)
  try {
    test.info().annotations.push({ type, description })
  } catch {
    // Outside a test there is no report.
  }
}
