import { useEffect, useRef, useState } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { GossipView, SpreadView } from '../../view-model/view-types.ts'

export interface Crash {
  id: ProcessId
  at: Micros
  /** What was spreading, and since when. A crashed server forgets that it was the first to hear it. */
  text: string
  start: Micros
}

/** After a longer jump, the time of a crash in between is not known well enough to draw it. */
const MAX_JUMP: Micros = 20_000

/** The latest crash that the page has shown during this spread, while that server is down. */
export function useCrash({ servers }: GossipView, { text, at: times }: SpreadView, at: Micros): Crash | null {
  const [crash, setCrash] = useState<Crash | null>(null)
  const down = servers.filter(({ status }) => status === 'down').map(({ id }) => id)
  const before = useRef({ at, down, start: times[0] })
  // The view has no past, so each frame is compared with the one before.
  useEffect(() => {
    const last = before.current
    const id = down.find((one) => !last.down.includes(one))
    if (id !== undefined && last.start !== undefined && Math.abs(at - last.at) <= MAX_JUMP)
      setCrash({ id, at, text, start: last.start })
    before.current = { at, down, start: times[0] }
  }, [at, down, text, times])
  return crash?.text === text && down.includes(crash.id) ? crash : null
}
