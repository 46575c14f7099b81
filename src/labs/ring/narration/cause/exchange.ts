import type { Event, Noted, ProcessId, Requested, Trace, Trip } from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'

/** The messages of one request. */
export interface Exchange {
  request: Requested<Ring>
  key: string
  /** From the client to the coordinator, perhaps by way of another server. */
  asked: readonly Trip<Ring>[]
  coordinator: ProcessId | null
  /** The step in which the coordinator began. */
  begun: Event<Ring> | null
  wrote: Noted<Ring, 'wrote'> | null
  /** The coordinator's messages to the replicas, and their replies. */
  sent: readonly Trip<Ring, 'WriteReplica' | 'ReadReplica'>[]
  answers: readonly Trip<Ring, 'ReplicaStored' | 'ReplicaValue'>[]
  reply: Trip<Ring> | null
  /** The replicas that confirmed or answered in time. Empty unless it succeeded. */
  quorum: readonly ProcessId[]
}

export const keyOf = ({ what }: Requested<Ring>): string | null => ('key' in what ? what.key : null)

export function exchangeOf(trace: Trace<Ring>, request: Requested<Ring>): Exchange {
  const isOwn = ({ message }: { message: { operation: string } }) => message.operation === request.id
  const asked = trace.trips('Get', 'Put').filter(isOwn)
  const firstReply = trace.trips('GetReply', 'PutReply', 'Refusal').find(isOwn)
  const reply = (request.completed && trace.broughtBy(request.completed)) ?? firstReply ?? null
  const arrivals = asked.filter(({ fate }) => fate === 'arrived')
  const wrote =
    trace
      .notes('wrote')
      .find(
        (note) =>
          note.seq > request.invoked.seq && arrivals.some(({ end }) => end?.seq === trace.broughtBy(note)?.arrival),
      ) ?? null
  const begun = wrote ?? arrivals.at(-1)?.end ?? null
  const coordinator = wrote?.process ?? arrivals.at(-1)?.to ?? null
  const all = trace
    .trips('WriteReplica', 'ReadReplica')
    .filter(({ from, message }) => from === coordinator && !('repair' in message && message.repair))
  const id = all.find(
    ({ sent, message }) =>
      begun !== null &&
      sent.seq > begun.seq &&
      message.key === keyOf(request) &&
      (message.type === 'ReadReplica') === (request.what.type === 'get') &&
      (sent.seq < (reply?.sent.seq ?? Infinity) || sent.at === reply?.sent.at),
  )?.message.request
  const outcome = request.completed?.outcome
  return {
    request,
    key: keyOf(request) ?? '',
    asked,
    coordinator,
    begun,
    wrote,
    sent: all.filter(({ message }) => message.request === id),
    answers: trace
      .trips('ReplicaStored', 'ReplicaValue')
      .filter(({ to, message }) => to === coordinator && message.request === id)
      // A read's answers are values. Its repairs are confirmed too.
      .filter(({ message }) => (message.type === 'ReplicaValue') === (request.what.type === 'get')),
    reply,
    quorum: outcome?.type === 'written' ? outcome.acks : outcome?.type === 'read' ? outcome.from : [],
  }
}

/** The servers that an exchange touches. */
export const serversOf = ({ asked, sent, coordinator }: Exchange): ProcessId[] => [
  ...(coordinator === null ? [] : [coordinator]),
  ...[...asked, ...sent].map(({ to }) => to),
]
