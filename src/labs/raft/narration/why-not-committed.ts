import {
  between,
  blocked,
  type ProcessId,
  type Reason,
  verb,
  type WhyNot,
  type World,
  who,
} from '../../../kit/index.ts'
import { type Entry, entryAt, type EntryLog, termAt } from '../protocol/log/entry.ts'
import { majorityOf } from '../protocol/quorum.ts'
import type { ServerState } from '../protocol/state.ts'
import { hasQuorum, votersOf } from '../protocol/voters.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { whyNobodyLeads } from './why-no-leader.ts'

/** Explains why an entry is not committed: which servers lack it, and what blocks them. */
export function whyNotCommitted(world: World<Raft>, id: ProcessId, name: string): WhyNot[] {
  const entry = entryOf(world, id, name)
  if (entry === null) return []
  const { index } = entry
  if ((serverState(world, id)?.commitIndex ?? 0) >= index) return []
  const knows = holders(world, entry).find(([, state]) => state.commitIndex >= index)
  if (knows === undefined)
    return [{ question: `Why is entry ${index} not committed?`, reasons: uncommitted(world, id, entry) }]
  const text = `${who(knows[0])} knows that it is; ${who(id)} hears of it with the leader’s next AppendEntries.`
  const reasons = [{ text, about: [knows[0], id] }, ...obstacle(world, knows[0], id)]
  return [{ question: `Why does ${who(id)} not know that entry ${index} is committed?`, reasons }]
}

/** The entry at the index `name`, read from disk if the server is down. */
export function entryOf(world: World<Raft>, id: ProcessId, name: string): Entry | null {
  const log: EntryLog | undefined = serverState(world, id)?.log ?? world.durable(id)?.log
  return (log === undefined ? undefined : entryAt(log, Number(name))) ?? null
}

/** Explains an uncommitted entry of server `id`, from the view of a leader that has it, if any. */
export function uncommitted(world: World<Raft>, id: ProcessId, entry: Entry): Reason[] {
  const leaders = holders(world, entry).filter(([, state]) => state.role === 'leader')
  const [leader] = leaders.toSorted(([, a], [, b]) => b.currentTerm - a.currentTerm)
  if (leader === undefined) return withoutLeader(world, id, entry)
  return [...byLeader(world, leader[0], leader[1], entry), ...isReplaced(world, leader[0], leader[1])]
}

function byLeader(world: World<Raft>, id: ProcessId, leader: ServerState, { index, term }: Entry): Reason[] {
  const voters = votersOf(leader)
  const has = (it: ProcessId): boolean =>
    it === id ? leader.syncedIndex >= index : (leader.progress.get(it)?.match ?? 0) >= index
  const lack = voters.filter((it) => !has(it))
  const hold = voters.filter(has)
  const counted: Reason = {
    text: `By all that ${who(id)} knows, ${verb(hold, 'holds', 'hold')} it and ${verb(lack, 'lacks', 'lack')} it; it takes ${majorityOf(voters.length)} of ${voters.length}.`,
    about: voters,
  }
  if (hasQuorum(leader, { config: world.configOf(id) }, has)) {
    if (term === leader.currentTerm)
      return [{ ...counted, text: `${who(id)} is about to commit it: a majority holds it.` }]
    const text = `A majority holds it, but it is of term ${term}: ${who(id)} commits by counting only entries of its own term ${leader.currentTerm}, and this one with them (§5.4.2).`
    return [{ text, about: [id] }]
  }
  const { reasons, free } = blocked(world, id, lack)
  return [counted, ...reasons, ...free.map((it) => whyInTransit(world, id, leader, it, index))]
}

/** Explains the delay for a server that no fault blocks. */
function whyInTransit(world: World<Raft>, leader: ProcessId, state: ServerState, id: ProcessId, index: number): Reason {
  if (id === leader) return { text: `${who(id)}’s own disk has not kept it yet.`, about: [id] }
  const flights = world.flights()
  const brings = flights.some(
    ({ from, to, message }) =>
      from === leader &&
      to === id &&
      message.type === 'AppendEntries' &&
      message.entries.some((it) => it.index === index),
  )
  if (brings) return { text: `To ${who(id)} it is on its way.`, about: [id] }
  const answers = flights.some(
    ({ from, to, message }) => from === id && to === leader && message.type === 'AppendEntriesReply',
  )
  if (answers) return { text: `${who(id)}’s answer is on its way.`, about: [id] }
  const progress = state.progress.get(id)
  if (progress?.mode === 'snapshot') return { text: `${who(id)} is being sent a snapshot first.`, about: [id] }
  return {
    text: `${who(id)} is known to agree up to entry ${progress?.match ?? 0}, and is sent the rest from there.`,
    about: [id],
  }
}

/** No leader has the entry: either there is no leader, or the leader's log differs. */
function withoutLeader(world: World<Raft>, id: ProcessId, { index, term }: Entry): Reason[] {
  const leader = world
    .ids('server')
    .map((it) => ({ it, state: serverState(world, it) }))
    .find(({ state }) => state?.role === 'leader')
  if (leader === undefined || leader.state === null) {
    return [{ text: `Only a leader commits, and nobody leads who has it.` }, ...whyNobodyLeads(world).reasons]
  }
  const theirs = termAt(leader.state.log, index)
  const instead = theirs === 0 ? 'has nothing there' : `has an entry of term ${theirs} there`
  return [
    {
      text: `${who(leader.it)} leads in term ${leader.state.currentTerm} and ${instead}: when ${who(id)} hears from it, entry ${index} of term ${term} is dropped.`,
      about: [leader.it, id],
    },
    ...obstacle(world, leader.it, id),
  ]
}

/** Reports that a leader has been replaced without knowing it. */
function isReplaced(world: World<Raft>, id: ProcessId, state: ServerState): Reason[] {
  const later = world.ids('server').find((it) => {
    const other = serverState(world, it)
    return other !== null && other.role === 'leader' && other.currentTerm > state.currentTerm
  })
  if (later === undefined) return []
  return [{ text: `${later} leads in a later term, of which ${who(id)} has not heard.`, about: [later, id] }]
}

const obstacle = (world: World<Raft>, a: ProcessId, b: ProcessId): Reason[] => {
  const reason = between(world, a, b)
  return reason === null ? [] : [reason]
}

/** The running servers that have this entry. */
function holders(world: World<Raft>, { index, term }: Entry): [ProcessId, ServerState][] {
  return world.ids('server').flatMap((id): [ProcessId, ServerState][] => {
    const state = serverState(world, id)
    return state !== null && entryAt(state.log, index)?.term === term ? [[id, state]] : []
  })
}
