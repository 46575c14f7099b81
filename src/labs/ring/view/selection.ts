import { create } from 'zustand'
import { setInputs, useInputs } from '../../../ui/index.ts'

/** The selected key, which the stage, the panels and the dock share. */
export const useFollowed = (): string | null => useInputs(({ followed }) => followed ?? null)

export const follow = (key: string | null): void => setInputs({ followed: key ?? undefined })

/** How often the user has clicked a key. A click on the followed key counts too: it turns the picture back to it. */
export const useChoices = create<number>(() => 0)

/** Chooses a key for the picture, the headline and the dock. */
export function choose(key: string): void {
  setInputs({ followed: key, key: undefined })
  useChoices.setState((count) => count + 1, true)
}

/** The key under the pointer. */
export const useHovered = create<string | null>(() => null)

export const hover = (key: string | null): void => useHovered.setState(key, true)
