import {
  type EventOf,
  type Finding,
  type Micros,
  monitor,
  type ProcessId,
  type World,
  who,
} from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { clusterAt, isQuorum } from './memory.ts'

/** A server's leader, when their uninterrupted contact began, and when it ends without another message. */
interface Heard {
  leader: ProcessId
  term: number
  since: Micros
  until: Micros
}

interface Memory {
  heard: Map<ProcessId, Heard>
  /** When each server last began to ask for pre-votes. */
  asked: Map<ProcessId, Micros>
}

/**
 * This check is exact. A server in continuous contact with the leader since before the pre-vote must have refused it.
 * If a majority did, the candidate cannot have won.
 */
export const undisturbedLeader = monitor<Raft, Memory>({
  name: 'Undisturbed Leader',
  says: 'With pre-vote, nobody begins a term while a majority hears the leader.',
  source: 'Raft thesis §9.6, §4.2.3',
  on: ['delivered', 'noted', 'crashed'],
  begin: () => ({ heard: new Map(), asked: new Map() }),
  copy: ({ heard, asked }) => ({
    heard: new Map(Array.from(heard, ([id, known]) => [id, { ...known }])),
    asked: new Map(asked),
  }),
  watch(memory, event, world) {
    if (event.type === 'crashed') memory.heard.delete(event.process)
    if (!world.config.preVote) return null
    if (event.type === 'delivered') hear(memory, event, world)
    else if (event.type === 'noted') {
      const { note } = event
      if (note.type === 'becamePreCandidate') memory.asked.set(event.process, event.at)
      if (note.type === 'becameCandidate' && note.after !== 'transfer')
        return judge(memory, event.process, note.after === 'preVotes', event.at, note.term, world)
    }
    return null
  },
})

function hear(memory: Memory, event: EventOf<Raft, 'delivered'>, world: World<Raft>): void {
  const { message, process, from: leader, at } = event
  if (message.type !== 'AppendEntries') return
  const state = world.state(process)
  if (state?.kind !== 'server' || state.currentTerm !== message.term) return
  const { term } = message
  // Like the server, it goes by the timeout in force now, which the user may change before the next message.
  const until = at + contactTimeout(world)
  const heard = memory.heard.get(process)
  if (heard === undefined) {
    memory.heard.set(process, { leader, term, since: at, until })
    return
  }
  if (heard.leader !== leader || heard.term !== term || at >= heard.until) heard.since = at
  heard.leader = leader
  heard.term = term
  heard.until = until
}

/** Somewhat less than the minimum election timeout: a server's own clock may be fast. */
const contactTimeout = (world: World<Raft>): Micros => world.config.electionTimeoutMin * 0.8

function judge(
  memory: Memory,
  candidate: ProcessId,
  asked: boolean,
  now: Micros,
  term: number,
  world: World<Raft>,
): Finding | null {
  const begun = asked ? (memory.asked.get(candidate) ?? now) : now
  for (const leader of world.ids('server')) {
    const state = world.state(leader)
    if (leader === candidate || state?.kind !== 'server' || state.role !== 'leader') continue
    if (clusterAt(world, leader) !== clusterAt(world, candidate)) continue
    const followers = world.ids('server').filter((id) => {
      const heard = memory.heard.get(id)
      if (id === candidate || heard?.leader !== leader || heard.term !== state.currentTerm) return false
      return world.status(id) === 'up' && heard.since < begun && now < heard.until
    })
    if (!isQuorum(state, (id) => id === leader || followers.includes(id))) continue
    const text = `${who(candidate)} begins term ${term}, though a majority hears ${who(leader)}, leader of term ${state.currentTerm}`
    return { text, nodes: [candidate, leader] }
  }
  return null
}
