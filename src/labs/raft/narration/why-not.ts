import {
  between,
  onPage,
  type ProcessId,
  type Reason,
  type Subject,
  verb,
  who,
  type WhyNot,
  type World,
} from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'
import { operationText } from './labels.ts'
import { whyNobodyLeads, whyNotLeader } from './why-no-leader.ts'
import { uncommitted, whyNotCommitted } from './why-not-committed.ts'
import type { ServerState } from '../protocol/state.ts'

/** Explains what the subject is still waiting for. */
export function whyNot(world: World<Raft>, subject: Subject): readonly WhyNot[] {
  switch (subject.type) {
    case 'process':
      if (!world.has(subject.process)) return []
      return world.ids('client').includes(subject.process)
        ? waiting(world, subject.process)
        : ofServer(world, subject.process)
    case 'item':
      return whyNotCommitted(world, subject.process, subject.name)
    case 'operation': {
      const client = subject.id.slice(0, subject.id.lastIndexOf('#'))
      return world.has(client) ? waiting(world, client, subject.id) : []
    }
    default:
      return []
  }
}

function ofServer(world: World<Raft>, id: ProcessId): readonly WhyNot[] {
  const leader = currentLeader(world)
  if (leader === null) return [whyNobodyLeads(world)]
  if (leader === id) return []
  const state = serverState(world, id)
  return state === null || state.role === 'leader' ? [] : [whyNotLeader(world, id, leader)]
}

/** Why a client has no answer yet. */
function waiting(world: World<Raft>, client: ProcessId, id?: string): WhyNot[] {
  const state = world.state(client)
  if (state === null || state.kind !== 'client' || state.current === null) return []
  const { current } = state
  const what = onPage(`“${operationText(current.what)}”`, current.id)
  if (id !== undefined && current.id !== id) {
    if (!state.waiting.some((it) => it.id === id)) return []
    const text = `${who(client)} does one thing at a time, and still waits for ${what}.`
    return [{ question: `Why has ${onPage('the request', id)} not begun?`, reasons: [{ text, about: [client] }] }]
  }
  const reasons = whyNoAnswer(world, client, current.asked, current.serial)
  return [{ question: `Why does ${who(client)} wait for ${what}?`, reasons }]
}

function whyNoAnswer(world: World<Raft>, client: ProcessId, asked: ProcessId, serial: number): Reason[] {
  const first: Reason = { text: `It has asked ${who(asked)}, and has no answer.`, about: [client, asked] }
  const blocked = between(world, client, asked)
  if (blocked !== null) return [first, blocked]
  const server = serverState(world, asked)
  if (server === null) return [first]
  const parked = server.parked.find((read) => read.client === client && read.serial === serial)
  if (parked !== undefined) return [first, ofParkedRead(asked, parked.index, server.lastApplied)]
  if (server.role !== 'leader') {
    const known = server.leaderId === null ? 'knows no leader' : `takes ${who(server.leaderId)} for the leader`
    return [first, { text: `${who(asked)} does not lead: it ${known}.`, about: [asked] }, ...noLeader(world)]
  }
  const read = server.reads.find((it) => it.client === client && it.serial === serial)
  if (read !== undefined) return [first, ...ofRead(world, asked, server, read)]
  const entry = server.log.slice().findLast((it) => it.client === client && it.serial === serial)
  if (entry === undefined) return [first, { text: `The request has not reached ${who(asked)} yet.`, about: [asked] }]
  return [first, ...uncommitted(world, asked, entry)]
}

const noLeader = (world: World<Raft>): readonly Reason[] =>
  currentLeader(world) === null ? whyNobodyLeads(world).reasons : []

function ofParkedRead(id: ProcessId, index: number | null, applied: number): Reason {
  const text =
    index === null
      ? `${who(id)} has asked the leader how far it must have applied, and has no answer.`
      : `${who(id)} answers when it has applied entry ${index}; it has come to ${applied}.`
  return { text, about: [id] }
}

/** A leader confirms that it still leads before it answers a read (thesis §6.4). */
function ofRead(world: World<Raft>, id: ProcessId, server: ServerState, read: ServerState['reads'][0]): Reason[] {
  if (read.index === null) {
    const text = `${who(id)} has committed nothing in its own term yet, so it does not know what is committed (thesis §6.4).`
    return [{ text, about: [id] }]
  }
  const silent = server.config.voters.filter((it) => it !== id && (server.answered[it] ?? 0) < read.round)
  const text = `${who(id)} may answer once a majority has confirmed that it still leads (thesis §6.4); ${verb(silent, 'has', 'have')} not.`
  return [{ text, about: [id, ...silent] }, ...silent.flatMap((it) => between(world, id, it) ?? [])]
}
