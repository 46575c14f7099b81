import { type ProcessId, type Subject, subjects } from '../../../kit/index.ts'

/** The states of affairs that *Why?* can draw in this lab. `explain.ts` has a drawing for each. */
export type Question =
  /** How far a rumour has come, or whether it has reached one server. */
  | 'news'
  /** Why a write loses to another. */
  | 'overwritten'
  | 'lost'
  /** A client's latest read at a server. */
  | 'read'
  /** What the others believe about a server, whatever that is. */
  | 'standing'
  /** The steps of a failure detection. They are about the accused, and then about the prober. */
  | 'probe'
  | 'rescue'
  | 'suspicion'
  | 'verdict'
  | 'refutation'
  | 'join'
  | 'leave'
  | 'apart'
  | 'reunion'

export const asks = (id: Question, ...about: (ProcessId | null | undefined)[]): Subject =>
  subjects.headline(id, { about: about.filter((one) => one != null) })

/** `key` is a rumour, by default the newest, or the client of a read. */
export const asksOf = (id: Question, key: string | undefined, server?: ProcessId): Subject =>
  subjects.headline(id, { key, about: server === undefined ? [] : [server] })
