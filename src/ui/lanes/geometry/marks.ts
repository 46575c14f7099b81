import { group } from 'd3'
import { castOf } from '../../../base/cast.ts'
import { who } from '../../../base/names.ts'
import { type TimeScale, xOf } from '../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../base/units.ts'
import type { LaneMark, Lanes } from '../../../features/narration/lanes.ts'
import type { Row, Rows } from './rows.ts'

export const isOfClient = ({ type }: LaneMark): boolean => type === 'invoked' || type === 'completed'

/** A lane that is too low for words gets a slim bar. */
export const barHeight = ({ height }: Row): number => (height < 14 ? height / 2 : Math.min(22, height - 1))

/** A request's words without its server, for a short bar. */
export const withoutServer = (words: string): string => words.replace(/ via \w+$/, '')

interface RequestBar {
  id: string
  words: string
  row: Row
  hue: number
  from: number
  to: number
}

/** A bar from each request to its answer, in pixels. An end that is not known lies at the edge of the data. */
export function requestsOf(lanes: Pick<Lanes, 'marks' | 'from' | 'to'>, rows: Rows, scale: TimeScale): RequestBar[] {
  const bars = new Map<string, RequestBar>()
  const whole = { from: xOf(scale, lanes.from), to: xOf(scale, lanes.to) }
  for (const { process, at, type, request } of lanes.marks) {
    const row = rows.byId.get(process)
    if (request === undefined || row === undefined) continue
    const bar = bars.get(request.id) ?? { ...request, row, hue: castOf(who(process)).hue, ...whole }
    bar[type === 'invoked' ? 'from' : 'to'] = xOf(scale, at)
    bars.set(request.id, bar)
  }
  return [...bars.values()]
}

/** Marks in groups: each begins where a mark is further than `reach` from the first of the group before. */
export function togetherBy<T extends { at: number }>(marks: readonly T[], reach: number): T[][] {
  const groups: T[][] = []
  for (const mark of marks.toSorted((a, b) => a.at - b.at)) {
    const last = groups.at(-1)
    if (last?.[0] !== undefined && mark.at - last[0].at <= reach) last.push(mark)
    else groups.push([mark])
  }
  return groups
}

/** Marks of one kind on one lane that are nearer to each other than this are one, which says how many more there are. */
export function apart(marks: readonly LaneMark[], near: Micros): { mark: LaneMark; more: number }[] {
  const kinds = group(marks, ({ process, type }) => `${process} ${type}`)
  const groups = [...kinds.values()].flatMap((kind) => togetherBy(kind, near))
  const firsts = groups.flatMap(([mark, ...others]) => (mark ? { mark, more: others.length } : []))
  return firsts.toSorted((a, b) => a.mark.at - b.mark.at)
}
