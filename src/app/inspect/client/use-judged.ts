import { useEffect, useState, useSyncExternalStore } from 'react'
import { type Judged, JudgeClient } from './judge-client.ts'
import type { DrawnHistory } from './diagram/track.ts'

/** The judgement of a history, kept up to date while it grows; null until the first. */
export function useJudged({ model, initial, operations }: DrawnHistory): Judged | null {
  const [client] = useState(() => new JudgeClient())
  // Terminate the worker on unmount.
  useEffect(() => () => client.close(), [client])
  // The judge is outside React.
  useEffect(() => {
    if (model !== null) client.ask({ model, initial, operations })
  }, [client, model, initial, operations])
  return useSyncExternalStore(
    (told) => client.subscribe(told),
    () => client.judged,
  )
}
