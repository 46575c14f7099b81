import {
  between,
  blocked,
  formatDuration,
  names,
  type ProcessId,
  type Reason,
  verb,
  type WhyNot,
  type World,
  who,
} from '../../../kit/index.ts'
import { lastIndex, lastTerm } from '../protocol/log/entry.ts'
import { isUpToDate } from '../protocol/log/log-matching.ts'
import { majorityOf } from '../protocol/quorum.ts'
import type { ServerState } from '../protocol/state.ts'
import { votersOf } from '../protocol/voters.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { roundTripText } from './round-trip.ts'

/** Explains why there is no leader: too few servers are up or connected, or an election is in progress. */
export function whyNobodyLeads(world: World<Raft>): WhyNot {
  return { question: 'Why does nobody lead?', reasons: reasonsForNone(world) }
}

function reasonsForNone(world: World<Raft>): Reason[] {
  const running = world.ids('server').find((id) => world.status(id) === 'up')
  const some = running === undefined ? null : serverState(world, running)
  const voters = some === null ? world.ids('server') : votersOf(some)
  const need = majorityOf(voters.length)
  const up = voters.filter((id) => world.has(id) && world.status(id) === 'up')
  const takes = `An election takes ${need} of ${voters.length} servers`
  if (up.length < need) {
    const gone = voters.filter((id) => world.has(id) && !up.includes(id))
    const stops = gone.map((id) => ({
      text: `${who(id)} is ${world.status(id)}.`,
      about: [id],
      because: [world.stopOf(id)],
    }))
    return [{ text: `${takes}, and ${verb(gone, 'does', 'do')} not run.`, about: gone }, ...stops]
  }
  const groups = up.map((id) => up.filter((other) => other === id || between(world, id, other) === null))
  const largest = groups.reduce((best, group) => (group.length > best.length ? group : best), [])
  if (largest.length < need) {
    const text = `${takes}, and no server reaches that many: at most ${names(largest)}.`
    const others = up.filter((id) => !largest.includes(id))
    return [{ text, about: largest }, ...blocked(world, largest[0] ?? '', others).reasons]
  }
  const slow = roundTripText(world, world.config)
  return [...(slow === null ? [] : [{ text: `${slow}.` }]), ...underWay(world, up, need), ...silence(world, up)]
}

/** Describes each candidate's received and missing votes. */
function underWay(world: World<Raft>, up: readonly ProcessId[], need: number): Reason[] {
  return up.flatMap((id): Reason[] => {
    const state = serverState(world, id)
    if (state === null || (state.role !== 'candidate' && state.role !== 'preCandidate')) return []
    const { votesGranted: granted, votesRefused: refused } = state
    const term = state.role === 'candidate' ? state.currentTerm : state.currentTerm + 1
    const no = refused.length === 0 ? '' : `; ${verb(refused, 'refuses', 'refuse')}`
    const silent = votersOf(state).filter((it) => !granted.includes(it) && !refused.includes(it))
    const text = `${who(id)} asks for term ${term} and has ${granted.length} of ${need} votes${no}.`
    return [{ text, about: [id] }, ...blocked(world, id, silent).reasons]
  })
}

/** Reports whose election timer expires first. */
function silence(world: World<Raft>, up: readonly ProcessId[]): Reason[] {
  const due = up.flatMap((id) => {
    const timer = world.timers(id).find((it) => it.timer === 'election')
    return timer === undefined ? [] : [{ id, dueAt: timer.dueAt }]
  })
  const [first] = due.toSorted((a, b) => a.dueAt - b.dueAt)
  if (first === undefined) return []
  const left = formatDuration(Math.max(0, first.dueAt - world.now))
  return [{ text: `The election timer of ${who(first.id)} is the next to run out, in ${left}.`, about: [first.id] }]
}

/** Why this server does not lead while another does. */
export function whyNotLeader(world: World<Raft>, id: ProcessId, leader: ProcessId): WhyNot {
  const question = `Why does ${who(id)} not lead?`
  const state = serverState(world, id)
  const term = serverState(world, leader)?.currentTerm
  if (state === null) return { question, reasons: [] }
  const text =
    state.leaderId === leader && state.currentTerm === term
      ? `${who(leader)} leads in term ${term}; each of its AppendEntries sets back the election timer of ${who(id)}.`
      : `${who(leader)} leads in term ${term}, and ${who(id)} has not heard of it.`
  const reasons = [{ text, about: [leader, id] }, between(world, leader, id) ?? [], tooShort(world, id, state)]
  return { question, reasons: reasons.flat() }
}

/** Reports that a majority would refuse this server's log as not up-to-date (§5.4.1). */
function tooShort(world: World<Raft>, id: ProcessId, state: ServerState): Reason[] {
  const voters = votersOf(state)
  const index = lastIndex(state.log)
  const term = lastTerm(state.log)
  const refusing = voters.filter((it) => {
    const other = it === id ? null : serverState(world, it)
    return other !== null && !isUpToDate(other.log, index, term)
  })
  if (voters.length - refusing.length > voters.length / 2) return []
  const text = `It could not win: its log ends with entry ${index} of term ${term}, and ${verb(refusing, 'has', 'have')} a more up-to-date log and would refuse (§5.4.1).`
  return [{ text, about: [id, ...refusing] }]
}
