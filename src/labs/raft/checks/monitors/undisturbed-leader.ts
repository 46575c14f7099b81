import {
  elapsed,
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

/** A server's uninterrupted contact with its leader. */
interface Heard {
  leader: ProcessId
  term: number
  since: Micros
  /** When it ends without another message, on the server's own clock. */
  until: Micros
}

interface Memory {
  heard: Map<ProcessId, Heard>
  /** When each server last began to ask for pre-votes. */
  asked: Map<ProcessId, Micros>
  /** When each server last became leader. */
  elected: Map<ProcessId, Micros>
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
  begin: () => ({ heard: new Map(), asked: new Map(), elected: new Map() }),
  copy: ({ heard, asked, elected }) => ({
    heard: new Map(Array.from(heard, ([id, known]) => [id, { ...known }])),
    asked: new Map(asked),
    elected: new Map(elected),
  }),
  watch(memory, event, world) {
    if (event.type === 'crashed') memory.heard.delete(event.process)
    else if (event.type === 'delivered') hear(memory, event, world)
    else if (event.type === 'noted' && world.config.preVote) {
      const { note } = event
      // A server that is told to campaign gives up its leader, however recently it has heard from it.
      if (note.type === 'becamePreCandidate') memory.heard.delete(event.process)
      if (note.type === 'becamePreCandidate') memory.asked.set(event.process, event.at)
      if (note.type === 'becameLeader') memory.elected.set(event.process, event.at)
      if (note.type === 'becameCandidate' && note.after !== 'transfer')
        return judge(memory, event.process, note.after === 'preVotes', event.at, note.term, world)
    }
    return null
  },
})

function hear(memory: Memory, event: EventOf<Raft, 'delivered'>, world: World<Raft>): void {
  const { message, process, from: leader, at } = event
  if (message.type !== 'AppendEntries' && message.type !== 'InstallSnapshot') return
  const state = world.state(process)
  const clock = elapsed(world.clock(process), at)
  const until = clock + world.configOf(process).electionTimeoutMin
  // A message that is out of date, or that the server cannot read, is no contact.
  if (state?.kind !== 'server' || state.leaderCurrentUntil !== until) return
  const term = state.currentTerm
  const heard = memory.heard.get(process)
  if (heard === undefined) {
    memory.heard.set(process, { leader, term, since: at, until })
    return
  }
  if (heard.leader !== leader || heard.term !== term || clock >= heard.until) heard.since = at
  heard.leader = leader
  heard.term = term
  heard.until = until
}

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
    // A sole voter can grant a pre-vote, and then elect itself while its answer is on the way.
    if ((memory.elected.get(leader) ?? 0) > begun) continue
    const followers = world.ids('server').filter((id) => {
      const heard = memory.heard.get(id)
      if (id === candidate || heard?.leader !== leader || heard.term !== state.currentTerm) return false
      const follower = world.state(id)
      if (follower?.kind !== 'server' || follower.currentTerm !== heard.term) return false
      return world.status(id) === 'up' && heard.since < begun && elapsed(world.clock(id), now) < heard.until
    })
    if (!isQuorum(state, (id) => id === leader || followers.includes(id))) continue
    const text = `${who(candidate)} begins term ${term}, though a majority hears ${who(leader)}, leader of term ${state.currentTerm}`
    return { text, nodes: [candidate, leader] }
  }
  return null
}
