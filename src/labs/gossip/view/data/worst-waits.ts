import type { Micros, ProcessId } from '../../../../kit/index.ts'
import { type GivenHeartbeats, timeoutOn } from '../../protocol/given-state.ts'

/** The longest time until a watcher knows of a crash: from its own timer, or `via` another watcher. */
export interface Wait {
  watcher: ProcessId
  via: ProcessId | null
  spans: readonly (readonly ['delay' | 'timeout' | 'message', Micros])[]
  total: Micros
}

export function worstWaits({ period, routes }: GivenHeartbeats, crashed: ProcessId): Wait[] {
  const own = routes.flatMap((route): Wait[] => {
    if (route.from !== crashed || route.delay === null) return []
    const delay = route.delay[1]
    const timeout = timeoutOn(route, period)
    const spans = [
      ['delay', delay],
      ['timeout', timeout],
    ] as const
    return [{ watcher: route.to, via: null, spans, total: delay + timeout }]
  })
  const told = routes.flatMap(({ from, to, delay }): Wait[] => {
    const first = own.find(({ watcher }) => watcher === from)
    if (first === undefined || delay === null || to === crashed) return []
    return [{ watcher: to, via: from, spans: [...first.spans, ['message', delay[1]]], total: first.total + delay[1] }]
  })
  return [...own, ...told]
}
