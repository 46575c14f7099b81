import { complain } from '../print.ts'
import type { CheckResult } from './checked.ts'
import { type ReportOptions, tellCheck } from './report.ts'

/** What a shard of `check` stores in its report. JSON has no Infinity, so no limit is null. */
export type CheckPart = CheckResult & { maxFailures: number | null }

/** Reports the shards of one check as one. */
export async function mergeChecks(parts: readonly CheckPart[], options: ReportOptions): Promise<number> {
  const first = parts[0] as CheckPart
  const subjects = first.subjects.map((subject, i) => ({
    ...subject,
    runs: parts.flatMap((part) => part.subjects[i]?.runs ?? []),
  }))
  const unreadable = [...new Map(parts.flatMap((part) => part.unreadable).map((each) => [each.file, each])).values()]
  for (const { problem } of unreadable) complain(problem)
  return await tellCheck({ ...first, subjects, unreadable }, first.maxFailures ?? Infinity, options)
}
