// How Consul's servers follow the machines of the agents.
import { type Env, ms, type ProcessId, seconds } from '../../../../kit/index.ts'
import { since6 } from '../../legacy/versions.ts'
import type { Discovery } from '../../types.ts'
import type { Indirect } from '../messages.ts'
import { propose } from '../registry/log.ts'
import type { ServerState } from '../registry/server-state.ts'
import { uniform } from '../rules.ts'

type E = Env<Discovery>

/** A machine is a suspect for this long before it is lost. By then it has missed at least one probe. */
const SUSPECT_FOR = seconds(4)
/** memberlist's `IndirectChecks`. */
const HELPERS = 3

/** Stands in for gossip: a machine is lost 5 to 8 s after it falls silent. */
function heardOf(self: ServerState, machine: ProcessId, env: E): void {
  self.machineEnds[machine] = env.elapsed() + uniform(env, seconds(6), ms(7400))
}

export function probeMachines(self: ServerState, env: E): void {
  for (const machine of env.peers('agent')) {
    if (self.ticks % 2 === 0) env.send(machine, { type: 'Probe' })
    const end = self.machineEnds[machine]
    const isLost = self.catalog.lostMachines.includes(machine)
    const isSuspect = isLost || (end !== undefined && end - env.elapsed() < SUSPECT_FOR)
    if (isSuspect && self.ticks % 2 === 0 && since6.probesIndirectly(env)) askHelpers(self, machine, env)
    if (isLost) continue
    if (end === undefined) heardOf(self, machine, env)
    else if (end <= env.elapsed()) {
      heardOf(self, machine, env)
      propose(self, [{ type: 'machine', machine, alive: false }], null, env)
    }
  }
}

/** The other servers and agents take turns to probe a machine for the leader. */
function askHelpers(self: ServerState, machine: ProcessId, env: E): void {
  const { lostMachines } = self.catalog
  const others = [...env.founders('server'), ...env.peers('agent')].filter(
    (id) => id !== env.self && id !== machine && !lostMachines.includes(id),
  )
  const first = (self.ticks / 2) * HELPERS
  for (let i = 0; i < Math.min(HELPERS, others.length); i++)
    env.send(others[(first + i) % others.length] as ProcessId, { type: 'IndirectProbe', origin: env.self, machine })
}

/** A helper's part in an indirect probe, and the machine's own. */
export function passOn(from: ProcessId, message: Indirect, env: E): void {
  if (message.machine === env.self) env.send(from, { ...message, type: 'IndirectAlive' })
  else env.send(message.type === 'IndirectProbe' ? message.machine : message.origin, message)
}

export function onIndirect(self: ServerState, from: ProcessId, message: Indirect, env: E): void {
  if (message.origin !== env.self) passOn(from, message, env)
  else if (self.ready) onAlive(self, message.machine, env)
}

export function onAlive(self: ServerState, machine: ProcessId, env: E): void {
  heardOf(self, machine, env)
  if (self.catalog.lostMachines.includes(machine)) propose(self, [{ type: 'machine', machine, alive: true }], null, env)
}

/** Stands in for the gossip by which agents learn that a server has joined. */
export function announceReturn(self: ServerState, env: E): void {
  self.hasReturned = false
  if (env.config.registration === 'agent') for (const to of env.peers('agent')) env.send(to, { type: 'ServerUp' })
}
