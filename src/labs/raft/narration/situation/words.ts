import { type Headline, headlines, type Micros, type ProcessId, shorten, subjects, who } from '../../../../kit/index.ts'
import { entryText, withOwner } from '../labels.ts'

const LONGEST_ENTRY = 24

export const { busy, calm } = headlines

/** Trouble that lasts while the servers' timers go on, so it is routine. */
export const stuck: typeof calm = (text, reason, more) => headlines.stuck(text, reason, { isRoutine: true, ...more })
export const repeats: typeof calm = (text, reason, more) =>
  headlines.warning(text, reason, { isRoutine: true, ...more })

/** Waits for a timer, if one is running. */
export const until = (due: Micros = Infinity): Partial<Headline> =>
  due === Infinity ? {} : { state: 'waiting', waitsUntil: due }

/** An entry or a request within a sentence: `x = 5`, `read of x`. */
export function named(command: string): string {
  return shorten(entryText(command).replace(/^(read|delete) /, '$1 of '), LONGEST_ENTRY)
}

export const resigns = (id: ProcessId | undefined): string => `${who(id)} heard no majority, and stepped down.`

/** One particular entry within a sentence: `Ada’s x = 5`. */
export const entryName = ({ client, text }: { client: ProcessId; text: string }): string =>
  withOwner(client, named(text))

/** The answers to *Why?* where nothing is drawn. They state Raft's rules, which hold under any fault. */
export const WHY = {
  ownTerm:
    'A leader counts copies only of entries from its own term. Earlier entries are committed along with one of those.',
  majority: 'Electing a leader and committing a write each take a majority of the voters, connected both ways.',
  strict: 'A new member raises the majority, so etcd adds none while a voter is silent. Restart or remove that voter.',
  loss: 'Raft relies on every disk. Servers that lack a committed entry can elect a leader without it if they are a majority.',
  clash: 'Raft compares only indexes and terms, and never expects committed entries to differ.',
  votes: 'A leader needs the votes of a majority, and each server votes once per term.',
  timers:
    'Each heartbeat resets a follower’s election timer, whose length is random. If it runs out, the server campaigns.',
  handover: 'The leader updates its successor’s log, and tells it to campaign. It gives up after an election timeout.',
  commit: 'An entry of the leader’s own term is committed once a majority has stored it.',
  inheritance:
    'If the next leader has the entry, it commits it with one of its own term. If not, only a retry can save it.',
  retry: 'A client that gets no answer tries the next server, unless its own timeout comes first.',
  unknown: 'A client without an answer cannot know whether its write counts. It may be committed later, or erased.',
  repair:
    'A follower rejects entries that do not fit its log. The leader resends older ones until the two agree (§5.3).',
  star: 'Followers talk only to the leader, so a cut between two of them does not matter until the next election.',
  change: 'A change of the members goes through the log, like a write.',
  learner: 'A learner gets the log but has no vote, so commits need not wait while it catches up.',
  promotion:
    'Nobody has asked this leader to give it a vote. Such a request ends with its leader. Use the server’s menu.',
  removed: 'A removed server gets no heartbeats, and may disturb the others with elections. Operators shut it down.',
}

/** The whole election, or change of leader, of which this line tells one step. */
export const electionOf = (line: { seq: number } | undefined, about: readonly string[] = []) =>
  line ? subjects.headline('election', { seq: line.seq, about }) : null
