import { who, withNames } from '../../base/names.ts'
import { namerOf } from '../../features/narration/namer.ts'
import type { RunResult } from '../../features/outcome/result.ts'
import { type OutcomeParts, outcomeOf } from '../outcome/outcome.ts'
import type { Timeline } from '../timeline/timeline.ts'

/**
 * The results of a moved run that the strip can tell. Their ids are the same wherever the handle is. An amount such as
 * a wait differs at every position, so only results with a state count.
 */
export function findingsOf(played: Timeline, parts: OutcomeParts): RunResult[] {
  const counts = new Map<string, number>()
  return outcomeOf(played, parts)
    .filter(({ id, state }) => id !== 'headline' && state !== undefined)
    .toSorted((a, b) => instantIn(a.id) - instantIn(b.id))
    .map((result) => {
      const name = result.id.replace(INSTANT, '')
      const count = (counts.get(name) ?? 0) + 1
      counts.set(name, count)
      return { ...withEffect(played, result), id: `${name} ${count}` }
    })
}

/** A result about an action has that action's time in its id. */
const INSTANT = / ([\d.]+) ms( \(\d+\))?/

const instantIn = (id: string): number => Number(INSTANT.exec(id)?.[1] ?? 0)

/** A client without an answer cannot know whether its write took effect, but the ledger may. */
function withEffect({ lab, ledger, world }: Timeline, result: RunResult): RunResult {
  const { subject, state, request } = result
  if (subject?.type !== 'operation' || state !== 'unknown') return result
  const record = ledger.ownRequests().find(({ id }) => id === subject.id)
  const isSaved = record && ledger.hasTakenEffect(record, world)
  if (record === undefined || isSaved === undefined) return result
  const name = withNames(namerOf(lab, world), () => who(record.client))
  return isSaved
    ? { ...result, state: 'saved', grade: 'allowed', says: `${request} is saved, but ${name} is not told` }
    : { ...result, state: 'not saved', grade: 'fine', isSetback: true, says: `${request} is not saved` }
}
