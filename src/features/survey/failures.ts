import type { Dot, FailureKind, Question } from './survey.ts'

/** One kind of failure in some runs: `count` of `total` runs or requests. */
export interface Failure {
  kind: FailureKind
  count: number
  total: number
  of: 'runs' | 'requests'
  /** Follows “3 of 20 runs”. */
  did: string
  /** Heads a column, or follows a count. */
  label: string
}

/** Counts every kind, also those that do not occur. */
export function countFailures({ unstarted = 'no start' }: Question, dots: readonly Dot[]): Failure[] {
  const sum = (of: (dot: Dot) => number | undefined) => dots.reduce((total, dot) => total + (of(dot) ?? 0), 0)
  const counted = (kind: FailureKind, of: Failure['of'], did: string, label: string): Failure => {
    const total = of === 'runs' ? dots.length : sum(({ requests }) => requests)
    return { kind, count: sum(({ failures }) => failures?.[kind]), total, of, did, label }
  }
  return [
    counted('broken', 'runs', 'broke a property', 'broke a property'),
    counted('wrong', 'runs', 'lost a write or gave a wrong answer', 'wrong answer'),
    counted('unstarted', 'runs', `had ${unstarted}`, unstarted),
    counted('refused', 'runs', 'refused a command', 'refused a command'),
    counted('unfinished', 'runs', 'did not finish the script', 'script unfinished'),
    counted('unanswered', 'requests', 'got no answer', 'unanswered requests'),
    counted('failed', 'requests', 'failed', 'failed requests'),
  ]
}

/** Only the kinds that occur. */
export const failuresIn = (question: Question, dots: readonly Dot[]): Failure[] =>
  countFailures(question, dots).filter(({ count }) => count > 0)

/** Sorts broken properties first, and the others by their share. */
export const byGravity = (a: Failure, b: Failure): number =>
  Number(b.kind === 'broken') - Number(a.kind === 'broken') || b.count / b.total - a.count / a.total

export const hasStarted = ({ failures }: Pick<Dot, 'failures'>): boolean => !failures?.unstarted
