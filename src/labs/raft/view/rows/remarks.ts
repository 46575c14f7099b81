import { plural, who, type WorldView } from '../../../../kit/index.ts'
import { entriesText, plainText, withOwner } from '../../narration/labels.ts'
import { quorumCommitted } from '../../protocol/quorum.ts'
import { isSavingVote } from '../../view-model/ballots.ts'
import { factsOf } from '../../view-model/message-facts.ts'
import { isCut } from '../../view-model/reach.ts'
import type { DecidedView, RaftView, ServerView } from '../../view-model/view-types.ts'
import { valuesText, votesOf } from '../describe.ts'
import { incomingOf } from './messages.ts'

/** The words beside a log: a heading and up to two lines, and all in one line for a low row. */
export interface Remark {
  lines: readonly string[]
  short: string
  color?: string
  /** Drawn in place of the heading where there is room: the applied data, or the numbers of the commit rule. */
  data?: string
  sorted?: readonly number[] | undefined
  /** Deleted entries, each in ever shorter wordings. */
  lost?: readonly { index: number; words: readonly string[] }[]
}

/** A remark names commitIndex and nextIndex only if their marks are on stage. */
interface Marks {
  hasCommit: boolean
  hasNext: boolean
}

type RemarkOf = (server: ServerView, view: RaftView, world: WorldView, marks: Marks) => Remark | null

const plain = (lines: readonly string[], short = lines.slice(0, 2).join(': ')): Remark => ({ lines, short })
const toned =
  (color: string): typeof plain =>
  (lines, short) => ({ ...plain(lines, short), color })
const good = toned('var(--ok)')
const bad = toned('var(--bad)')
const waiting = toned('var(--warn)')
const dim = toned('var(--dim)')

/** By the name of the picture's part. The first that is shown takes the place, and `counts` follows `decisions`. */
export const REMARKS = {
  stores: (server) =>
    ofData(server, [server.lastApplied > 0 ? `applied up to ${server.lastApplied}` : 'nothing applied']),
  sessions: (server) =>
    ofData(
      server,
      server.sessions.map(({ client, serial, result }) => `${who(client)}’s request ${serial}: “${result}”`),
    ),
  winners({ lastTerm, lastIndex }, { servers }) {
    const voters = servers.filter((one) => (lastTerm - one.lastTerm || lastIndex - one.lastIndex) >= 0)
    const votes = `${plural(voters.length, 'vote')}: ${voters.map(({ id }) => who(id)).join(', ')}`
    const canWin = 2 * voters.length > servers.length
    const head = canWin ? '✓ Can win' : '✕ Cannot win'
    return (canWin ? good : dim)([head, votes], `${head}, ${votes}`)
  },
  held({ id, decided }, _view, { flights }) {
    const [flight] = flights.filter(({ to, held }) => held && to === id).toSorted((a, b) => a.sentAt - b.sentAt)
    const facts = flight && factsOf(flight)
    if (!flight || !facts || facts.type === 'refused' || decided?.type === 'vote') return null
    const load =
      facts.type === 'append'
        ? loadOf(facts)
        : facts.type === 'stored'
          ? `“yes, up to ${facts.index}”, term ${facts.term}`
          : `snapshot to index ${facts.index}`
    return waiting([`Delayed message from ${who(flight.from)}`, load], `Delayed: ${load}`)
  },
  disks({ disk, term, votedFor, lastIndex, status }) {
    const kept = `term ${disk.term}, ${disk.votedFor === null ? 'no vote' : `vote ${who(disk.votedFor)}`}, ${plural(disk.lastIndex, 'entry', 'entries')}`
    const open = [
      ...(votedFor !== null && (votedFor !== disk.votedFor || term !== disk.term) ? [`vote for ${who(votedFor)}`] : []),
      ...(lastIndex > disk.lastIndex ? [entriesText(disk.lastIndex + 1, lastIndex)] : []),
    ].join(', ')
    return open === '' || status === 'down'
      ? plain(['On disk', kept])
      : waiting([`Only in memory: ${open}`, `on disk: ${kept}`], `Only in memory: ${open}`)
  },
  decisions: (server, view, world, { hasCommit, hasNext }) =>
    ofCandidate(server) ??
    ofLeader(server, hasNext) ??
    ofIncoming(server, world, hasCommit) ??
    ofCut(server, view, world) ??
    (server.decided === null || server.role === 'leader' ? null : ofDecision(server, server.decided)),
  counts: (server) => (server.role === 'leader' ? ofMajority(server) : null),
} satisfies Record<string, RemarkOf>

