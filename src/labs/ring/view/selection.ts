import { create } from 'zustand'
import { type LabProps, setInputs, useInputs } from '../../../ui/index.ts'
import { followedOf } from '../view-model/focus.ts'
import type { RingLabView } from '../view-model/view-types.ts'

/** The key that the stage and the panels share. A lesson's choice outlasts its requests. */
export const useFollowed = ({ view, guide }: LabProps<RingLabView>): string | null =>
  useInputs((inputs) => (guide ? (inputs['followed'] ?? null) : followedOf(view, inputs)))

/** Chooses a key for the picture, the headline and the dock. The picture turns away from the `dismissed` action. */
export const choose = (key: string | undefined, dismissed: string): void =>
  setInputs({ followed: key, key: undefined, dismissed })

/** The key under the pointer. */
export const useHovered = create<string | null>(() => null)

export const hover = (key: string | null): void => useHovered.setState(key, true)
