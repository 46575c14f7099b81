import { create } from 'zustand'
import { setInputs, useInputs } from '../../../ui/index.ts'

/** The selected key, which the stage, the panels and the dock share. */
export const useFollowed = (): string | null => useInputs(({ followed }) => followed ?? null)

export const follow = (key: string | null): void => setInputs({ followed: key ?? undefined })

/** Chooses a key for the picture, the headline and the dock. The picture turns away from the `dismissed` action. */
export const choose = (key: string, dismissed?: string): void => setInputs({ followed: key, key: undefined, dismissed })

/** The key under the pointer. */
export const useHovered = create<string | null>(() => null)

export const hover = (key: string | null): void => useHovered.setState(key, true)
