import type { Given } from '../command-list.ts'
import { writeOutput } from '../files.ts'
import { currentIo, INTERRUPTED } from '../io.ts'
import { complain, printJson } from '../print.ts'
import type { CheckResult } from './checked.ts'
import { counted } from './count.ts'
import { annotations } from './github.ts'
import { junitXml } from './junit.ts'
import { tellChecked } from './table.ts'

export type ReportOptions = Given<'junit', 'json' | 'github'>

/** Writes the table or JSON, JUnit XML and annotations. Returns the exit code. */
export async function tellCheck(
  { what, subjects, unreadable, stopped: interrupted }: CheckResult,
  maxFailures: number,
  { json, junit, github }: ReportOptions,
): Promise<number> {
  const checked = counted(subjects, maxFailures)
  const failures = checked.reduce((sum, { failed }) => sum + failed.length, 0)
  const stopped = interrupted ?? (failures === maxFailures ? `failed, and stopped at --max-failures ${failures}` : null)
  const outcome = interrupted !== null ? 'interrupted' : failures + unreadable.length > 0 ? 'failed' : 'passed'
  for (const { name, warnings = [], notes = [] } of checked) {
    for (const { seed, text } of warnings) complain(`warning: ${name}, seed ${seed}: ${text}`)
    for (const { seed, text } of notes) complain(`note: ${name}, seed ${seed}: ${text}`)
  }
  const rows = checked.map((each) => ({ ...each, took: undefined }))
  if (json === true) printJson({ [`${what}s`]: rows, unreadable, outcome })
  else tellChecked(checked, { what, unreadable, stopped })
  if (junit !== undefined) await writeOutput(junit, '--junit', junitXml(checked, unreadable, interrupted))
  // Annotations stay out of the JSON output.
  if (github === true || currentIo().env['GITHUB_ACTIONS'] === 'true')
    for (const line of annotations(checked, unreadable)) currentIo()[json === true ? 'err' : 'out'](`${line}\n`)
  return interrupted !== null ? INTERRUPTED : unreadable.length > 0 ? 2 : failures > 0 ? 1 : 0
}