const loadOf = ({ entries, prevLogIndex }: { entries: number; prevLogIndex: number }): string =>
  entries === 0 ? 'no entries' : entriesText(prevLogIndex + 1, prevLogIndex + entries)

function ofData({ store, status }: ServerView, details: readonly string[]): Remark {
  if (status === 'down') return dim(['Memory erased', 'the log is on disk'])
  const data = valuesText(store) || 'empty'
  const lines = [`Data: ${data}`, ...details]
  return { ...plain(lines, lines.join(' · ')), data }
}

function ofCandidate(server: ServerView): Remark | null {
  const votes = votesOf(server)
  if (votes === null) return null
  const count = `${votes.yes} of ${votes.of} ${server.role === 'candidate' ? 'votes' : 'pre-votes'}`
  return plain([`Has ${count}`, `lastLogTerm ${server.lastTerm}, lastLogIndex ${server.lastIndex}`], `Has ${count}`)
}

function ofLeader(server: ServerView, hasNext: boolean): Remark | null {
  const { role, decided, followers, read, confirmers, wonWith } = server
  if (role !== 'leader') return null
  if (read?.index === null) return waiting(['A read waits', 'no commit in my term yet'])
  const count = `${confirmers.length} of ${followers.length + 1} confirm`
  if (read !== null)
    return waiting(
      [`A read waits at readIndex ${read.index}`, `${count} that I lead`],
      `readIndex ${read.index}: ${count}`,
    )
  if (
    hasNext &&
    decided?.type === 'steppedBack' &&
    followers.some(({ id, mode }) => id === decided.follower && mode === 'probe')
  )
    return plain([`Steps back for ${who(decided.follower)}`, `nextIndex ${decided.from} → ${decided.to}`])
  const hasJustWon =
    wonWith > 1 && decided?.type !== 'steppedBack' && followers.every(({ matchIndex }) => matchIndex === 0)
  return hasJustWon ? good(['✓ Wins the election']) : null
}

/** The numbers that the commit rule reads. */
function ofMajority({ id, configuration, followers, disk, recent, term, commitIndex }: ServerView): Remark {
  const { voters = [], outgoing = [] } = configuration ?? {}
  const matchOf = (one: string) =>
    one === id ? disk.lastIndex : (followers.find((f) => f.id === one)?.matchIndex ?? 0)
  const index = quorumCommitted(voters, outgoing, matchOf)
  const numbers = [...new Set([...voters, ...outgoing])].map(matchOf).toSorted((a, b) => b - a)
  const sorted = numbers.join(', ')
  const held = recent.find((entry) => entry.index === index)?.term ?? term
  if (index > commitIndex && held !== term)
    return waiting(
      [`Does not commit index ${index}`, `its term ${held} is not my term ${term}`],
      `Waits: entry ${index} is of old term ${held}`,
    )
  const lines = [`commitIndex ${commitIndex}`, `confirmed: ${sorted}`, `by a majority: ${index}`]
  const fits = outgoing.length === 0 && numbers.length <= 5 && disk.lastIndex < 1000
  return { lines, short: `Of ${sorted}, a majority has ${index}`, sorted: fits ? numbers : undefined }
}

function ofIncoming(server: ServerView, world: WorldView, hasCommit: boolean): Remark | null {
  const message = incomingOf(server, world)
  // The votes stay in view until the winner's first message arrives.
  if (message === null || server.decided?.type === 'vote') return null
  const { leader, term } = message
  if (message.type === 'snapshot')
    return plain(
      [`InstallSnapshot from ${who(leader)}`, `lastIncludedIndex ${message.index}`, `lastIncludedTerm ${term}`],
      `InstallSnapshot to index ${message.index}, term ${term}`,
    )
  const { prevLogIndex: index, prevLogTerm, leaderCommit } = message
  const check = `prevLogIndex ${index}, prevLogTerm ${prevLogTerm}`
  const load = hasCommit ? `${loadOf(message)}, leaderCommit ${leaderCommit}` : `carries ${loadOf(message)}`
  return toned('var(--accent)')([`AppendEntries from ${who(leader)}, term ${term}`, check, load], check)
}

