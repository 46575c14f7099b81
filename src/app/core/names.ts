import { useInputs } from '../../ui/controls/row/inputs.ts'
import { labelsOf } from '../../contract/sites/labels-of.ts'
import { type Namer, setLabels, setNames, type Worded, labelled, NO_LABELS, pageLabels } from '../../base/names.ts'
import { namerOf } from '../../contract/narration/namer.ts'
import type { PageState } from './state.ts'
import { useStore } from './store.ts'
import { hasOwnSteps, isPaced } from './time/next-stop.ts'

/**
 * Whether a teacher's own lesson in steps, or challenge, is open. Its words refer to ids in the panels, so the page
 * keeps them there. A lesson in beats, or with the run's own headlines, uses the names.
 */
export function keepsIds({ scenario, detour }: Pick<PageState, 'scenario' | 'detour'> = useStore.getState()): boolean {
  const open = detour?.scenario ?? scenario
  return open?.id === '' && open.runs === undefined && !isPaced(open) && (hasOwnSteps(open) || open.challenge !== null)
}

let comparedNames: Namer | undefined

/** A comparison may cover any lab, so it brings its own names. */
export const nameCompared = (namer: Namer): void => void (comparedNames = namer)

/** The names of the page's run. */
const pageNames: Namer = (id) => {
  const state = useStore.getState()
  if (state.mode.type === 'comparison') return comparedNames?.(id) ?? id
  const run = state.frame?.world ?? state.run?.setup
  return state.lab === null || run === undefined || keepsIds(state) ? id : namerOf(state.lab.engine, run)(id)
}

pageNames.own = () => pageLabels().names
pageNames.sites = () => useStore.getState().run?.setup.sites?.map(({ name }) => name) ?? []

/** Shows names everywhere on the page: the lab's through `who`, and the user's own. */
export function startNames(): void {
  setNames(pageNames)
  const follow = () => {
    const { run, mode } = useStore.getState()
    setLabels(run === null || mode.type === 'comparison' ? NO_LABELS : labelsOf(run, useInputs.getState()))
  }
  useInputs.subscribe(follow)
  useStore.subscribe((now, before) => {
    if (now.run !== before.run || now.mode !== before.mode) follow()
  })
}

/** A story or violation as the page keeps it: `text` has the names. */
export function withPageText<T extends Worded>(told: T): T {
  const { named, ...rest } = told
  if (named === undefined) return told
  return (keepsIds() ? rest : { ...rest, text: named, withIds: told.text }) as T
}

/** The reverse, for the API and exports. */
export const withPlainText = <T extends Worded>({ withIds, ...told }: T): Omit<T, 'withIds'> => ({
  ...told,
  text: withIds ?? told.text,
})

/** Applies the user's own names and the lab's `spell`, for text whose ids `who` has left as they are. */
export function spelled(
  written: string,
  { lab, frame }: Pick<PageState, 'lab' | 'frame'> = useStore.getState(),
): string {
  const text = labelled(written)
  if (lab === null || frame === null || (lab.engine.nameOf !== undefined && !keepsIds())) return text
  return lab.view.spell?.(text, frame.view) ?? text
}
