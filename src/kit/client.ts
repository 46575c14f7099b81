import type { Micros } from '../base/units.ts'
import type { Env, LabTypes, OperationId, Place, Process, ProcessId, SendOptions } from '../kernel/types.ts'

/** The server that this client is located with: without sites and until it is moved, the n-th client belongs to the n-th server. */
export function homeServer<T extends LabTypes>(env: Place<T>): ProcessId {
  if ((env.hasMoved === true || env.sites !== undefined) && env.beside !== undefined) return env.beside
  const servers = env.peers('server')
  return servers[env.peers('client').indexOf(env.self) % servers.length] as ProcessId
}

/** The server after this one, wrapping around. */
export function nextServer<T extends LabTypes>(server: ProcessId, env: Place<T>): ProcessId {
  const servers = env.peers('server')
  return servers[(servers.indexOf(server) + 1) % servers.length] as ProcessId
}

/** The kernel numbers a client's operations across restarts: `c1#4` is the fourth. */
export const serialOf = (id: OperationId): number => Number(id.slice(id.indexOf('#') + 1))

export interface Invocation<Operation> {
  readonly id: OperationId
  readonly what: Operation
}

/** The message types of a client's requests and their replies. *Why?* uses them to explain a timeout. */
interface Exchange<T extends LabTypes> {
  readonly requests: readonly T['message']['type'][]
  readonly replies: readonly T['message']['type'][]
}

export interface OpenRequest<Operation> extends Invocation<Operation> {
  readonly server: ProcessId
}

export interface RequestClientState<Operation> {
  /** Unanswered requests, by request id. */
  open: Map<string, OpenRequest<Operation>>
}

export interface RequestClientOptions<T extends LabTypes, State> extends Exchange<T> {
  /** Each request has a timer named `<timer> <request id>`. */
  readonly timer: string
  timeout(config: T['config']): Micros
  start(durable: T['durable'] | null, env: Env<T>): State
  /** Chooses the request's id, receiver and message. */
  request(
    self: State,
    operation: Invocation<T['operation']>,
    env: Env<T>,
  ): { id: string | number; to: ProcessId; message: T['message']; how?: SendOptions }
  /** The request that a message answers, and its outcome. Null ignores the message. */
  reply(
    self: State,
    from: ProcessId,
    message: T['message'],
    env: Env<T>,
  ): { id: string | number; outcome: T['outcome'] } | null
  timedOut(self: State, request: OpenRequest<T['operation']>, env: Env<T>): T['outcome']
  /** Copies the fields other than `open` that are changed in place. */
  copy?(self: State): Partial<State>
}

/** A client that sends each request once, has any number open, and gives each one up after a timeout. */
export function requestClient<T extends LabTypes, State extends T['state'] & RequestClientState<T['operation']>>(
  options: RequestClientOptions<T, State>,
): Process<T, State> {
  const timerOf = (id: string): T['timer'] => `${options.timer} ${id}`

  /** Ignores late and duplicate replies. */
  function finish(self: State, id: string, outcome: T['outcome'], env: Env<T>): void {
    const request = self.open.get(id)
    if (request === undefined) return
    self.open.delete(id)
    env.cancelTimer(timerOf(id))
    env.complete(request.id, outcome)
  }

  return {
    start: (durable, env) => options.start(durable, env),
    invoke(self, operation, env) {
      const { id, to, message, how } = options.request(self, operation, env)
      self.open.set(String(id), { id: operation.id, what: operation.what, server: to })
      env.send(to, message, how)
      const awaits = { from: to, types: options.replies, asked: options.requests }
      env.setTimer(timerOf(String(id)), options.timeout(env.config), awaits)
    },
    receive(self, from, message, env) {
      const reply = options.reply(self, from, message, env)
      if (reply !== null) finish(self, String(reply.id), reply.outcome, env)
    },
    expire(self, timer, env) {
      const id = timer.slice(options.timer.length + 1)
      const request = self.open.get(id)
      if (request !== undefined) finish(self, id, options.timedOut(self, request, env), env)
    },
    copy: (self) => ({ ...self, ...options.copy?.(self), open: new Map(self.open) }),
  }
}

/** The operation that a `leaderClient` is working on. */
export interface Attempt<Operation> extends Invocation<Operation> {
  /** The same in every retry, so that servers can apply the request once. */
  readonly serial: number
  /** The server that was asked last. */
  asked: ProcessId
  /** That server has answered with a redirect. */
  refused: boolean
  /** An earlier server never answered, so the operation may have taken effect. */
  silence: boolean
}

export interface LeaderClientState<Operation> {
  /** The last known leader. */
  leader: ProcessId | null
  current: Attempt<Operation> | null
  waiting: Invocation<Operation>[]
}

export type LeaderReply<T extends LabTypes> =
  /** With `fromLeader`, the client sends its next request to the same server. */
  | { type: 'answer'; serial: number; outcome: T['outcome']; fromLeader: boolean }
  | { type: 'redirect'; serial: number; leader: ProcessId | null }

