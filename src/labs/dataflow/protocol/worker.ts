import type { Process } from '../../../kernel/types.ts'
import type { Flow, FlowEnv } from '../types.ts'
import { search } from './batch/find.ts'
import { initialBlocks } from './batch/hdfs.ts'
import { finishTask, onPart, onPull, onRun, readLocally, reportFailedPulls, throttle } from './batch/tasks.ts'
import { hasStream, HEARTBEAT, MASTER } from './config.ts'
import type { Message } from './messages.ts'
import type { Worker } from './state.ts'
import { initialHosts } from './stream/nimbus.ts'
import { adopt, emit, onStreamMessage, rotate } from './stream/topology.ts'

/** A machine with a data node, slots for batch tasks, and the stream tasks that Nimbus gives it. */
export const worker: Process<Flow, Worker> = {
  start(durable, env) {
    const old = durable?.kind === 'worker' ? durable : null
    const self: Worker = {
      kind: 'worker',
      boot: 1 + Math.floor(env.random() * 1e9),
      slowdown: 1,
      // The file is written before the run begins. A disk that is wiped later stays empty.
      blocks: old?.blocks ?? (env.now() === 0 ? initialBlocks(env.self, env) : []),
      cached: [],
      files: new Map(),
      attempts: new Map(),
      finished: new Map(),
      job: 0,
      hosts: old?.hosts ?? initialHosts(env),
      version: old?.version ?? 0,
      spout: null,
      trees: new Map(),
      counts: new Map(),
      emitted: [],
    }
    save(self, env)
    env.setTimer('heartbeat', 1 + Math.floor(env.random() * HEARTBEAT))
    if (hasStream(env.config)) adopt(self, env)
    return self
  },

  receive,

  expire(self, timer, env) {
    if (timer === 'emit') emit(self, env)
    else if (timer === 'rotate') rotate(self, env)
    else if (timer === 'heartbeat') {
      env.setTimer('heartbeat', HEARTBEAT)
      const { boot, blocks, cached } = self
      env.send(MASTER, { type: 'Heartbeat', boot, blocks, cached, running: [...self.attempts.keys()] })
      reportFailedPulls(self, env)
    } else finishTask(self, Number(timer.slice('task '.length)), env)
  },

  act(self, action, env) {
    if (action.type === 'throttle') throttle(self, action.factor, env)
  },

  refusal(_self, action, { config }) {
    if (action.type !== 'throttle') return 'only the master starts jobs'
    if (config.system === 'stream') return 'a stream has no batch tasks'
    return action.factor >= 1 && action.factor <= 100 ? null : 'the factor must be from 1 to 100'
  },

  copy: (self) => ({
    ...self,
    files: new Map(self.files),
    attempts: new Map([...self.attempts].map(([id, attempt]) => [id, { ...attempt }])),
    finished: new Map(self.finished),
    spout: self.spout && { ...self.spout },
    trees: new Map(self.trees),
    counts: new Map(self.counts),
  }),
}

function save({ boot, blocks, hosts, version }: Worker, env: FlowEnv): void {
  env.persist({ kind: 'worker', boot, blocks, hosts, version })
}

function receive(self: Worker, from: string, message: Message, env: FlowEnv): void {
  if (message.type === 'Run') onRun(self, message, env)
  else if (message.type === 'Kill') self.attempts.delete(message.attempt)
  else if (message.type === 'Pull') onPull(self, from, message, env)
  else if (message.type === 'Part') onPart(self, message, env)
  else if (message.type === 'Find') search(self, from, message, env)
  else if (message.type === 'Copy') {
    if (self.blocks.includes(message.block)) env.send(message.to, { type: 'Block', block: message.block })
  } else if (message.type === 'Block' || message.type === 'Delete') {
    const others = self.blocks.filter((block) => block !== message.block)
    self.blocks = message.type === 'Block' ? [...others, message.block] : others
    save(self, env)
  } else if (message.type === 'Assign') {
    if (message.version <= self.version) return
    Object.assign(self, { hosts: message.hosts, version: message.version })
    save(self, env)
    adopt(self, env)
  } else onStreamMessage(self, from, message, env)
  if (message.type === 'Run' || message.type === 'Part') readLocally(self, env)
}