function ofCut({ id, status }: ServerView, { leader }: RaftView, world: WorldView): Remark | null {
  if (leader === null || status === 'down') return null
  if (isCut(world, leader, id)) return dim([`Cannot hear ${who(leader)}`])
  return isCut(world, id, leader) ? dim([`Cannot answer ${who(leader)}`]) : null
}

function ofDecision(server: ServerView, decided: DecidedView): Remark | null {
  switch (decided.type) {
    case 'vote':
      return ofVote(server, decided)
    case 'oldTerm':
      return bad([`✕ Refused ${who(decided.leader)}`, `its term ${decided.term} < my term ${server.term}`])
    case 'mismatch': {
      const { prevLogIndex: index, prevLogTerm, found } = decided
      if (found === null) return bad(['✕ Refuses', `I have no entry ${index}`])
      const differs = `entry ${index} has term ${found}, not ${prevLogTerm}`
      return bad(['✕ Refuses', `my ${differs}`], `✕ My ${differs}`)
    }
    case 'stored':
      return ofDeleted(server, decided.deleted) ?? good([`✓ Stored ${entriesText(decided.from, decided.to)}`])
    case 'snapshot':
      return decided.isOld
        ? bad(
            ['✕ Ignored a snapshot', `its index ${decided.index} ≤ my commitIndex ${server.commitIndex}`],
            `✕ Ignored a snapshot to index ${decided.index}`,
          )
        : good(['✓ Took the snapshot', `to index ${decided.index}, term ${decided.term}`])
    default:
      return null
  }
}

/** A follower's part in a log repair: its refusal, what it has erased, or the entries that end the leader's search. */
export function ofRepair(server: ServerView, { servers, leader }: RaftView): Remark | null {
  const { id, role, decided } = server
  if (role !== 'follower' || (decided?.type !== 'mismatch' && decided?.type !== 'stored')) return null
  const remark = ofDecision(server, decided)
  if (decided.type === 'mismatch' || remark?.lost) return remark
  const progress = servers.find((one) => one.id === leader)?.followers.find((one) => one.id === id)
  return progress?.mode === 'probe' && decided.to > decided.from ? remark : null
}

/** The first write among a remark's erased entries, or else the first of them. */
export const erasedIndex = ({ erased }: ServerView, remark: Remark): number | undefined =>
  remark.lost && (erased[0] ?? remark.lost[0])?.index

/** The writes that a repair has deleted, and the other entries that its last message deleted. */
export function ofDeleted(
  { erased }: Pick<ServerView, 'erased'>,
  deleted: readonly { index: number; term: number }[],
): Remark | null {
  const writes = erased.map(({ index, client, text }) => ({
    index,
    words: [withOwner(client, plainText(text)), plainText(text)],
  }))
  const others = deleted
    .filter(({ index }) => !writes.some((write) => write.index === index))
    .map(({ index, term }) => ({ index, words: [`term ${term}`, String(term)] }))
  const lost = [...writes, ...others].toSorted((a, b) => a.index - b.index)
  const first = lost[0]
  const last = lost.at(-1)
  if (!first || !last) return null
  return {
    ...bad([`Erased ${writes.length === 1 ? writes[0]?.words[0] : `my ${entriesText(first.index, last.index)}`}`]),
    lost,
  }
}

const sign = (a: number, b: number): string => (a < b ? '<' : a > b ? '>' : '=')

function ofVote(server: ServerView, decided: Extract<DecidedView, { type: 'vote' }>): Remark {
  const { votedFor, term } = server
  const { why, lastTerm, lastIndex } = decided
  const { candidateId, lastLogTerm, lastLogIndex } = decided.message
  const logs =
    lastLogTerm === lastTerm
      ? `same term, its length ${lastLogIndex} ${sign(lastLogIndex, lastIndex)} my ${lastIndex}`
      : `its last term ${lastLogTerm} ${sign(lastLogTerm, lastTerm)} my ${lastTerm}`
  const reasons = {
    notUpToDate: logs,
    alreadyVoted: `I have voted for ${who(votedFor)}`,
    oldTerm: `I am in term ${term} already`,
    leaderCurrent: 'I hear a leader',
  }
  if (why === null && isSavingVote(server))
    return waiting([`Saves its vote for ${who(candidateId)}`, logs], `Saves its vote for ${who(candidateId)}`)
  return why === null
    ? good([`✓ Yes to ${who(candidateId)}`, logs], `✓ Yes: ${logs}`)
    : bad([`✕ No to ${who(candidateId)}`, reasons[why]], `✕ No: ${reasons[why]}`)
}
