import { leaderClient, type LeaderClientOptions } from '../../../kit/index.ts'
import type { Paxos } from '../types.ts'
import { type Request, TIMED_OUT } from './operations.ts'
import type { ClientState } from './state.ts'

type Options = Partial<LeaderClientOptions<Paxos, ClientState>> & { hasLeader?: boolean }

/** A client that sends one operation at a time, and fails those that its mode does not support. */
const clientOf = (supported: readonly Request['type'][], { hasLeader = false, ...options }: Options) =>
  leaderClient<Paxos, ClientState>({
    timers: { retry: 'again', deadline: 'timeout' },
    requests: ['Request'],
    replies: ['Answer', 'NotLeader'],
    retryAfter: (config) => config.clientRetry,
    deadline: (config) => config.clientTimeout,
    start: () => ({ kind: 'client', leader: null, current: null, waiting: [] }),
    reject: ({ type }, { config: { mode } }) =>
      supported.includes(type)
        ? null
        : { type: 'failed', why: `“${type}” needs another mode; in mode “${mode}” there is ${supported.join(', ')}` },
    firstServer: (what) => what.via ?? null,
    request: ({ serial, what }) => ({ type: 'Request', serial, what }),
    reply(_from, message) {
      if (message.type === 'NotLeader') return { type: 'redirect', serial: message.serial, leader: message.leader }
      if (message.type !== 'Answer') return null
      return { type: 'answer', serial: message.serial, outcome: message.outcome, fromLeader: hasLeader }
    },
    onEnd(self, { what, asked }, outcome) {
      self.last = { what, server: asked, outcome }
    },
    timedOut: ({ asked }) => ({ type: 'unknown', why: `${TIMED_OUT.client}; last asked ${asked}` }),
    ...options,
  })

/** Any server can propose, so a retry goes to the same one. */
export const valueClient = clientOf(['propose', 'look'], { retryServer: (asked) => asked })
export const logClient = clientOf(['write', 'read'], { hasLeader: true })
/** It never retries: a repeated conditional write could see its own effect and report “not applied”. */
export const keyClient = clientOf(['cas', 'write', 'serialRead'], {
  retryAfter: () => null,
  retryServer: (asked) => asked,
})
