import { seconds } from '../../../../kit/index.ts'
import type { FlowEnv } from '../../types.ts'
import { saveWorker } from '../batch/hdfs.ts'
import { hasStream } from '../config.ts'
import type { Of } from '../messages.ts'
import type { Worker } from '../state.ts'
import { adopt } from './topology.ts'

/** The time to notice a dead worker process and start a new one. */
const RESTART = seconds(1)

/** The memory of a worker process that has just started. */
export const emptyProcess = () => ({
  isKilled: false,
  failsNext: false,
  spout: null,
  trees: new Map(),
  counts: new Map(),
  sums: {},
  totals: {},
  emitted: [],
})

/** The machine lives on and sends heartbeats, so Nimbus moves nothing. */
export function killProcess(self: Worker, env: FlowEnv): void {
  Object.assign(self, emptyProcess(), { isKilled: true })
  env.setTimer('supervise', RESTART)
}

/** The supervisor has the assignment on its disk, so it needs no Nimbus for this. */
export function restartProcess(self: Worker, env: FlowEnv): void {
  self.isKilled = false
  env.note({ type: 'restarted' })
  // A user can fire this timer in a system that has no stream.
  if (hasStream(env.config)) adopt(self, env)
}

/** The supervisor replaces a process that has lost tasks, so their memory is gone. */
export function onAssign(self: Worker, { hosts, version }: Of<'Assign'>, env: FlowEnv): void {
  if (version <= self.version) return
  const hasLostTasks = Object.keys(hosts).some((task) => self.hosts[task] === env.self && hosts[task] !== env.self)
  Object.assign(self, hasLostTasks ? emptyProcess() : {}, { hosts, version, isKilled: self.isKilled })
  saveWorker(self, env)
  if (!self.isKilled) adopt(self, env)
}
