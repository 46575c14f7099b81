import { useCallback } from 'react'
import { useLate } from '../../../ui/later.ts'

/** Calls `pack` when the dialog opens and returns the result, or null while pending. `pack` must be stable. */
export function usePacked<T>(pack: () => Promise<T | null>): T | 'failed' | null {
  const load = useCallback(async () => (await pack()) ?? 'failed', [pack])
  return useLate<T | 'failed'>(load, true)
}
