import type { Checked, Failure, Run, Subject } from './checked.ts'

/**
 * Counts runs in the order of subjects and seeds, up to the last allowed failure. So the result does not depend on the
 * order in which processes or machines finished.
 */
export function counted(subjects: readonly Subject[], maxFailures: number): Checked[] {
  let allowed = maxFailures
  return subjects.flatMap(({ file, name, stopsAtFailure = false, runs: all }) => {
    const runs = upTo(all, Math.min(allowed, stopsAtFailure ? 1 : Infinity))
    const failed = failuresOf(runs)
    allowed -= failed.length
    if (runs.length === 0) return []
    const seconds = runs.reduce((sum, run) => sum + run.seconds, 0)
    const took = runs.map((run) => ({ seed: run.seed, seconds: run.seconds }))
    const warnings = warningsOf(runs)
    const noted = runs.find(({ notes }) => notes?.length)
    return {
      file,
      name,
      runs: runs.length,
      passed: runs.length - failed.length,
      failed,
      seconds,
      took,
      ...(warnings.length > 0 && { warnings }),
      ...(noted?.notes && { notes: noted.notes.map((text) => ({ seed: noted.seed, text })) }),
    }
  })
}

/** The runs by seed, ending with this many failures. */
export function upTo(runs: readonly Run[], failures: number): Run[] {
  let left = failures
  return runs.toSorted((a, b) => a.seed - b.seed).filter(({ failure }) => (failure === null ? left : left--) > 0)
}

/** The first of each kind, in the order in which the kinds appear. */
export const firstOfEachKind = <T>(items: readonly T[], kindOf: (item: T) => string): T[] =>
  [...Map.groupBy(items, kindOf).values()].map(([first]) => first as T)

function warningsOf(runs: readonly Run[]): NonNullable<Checked['warnings']> {
  const all = runs.flatMap(({ seed, warnings = [] }) => warnings.map((text) => ({ seed, text })))
  // Times differ from seed to seed.
  return firstOfEachKind(all, ({ text }) => text.replaceAll(/\d+\.\d+/g, ''))
}

function failuresOf(runs: readonly Run[]): Failure[] {
  const monitors = new Set<string>()
  return runs.flatMap(({ failure, story }) => {
    if (failure === null) return []
    if (story === undefined || monitors.has(story.monitor)) return failure
    monitors.add(story.monitor)
    return { ...failure, told: failure.told.toSpliced(1, 0, ...story.lines) }
  })
}
