import { idsOf, type ProcessId, type Subject, subjects } from '../../../kit/index.ts'
import type { ChatView, Owed } from '../view-model/view-types.ts'

/** The states of affairs that *Why?* can draw in this lab. `explain.ts` has a drawing for each. */
export type Question =
  /** A server has delivered a message too early, twice, or in another order than a second server. */
  | 'anomaly'
  /** Two servers have different values. */
  | 'values'
  /** A server holds a message back. */
  | 'held'
  /** The first server lacks a packet of the second. */
  | 'owed'
  /** All have every message. The answer is how the last one was kept in order. */
  | 'delivered'
  | 'snapshot'

export const asks = (id: Question, about: readonly ProcessId[] = [], key?: string): Subject =>
  subjects.headline(id, { about, key })

export const asksOwed = (owed: Owed | undefined): Subject | null =>
  owed ? asks('owed', [owed.to, owed.from], owed.type) : null

export const asksAnomaly = ({ anomaly }: ChatView): Subject | null =>
  anomaly && asks('anomaly', anomaly.about, anomaly.key)

/** Among the servers that have delivered every message, one for each value. */
export function withDifferentValues({ servers, posted }: ChatView) {
  const complete = servers.filter(({ delivered }) => delivered === posted)
  return complete.filter(({ value }, i) => complete.findIndex((one) => one.value === value) === i)
}

export const asksValues = (view: ChatView): Subject => asks('values', idsOf(withDifferentValues(view)))
