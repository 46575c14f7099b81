import { createContext, use } from 'react'
import { create } from 'zustand'
import type { Link } from '../../../kernel/types.ts'

export type Armed = 'crash' | 'cut' | null

/** The tool in the user's hand. The next click on a server, or the next stroke, uses it. */
export const useArmed = create<Armed>()(() => null)

export const arm = (tool: Armed): void => useArmed.setState(tool, true)

/** The links of the cut that the user points at. The scene tints the sides that it would leave. */
export const usePreview = create<readonly Link[] | null>()(() => null)

export const preview = (links: readonly Link[] | null): void => usePreview.setState(links, true)

/** Which buttons are always visible. The others show on hover and focus. */
export interface Verbs {
  crash: boolean
  cut: boolean
  hasMenus?: boolean
  /** The index of the only gap that has scissors, or -1 for none. */
  onlyGap?: number
}

/** Null on a stage that takes no commands. */
export const VerbsContext = createContext<Verbs | null>(null)

/** Whether the reader is invited to every fault, as outside stories and lessons. */
export function useIsFreePlay(): boolean {
  const verbs = use(VerbsContext)
  return verbs !== null && verbs.crash && verbs.cut
}

/** With more servers than this, a power button shows only on hover and focus, unless the layout `showsPower`. */
export const MOST_SHOWN = 9

/** With more servers than this, one crash hardly shows, so *Crash* stays in the hand. */
export const CROWD = 20
