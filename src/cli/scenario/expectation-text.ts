import { formatInstant, MS } from '../../base/units.ts'
import type { ScenarioResult } from '../../engine/script/run-scenario.ts'

/** An expectation's name in a report, with the part of the run in which it failed. */
export function expectationText({ text, windowMs }: ScenarioResult['expectations'][number]): string {
  if (windowMs === undefined) return text
  return `${text}, between ${formatInstant(windowMs.from * MS)} and ${formatInstant(windowMs.to * MS)}`
}
