import { noSlidesReason, type SlideFile, type SlideOptions, slidesProblem } from '../../../features/run/slides.ts'
import { actions } from '../../core/actions.ts'
import { scenarioFile } from '../../core/open/catalogue.ts'
import { useStore } from '../../core/store.ts'
import type { SlideJob } from './deck.ts'
import { inHiddenPage } from './hidden-page.ts'
import { isPlayed, publicAddress, type SlideSubject, subjectOf } from './subject.ts'

/** The implementation of `window.netsplit.slides`. */
export async function slidesCall(options: SlideOptions): Promise<SlideFile<Blob>> {
  actions.pause()
  const state = useStore.getState()
  const sides =
    state.mode.type === 'comparison' ? (await import('../../compare/sides/sides-state.ts')).useSides.getState() : null
  const subject = sides === null ? subjectOf(state) : (sides.left?.plan ?? sides.plan)
  if (subject === null) throw new Error('expected a story or lesson, found a free run')
  return await makeSlides(subject, options)
}

/** Rejects with a sentence for the user. */
export async function makeSlides(
  of: SlideSubject,
  options: SlideOptions,
  signal?: AbortSignal,
): Promise<SlideFile<Blob>> {
  const problem = slidesProblem(options) ?? noSlidesReason(of)
  if (problem !== null) throw new Error(problem)
  const { format, url = publicAddress(location), notes = true } = options
  const builtIn = (of.id === '' ? null : await scenarioFile(of.id)) as SlideJob['file'] | null
  const file = of.source ?? builtIn
  if (file === null) throw new Error('expected a story or lesson, found a shared run; open the lesson’s link or file')
  const seed = builtIn === null || builtIn.seed === file.seed ? undefined : file.seed
  const { scenario, frame } = useStore.getState()
  const sharedAt = scenario === null ? frame?.moment.at : undefined
  const setupChanges = isPlayed(file)
    ? await (await import('./settings/opened-setups.ts')).setupChangesOnPage()
    : undefined
  const { id, omitsTable, omitsCause } = of
  return await inHiddenPage(
    { format, file, id, seed, url, notes, omitsTable, omitsCause, sharedAt, setupChanges },
    { ...options, signal },
  )
}
