import { type Event, isLostTrip, type Noted, type ProcessId, type Trace, type Trip } from '../../../../../kit/index.ts'
import type { Entry } from '../../../protocol/log/entry.ts'
import type { Raft } from '../../../types.ts'
import { has, logIn, stateIn } from '../lookups.ts'

/** An entry, and the step in which a leader added it to its log or, for a later leader, won with it. */
export interface Logged {
  entry: Entry
  leader: ProcessId
  term: number
  event: Event<Raft>
}

/** How an entry went to one follower. */
export interface Copy {
  follower: ProcessId
  /** The tries that were lost before one arrived. */
  lost: Trip<Raft>[]
  /** The try that arrived, or else the one that is still in flight. */
  sent: Trip<Raft> | undefined
  ack: Trip<Raft> | undefined
}

export type Commit = Noted<Raft, 'committed'>

/** Looking into a server's log takes a replay, so only this many steps are looked at. */
export const MOST_LOOKS = 8

export const carries = ({ message }: Trip<Raft>, index: number): boolean =>
  message.type === 'AppendEntries' && message.entries.some((entry) => entry.index === index)

/** Undefined if the entry was given with the start, or is older than the recording. */
export function originOf(trace: Trace<Raft>, entry: Entry): Logged | undefined {
  const { index, term, client, serial, command } = entry
  const first = trace
    .trips('AppendEntries', { message: { term } })
    .find(({ message }) => message.entries.some(({ digest }) => digest === entry.digest))
  const wins = trace.notes('becameLeader', { note: { term } })
  const isLeader = (id: ProcessId, seq: number) =>
    wins.length === 0 || wins.some((won) => won.process === id && won.seq <= seq)
  const arrivals = trace
    .trips('ClientRequest', { message: { client, serial } })
    .flatMap(({ to, arrival, end }) => (end?.type === 'delivered' && isLeader(to, arrival) ? end : []))
  const changes = trace.notes('configProposed', { note: { index, term } })
  const event = (command.type === 'config' ? changes : client === '' ? wins : arrivals)
    .slice(0, MOST_LOOKS)
    .find((one) => {
      const world = trace.worldAfter(one)
      return stateIn(world, one.process)?.role === 'leader' && has(world, one.process, entry)
    })
  if (event !== undefined) return { entry, leader: event.process, term, event }
  // A server may keep a request until it leads.
  return first && { entry, leader: first.from, term, event: first.sent }
}

/** The first step in which a leader committed this entry. */
export function commitOf(trace: Trace<Raft>, entry: Entry): Commit | undefined {
  return trace
    .notes('committed')
    .filter(
      ({ note }) => note.term >= entry.term && note.index >= entry.index && note.index - note.entries < entry.index,
    )
    .slice(0, MOST_LOOKS)
    .find((one) => has(trace.worldAfter(one), one.process, entry))
}

/** The steps in which a follower erased this entry. */
export const erasuresOf = (trace: Trace<Raft>, { index, term, client }: Entry) =>
  trace
    .notes('truncated')
    .filter(({ note }) => note.entries.some((one) => one.index === index && one.term === term && one.client === client))

/** The entries that a follower erased in this step. */
export const erasedIn = (trace: Trace<Raft>, erasure: Noted<Raft, 'truncated'>): Entry[] =>
  logIn(trace.worldBefore(erasure), erasure.process).slice(erasure.note.from - 1)

/** What a leader sent each follower before the event `until`. An acknowledgement counts if it reaches `index`. */
export function copiesOf(
  trace: Trace<Raft>,
  { entry, leader, term, event }: Logged,
  until: number,
  index = entry.index,
): Copy[] {
  const inTerm = { message: { term }, sentAfter: event.seq - 1, sentBefore: until }
  const all = trace.trips('AppendEntries', { from: leader, ...inTerm })
  const acks = trace
    .trips('AppendEntriesReply', { to: leader, ...inTerm })
    .filter(({ message }) => message.success && message.matchIndex >= index)
  return [...new Set(all.map(({ to }) => to))].map((follower) => {
    const own = all.filter(({ to }) => to === follower)
    const carrying = own.filter((trip) => carries(trip, entry.index))
    const answers = acks.filter(({ from }) => from === follower)
    const firstAnswer = answers[0]?.sent.seq
    const sent =
      firstAnswer === undefined
        ? carrying.find(({ fate }) => fate === 'flying' || fate === 'arrived')
        : (carrying.findLast(({ arrival }) => arrival < firstAnswer) ??
          own.findLast(({ arrival }) => arrival < firstAnswer))
    const lost = (carrying.length > 0 ? carrying : own).filter(
      (trip) => isLostTrip(trip) && trip.sent.seq < (sent?.sent.seq ?? Infinity),
    )
    return { follower, lost, sent, ack: answers.find(({ fate }) => fate === 'arrived') ?? answers[0] }
  })
}
