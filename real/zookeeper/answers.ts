const EVENT = /\n?\nWATCHER::\n\nWatchedEvent [^\n]*/g

/** An answer without what differs between runs: times, session ids, zxids, and the place of events among other output. */
export function comparable(answer: string): string {
  const events = (answer.match(EVENT) ?? []).map((event) => event.slice(event.indexOf('WatchedEvent')))
  const rest = answer
    .replace(EVENT, '')
    .replace(/^\n+|\n+$/g, '')
    .replace(/^([cmp]Zxid|[cm]time) = .*$/gm, '$1')
    .replace(/^ephemeralOwner = 0x(?!0$).*$/gm, 'ephemeralOwner')
  // The two events of one `removewatches` come from a Java map whose order differs between runs.
  return [...(answer.includes('WatchRemoved') ? events.toSorted() : events), rest].join('\n')
}

export interface Session {
  readonly seed: number
  readonly commands: readonly string[]
  readonly answers: readonly string[]
}
