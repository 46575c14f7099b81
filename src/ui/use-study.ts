import { useEffect, useState } from 'react'
import type { LabProps } from './lab-view.ts'

/** The result of one of the lab's studies, or why it failed. Null until the first one ends. */
export function useStudy<T>({ study }: Pick<LabProps<unknown>, 'study'>, name: string, request: unknown) {
  const [result, setResult] = useState<T | string | null>(null)
  const json = JSON.stringify(request)
  // A study runs outside React, and must be cancelled.
  useEffect(
    () => study(name, JSON.parse(json), { progress() {}, done: (all) => setResult(all as T), failed: setResult }),
    [study, name, json],
  )
  return result
}
