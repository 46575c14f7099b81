import * as v from 'valibot'
import { DRAFT_KEY } from '../../core/keep/tab.ts'
import { type Draft, draftSchema, hasWords } from './draft.ts'

const KEY = 'netsplit.drafts'
const MOST_DRAFTS = 10

/** The drafts in this browser, newest first. Storage is untrusted, so invalid ones are left out. */
export function keptDrafts(): Draft[] {
  try {
    const all: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]')
    return Array.isArray(all) ? all.filter((one) => v.is(draftSchema, one)) : []
  } catch {
    return []
  }
}

/** Stores a draft. With `isOpen`, a reload of this tab opens it. Returns false if storage is blocked or full. */
export function keepDraft(draft: Draft, isOpen = true): boolean {
  const others = keptDrafts().filter(({ id, steps }) => id !== draft.id && steps.some(hasWords))
  const all = [{ ...draft, isFromShare: !isOpen }, ...others]
  // A run from *Share* never takes the place of a written lesson.
  const spare = all.length > MOST_DRAFTS ? all.findLast(({ isFromShare }) => isFromShare) : undefined
  try {
    localStorage.setItem(KEY, JSON.stringify(all.filter((one) => one !== spare).slice(0, MOST_DRAFTS)))
    if (isOpen) sessionStorage.setItem(DRAFT_KEY, draft.id)
    return true
  } catch {
    return false
  }
}

/** A reload of this tab shows the run again, not the editor. */
export function closeDraft(): void {
  try {
    sessionStorage.removeItem(DRAFT_KEY)
  } catch {
    // Without storage, nothing was recorded.
  }
}
