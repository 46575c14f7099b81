import type { ProcessId } from '../../../../kit/index.ts'
import { isUpToDate } from '../../protocol/log/log-matching.ts'
import { isMajority } from '../../protocol/quorum.ts'
import { givenTerm, type Start } from '../../protocol/start.ts'

/** A log as the terms of its entries. */
export type Terms = readonly number[]

export interface GivenServer {
  id: ProcessId
  /** Its id, with its given name: `n2 (a)`. */
  label?: string
  log: Terms
  term: number
  vote: ProcessId | undefined
}

export const serversOf = (start: Start, ids: readonly ProcessId[]): GivenServer[] =>
  ids.map((id) => ({
    id,
    ...(start.names?.[id] && { label: `${id} (${start.names[id]})` }),
    log: start.logs[id] ?? [],
    term: givenTerm(start, id),
    vote: start.votes[id] ?? start.impliedVotes[id],
  }))

/** Whether the election restriction lets this voter vote for this candidate (§5.4.1). */
export const mayVote = (voter: Terms, candidate: Terms): boolean =>
  isUpToDate(
    { length: voter.length, termOf: (index) => voter[index - 1] ?? 0 },
    candidate.length,
    candidate.at(-1) ?? 0,
  )

export const endText = (log: Terms): string =>
  log.length === 0 ? 'was empty' : `ended at index ${log.length} with term ${log.at(-1)}`

export function sharedLength(a: Terms, b: Terms): number {
  const differs = a.findIndex((term, i) => b[i] !== term)
  return differs < 0 ? a.length : differs
}

export const startsWith = (log: Terms, prefix: Terms): boolean => sharedLength(prefix, log) === prefix.length

/**
 * The last index that no future leader can lack. A leader that repairs a log half way can leave it less up-to-date
 * than it was, so each voter counts with the lowest log that it can come to hold.
 */
export function safeIndex(servers: readonly GivenServer[], leader: ProcessId | null): number {
  const leading = servers.find(({ id }) => id === leader)
  const followers = servers.filter(({ term }) => term <= (leading?.term ?? -1))
  const isCurrent = leading !== undefined && isMajority(followers.length, servers.length)
  const held = servers.map(({ log }) => new Map([[log.join(), log]]))
  for (let known = 0; ;) {
    const options = held.map((logs) => [...logs.values()])
    const votes = (log: Terms) => options.filter((own) => own.some((one) => mayVote(one, log))).length
    const winners = options.flat().filter((log) => isMajority(votes(log), servers.length))
    if (isCurrent) winners.push(leading.log)
    if (options.flat().length === known) return Math.min(...winners.map((log) => sharedLength(log, winners[0] ?? [])))
    known = options.flat().length
    for (const [i, own] of options.entries())
      for (const log of own.flatMap((one) => winners.map((winner) => halfRepaired(one, winner))))
        held[i]?.set(log.join(), log)
  }
}

/** The log after its first conflicting entry is replaced. */
function halfRepaired(log: Terms, leader: Terms): Terms {
  const shared = sharedLength(log, leader)
  return shared < Math.min(log.length, leader.length) ? leader.slice(0, shared + 1) : log
}