export interface LeaderClientOptions<T extends LabTypes, State> extends Exchange<T> {
  readonly timers: { readonly retry: T['timer']; readonly deadline: T['timer'] }
  /** The wait before a request is sent again; null sends it only once. */
  retryAfter(config: T['config'], what: T['operation']): Micros | null
  /** The wait before an operation is given up. */
  deadline(config: T['config']): Micros
  /** The initial state. Fields that the lab adds must be replaced, not changed in place. */
  start(): State
  /** An outcome that ends the operation without any request, or null. */
  reject?(what: T['operation'], env: Env<T>): T['outcome'] | null
  /** The server to ask first. Null or omitted: the known leader, or else the home server. */
  firstServer?(what: T['operation'], env: Env<T>): ProcessId | null
  /** The server to ask in a retry. Defaults to the next one. */
  retryServer?(asked: ProcessId, env: Env<T>): ProcessId
  request(attempt: Attempt<T['operation']>, env: Env<T>): T['message']
  /** Null ignores the message. */
  reply(from: ProcessId, message: T['message'], env: Env<T>): LeaderReply<T> | null
  timedOut(attempt: Attempt<T['operation']>): T['outcome']
  /** An outcome that ends the operation at a redirect. Null or omitted follows the redirect. */
  redirected?(attempt: Attempt<T['operation']>, leader: ProcessId | null, message: T['message']): T['outcome'] | null
  onAnswer?(self: State, attempt: Attempt<T['operation']>, outcome: T['outcome']): void
  /** Called for every outcome, timeouts included. */
  onEnd?(self: State, attempt: Attempt<T['operation']>, outcome: T['outcome'], env: Env<T>): void
  onRedirect?(attempt: Attempt<T['operation']>, leader: ProcessId | null, env: Env<T>): void
  onRetry?(attempt: Attempt<T['operation']>, to: ProcessId, env: Env<T>): void
}

/** A client that queues its operations, follows redirects to the leader, retries, and gives up at a deadline. */
export function leaderClient<T extends LabTypes, State extends T['state'] & LeaderClientState<T['operation']>>(
  options: LeaderClientOptions<T, State>,
): Process<T, State> {
  return {
    start: () => options.start(),
    invoke(self, operation, env) {
      self.waiting.push(operation)
      if (self.current === null) beginNext(options, self, env)
    },
    receive(self, from, message, env) {
      const { current } = self
      const reply = options.reply(from, message, env)
      if (current === null || reply === null || reply.serial !== current.serial) return
      if (reply.type === 'answer') {
        if (reply.fromLeader) self.leader = from
        options.onAnswer?.(self, current, reply.outcome)
        complete(options, self, current, reply.outcome, env)
      } else if (from === current.asked) {
        const outcome = options.redirected?.(current, reply.leader, message) ?? null
        if (outcome !== null) return complete(options, self, current, outcome, env)
        current.refused = true
        options.onRedirect?.(current, reply.leader, env)
        self.leader = reply.leader
        // Without a known leader, the retry timer tries the next server.
        if (reply.leader !== null && reply.leader !== from) ask(options, current, reply.leader, env)
      }
    },
    expire(self, timer, env) {
      const { current } = self
      if (current === null) return
      if (timer === options.timers.retry) {
        const to = options.retryServer?.(current.asked, env) ?? nextServer(current.asked, env)
        options.onRetry?.(current, to, env)
        ask(options, current, to, env)
      } else if (timer === options.timers.deadline) {
        self.leader = null
        complete(options, self, current, options.timedOut(current), env)
      }
    },
    moved(self) {
      self.leader = null
    },
    copy: (self) => ({ ...self, current: self.current && { ...self.current }, waiting: self.waiting.slice() }),
  }
}

function beginNext<T extends LabTypes, State extends LeaderClientState<T['operation']>>(
  options: LeaderClientOptions<T, State>,
  self: State,
  env: Env<T>,
): void {
  const operation = self.waiting.shift()
  if (operation === undefined) return
  const { id, what } = operation
  const server = options.firstServer?.(what, env) ?? self.leader ?? homeServer(env)
  const attempt = { id, what, serial: serialOf(id), asked: server, refused: true, silence: false }
  self.current = attempt
  const rejection = options.reject?.(what, env) ?? null
  if (rejection !== null) return complete(options, self, attempt, rejection, env)
  const awaits = { types: options.replies, asked: options.requests }
  env.setTimer(options.timers.deadline, options.deadline(env.config), awaits)
  ask(options, attempt, server, env)
}

function ask<T extends LabTypes, State>(
  options: LeaderClientOptions<T, State>,
  attempt: Attempt<T['operation']>,
  server: ProcessId,
  env: Env<T>,
): void {
  attempt.asked = server
  attempt.silence ||= !attempt.refused
  attempt.refused = false
  env.send(server, options.request(attempt, env))
  const wait = options.retryAfter(env.config, attempt.what)
  if (wait !== null)
    env.setTimer(options.timers.retry, wait, { from: server, types: options.replies, asked: options.requests })
}

function complete<T extends LabTypes, State extends LeaderClientState<T['operation']>>(
  options: LeaderClientOptions<T, State>,
  self: State,
  attempt: Attempt<T['operation']>,
  outcome: T['outcome'],
  env: Env<T>,
): void {
  self.current = null
  options.onEnd?.(self, attempt, outcome, env)
  env.cancelTimer(options.timers.retry)
  env.cancelTimer(options.timers.deadline)
  env.complete(attempt.id, outcome)
  beginNext(options, self, env)
}
