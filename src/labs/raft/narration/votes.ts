import { plural, type ProcessId, who, type World } from '../../../kit/index.ts'
import { clusterAt, isQuorum, newestCluster } from '../checks/monitors/memory.ts'
import { majorityOf } from '../protocol/quorum.ts'
import { votersOf } from '../protocol/voters.ts'
import type { Raft } from '../types.ts'
import { membersAmong } from '../view-model/membership-view.ts'
import { serverState } from '../view-model/observe.ts'
import { roundTripText } from './round-trip.ts'

/** `3 of 5 votes (its own, n2, n4)` */
export function votesText(world: World<Raft>, winner: ProcessId, votes: readonly ProcessId[]): string {
  const state = serverState(world, winner)
  const voters = state === null ? votes : votersOf(state)
  const counted = votes.filter((id) => voters.includes(id))
  const names = [...(counted.includes(winner) ? ['its own'] : []), ...counted.filter((id) => id !== winner)]
  return `${counted.length} of ${plural(voters.length, 'vote')} (${names.map((id) => who(id)).join(', ')})`
}

/** The tally of a voter's term, if every running voter has saved a vote and nobody has a majority; otherwise null. */
export function splitVoteText(world: World<Raft>, voter: ProcessId): string | null {
  const own = serverState(world, voter)
  if (own === null || own.leaderId !== null || world.config.mistakes.voteTwice) return null
  const term = own.currentTerm
  const voters = simpleVoters(world, voter)
  const tally = new Map<ProcessId, number>()
  for (const id of voters) {
    const state = serverState(world, id)
    const vote = state !== null && world.unsynced(id) === 0 ? state : world.durable(id)
    if (vote?.currentTerm === term && vote.votedFor !== null)
      tally.set(vote.votedFor, (tally.get(vote.votedFor) ?? 0) + 1)
    else if (state !== null || (vote?.currentTerm ?? 0) > term) return null
  }
  const needed = majorityOf(voters.length)
  if (tally.size < 2 || Math.max(...tally.values()) >= needed) return null
  const counts = [...tally].map(([id, votes]) => `${who(id)} has ${votes}`).join(', ')
  const cause = roundTripText(world, world.config)
  return `Term ${term}: split vote, no leader${cause ? `. ${cause}` : ` (${counts}; a leader needs ${needed})`}`
}

/** Says that too few voters are up, if that is so in the configuration of every running voter; otherwise null. */
export function tooFewText(world: World<Raft>, needs: 'writes need' | 'a leader needs'): string | null {
  const servers = world.ids('server')
  const isUp = (id: ProcessId): boolean => servers.includes(id) && world.status(id) !== 'down'
  const known = servers.filter(isUp).map((id) => simpleVoters(world, id))
  const lacksMajority = (voters: readonly ProcessId[]) =>
    voters.length > 0 && voters.filter(isUp).length < majorityOf(voters.length)
  if (known.length === 0 || !known.every(lacksMajority)) return null
  // A running server may not know of the latest change of members.
  const latest = currentMembers(world)?.voters ?? []
  const voters = lacksMajority(latest) ? latest : (known.at(-1) as readonly ProcessId[])
  const up = voters.filter(isUp).length
  const count = `${up} of ${plural(voters.length, voters.length === servers.length ? 'server' : 'voter')}`
  return `${up > 0 ? 'Only ' : ''}${count} ${up === 1 ? 'is' : 'are'} up; ${needs} ${majorityOf(voters.length)}`
}

/** Whether a majority of the newest cluster's voters has not crashed. */
export function isMajorityUp(world: World<Raft>): boolean {
  const config = currentMembers(world)
  return config !== undefined && isQuorum({ config }, (id) => world.has(id) && world.status(id) !== 'down')
}

function currentMembers(world: World<Raft>) {
  const newest = newestCluster(world)?.id ?? 0
  const servers = world.ids('server').filter((id) => clusterAt(world, id) === newest)
  return membersAmong(world, servers)
}

/** The voters in a server's configuration; empty if a quorum is not a simple majority of them. */
function simpleVoters(world: World<Raft>, id: ProcessId): readonly ProcessId[] {
  const config = serverState(world, id)?.config
  return config === undefined || config.outgoing.length > 0 || world.config.mistakes.halfQuorum ? [] : config.voters
}
