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
import { type Entry, entryAt, termAt } from '../protocol/log/entry.ts'
import { majorityOf } from '../protocol/quorum.ts'
import type { ServerState } from '../protocol/state.ts'
import { hasQuorum, votersOf } from '../protocol/voters.ts'
import type { Raft } from '../types.ts'
import { currentLeader, logOf, serverState } from '../view-model/observe.ts'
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
  const reasons = [{ text, about: [knows[0], id] }, between(world, knows[0], id) ?? []].flat()
  return [{ question: `Why does ${who(id)} not know that entry ${index} is committed?`, reasons }]
}

/** The entry at the index `name`, read from disk if the server is down. */
export const entryOf = (world: World<Raft>, id: ProcessId, name: string): Entry | null =>
  entryAt(logOf(world, id), Number(name)) ?? null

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
  return [counted, ...reasons, ...free.map((it) => ({ text: transitText(world, id, leader, it, index), about: [it] }))]
}

/** Explains the delay for a server that no fault blocks. */
function transitText(world: World<Raft>, leader: ProcessId, state: ServerState, id: ProcessId, index: number): string {
  if (id === leader) return `${who(id)}’s own disk has not kept it yet.`
  const sent = (a: ProcessId, b: ProcessId) =>
    world.flights().flatMap(({ from, to, message }) => (from === a && to === b ? [message] : []))
  if (sent(leader, id).some((one) => one.type === 'AppendEntries' && one.entries.some((it) => it.index === index)))
    return `To ${who(id)} it is on its way.`
  if (sent(id, leader).some(({ type }) => type === 'AppendEntriesReply')) return `${who(id)}’s answer is on its way.`
  const progress = state.progress.get(id)
  if (progress?.mode === 'snapshot') return `${who(id)} is being sent a snapshot first.`
  return `${who(id)} is known to agree up to entry ${progress?.match ?? 0}, and is sent the rest from there.`
}

/** No leader has the entry: either there is no leader, or the leader's log differs. */
function withoutLeader(world: World<Raft>, id: ProcessId, { index, term }: Entry): Reason[] {
  const leader = currentLeader(world)
  const state = leader === null ? null : serverState(world, leader)
  if (leader === null || state === null)
    return [{ text: `Only a leader commits, and nobody leads who has it.` }, ...whyNobodyLeads(world).reasons]
  const theirs = termAt(state.log, index)
  const instead = theirs === 0 ? 'has nothing there' : `has an entry of term ${theirs} there`
  const text = `${who(leader)} leads in term ${state.currentTerm} and ${instead}: when ${who(id)} hears from it, entry ${index} of term ${term} is dropped.`
  return [{ text, about: [leader, id] }, between(world, leader, id) ?? []].flat()
}

/** Reports that a leader has been replaced without knowing it. */
function isReplaced(world: World<Raft>, id: ProcessId, state: ServerState): Reason[] {
  const later = world.ids('server').find((it) => {
    const other = serverState(world, it)
    return other !== null && other.role === 'leader' && other.currentTerm > state.currentTerm
  })
  if (later === undefined) return []
  return [{ text: `${who(later)} leads in a later term, of which ${who(id)} has not heard.`, about: [later, id] }]
}

/** The running servers that have this entry. */
function holders(world: World<Raft>, { index, term }: Entry): [ProcessId, ServerState][] {
  return world.ids('server').flatMap((id): [ProcessId, ServerState][] => {
    const state = serverState(world, id)
    return state !== null && entryAt(state.log, index)?.term === term ? [[id, state]] : []
  })
}
