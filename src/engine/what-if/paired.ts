import { isBad, type RunOutcome, type RunResult } from '../../features/outcome/result.ts'
import type { Two } from '../../features/what-if/verdict.ts'

function onlyIn(these: RunOutcome, those: RunOutcome): RunResult[] {
  const ids = new Set(those.map(({ id }) => id))
  return these.filter(({ id }) => !ids.has(id))
}

/** Gives the same requests at other instants the same ids, in order. Bad news always gets a counterpart. */
export function paired(own: RunOutcome, twin: RunOutcome): Two<RunOutcome> {
  const requestsOnlyIn = (these: RunOutcome, those: RunOutcome) =>
    onlyIn(these, those)
      .filter(({ request }) => request !== undefined)
      .toSorted((a, b) => (a.replacedAt ?? 0) - (b.replacedAt ?? 0) || 0)
  const free = requestsOnlyIn(own, twin)
  const ids = new Map<string, string>()
  for (const { id, request } of requestsOnlyIn(twin, own)) {
    const place = free.findIndex((one) => one.request === request)
    const [same] = place < 0 ? [] : free.splice(place, 1)
    if (same) ids.set(id, same.id).set(id.replace('answer', 'wait'), same.id.replace('answer', 'wait'))
  }
  const other = twin.map((one) => ({ ...one, id: ids.get(one.id) ?? one.id }))
  return [
    [...own, ...onlyIn(other, own).flatMap(counterpartOf)],
    [...other, ...onlyIn(own, other).flatMap(counterpartOf)],
  ]
}

/** The result of a run that lacks this one. */
export function counterpartOf(result: RunResult): RunResult[] {
  const { id, topic, request, otherwise } = result
  const absent = { id, topic, state: 'absent', weight: 0, subject: null }
  if (otherwise !== undefined) return [{ ...absent, says: otherwise }]
  if (!isBad(result)) return []
  if (request !== undefined) return [{ ...absent, state: 'not made', says: `${request} is not made` }]
  return [{ ...absent, says: `there is no problem with ${topic}` }]
}
