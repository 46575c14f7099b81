import { create } from 'zustand'
import { ok, type Result } from '../../../../base/result.ts'
import type { PageState } from '../../../core/state.ts'
import { useStore } from '../../../core/store.ts'
import type { Draft, DraftStep } from '../draft.ts'
import { keepDraft } from '../kept-drafts.ts'
import { actionId, playedDraft, withoutActions } from './played-draft.ts'

interface ActionListState {
  /** It outlasts *Share*, so that the user can play on and keep their words. */
  draft: Draft | null
  /** The run that is listed, if the user has edited the list. */
  editedRun: PageState['run']
  isReplaying: boolean
  problem: string | null
}

export const useActionList = create<ActionListState>()(() => ({
  draft: null,
  editedRun: null,
  isReplaying: false,
  problem: null,
}))

/** Lists the actions of the page's run. Those that were listed before keep their words, and stay removed. */
export async function listActions(): Promise<Result<Draft>> {
  const fresh = await playedDraft()
  const listed = fresh.ok ? await withEdits(fresh.value, useActionList.getState().draft) : fresh
  if (!listed.ok) return listed
  const { draft, editedRun } = useActionList.getState()
  const keepsEdits = editedRun !== null && draft?.id === listed.value.id
  useActionList.setState({ draft: listed.value, editedRun: keepsEdits ? useStore.getState().run : null, problem: null })
  return listed
}

async function withEdits(fresh: Draft, edited: Draft | null): Promise<Result<Draft>> {
  if (edited?.run.lab !== fresh.run.lab || edited.run.seed !== fresh.run.seed) return ok(fresh)
  const removed = edited.played?.removed ?? []
  const earlier = fresh.steps.map((step) => [...edited.steps, ...removed].find((one) => isSameAction(one, step)))
  if (!earlier.slice(1).some(Boolean)) return ok(fresh)
  const steps = fresh.steps.map((step, i) => {
    const { title, outcome } = earlier[i] ?? step
    return title === outcome?.headline ? step : { ...step, title }
  })
  const draft = { ...fresh, id: edited.id, title: edited.title, steps }
  const gone = steps.filter((_, i) => removed.some((one) => one === earlier[i]))
  return gone.length === 0 || gone.length === steps.length - 1 ? ok(draft) : await withoutActions(draft, gone)
}

/** After an undo, another action may have the same instant. */
const isSameAction = (a: DraftStep, b: DraftStep): boolean =>
  actionId(a) === actionId(b) && a.outcome?.action?.text === b.outcome?.action?.text

/** The browser keeps an edited list as a draft of the lesson editor. */
export function editList(draft: Draft): void {
  useActionList.setState({ draft, editedRun: useStore.getState().run })
  keepDraft(draft, false)
}

/** Removes a step's action, or puts it back. */
export async function toggleAction(draft: Draft, step: DraftStep): Promise<void> {
  const removed = draft.played?.removed ?? []
  useActionList.setState({ isReplaying: true })
  const next = await withoutActions(
    draft,
    removed.includes(step) ? removed.filter((one) => one !== step) : [...removed, step],
  )
  useActionList.setState({ isReplaying: false, problem: next.ok ? null : `${next.error}.` })
  if (next.ok) editList(next.value)
}
