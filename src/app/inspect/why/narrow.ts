import { groupsOf } from '../../../base/collections.ts'
import type { Question } from '../../../features/cause/question.ts'
import type { ProcessId } from '../../../kernel/types.ts'

/** A server, a client or a stored key. */
export interface Topic {
  process?: ProcessId
  key?: string
}

const byName = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true })

/** All that these questions are about: the processes, and then the keys. */
export function topicsOf(questions: readonly Question[]): Topic[] {
  const processes = new Set(questions.flatMap(({ about }) => about))
  const keys = new Set(questions.flatMap(({ key }) => key ?? []))
  return [
    ...[...processes].toSorted(byName).map((process) => ({ process })),
    ...[...keys].toSorted(byName).map((key) => ({ key })),
  ]
}

/** The questions about a topic, or all. Of each series, the current one or else the newest stands for the rest. */
export function narrowed(
  questions: readonly Question[],
  current: string | null,
  { process, key }: Topic = {},
): Question[] {
  const fits = (one: Question) => (process === undefined || one.about.includes(process)) && one.key === (key ?? one.key)
  // A process's own decisions each keep their entry.
  const seriesOf = ({ about, series, text }: Question) => (about[0] === process ? `${series} ${text}` : series)
  return groupsOf(questions.filter(fits), seriesOf).map((series) => ({
    ...(series.find(({ text }) => text === current) ?? series[0]),
    series: seriesOf(series[0]),
  }))
}
