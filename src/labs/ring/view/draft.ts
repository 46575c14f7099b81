import { createDraft } from '../../../ui/write-bar/draft.ts'

/** New keys to offer, one after the other. */
export const FRESH_KEYS = ['peach', 'hazel', 'basil', 'radish', 'carrot', 'kale', 'plum']

/** The next write. */
export const { current: currentDraft, set: setDraft, spend, use: useDraft } = createDraft({ key: 'peach', value: '1' })
