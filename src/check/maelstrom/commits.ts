import { getOrInsert } from '../../base/collections/maps.ts'
import { type Call, succeeded, type Wrong } from './history.ts'
import { brief, entriesIn, listIn } from './json.ts'

// The committed offsets of the kafka workload.

const offsetsIn = (body: Call['answer']): [string, number][] => entriesIn(body['offsets']) as [string, number][]

/**
 * The first listed offset that lies beyond a message which no client has committed. A consumer that resumes there loses
 * the message. Listing the next offset to read, or 0 for a new key, skips nothing. `index` is its position in the history.
 */
export function skippingCommit(calls: readonly Call[]): (Wrong & { index: number }) | null {
  const sent = new Map<unknown, number[]>()
  for (const { request, answer } of succeeded(calls, 'send'))
    getOrInsert(sent, request['key'], () => []).push(answer['offset'] as number)
  const commits = calls.filter(({ type }) => type === 'commit_offsets').toReversed()
  const highest = new Map<string, number>()
  for (const { node, answer, end } of succeeded(calls, 'list_committed_offsets')) {
    while ((commits.at(-1)?.begin ?? Infinity) < end)
      for (const [key, offset] of offsetsIn(commits.pop()?.request ?? {}))
        highest.set(key, Math.max(offset, highest.get(key) ?? -1))
    for (const [key, listed] of offsetsIn(answer)) {
      const committed = highest.get(key) ?? -1
      const lost = listed > committed + 1 ? sent.get(key)?.find((one) => one > committed && one < listed) : undefined
      if (lost === undefined) continue
      const most = committed < 0 ? 'any' : `more than ${committed}`
      const text = `${node} lists ${listed} as the committed offset of key ${brief(key)}, but no client had committed ${most}. A consumer that resumes there loses the message at offset ${lost}.`
      return { text, index: end }
    }
  }
  return null
}

/** A list may be stale, so one that lacks a commit proves nothing. */
const MIN_CHANCES = 5

/** A warning if no list of offsets ever shows a commit. */
export function droppedCommits(calls: readonly Call[]): string[] {
  const firstCommit = new Map<unknown, number>()
  for (const { request, end } of succeeded(calls, 'commit_offsets'))
    for (const [key, offset] of offsetsIn(request)) if (offset > 0 && !firstCommit.has(key)) firstCommit.set(key, end)
  const listed = succeeded(calls, 'list_committed_offsets').flatMap(({ request, answer, begin }) => {
    const offsets = new Map<unknown, number>(offsetsIn(answer))
    const committed = listIn(request['keys']).filter((key) => (firstCommit.get(key) ?? Infinity) < begin)
    return committed.map((key) => offsets.get(key) ?? 0)
  })
  if (listed.length < MIN_CHANCES || listed.some((offset) => offset > 0)) return []
  return ['list_committed_offsets never showed an acknowledged commit. Consumers would process every message again.']
}
