import {
  cutOffServers,
  type Headline,
  headlines,
  listOf,
  type Micros,
  type ProcessId,
  type Suggestion,
  type SuggestionContext,
  whoAll,
  type WorldView,
} from '../../../../kit/index.ts'
import { untilOutcome } from '../../view-model/outcome.ts'
import type { GeneralsView, PersonView } from '../../view-model/view-types.ts'

export const names = (ids: readonly ProcessId[]): string => listOf(whoAll(ids), { max: 3 })

/** `r1 lies`, `r1 and r2 lie`. */
export const they = (ids: readonly ProcessId[], one: string, many: string): string =>
  `${names(ids)} ${ids.length === 1 ? one : many}`

/** The cuts in force, by the side that the picture marks. */
export function cutText(world: WorldView): string {
  const apart = cutOffServers(world)
  return apart.length > 0 ? `${they(apart, 'is', 'are')} cut off` : 'links are cut'
}

/** The next of these processes' timers whose name is, or begins with, these words. */
export function nextTimer({ world, at }: SuggestionContext, ids: readonly ProcessId[], name: string) {
  const timers = world.processes.flatMap(({ id, status, timers: own }) =>
    status === 'up' && ids.includes(id) ? own : [],
  )
  return timers.filter(({ timer, dueAt }) => `${timer} `.startsWith(`${name} `) && dueAt >= at).toSorted(byDue)[0]
}

const byDue = (a: { dueAt: Micros }, b: { dueAt: Micros }): number => a.dueAt - b.dueAt

/** Why these take no part, with a clause for each reason. */
export function absences(people: readonly PersonView[]): string[] {
  const reasonOf = ({ status, hasForgotten }: PersonView) => (status !== 'up' ? status : hasForgotten && 'forgot')
  return ['down', 'paused', 'forgot'].flatMap((reason) => {
    const ids = people.flatMap((one) => (reasonOf(one) === reason ? one.id : []))
    if (ids.length === 0) return []
    return reason === 'forgot' ? `${names(ids)} forgot everything in a crash` : `${they(ids, 'is', 'are')} ${reason}`
  })
}

/** The same for one general or army; null if it takes part. */
export const absence = (person: PersonView): string | null => absences([person])[0] ?? null

export const runAgain = (view: GeneralsView): Suggestion => ({ label: 'Run it again', begin: untilOutcome(view) })

/** The generals decide once. A fault after that is offered from the start of a new run. */
export function tooLate(view: GeneralsView, context: SuggestionContext, decidedAt: Micros): Headline | null {
  const { world, last, actedAt } = context
  const crashes = view.people.flatMap(({ id, status }) =>
    status === 'down' ? { type: 'crash' as const, process: id } : [],
  )
  const commands = [...crashes, ...(world.cuts.length > 0 ? [{ type: 'cut' as const, links: world.cuts }] : [])]
  if (actedAt <= decidedAt || !['crash', 'pause', 'cut', 'restart', 'mend'].includes(last?.type ?? '')) return null
  const why =
    'They exchange their messages once, and decide at a fixed time. Only a fault before that time changes the outcome.'
  return headlines.calm('The generals have already decided, so this comes too late to matter.', why, {
    suggestions: [
      commands.length > 0 && { label: 'Run again with these faults', begin: { commands, ...untilOutcome(view) } },
      runAgain(view),
    ],
  })
}
