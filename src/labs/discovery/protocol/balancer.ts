import { seconds } from '../../../base/units.ts'
import type { Env, Process, ProcessId } from '../../../kernel/types.ts'
import type { Discovery } from '../types.ts'
import {
  choose,
  firstAddresses,
  lookUp,
  newList,
  onLookupResponse,
  onLookupTimer,
  record,
  REQUEST_TIMEOUT,
  setList,
  watchFrom,
} from './address-list.ts'
import { isWarm } from './start.ts'
import type { Message } from './messages.ts'
import { processAt, uniform } from './rules.ts'
import type { BalancerState } from './state.ts'

type E = Env<Discovery>

const CHECK_EVERY = seconds(2)
const [FALL, RISE] = [3, 2]

/** Learns of instances by a blocking query, checks them itself as HAProxy does, and passes requests on. */
export const balancer: Process<Discovery, BalancerState> = {
  start(_durable, env) {
    const known = isWarm(env) && env.elapsed() === 0 ? firstAddresses(env) : []
    const backends = known.map((address) => ({ address, up: true, streak: 0, asked: false }))
    const self: BalancerState = { kind: 'balancer', ...newList(known, env), backends }
    env.setTimer('check', uniform(env, 1, CHECK_EVERY))
    lookUp(self, env)
    return self
  },

  receive(self, from, message, env) {
    if (message.type === 'Request') pass(self, from, message, env)
    else if (message.type === 'Reply') {
      self.open = self.open.filter(({ id, address }) => id !== message.id || address !== message.address)
      record(self, message.address, message.result, env)
      env.send(message.origin, message)
    } else if (message.type === 'CheckReply') judge(self, message.address, message.status !== 'critical', env)
    else if (onLookupResponse(self, from, message, env) && message.type === 'Answer') {
      self.backends = message.rows.map(
        ({ address }) =>
          self.backends.find((one) => one.address === address) ?? { address, up: false, streak: 0, asked: false },
      )
      listBackends(self, env)
      watchFrom(self, message.index, env)
    }
  },

  expire(self, timer, env) {
    if (timer === 'lookup') return onLookupTimer(self, env)
    env.setTimer('check', CHECK_EVERY)
    for (const { address, asked } of self.backends) {
      if (asked) judge(self, address, false, env)
      env.send(processAt(address), { type: 'Check', id: 0, address })
    }
    self.backends = self.backends.map((one) => ({ ...one, asked: true }))
  },
  copy: (self) => ({ ...self }),
}

function pass(self: BalancerState, from: ProcessId, request: Extract<Message, { type: 'Request' }>, env: E): void {
  const isOpen = ({ sentAt }: { sentAt: number }) => env.elapsed() - sentAt < REQUEST_TIMEOUT
  for (const one of self.open) if (!isOpen(one)) record(self, one.address, 'timeout', env)
  self.open = self.open.filter(isOpen)
  const address = choose(self, env)
  if (address === null) return env.send(from, { ...request, type: 'Reply', result: 'nobody' })
  self.open = [...self.open, { id: request.id, address, sentAt: env.elapsed() }]
  env.send(processAt(address), { ...request, address })
}

function judge(self: BalancerState, address: string, passed: boolean, env: E): void {
  self.backends = self.backends.map((one) => {
    if (one.address !== address) return one
    const streak = passed === one.up ? 0 : one.streak + 1
    return streak >= (one.up ? FALL : RISE)
      ? { address, up: passed, streak: 0, asked: false }
      : { ...one, streak, asked: false }
  })
  if (!self.silent || !env.config.mistakes.forgetOnSilence) listBackends(self, env)
}

function listBackends(self: BalancerState, env: E): void {
  setList(
    self,
    self.backends.filter(({ up }) => up).map(({ address }) => address),
    true,
    env,
  )
}
