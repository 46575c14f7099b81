import type { Flying } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'

/** The fields of a message that the stage draws. */
export type MessageFacts =
  | {
      type: 'append'
      term: number
      prevLogIndex: number
      prevLogTerm: number
      leaderCommit: number
      entries: number
      isNoop: boolean
    }
  | { type: 'stored'; index: number; term: number }
  /** `index` is the prevLogIndex that failed, or null if the sender's term was old. */
  | { type: 'refused'; term: number; index: number | null }
  | { type: 'snapshot'; index: number; term: number }

export function facts(message: Message): MessageFacts | undefined {
  switch (message.type) {
    case 'AppendEntries': {
      const { term, prevLogIndex, prevLogTerm, leaderCommit, entries } = message
      const isNoop = entries.length === 1 && entries[0]?.command.type === 'noop'
      return { type: 'append', term, prevLogIndex, prevLogTerm, leaderCommit, entries: entries.length, isNoop }
    }
    case 'AppendEntriesReply':
      return message.success
        ? { type: 'stored', index: message.matchIndex, term: message.term }
        : { type: 'refused', term: message.term, index: message.conflict?.rejected ?? null }
    case 'InstallSnapshot':
      return { type: 'snapshot', index: message.lastIncludedIndex, term: message.lastIncludedTerm }
    default:
      return undefined
  }
}

export const factsOf = (flight: Flying) => flight.facts as MessageFacts | undefined

export const isReply = ({ type }: Flying): boolean =>
  type.endsWith('Reply') || type === 'Removed' || type === 'NotLeader'
