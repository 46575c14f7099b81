import {
  bySeq,
  type Event,
  type Inquiry,
  type ProcessId,
  type Requested,
  shorten,
  type Trace,
  type World,
} from '../../../../kit/index.ts'
import { keptBy } from '../../checks/monitors/memory.ts'
import type { Entry, EntryLog } from '../../protocol/log/entry.ts'
import { emptyDisk, type ServerState } from '../../protocol/state.ts'
import { type Command, commandText } from '../../protocol/store.ts'
import { votersOf } from '../../protocol/voters.ts'
import type { Raft } from '../../types.ts'
import { serverState } from '../../view-model/observe.ts'
import { entryText, withOwner } from '../labels.ts'

export type MaybeEvent = Event<Raft> | null | undefined

const LONGEST_TEXT = 24

export const latest = (first: Event<Raft>, ...others: MaybeEvent[]): Event<Raft> =>
  others.reduce<Event<Raft>>((a, b) => (b && b.seq > a.seq ? b : a), first)

export const earliest = (first: Event<Raft>, ...others: MaybeEvent[]): Event<Raft> =>
  others.reduce<Event<Raft>>((a, b) => (b && b.seq < a.seq ? b : a), first)

/** The first time after an event that a server steps down or crashes. */
export function endOfLead(trace: Trace<Raft>, process: ProcessId, after: Event<Raft>): Event<Raft> | undefined {
  const ends = [...trace.notes('steppedDown', { process, after }), ...trace.events('crashed', { process, after })]
  return ends.toSorted(bySeq)[0]
}

/** Whether the question is about this very event, so that nothing after it belongs to the answer. */
export const isAsked = ({ headline, event }: Inquiry<Raft>, one: Event<Raft>): boolean =>
  headline === null && event?.seq === one.seq

/** Null also for a server that has not joined yet. */
export const stateIn = (world: World<Raft>, id: ProcessId): ServerState | null =>
  world.has(id) ? serverState(world, id) : null

export const logIn = (world: World<Raft>, id: ProcessId): EntryLog =>
  ((world.has(id) && keptBy(world, id)) || emptyDisk()).log

export function votersIn(world: World<Raft>, id: ProcessId): readonly ProcessId[] {
  const state = stateIn(world, id)
  return state === null ? [] : votersOf(state)
}

/** The running servers that act as leaders, the one of the highest term first. */
export function leadersIn(world: World<Raft>): ProcessId[] {
  const termOf = (id: ProcessId) => stateIn(world, id)?.currentTerm ?? 0
  const leaders = world.ids('server').filter((id) => stateIn(world, id)?.role === 'leader')
  return leaders.toSorted((a, b) => termOf(b) - termOf(a))
}

/** A compacted entry counts as present. Two leaders of one term can make different entries with the same term. */
export function holds(log: EntryLog, { index, term, digest }: Entry): boolean {
  const own = log.at(index - 1)
  return own === undefined ? index < log.first || log.termOf(index) === term : own.digest === digest
}

/** The first index at which a log lacks the other's entry. Compacted entries count as equal. */
export function firstLacking(log: EntryLog, other: EntryLog): number {
  if (log.length < other.first) return log.length + 1
  return other.slice().find((entry) => !holds(log, entry))?.index ?? other.length + 1
}

/** The messages that carry this entry to a server. */
export const copiesTo = (trace: Trace<Raft>, id: ProcessId, entry: Entry) =>
  trace
    .trips('AppendEntries', { to: id })
    .filter(({ message }) => message.entries.some(({ digest }) => digest === entry.digest))

export const has = (world: World<Raft>, id: ProcessId, entry: Entry): boolean => holds(logIn(world, id), entry)

export const clipped = (text: string, most = LONGEST_TEXT): string => shorten(text, most)

export const commandWords = (command: Command): string => clipped(entryText(commandText(command)))

/** `x = 1`, `“remove n3”`. */
export const requestWords = (command: Command): string =>
  command.type === 'put' ? commandWords(command) : `“${commandWords(command)}”`

/** An equal command that is further away in the log than this is not mistaken for an entry. */
const NEAR = 100

/**
 * An entry's request, or `entry 3` for a no-op, after an adjective such as `saved`. If a log holds another write with
 * the same words, this adds the client, or else the index.
 */
export function entryWords({ world }: Trace<Raft>, { command, index, client, serial }: Entry, adjective = ''): string {
  const described = (words: string) => (adjective ? `the ${adjective} ${words}` : words)
  if (command.type === 'noop') return described(`entry ${index}`)
  const words = requestWords(command)
  if (command.type === 'get') return described(words)
  const text = commandText(command)
  const twins = world
    .ids('server')
    .flatMap((id) => logIn(world, id).slice(Math.max(0, index - NEAR), index + NEAR))
    .filter((one) => (one.client !== client || one.serial !== serial) && commandText(one.command) === text)
  if (twins.length === 0) return described(words)
  if (twins.some((one) => one.client === client)) return described(`${words} (entry ${index})`)
  return withOwner(client, adjective ? `${adjective} ${words}` : words)
}

export const keyOf = ({ what: { command } }: Requested<Raft>): string => ('key' in command ? command.key : '')

export const isWriteEntry = ({ command }: Entry): boolean => command.type !== 'noop' && command.type !== 'get'

export const requestOf = (trace: Trace<Raft>, { client, serial }: Pick<Entry, 'client' | 'serial'>) =>
  trace.requests().find(({ id }) => id === `${client}#${serial}`)

/** The first event that was recorded. It stands for whatever a given state had from the start. */
export const beginningOf = (trace: Trace<Raft>, id: ProcessId): Event<Raft> | undefined =>
  trace.firstEvent('started', { process: id, restarted: false })
