import type { Claim, Fact, Handled, ProcessId, Reasons, Scene, Standing } from '../../../../kit/index.ts'
import type { Entry, EntryLog } from '../../protocol/log/entry.ts'
import type { ServerState } from '../../protocol/state.ts'
import { commandText } from '../../protocol/store.ts'
import type { Raft } from '../../types.ts'
import { termHue } from '../../view-model/term-hue.ts'
import { entryText } from '../labels.ts'

export type Declared = Required<Reasons<Raft, ServerState>>
export type RaftFact = Fact<Raft, ServerState>
export type RaftClaim = Claim<Raft, ServerState>
export type RaftStanding = Standing<Raft, ServerState>
export type RaftHandled = Handled<Raft, ServerState>
export type RaftScene = Scene<Raft, ServerState>

const LONGEST_TEXT = 24

export const clipped = (text: string, most = LONGEST_TEXT): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text

/** `x = 1`, `“remove n3”`, or `entry 3` for a no-op. */
export function entryWords({ command, index }: Entry): string {
  const words = clipped(entryText(commandText(command)))
  return command.type === 'noop' ? `entry ${index}` : command.type === 'put' ? words : `“${words}”`
}

/** A compacted entry counts as present. Two leaders of one term can make different entries with the same term. */
export function holds(log: EntryLog, { index, term, digest }: Entry): boolean {
  const own = log.at(index - 1)
  return own === undefined ? index < log.first || log.termOf(index) === term : own.digest === digest
}

/** The first entry of the other log that a log lacks. */
export const firstLacking = (log: EntryLog, other: EntryLog): Entry | undefined =>
  other.slice().find((one) => !holds(log, one))

export const keyOf = ({ command }: Entry): string | undefined => ('key' in command ? command.key : undefined)

export const entry = (it: Entry): RaftFact => ({
  name: it.command.type === 'noop' ? entryWords(it) : `${entryWords(it)} (entry ${it.index})`,
  label: entryWords(it),
  hue: termHue(it.term),
  isDurable: true,
  holds: ({ log }) => holds(log, it),
  isIn: (message) =>
    message.type === 'AppendEntries'
      ? message.entries.some(({ digest, index }) => digest === it.digest && index === it.index)
      : message.type === 'InstallSnapshot' && message.lastIncludedIndex >= it.index,
})

/** For an entry that no log holds any more. */
export const entryNumber = (index: number): RaftFact => ({
  name: `entry ${index}`,
  isDurable: true,
  holds: ({ log }) => log.length >= index,
  isIn: (message) => message.type === 'AppendEntries' && message.entries.some((one) => one.index === index),
})

export const applied = (it: Entry): RaftFact => ({
  name: `the commit of ${entryWords(it)}`,
  label: `${entryWords(it)} committed`,
  hue: termHue(it.term),
  needs: entry(it),
  holds: ({ log, lastApplied }) => lastApplied >= it.index && holds(log, it),
  isIn: (message) => message.type === 'AppendEntries' && message.leaderCommit >= it.index,
})

export const data: RaftFact = { name: 'its data', label: 'data', holds: ({ store }) => store.values.size > 0 }

export const term = (number: number): RaftFact => ({
  name: `term ${number}`,
  hue: termHue(number),
  isDurable: true,
  holds: ({ currentTerm }) => currentTerm >= number,
  isIn: (message) => 'term' in message && message.term >= number,
  bar: null,
})

export const leads = (number: number): RaftFact => ({
  name: `the lead of term ${number}`,
  holds: ({ role, currentTerm }) => role === 'leader' && currentTerm === number,
  bar: null,
})

export const vote = (candidate: ProcessId, number: number): RaftFact => ({
  name: `its vote in term ${number}`,
  bar: null,
  isDurable: true,
  holds: ({ votedFor, currentTerm }) => votedFor === candidate && currentTerm === number,
})

export const preVoteRound = (round: number): RaftFact => ({
  name: `pre-vote ${round}`,
  holds: (state) => state.role === 'preCandidate' && state.round === round,
  bar: null,
})

export const pendingRead = (client: ProcessId, serial: number): RaftFact => ({
  name: `read ${serial} of ${client}`,
  holds: ({ reads }) => reads.some((read) => read.client === client && read.serial === serial),
})

export const leaderKnown: RaftFact = { name: 'a leader', holds: ({ leaderId }) => leaderId !== null, bar: null }
