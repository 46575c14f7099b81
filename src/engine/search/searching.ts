import { withNames } from '../../base/names.ts'
import { MS } from '../../base/units.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { labAt } from '../../features/definition/versions.ts'
import { namerOf } from '../../features/narration/namer.ts'
import { beginSearch, Search } from '../../search/search.ts'
import { surroundingsOf } from '../../search/setup.ts'
import { beginStages } from '../../search/stages.ts'
import type { SearchGraph, SearchProgress, SearchResult } from '../../search/types.ts'
import type { SearchJob, SearchNews } from './search-job.ts'

/** States per slice. */
const SLICE = 20
/** More states cannot be told apart in a graph. */
const DRAWN_STATES = 500
const REPORT_EVERY = 100 * MS

/**
 * Runs a search in slices for the page. `goOn` returns true when it has ended.
 * @param clock The host's clock, in microseconds.
 */
export async function searchInSlices(
  newest: AnyLab,
  { run, from, request, steps, traceTo, stages, checks }: SearchJob,
  clock: () => number,
  tell: (news: SearchNews) => void,
): Promise<{ goOn(): boolean; cancel?(): void }> {
  const whole = labAt(newest, run.labVersion)
  const lab =
    checks === undefined ? whole : { ...whole, watches: (await import('./exercise.ts')).watchesOnly(whole, checks) }
  const given = { ...stages, config: run.setup.config, surroundings: surroundingsOf(run.setup) }
  const begun = await (stages === undefined ? beginSearch(lab, run, from, request) : beginStages(lab, given, request))
  if (!begun.ok) {
    tell({ type: 'refused', why: begun.error, about: begun.about })
    return { goOn: () => true }
  }
  const search = begun.value
  let isCancelled = false
  let reportedAt = Number.NEGATIVE_INFINITY
  const report = (result: SearchResult | null): true => {
    reportedAt = clock()
    const picture =
      search instanceof Search
        ? pictureOf(search, steps)
        : { progress: search.progress(), graph: null, stages: search.stages() }
    tell({ type: 'states', ...picture, result })
    return true
  }
  const slice = (): boolean => {
    const isWhole = steps === undefined && traceTo === undefined
    const result = isCancelled ? search.stop('cancelled') : search.advance(isWhole ? SLICE : 1)
    if (traceTo !== undefined && search instanceof Search) {
      if (result === null && search.progress().states <= traceTo) return false
      tell({ type: 'trace', trace: search.traceTo(traceTo) })
      return true
    }
    if (steps !== undefined) return (result !== null || search.progress().completeDepth >= steps) && report(null)
    if (result !== null || clock() - reportedAt >= REPORT_EVERY) report(result)
    return result !== null
  }
  const names = namerOf(lab, run.setup)
  return { goOn: () => withNames(names, slice), cancel: () => void (isCancelled = true) }
}

/** The states up to this depth, with their graph if they are few. */
function pictureOf(search: Search, depth = Infinity): { progress: SearchProgress; graph: SearchGraph | null } {
  const whole = search.progress()
  const byDepth = whole.byDepth.slice(0, depth + 1)
  const count = byDepth.reduce((sum, states) => sum + states)
  const progress = { ...whole, byDepth, states: count, waiting: Math.max(0, whole.waiting - (whole.states - count)) }
  if (count > DRAWN_STATES) return { progress, graph: null }
  const { states, edges, ...rest } = search.graph()
  const drawn = edges.filter(({ from, to }) => from !== to && (states[from]?.depth ?? 0) < depth)
  return { progress, graph: { ...rest, states: states.slice(0, count), edges: drawn } }
}
