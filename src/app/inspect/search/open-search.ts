import { useCallback } from 'react'
import { useLate } from '../../../ui/later.ts'
import { useStore } from '../../core/store.ts'
import { tracked } from '../../../ui/unsettled.ts'

export const openSearch = (): void =>
  void tracked(import('./search-controller.ts').then(({ searchFromHere }) => searchFromHere()))

/** Whether every order can be tried with the settings on screen. False while the lab's model loads. */
export function useCanSearch(): boolean {
  const engine = useStore((s) => s.lab?.engine)
  const model = useLate(
    useCallback(async () => await engine?.search?.(), [engine]),
    true,
  )
  return useStore(({ frame }) => Boolean(model && frame && (model.refusal?.(frame.world.config) ?? null) === null))
}
