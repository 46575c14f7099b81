import { homeServer, requestClient, serialOf } from '../../../kit/index.ts'
import { since2 } from '../legacy/versions.ts'
import type { Crdt } from '../types.ts'
import type { ClientState } from './state.ts'

/** A person uses only their own device, over a link without delay or loss. */
export const client = requestClient<Crdt, ClientState>({
  requests: ['Request'],
  replies: ['Reply'],
  timer: 'patience',
  timeout: (config) => config.patience,
  start: () => ({ kind: 'client', open: new Map() }),
  request(_self, { id, what }, env) {
    const serial = serialOf(id)
    const message = { type: 'Request', serial, request: what } as const
    return { id: serial, to: homeServer(env), message, how: { channel: 'stream' } }
  },
  reply: (_self, _from, message) =>
    message.type === 'Reply' ? { id: message.serial, outcome: message.outcome } : null,
  timedOut: () => ({ type: 'unknown' }),
})

export const isLocal = (from: string, to: string): boolean => from[0] === 'c' || to[0] === 'c'

export const sharesDevice = (from: string, to: string, run: { readonly labVersion: number }): boolean =>
  isLocal(from, to) && since2.sparesOwnDevice(run)
