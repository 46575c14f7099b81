import type { Micros } from '../../base/units.ts'
import type { MessageId, OperationId, ProcessId } from '../../kernel/types.ts'

/** What *Why?* explains. Each headline and result names its own, so that nobody has to guess the question. */
export type Subject =
  /** A client's request: its answer, its loss, or why it still waits. */
  | { type: 'operation'; id: OperationId }
  /** Something that happened, such as a vote or a broken property. */
  | { type: 'event'; seq: number }
  /** A state of affairs that the lab names, such as that no side has a majority. */
  | ({ type: 'headline' } & AskedHeadline)
  /** A process's state at the displayed moment. */
  | { type: 'process'; process: ProcessId }
  /** An item in a process's state, named by the lab: a log entry, a belief, a key. */
  | { type: 'item'; process: ProcessId; name: string }
  | { type: 'message'; id: MessageId; sentAt: Micros }
  /** An event of a process at an instant, such as `crashed` or `completed`. */
  | { type: 'mark'; process: ProcessId; at: Micros; kind: string }
  /** A scenario's result at an instant, or a process as it was then. */
  | { type: 'moment'; at: Micros; of?: ProcessId | undefined; diagram?: boolean | undefined }

/** A state of affairs. The lab's `draw` knows it by its `id`. */
export interface AskedHeadline {
  id: string
  about?: readonly ProcessId[] | undefined
  /** The stored key that it concerns. */
  key?: string | undefined
  /** The event that brought it about. */
  seq?: number | undefined
}

/** Each returns null, which means that there is nothing to explain, if it is given nothing. */
export const subjects = {
  request: (request: { id: OperationId } | null | undefined): Subject | null =>
    request ? { type: 'operation', id: request.id } : null,
  event: (event: { seq?: number | null | undefined } | null | undefined): Subject | null =>
    event?.seq ? { type: 'event', seq: event.seq } : null,
  process: (process: ProcessId | null | undefined): Subject | null => (process ? { type: 'process', process } : null),
  headline: (id: string, more: Omit<AskedHeadline, 'id'> = {}): Subject => ({ type: 'headline', id, ...more }),
}
