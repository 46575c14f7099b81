import { isMapping } from '../../base/formats/json.ts'
import { type Call, succeeded, type Wrong } from './history.ts'
import { brief, entriesIn, listIn } from './json.ts'

type Pair = readonly [offset: number, message: unknown]

/** What the clients know of one key's log. */
interface KeyLog {
  sends: Map<unknown, Call>
  byOffset: Map<number, { message: unknown; node: string }>
  offsetOf: Map<unknown, number>
  polled: Set<number>
}

type Logs = (key: string) => KeyLog

/** The pairs of a poll's answer, by key. */
export const polledIn = ({ answer }: Pick<Call, 'answer'>): [string, readonly Pair[]][] =>
  entriesIn(answer['msgs']).map(([key, pairs]) => [key, listIn(pairs) as readonly Pair[]])

/** Each offset has one message and each message one offset. Sends and polls go forward, and none is skipped or lost. */
export function checkKafka(calls: readonly Call[]): Wrong | null {
  const known = new Map<string, KeyLog>()
  const logs: Logs = (key) => {
    if (!known.has(key))
      known.set(key, { sends: new Map(), byOffset: new Map(), offsetOf: new Map(), polled: new Set() })
    return known.get(key) as KeyLog
  }
  for (const call of calls) if (call.type === 'send') logs(keyOf(call)).sends.set(call.request['msg'], call)
  const sends = succeeded(calls, 'send')
  const polls = succeeded(calls, 'poll')
  const text = sendsProblem(sends, logs) ?? pollsProblem(polls, logs) ?? skipProblem(polls, logs)
  if (text !== null) return { text }
  const last = polls.findLast(({ final }) => final)
  const lost = last && sends.find((send) => send.end < last.begin && !logs(keyOf(send)).polled.has(offsetOf(send)))
  if (lost === undefined) return null
  const where = `offset ${offsetOf(lost)} of key ${brief(keyOf(lost))}`
  return { text: `${lost.node} acknowledged a message at ${where}, but no poll ever returned it.`, needsTime: true }
}

const keyOf = ({ request }: Call): string => String(request['key'])
const offsetOf = ({ answer }: Call): number => answer['offset'] as number

function place(log: KeyLog, key: string, [offset, message]: Pair, node: string): string | null {
  const there = log.byOffset.get(offset) ?? { message, node }
  const earlier = log.offsetOf.get(message) ?? offset
  if (there.message !== message)
    return `Offset ${offset} of key ${brief(key)} has two messages: ${brief(there.message)} says ${there.node}, and ${brief(message)} says ${node}.`
  if (earlier !== offset)
    return `Message ${brief(message)} of key ${brief(key)} was sent once, but has the offsets ${earlier} and ${offset}.`
  log.byOffset.set(offset, there)
  log.offsetOf.set(message, offset)
  return null
}

function sendsProblem(sends: readonly Call[], logs: Logs): string | null {
  const latest = new Map<string, number>()
  for (const send of sends) {
    const { node, client, request } = send
    const key = keyOf(send)
    const offset = offsetOf(send)
    const problem = place(logs(key), key, [offset, request['msg']], node)
    if (problem !== null) return problem
    const before = latest.get(`${client} ${key}`) ?? -Infinity
    if (offset < before) return `${node} gave ${client}’s send to key ${brief(key)} offset ${offset}, after ${before}.`
    latest.set(`${client} ${key}`, offset)
  }
  return null
}

/** The offset that a poll asked for, or else the first that it got. */
function startOf({ request: { offsets } }: Call, key: string, pairs: readonly Pair[]): number {
  const asked = isMapping(offsets) ? offsets[key] : undefined
  return typeof asked === 'number' ? asked : (pairs[0]?.[0] ?? 0)
}

function pollsProblem(polls: readonly Call[], logs: Logs): string | null {
  for (const poll of polls) {
    for (const [key, pairs] of polledIn(poll)) {
      const log = logs(key)
      const its = (): string => `${poll.node}’s poll of key ${brief(key)}`
      let next = startOf(poll, key, pairs)
      for (const pair of pairs) {
        const [offset, message] = pair
        if (offset < next) return `${its()} goes back to offset ${offset}; expected ${next} or more.`
        const send = log.sends.get(message)
        if (send === undefined) return `${its()} has the message ${brief(message)}, which no client had sent.`
        if (send.status === 'fail') return `${its()} has the message ${brief(message)}, which ${send.node} refused.`
        const problem = place(log, key, pair, poll.node)
        if (problem !== null) return problem
        log.polled.add(offset)
        next = offset + 1
      }
    }
  }
  return null
}

function skipProblem(polls: readonly Call[], logs: Logs): string | null {
  for (const poll of polls) {
    for (const [key, pairs] of polledIn(poll)) {
      const last = pairs.at(-1)?.[0]
      const first = startOf(poll, key, pairs)
      if (last === undefined || last - first + 1 === pairs.length) continue
      const got = new Set(pairs.map(([offset]) => offset))
      for (const [offset, { message }] of logs(key).byOffset)
        if (offset >= first && offset < last && !got.has(offset))
          return `${poll.node}’s poll of key ${brief(key)} from offset ${first} skips offset ${offset}, which has the message ${brief(message)}.`
    }
  }
  return null
}
