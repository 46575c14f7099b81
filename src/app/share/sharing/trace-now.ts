import { MAX_TRACE_EVENTS } from '../../../files/trace/ndjson.ts'
import { SECOND, type Micros } from '../../../base/units.ts'
import type { AnyEvent } from '../../../engine/messages.ts'
import type { LinesBySeq } from '../../../files/trace/mermaid.ts'
import { client } from '../../core/time/playback.ts'
import { useStore } from '../../core/store.ts'

/** Simulated time per request, kept short so that the engine stays responsive. */
const STRETCH: Micros = SECOND

/** Replays the events between two instants, inclusive. Null if there are more than MAX_TRACE_EVENTS. */
export async function traceOf(from: Micros, to: Micros): Promise<readonly AnyEvent[] | null> {
  const events: AnyEvent[] = []
  for (let at = from; at <= to; at += STRETCH) {
    const answer = await client.ask({ type: 'trace', from: at, to: Math.min(to, at + STRETCH - 1) })
    if (answer.type !== 'trace') return null
    for (const event of answer.events) events.push(event)
    if (events.length > MAX_TRACE_EVENTS) return null
  }
  return events
}

/** The run's stories by event sequence number. */
export function toldNow(): LinesBySeq {
  return new Map(
    useStore
      .getState()
      .stories.map(({ seq, text, withIds, reported, about }) => [seq, { text: reported ?? withIds ?? text, about }]),
  )
}
