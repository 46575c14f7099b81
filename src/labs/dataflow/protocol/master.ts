import { ms, type Process, seconds } from '../../../kit/index.ts'
import { since2 } from '../legacy/versions.ts'
import type { Flow, FlowEnv } from '../types.ts'
import { checkAttempts, onPullFailed, onWriteFailed } from './batch/attempts.ts'
import { answerQueries, gather, scatter } from './batch/find.ts'
import { initialBlocks, replicate } from './batch/hdfs.ts'
import { copyOf, loseOutput, onDone, submit } from './batch/jobs.ts'
import { schedule } from './batch/scheduler.ts'
import { hasStream, isBatch, LOG } from './config.ts'
import { type Of, type Program, PROGRAMS } from './messages.ts'
import type { Durable, Job, Master, Peer } from './state.ts'
import { initialHosts, reassign } from './stream/nimbus.ts'
import { corpusOf } from './text/corpus.ts'

export const TICK = ms(100)

/** HDFS's name node, the job master and Storm's Nimbus in one process. After a restart it submits an unfinished job again. */
export const master: Process<Flow, Master> = {
  initialDisk: (env): Durable | null =>
    since2.startsFromDisk(env)
      ? { kind: 'master', boot: 0, jobs: 0, hosts: initialHosts(env), version: 0, finished: null }
      : null,

  start(durable, env) {
    const old = durable?.kind === 'master' ? durable : null
    const isBeginning = since2.startsFromDisk(env) ? env.elapsed() === 0 : old === null
    const peers = env.founders('server').map((id): [string, Peer] => {
      // The places of blocks are only in memory. After a restart they come from heartbeats.
      const blocks = isBeginning ? initialBlocks(id, env) : []
      return [id, { heardAt: env.elapsed(), boot: 0, lost: false, dead: false, blocks, cached: [] }]
    })
    const { boot = 0, jobs = 0, version = 0, hosts = initialHosts(env), finished = null } = old ?? {}
    const rest = { boot: boot + 1, jobs, version, hosts, ids: boot * 1e7 }
    const self: Master = {
      kind: 'master',
      peers: new Map(peers),
      job: finished && copyOf(finished),
      earlierJobs: [],
      queries: new Map(),
      ...rest,
    }
    if (old === null && since2.startsFromDisk(env)) {
      env.note({ type: 'diskEmpty' })
      env.exit()
      return self
    }
    save(self, env)
    env.setTimer('tick', TICK)
    if (isBatch(env.config)) env.setTimer('submit', env.config.submitAt)
    if (env.config.system === 'lambda') env.setTimer('submit', env.config.batchEvery)
    if (env.config.system !== 'stream') env.setTimer('replicate', seconds(1))
    return self
  },

  receive(self, from, message, env) {
    if (message.type === 'Heartbeat') onHeartbeat(self, from, message, env)
    else if (message.type === 'Ask') scatter(self, from, message, env)
    else if (message.type === 'Found') gather(self, from, message, env)
    else if (message.type === 'PullFailed') onPullFailed(self, message, env)
    else if (message.type === 'WriteFailed') onWriteFailed(self, message, env)
    else if (message.type === 'LogEnd' && message.lines > 0) begin(self, 'collect', message.lines, env)
    else if (message.type === 'Done') {
      const peer = self.peers.get(from)
      if (peer?.lost === false) self.peers.set(from, { ...peer, cached: message.cached, isCacheFresh: true })
      const wasStored = storedJob(self, env) !== null
      onDone(self, from, message, env)
      if (!wasStored && storedJob(self, env) !== null) save(self, env)
      schedule(self, env)
    }
  },

  expire(self, timer, env) {
    if (timer === 'tick') tick(self, env)
    else if (timer === 'replicate') {
      env.setTimer('replicate', Math.max(seconds(1), env.config.heartbeat))
      replicate(self, env)
    } else if (isBatch(env.config)) {
      const program = env.config.system === 'rdd' ? env.config.program : 'collect'
      if (self.job === null) begin(self, program, corpusOf(env).lines.length, env)
    } else if (env.config.system === 'lambda' && self.job?.done !== false) {
      env.setTimer('submit', env.config.batchEvery)
      env.send(LOG, { type: 'Poll' })
    }
  },

  act(self, action, env) {
    if (env.config.system === 'lambda') env.send(LOG, { type: 'Poll' })
    else if (action.type === 'run') begin(self, action.program, corpusOf(env).lines.length, env)
  },

  refusal(self, action, { config }) {
    if (action.type !== 'run') return 'only a worker can do that'
    if (config.system === 'stream') return 'a stream runs all the time'
    if (!PROGRAMS.includes(action.program)) return `the program must be one of ${PROGRAMS.join(', ')}`
    if (config.system !== 'rdd' && action.program !== 'collect') return 'MapReduce runs only collect'
    return self.job?.done === false ? 'a job is running' : null
  },

  copy: (self) => ({
    ...self,
    peers: new Map(self.peers),
    queries: new Map(self.queries),
    job: self.job && copyOf(self.job),
  }),
}

/** The job whose output is a file in HDFS. The next job replaces that file. */
const storedJob = ({ job }: Master, env: FlowEnv): Job | null =>
  since2.keepsOutput(env) && env.config.system === 'mapreduce' && job?.done && !job.failed ? job : null

function save(self: Master, env: FlowEnv): void {
  const { boot, jobs, hosts, version } = self
  const job = storedJob(self, env)
  env.persist({ kind: 'master', boot, jobs, hosts, version, finished: job && copyOf(job) })
}

function begin(self: Master, program: Program, lines: number, env: FlowEnv): void {
  if (self.job?.done === false) return
  submit(self, program, lines, env)
  save(self, env)
  schedule(self, env)
}

function tick(self: Master, env: FlowEnv): void {
  env.setTimer('tick', TICK)
  for (const [worker, peer] of self.peers) {
    const silence = env.elapsed() - peer.heardAt
    if (!peer.lost && silence > env.config.lostAfter) {
      self.peers.set(worker, { ...peer, lost: true, cached: [] })
      env.note({ type: 'workerLost', worker })
      forget(self, worker, env)
    } else if (peer.lost && !peer.dead && env.config.system !== 'stream' && silence > env.config.deadAfter) {
      self.peers.set(worker, { ...peer, dead: true })
      env.note({ type: 'nodeDead', worker })
    }
  }
  if (hasStream(env.config) && reassign(self, env)) save(self, env)
  schedule(self, env)
  answerQueries(self, env)
}

function forget(self: Master, worker: string, env: FlowEnv): void {
  for (const task of self.job?.tasks ?? []) task.running = task.running.filter((attempt) => attempt.worker !== worker)
  loseOutput(self, worker, env)
}

function onHeartbeat(self: Master, from: string, message: Of<'Heartbeat'>, env: FlowEnv): void {
  const { boot, blocks, cached, isUnassigned } = message
  const peer = self.peers.get(from)
  const known = peer?.boot ?? 0
  if (known !== 0 && boot !== known) forget(self, from, env)
  // A finished task's report may overtake a heartbeat, whose list is then shorter and older.
  const before = boot === known && (peer?.isCacheFresh || !since2.unpersists(env)) ? (peer?.cached ?? []) : []
  const newest = before.length > cached.length ? before : cached
  self.peers.set(from, { heardAt: env.elapsed(), boot, lost: false, dead: false, blocks, cached: newest })
  if (hasStream(env.config) && (self.version > 0 || isUnassigned))
    env.send(from, { type: 'Assign', version: self.version, hosts: self.hosts })
  checkAttempts(self, from, message, env)
}
