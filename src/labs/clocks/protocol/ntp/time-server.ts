import { type Env, ms, type Process, type ProcessId } from '../../../../kit/index.ts'
import type { Clocks } from '../../types.ts'
import { isChained } from '../config.ts'
import type { TimeServerState } from '../state.ts'
import { pollNow, readTime, scheduleFirstPoll, updateTime } from './polling.ts'
import { beginTime, correctionAt, errorAt, type Origin, resetIfClockSet, toNtp } from './time-keeping.ts'

/** The time between receiving a request and answering it. */
const PROCESSING_TIME = ms(1)

/**
 * A stratum 1 server reads a GPS receiver, so its clock is right unless a command changes it. In a chain, the others
 * set their clocks as a friend does, and pass their error bound on (RFC 5905 §4).
 */
export const timeServer: Process<Clocks, TimeServerState> = {
  trueClock: true,
  start(_durable, env) {
    if (stratumOf(env) > 1) scheduleFirstPoll(env)
    return { kind: 'time', requests: 0, open: new Map(), time: beginTime(env.now() - env.elapsed()), rootDelay: 0 }
  },

  receive(self, from, message, env) {
    if (message.type === 'TimeRequest') {
      const { type: _type, ...origin } = message
      onRequest(self, from, origin, env)
    } else if (message.type === 'TimeReply') {
      const before = self.time.samples[from]?.at(-1)
      readTime(self, from, message, env)
      const sample = self.time.samples[from]?.at(-1)
      if (sample !== undefined && sample !== before) self.rootDelay = message.rootDelay + sample.delay
    }
  },

  expire(self, timer, env) {
    if (timer === 'poll') pollNow(self, env)
    else if (timer === 'replies') updateTime(self, env)
    else reply(self, Number(timer.slice('reply '.length)), env)
  },

  copy: (self) => ({ ...self, open: new Map(self.open) }),
}

const stratumOf = (env: Env<Clocks>): number => (isChained(env.config) ? env.peers('time').indexOf(env.self) + 1 : 1)

function onRequest(self: TimeServerState, from: ProcessId, origin: Origin, env: Env<Clocks>): void {
  const now = env.now()
  const elapsed = env.elapsed()
  if (stratumOf(env) === 1) self.open.set(++self.requests, { from, origin, t1: toNtp(now, env.config) })
  else {
    self.time = resetIfClockSet(self.time, now - elapsed)
    // A server that is not synchronised has no time to give.
    if (self.time.estimate === null) return
    const base = now - elapsed + correctionAt(self.time.correction, elapsed)
    const relayed = { base, error: errorAt(self.time, elapsed, env.config) }
    self.open.set(++self.requests, { from, origin, t1: toNtp(base + elapsed, env.config), relayed })
  }
  env.setTimer(`reply ${self.requests}`, PROCESSING_TIME)
}

function reply(self: TimeServerState, request: number, env: Env<Clocks>): void {
  const asked = self.open.get(request)
  if (asked === undefined) return
  self.open.delete(request)
  const { from, origin, t1, relayed } = asked
  const t2 = toNtp(relayed === undefined ? env.now() : relayed.base + env.elapsed(), env.config)
  // The receiver takes half the root delay plus the root dispersion as this server's error bound.
  const error = relayed?.error ?? 0
  const rootDelay = Math.min(self.rootDelay, 2 * error)
  const rootDispersion = error - Math.floor(rootDelay / 2)
  env.trace?.('time.reply', true, { t1, t2, error })
  env.send(from, { type: 'TimeReply', ...origin, t1, t2, stratum: stratumOf(env), rootDelay, rootDispersion })
}
