import type { Env } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { staysVoter } from '../membership/configuration.ts'
import { silentVoters } from '../membership/membership.ts'
import type { ServerState } from '../state.ts'
import { startTransfer } from './transfer.ts'

/**
 * etcd's `EtcdServer.Stop`: a leader hands over to a voter that answers it, and exits when it hears of the next leader
 * or after a request's timeout. Any other server exits at once.
 */
export function beginStop(self: ServerState, env: Env<Raft>): void {
  const successor = self.role === 'leader' ? (self.transfer ?? bestSuccessor(self, env)) : undefined
  if (successor === undefined) return finishStop(env)
  self.isStopping = true
  env.setTimer('stop', env.config.clientTimeout)
  if (self.transfer === null) startTransfer(self, successor, env)
}

export function finishStop(env: Env<Raft>): void {
  env.note({ type: 'stopped' })
  env.exit()
}

/** etcd takes the voter that has been connected longest. Without connections, this takes the one that answered last. */
function bestSuccessor(self: ServerState, env: Env<Raft>) {
  const silent = silentVoters(self, env)
  return self.config.voters
    .filter((id) => id !== env.self && staysVoter(self, id) && !silent.includes(id))
    .toSorted((a, b) => (self.answered[b] ?? 0) - (self.answered[a] ?? 0))[0]
}
