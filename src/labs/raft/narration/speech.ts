import { byType, who } from '../../../kit/index.ts'
import type { AppendEntries, AppendEntriesReply, Message } from '../protocol/messages.ts'
import type { Command, Result } from '../protocol/store.ts'
import { namedText } from './labels.ts'
import { headerOf } from '../protocol/recovery/cluster.ts'

/** A message in its sender's words. */
export const says = byType<Message>({
  RequestVote: ({ term, lastLogIndex, lastLogTerm }) =>
    `Vote for me in term ${term}. My log ${lastLogIndex === 0 ? 'is empty' : `ends with entry ${lastLogIndex}, of term ${lastLogTerm}`}.`,
  RequestVoteReply: ({ voteGranted, term }) => `You ${voteGranted ? 'have' : 'do not get'} my vote in term ${term}.`,
  PreVote: ({ nextTerm }) => `Would you vote for me in term ${nextTerm}?`,
  PreVoteReply: ({ voteGranted }) => `I would ${voteGranted ? '' : 'not '}vote for you.`,
  AppendEntries: append,
  AppendEntriesReply: appended,
  TimeoutNow: 'Take over from me: start an election now.',
  ReadIndex: 'Which entries must I apply before I answer a read?',
  ReadIndexReply: ({ index }) => `Answer the read when you have applied entry ${index}.`,
  ClientRequest: ({ command }) => request(command),
  ClientReply: ({ result }) => answer(result),
  NotLeader: ({ leaderHint }) => `I cannot serve this. Ask ${who(leaderHint ?? 'another server')}.`,
  InstallSnapshot: ({ done, offset, lastIncludedIndex }) =>
    `Here is ${done && offset === 0 ? '' : 'a part of '}my snapshot, up to entry ${lastIncludedIndex}.`,
  InstallSnapshotReply: ({ matchIndex }) =>
    matchIndex > 0 ? `I have everything up to entry ${matchIndex}.` : 'I do not have the whole snapshot.',
  JoinRequest: 'Please add me to the cluster.',
  MemberQuery: (message) =>
    headerOf(message).identity ? 'I am new. Am I a member?' : 'My disk is empty. Have I run before?',
  MemberReply: 'Yes, you are a member.',
  Removed: (message) =>
    headerOf(message).isWiped
      ? 'You have run before, so you cannot return with an empty disk.'
      : 'You have been removed from the cluster for good.',
  JoinReply: ({ accepted }) => (accepted ? 'I accept your request to join.' : 'I cannot add you now.'),
})

function append({ term, entries, prevLogIndex, prevLogTerm }: AppendEntries): string {
  const [first] = entries
  const isChecked = prevLogIndex > 0
  if (first === undefined)
    return `I still lead term ${term}.${isChecked ? ` Is your entry ${prevLogIndex} from term ${prevLogTerm}?` : ''}`
  const add = isChecked ? `If your entry ${prevLogIndex} is from term ${prevLogTerm}, add` : 'Add'
  const { command, index } = first
  if (entries.length > 1) return `${add} entries ${index} to ${index + entries.length - 1}.`
  return `${add} ${command.type === 'put' ? `${command.key} = ${command.value}` : `‘${namedText(command)}’`} as entry ${index}.`
}

function appended({ success, matchIndex, conflict, term }: AppendEntriesReply): string {
  if (success) return `My log matches yours up to entry ${matchIndex}.`
  return conflict === null
    ? `No: I am in term ${term}.`
    : `No: my log does not match yours at entry ${conflict.rejected}.`
}

function request(command: Command): string {
  if (command.type === 'put') return `Please save ${command.key} = ${command.value}.`
  if (command.type === 'get') return `What is ${command.key}?`
  if (command.type === 'cas')
    return `If ${command.key} is ${command.expected ?? 'not set'}, set it to ${command.value}.`
  if (command.type === 'append') return `Please append ${command.value} to ${command.key}.`
  return `Please ${namedText(command)}.`
}

function answer(result: Result): string {
  if (result.type === 'value') return result.value === null ? 'That key has no value.' : `The value is ${result.value}.`
  return result.type === 'done' || result.swapped
    ? 'Your request is done.'
    : 'The value was not the one you expected, so it stays.'
}
