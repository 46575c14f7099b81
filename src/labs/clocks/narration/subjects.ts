import { type ProcessId, type Subject, subjects } from '../../../kit/index.ts'

/** The states of affairs that *Why?* can draw in this lab. `explain.ts` has a drawing for each. */
export type Question =
  /** Last write wins has dropped a plan. */
  | 'dropped'
  /** How two plans are ordered. */
  | 'plans'
  /** A letter has not been read. */
  | 'letter'
  /** A friend cannot hear of a plan. */
  | 'unreached'
  | 'commit-wait'
  /** How wrong a friend's clock is. */
  | 'time'

/** `events` are the ids of plans or letters, such as `ben#7`. */
export const asks = (id: Question, events: readonly string[], ...about: ProcessId[]): Subject =>
  subjects.headline(id, { about, key: events.join(' ') })
