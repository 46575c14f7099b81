import { byType, nameIds, onPage, type ProcessId, unreachable, who, whoAll } from '../../../kit/index.ts'
import type { ClusterConfig } from '../protocol/membership/conf-change.ts'
import type { Message, ReadMode } from '../protocol/messages.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Role } from '../protocol/state.ts'
import { commandText, type Result } from '../protocol/store.ts'
import type { DecidedView } from '../view-model/view-types.ts'

export { READS } from '../protocol/config.ts'

/** An operation in a few words. */
export const operationText = (what: Operation): string => shownText(what.command)

/** A command with the page's spelling of a write. */
export const shownText = (command: Operation['command']): string =>
  command.type === 'config' ? namedText(command) : onPage(plainText(commandText(command)), commandText(command))

/** A command as files spell it, with the servers' own names. */
export const namedText = (command: Operation['command']): string =>
  command.type === 'config' ? nameIds(commandText(command)) : commandText(command)

/** A short label for an outcome. */
export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'failed' | 'open' } {
  switch (outcome.type) {
    case 'ok':
      return { text: resultText(outcome.result), verdict: 'ok' }
    case 'failed':
      return { text: 'not done', verdict: 'failed' }
    case 'unknown':
      return { text: 'unknown', verdict: 'open' }
  }
}

/** A message in a word or two, for its mark. A refusal says so. */
export function label(message: Message): string {
  const name = LABELS[message.type] ?? message.type
  if ('voteGranted' in message && !message.voteGranted) return `no ${name}`
  const isRefusal = ('success' in message && !message.success) || ('accepted' in message && !message.accepted)
  return isRefusal ? 'refusal' : name
}

const LABELS: Partial<Record<Message['type'], string>> = {
  RequestVoteReply: 'vote',
  AppendEntriesReply: 'ack',
  PreVoteReply: 'pre-vote',
  ReadIndexReply: 'index',
  ClientRequest: 'request',
  ClientReply: 'answer',
  NotLeader: 'not leader',
  InstallSnapshotReply: 'snapshot reply',
  JoinRequest: 'join',
  JoinReply: 'join reply',
  Removed: 'removed',
  MemberQuery: 'member?',
  MemberReply: 'member',
}

/** The notation of a change of the members: `+n4`, `joint: −n1 +n4`. */
const CHANGE = /^(\w+: )?[−+]/

/** A command's text as the stage and the caption show it: `x = 5`. Only a change of the members names servers. */
export const plainText = (text: string): string =>
  CHANGE.test(text) ? nameIds(text) : text.replace(' ← … ', ' += ').replace(' ← ', ' = ')

/** The same, with a change of the members in words: `remove n3`. */
export const entryText = (text: string): string =>
  CHANGE.test(text) ? nameIds(text.replaceAll('−', 'remove ').replaceAll('+', 'add ')) : plainText(text)

/** `Ada’s x = 5`. The words alone would also fit another client's write of the same value. */
export const withOwner = (client: ProcessId, words: string): string => (client ? `${who(client)}’s ${words}` : words)

/** Why a voter has refused this candidate, if that is its latest decision. */
export function refusalWords(decided: DecidedView | null, candidate: ProcessId): string | null {
  if (decided?.type !== 'vote' || decided.why === null || decided.message.candidateId !== candidate) return null
  return {
    alreadyVoted: 'it has voted already',
    notUpToDate: `${who(candidate)}’s log is behind`,
    oldTerm: `${who(candidate)}’s term is over`,
    leaderCurrent: 'it still hears a leader',
  }[decided.why]
}

/** The text on a message's pill. An accepted AppendEntries gives its match index; heartbeats have none. */
export const payload = byType<Message, string | null>({
  AppendEntries: ({ entries }) => {
    const [first, second] = entries
    if (first === undefined) return null
    return second === undefined ? plainText(commandText(first.command)) : `${entries.length} entries`
  },
  AppendEntriesReply: ({ success, matchIndex }) => (success ? String(matchIndex) : 'no'),
  RequestVoteReply: ({ voteGranted }) => (voteGranted ? 'yes' : 'no'),
  PreVoteReply: ({ voteGranted }) => (voteGranted ? 'yes' : 'no'),
  ClientRequest: ({ command }) => plainText(commandText(command)),
  ClientReply: ({ result }) => resultText(result),
  InstallSnapshot: ({ data }) => (data === '' ? null : 'snapshot'),
  RequestVote: 'vote?',
  PreVote: 'pre-vote?',
  TimeoutNow: 'take over',
  ReadIndex: 'ReadIndex',
  NotLeader: 'not leader',
  JoinRequest: 'join?',
  MemberQuery: 'member?',
  default: null,
})

export function resultText(result: Result): string {
  switch (result.type) {
    case 'done':
      return 'ok'
    case 'value':
      return result.value ?? 'nothing'
    case 'swapped':
      return result.swapped ? 'swapped' : 'not swapped'
    default:
      return unreachable(result)
  }
}

/** `n1 n2 n3, learner n4`; while joint `n1 n2 n4 (new) and n1 n2 n3 (old)`. */
export function configText({ voters, outgoing, learners, learnersNext }: ClusterConfig): string {
  const sets =
    outgoing.length === 0
      ? whoAll(voters).join(' ')
      : `${whoAll(voters).join(' ')} (new) and ${whoAll(outgoing).join(' ')} (old)`
  return `${sets}${part('learner', learners)}${part('learner to be', learnersNext)}`
}

const part = (name: string, ids: readonly string[]): string =>
  ids.length === 0 ? '' : `, ${name} ${whoAll(ids).join(' ')}`

export const ROLE_NAMES: Record<Role, string> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
}

/** How a read was served. */
export const READ_NAMES: Record<ReadMode, string> = {
  log: 'through the log',
  readIndex: 'by ReadIndex',
  lease: 'by its lease',
  followerRead: 'by a follower with the leader’s ReadIndex',
  dirty: 'a dirty read',
}

/** `entry 4` or `entries 4 to 6`. */
export const entriesText = (from: number, to: number): string =>
  to <= from ? `entry ${from}` : `entries ${from} to ${to}`

/** The one write that a message carries. */
export function writeIn(message: Message): { key: string; value: string } | undefined {
  const entry = message.type === 'AppendEntries' && message.entries.length === 1 ? message.entries[0] : undefined
  const command = message.type === 'ClientRequest' ? message.command : entry?.command
  return command?.type === 'put' ? command : undefined
}
