import { since2 } from '../legacy/versions.ts'
import type { PaxosConfig } from './config.ts'
import { givenState } from './given-state.ts'

/** Both `env` and `world` have these fields. */
interface Run {
  readonly config: PaxosConfig
  readonly labVersion: number
}

/** All servers are acceptors, unless a given state names some. */
export const acceptorCount = ({ config }: Run, servers: number): number =>
  givenState(config)?.acceptors?.length ?? servers

/** The number of votes in one ballot that choose a value. */
export function acceptQuorum(run: Run, all: number): number {
  const servers = acceptorCount(run, all)
  const { acceptQuorum: votes, mistakes, mode } = run.config
  if (mode === 'keys' && !since2.keysUseQuorumSetting(run)) return majorityOf(servers)
  if (mistakes.smallQuorums) return Math.max(1, Math.floor(servers / 2))
  return votes === 0 ? majorityOf(servers) : Math.min(votes, servers)
}

/** The number of promises that a ballot needs. Any such group overlaps every accept quorum (Flexible Paxos, 2016). */
export function prepareQuorum(run: Run, all: number): number {
  const servers = acceptorCount(run, all)
  const { acceptQuorum: votes, mistakes, mode } = run.config
  if (mode === 'keys' && !since2.keysUseQuorumSetting(run)) return majorityOf(servers)
  const accept = acceptQuorum(run, servers)
  return votes === 0 || mistakes.smallQuorums ? accept : servers - accept + 1
}

const majorityOf = (servers: number): number => Math.floor(servers / 2) + 1
