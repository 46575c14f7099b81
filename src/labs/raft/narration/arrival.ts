import { type ProcessId, who, type World } from '../../../kit/index.ts'
import { entryAt } from '../protocol/log/entry.ts'
import type { Message } from '../protocol/messages.ts'
import { majorityOf } from '../protocol/quorum.ts'
import { commandText } from '../protocol/store.ts'
import { votersOf } from '../protocol/voters.ts'
import type { Raft } from '../types.ts'
import { awaitedBy } from '../view-model/log-view.ts'
import { serverState } from '../view-model/observe.ts'
import { entryText, refusalWords } from './labels.ts'

/** The arrivals that matter. Heartbeats and their replies are routine, and notes tell what a server makes of the rest. */
export function arrival(message: Message, from: ProcessId, to: ProcessId, world: World<Raft>): string | null {
  switch (message.type) {
    case 'ClientRequest':
      return `${who(to)} receives ${who(message.client)}’s request: ${entryText(commandText(message.command))}`
    case 'AppendEntries': {
      const { entries } = message
      const log = serverState(world, to)?.log
      const last = entries.at(-1)
      if (last === undefined || log?.length !== last.index || log.last()?.term !== last.term) return null
      if (entries.length > 1) return `${who(to)} receives ${entries.length} entries from ${who(from)}`
      return last.command.type === 'noop'
        ? `${who(to)} logs that term ${last.term} has begun`
        : `${who(to)} receives ${entryText(commandText(last.command))} from ${who(from)}, and logs it`
    }
    case 'AppendEntriesReply':
      return message.success ? copyText(from, to, message.matchIndex, world) : null
    case 'RequestVoteReply':
    case 'PreVoteReply': {
      const vote = message.type === 'PreVoteReply' ? 'pre-vote' : 'vote'
      const role = serverState(world, to)?.role
      if (role !== 'candidate' && role !== 'preCandidate') return null
      const why = refusalWords(world.decision(from)?.mark ?? null, to)
      return message.voteGranted
        ? `${who(to)} gets ${who(from)}’s ${vote}`
        : `${who(from)} refuses ${who(to)}${why ? `: ${why}` : ''}`
    }
    case 'ReadIndex':
      return `${who(from)} asks ${who(to)} how far the log is committed`
    case 'ReadIndexReply':
      return `${who(from)} tells ${who(to)} how far the log is committed`
    default:
      return null
  }
}

/** A follower's copy of an entry that a client waits for, up to the one that commits it. */
function copyText(follower: ProcessId, id: ProcessId, index: number, world: World<Raft>): string | null {
  const leader = serverState(world, id)
  const entry = leader?.role === 'leader' ? entryAt(leader.log, index) : undefined
  if (leader === null || entry === undefined || awaitedBy(entry, world) === null) return null
  const voters = votersOf(leader)
  const copies = voters.filter((one) => one === id || (leader.progress.get(one)?.match ?? 0) >= index).length
  const heard = `${who(id)} hears that ${who(follower)} has ${entryText(commandText(entry.command))}`
  if (leader.commitIndex < index) return `${heard}: ${copies} of ${voters.length} copies`
  return copies === majorityOf(voters.length)
    ? `${heard}. ${copies} of ${voters.length} have it, so it is committed`
    : null
}
