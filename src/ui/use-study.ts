import { useEffect, useState } from 'react'
import type { LabProps } from './lab-view.ts'

/** The runs that one of the lab's studies has played, or why it failed. Null until it ends. */
export function useStudy({ study }: Pick<LabProps<unknown>, 'study'>, name: string, request: unknown) {
  const [result, setResult] = useState<unknown[] | string | null>(null)
  const json = JSON.stringify(request)
  // A study runs outside React, and must be cancelled.
  useEffect(
    () =>
      study(name, JSON.parse(json), { progress() {}, done: (all) => setResult(all as unknown[]), failed: setResult }),
    [study, name, json],
  )
  return result
}
