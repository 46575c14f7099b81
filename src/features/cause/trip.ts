import type { Event, EventOf, LossReason } from '../../kernel/event.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'

export type MessageType<T extends LabTypes> = T['message']['type']

/** A message from its sending to its end. */
export interface Trip<T extends LabTypes, K extends MessageType<T> = MessageType<T>> {
  from: ProcessId
  to: ProcessId
  message: T['message'] & { type: K }
  sent: Event<T>
  /** Its delivery or loss. Null while it is in flight. */
  end: Event<T> | null
  fate: 'arrived' | 'flying' | LossReason
  /** The number of its delivery. Infinity if it has not arrived. */
  arrival: number
}

/** A note with its event. */
export type Noted<T extends LabTypes, K extends T['note']['type']> = EventOf<T, 'noted'> & {
  process: ProcessId
  note: T['note'] & { type: K }
}

/** Whether a message has ended without arriving. */
export const isLostTrip = ({ fate }: Pick<Trip<LabTypes>, 'fate'>): boolean => fate !== 'arrived' && fate !== 'flying'

/** The first of these messages on each link. */
export const firstPerLink = <One extends Pick<Trip<LabTypes>, 'from' | 'to'>>(trips: readonly One[]): One[] =>
  trips.filter((trip) => trip === trips.find(({ from, to }) => from === trip.from && to === trip.to))

export const isNote = <T extends LabTypes, K extends T['note']['type']>(
  event: Event<T> | null | undefined,
  ...types: K[]
): event is Noted<T, K> => event?.type === 'noted' && types.includes(event.note.type as K)

/** Sorts events in the order of time. */
export const bySeq = (a: { seq: number }, b: { seq: number }): number => a.seq - b.seq
