import { actions } from '../actions.ts'
import { leaveLink } from '../address/entries.ts'
import { type LeftRun, leftRuns, type Visit } from '../address/left-runs.ts'
import type { Way } from '../address/whereabouts.ts'
import { keptId } from '../keep/keeper.ts'
import { asideKey, experimentKey, noteVisit } from '../keep/visits.ts'
import { modes } from '../mode-actions.ts'
import { hidesRun, comparisonOf } from '../mode.ts'
import { useStore } from '../store.ts'
import { loadLab } from './catalogue.ts'
import { openExperiment } from './open-experiment.ts'
import { openNamed } from './open-scenario.ts'

export interface Destination {
  lab: string
  /** The topic's id, or the name of its story. */
  topic?: string | undefined
  way: Way
  /** The latest experiment or changed story there comes first, and `way` is only for a first visit. */
  prefersLatest?: boolean
}

interface Arrival {
  /** The user's work has come back. */
  isResumed: boolean
  /** Shows another experiment of theirs in the same topic. */
  openOther?: (() => Promise<unknown>) | undefined
}

/** Shows the run that the user left at a destination, or else a new one. */
export async function navigate({ lab, topic: name, way, prefersLatest = false }: Destination): Promise<Arrival> {
  const found = (await loadLab(lab))?.engine.topics?.find(({ id, opening }) => [undefined, id, opening].includes(name))
  const topic = name && found?.id
  const story = way === 'story' && found !== undefined ? `${lab}/${found.opening}` : undefined
  if (hidesRun(useStore.getState())) actions.openDialog(null)
  const here = noteVisit()
  const takesOwn = prefersLatest || story === undefined
  const isOwn = ([, one]: [string, Visit]) =>
    one.lab === lab &&
    one.topic === (topic ?? one.topic) &&
    (one.scenario === undefined || (prefersLatest && one.hasActed))
  const own = takesOwn ? leftRuns.visits().findLast(isOwn)?.[1] : undefined
  if (takesOwn && own === undefined && (await reopen(experimentKey(lab, topic))))
    return { isResumed: true, openOther: otherThan({ id: keptId(), lab, topic }) }
  const left = own ?? (story === undefined ? undefined : leftRuns.get(story))
  if (left === undefined) await (story === undefined ? openExperiment(lab, topic, undefined) : openNamed(story))
  else if (left === here && !useStore.getState().welcome) modes.endComparison()
  else resume(left)
  return { isResumed: left !== here && left?.hasActed === true, openOther: own && otherThan(own) }
}

/** The oldest comes first, so that each has its turn. */
function otherThan({ id, lab, topic }: Pick<Visit, 'id' | 'lab' | 'topic'>): Arrival['openOther'] {
  const key = experimentKey(lab, topic)
  const [, left] = leftRuns.visits().find(([name]) => name.startsWith(`${key} `)) ?? []
  if (left !== undefined) return () => Promise.resolve(resume(left))
  const aside = leftRuns.find(asideKey(key))
  return aside?.hasActed && aside.id !== id ? () => reopen(asideKey(key)) : undefined
}

/** Shows a comparison of two labs as the user left it. */
export async function navigateToComparison(id: string): Promise<void> {
  if (comparisonOf(useStore.getState())?.id === id) return
  const left = leftRuns.get(`scenario=${id}`)
  if (left === undefined) await openNamed(id)
  else resume(left)
}

function resume(left: LeftRun): void {
  leaveLink()
  left.resume()
}

/** An experiment that was left before a reload or a link is only in the browser's storage. */
async function reopen(key: string): Promise<boolean> {
  const id = leftRuns.find(key)?.id
  return id !== undefined && (await (await import('../keep/open-kept.ts')).continueKept(id))
}
