import { formatDuration, type Micros, monitor, SECOND } from '../../../kit/index.ts'
import type { Workbench } from '../types.ts'
import { replyMonitor, listIn } from './reply-monitor.ts'

/** The limits of the challenge 3e (fly.io/dist-sys). */
const MAX_MESSAGES = 20
const MAX_MEDIAN: Micros = SECOND
const MAX_DELAY: Micros = 2 * SECOND
/** The average is judged each time this many more requests were sent. */
const MIN_REQUESTS = 500

/** Counts the messages between servers per client request. */
export const fewMessages = monitor<Workbench, { requests: number; messages: number }>({
  name: 'Few Messages',
  says: `Servers send each other fewer than ${MAX_MESSAGES} messages for each request of a client.`,
  source: 'Gossip Glomers, challenge 3e',
  on: ['invoked', 'sent'],
  begin: () => ({ requests: 0, messages: 0 }),
  watch(memory, event) {
    if (event.type === 'sent') {
      if (event.channel === 'datagram') memory.messages++
      return null
    }
    memory.requests++
    const each = memory.messages / memory.requests
    if (memory.requests % MIN_REQUESTS !== 0 || each < MAX_MESSAGES) return null
    return {
      text: `${memory.requests} requests took ${memory.messages} messages, ${each.toFixed(1)} each; the limit is ${MAX_MESSAGES}`,
      nodes: [],
    }
  },
})

interface Spreading {
  /** When each value was accepted, and when a reader last missed it. */
  values: Map<unknown, { at: Micros; missed: Micros }>
  /** The delays of the values that have reached all servers. */
  took: readonly Micros[]
}

/** Measures a value's delay: from its acceptance to the last read that misses it. */
export const soonEverywhere = replyMonitor<Spreading>({
  name: 'Soon Everywhere',
  says: 'Half of the values are on all servers within a second, and all within two.',
  begin: () => ({ values: new Map(), took: [] }),
  copy: ({ values, took }) => ({ values: new Map(values), took }),
  judge(memory, { what, body, asked, at }) {
    if (body === null) return null
    if (what.type === 'broadcast') memory.values.set(what['message'], { at, missed: at })
    const list = listIn(body, 'messages')
    if (list === null) return null
    const found = new Set(list)
    const done: Micros[] = []
    for (const [value, spread] of memory.values) {
      if (!found.has(value) && asked > spread.at) {
        if (asked - spread.at > MAX_DELAY) return `misses ${String(value)} after ${formatDuration(asked - spread.at)}`
        memory.values.set(value, { at: spread.at, missed: asked })
      } else if (asked - spread.at > MAX_DELAY) {
        memory.values.delete(value)
        done.push(spread.missed - spread.at)
      }
    }
    if (done.length === 0) return null
    const before = memory.took.length
    memory.took = [...memory.took, ...done]
    if (before >= MIN_REQUESTS / 5 || memory.took.length < MIN_REQUESTS / 5) return null
    const median = memory.took.toSorted((a, b) => a - b)[memory.took.length >> 1] as Micros
    return median <= MAX_MEDIAN ? null : `waits too long: half of the values take more than ${formatDuration(median)}`
  },
})
