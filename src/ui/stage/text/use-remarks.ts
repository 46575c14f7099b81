import { useEffect, useState } from 'react'
import type { ProcessId } from '../../../kernel/types.ts'
import { useMarkedFaults } from '../figures/FaultBadges.tsx'
import { chooseRemarks, type Remark } from './remarks.ts'

/** Of everything that a stage could say, what it draws now. */
export const useRemarks = <R extends Remark>(all: readonly R[]): R[] =>
  chooseRemarks(all, usePointed(), useMarkedFaults()?.actedAt ?? 0)

/** The server under the pointer, under the last touch, or with the keyboard's focus. `data-about` makes any mark stand for one. */
export function usePointed(): ProcessId | null {
  const [pointed, setPointed] = useState<ProcessId | null>(null)
  useEffect(() => {
    const point = ({ type, target }: Event) => {
      if (!(target instanceof Element) || (type === 'focusin' && !target.matches(':focus-visible'))) return
      const data = target.closest<SVGElement>('[data-server], [data-power], [data-about]')?.dataset
      setPointed(data?.['server'] ?? data?.['power'] ?? data?.['about'] ?? null)
    }
    const listening = new AbortController()
    for (const type of ['pointerover', 'focusin']) document.addEventListener(type, point, { signal: listening.signal })
    return () => listening.abort()
  }, [])
  return pointed
}
