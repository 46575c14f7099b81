import { elapsed, type Micros, monitor, ms, type ProcessId, toMs, type World } from '../../../../kit/index.ts'
import { isLive } from '../../view-model/beliefs.ts'
import type { GossipConfig } from '../../protocol/config.ts'
import { MAX_TABLE, type ServerState } from '../../protocol/state.ts'
import { suspicionTimeout } from '../../protocol/timing.ts'
import type { Gossip } from '../../types.ts'

/** Each server's current probe and its number of indirect ping requests. */
type Asked = Map<ProcessId, { target: ProcessId; helpers: number; since: Micros }>

/** A failed probe may lead to suspicion only after indirect probes. */
export const suspicionAfterAsking = monitor<Gossip, Asked>({
  name: 'Suspicion only after asking others',
  says: 'Who suspects another on a probe of its own has asked others that it believes alive to ping it first.',
  source: 'SWIM §3.1',
  on: ['sent', 'noted', 'changed'],
  begin: () => new Map(),
  copy: (memory) => new Map([...memory].map(([id, asked]) => [id, { ...asked }])),
  watch(memory, event, world) {
    // A probe under way may have begun with no helpers allowed.
    if (event.type === 'changed' && event.what === 'config') memory.clear()
    if (event.type === 'sent') {
      const { process: id, message, to } = event
      const asked = memory.get(id)
      // Count only its own probe, not a relayed ping.
      if (message.type === 'Ping' && world.state(id)?.probe?.seq === message.seq)
        memory.set(id, { target: to, helpers: 0, since: elapsed(world.clock(id), event.at) })
      else if (message.type === 'IndirectPing' && asked?.target === message.target) asked.helpers++
      return null
    }
    if (event.type !== 'noted' || event.note.type !== 'probeFailed') return null
    const { process: id, note } = event
    const asked = memory.get(id)
    if (asked === undefined || asked.target !== note.node || asked.helpers > 0) return null
    if (world.configOf(id).indirectChecks === 0 || !couldAsk(world, id, note.node, asked.since)) return null
    return { text: `${id} gives up on ${note.node} and has asked nobody else`, nodes: [id, note.node] }
  },
})

/** Whether some other server was believed alive throughout the probe. */
function couldAsk(world: World<Gossip>, id: ProcessId, target: ProcessId, begun: Micros): boolean {
  const members = world.state(id)?.members
  if (members === undefined || members.slots > MAX_COMPARED) return false
  for (const [name, { standing, since }] of members.members()) {
    if (name !== id && name !== target && standing === 'alive' && since < begun) return true
  }
  return false
}

const MAX_COMPARED = 200

/** Per server and peer: the probe number at which the peer was last probed or first became eligible. */
type Turns = Map<ProcessId, Map<ProcessId, number>>

/** Round-robin: a server continuously believed alive is probed within 2 n − 1 probes. */
export const probedInTime = monitor<Gossip, Turns>({
  name: 'Probed within 2n − 1 probes',
  says: 'No server makes 2 n − 1 probes without one of each server that it believes alive all the while.',
  source: 'SWIM §4.3',
  on: ['started', 'expired', 'acted'],
  begin: () => new Map(),
  copy: (memory) => new Map([...memory].map(([id, turns]) => [id, new Map(turns)])),
  watch(memory, event, world) {
    if (event.type === 'started') memory.delete(event.process)
    const isTick = event.type === 'expired' && event.timer === 'probe'
    if (!isTick && (event.type !== 'acted' || event.action.type !== 'probeNow')) return null
    const id = event.process
    const self = world.state(id)
    if (self === null || self.members.slots > MAX_COMPARED) return null
    const turns = memory.get(id) ?? new Map<ProcessId, number>()
    memory.set(id, turns)
    const passed = takeTurns(turns, id, self)
    if (passed === null) return null
    const bound = 2 * self.members.slots - 1
    return {
      text: `${id} has made ${passed.probes} probes without one of ${passed.node}; ${bound} are the bound`,
      nodes: [id, passed.node],
    }
  },
})

/** Records the probe's target and finds any overdue member. */
function takeTurns(
  turns: Map<ProcessId, number>,
  id: ProcessId,
  self: ServerState,
): { node: ProcessId; probes: number } | null {
  const target = self.probe?.stage === 'direct' ? self.probe.target : null
  let passed: { node: ProcessId; probes: number } | null = null
  // A forgotten member's count restarts when it returns.
  for (const node of turns.keys()) if (self.members.get(node) === undefined) turns.delete(node)
  for (const [node, { standing }] of self.members.members()) {
    if (node === id) continue
    const since = turns.get(node)
    if (standing === 'dead' || standing === 'left') turns.delete(node)
    else if (node === target || since === undefined) turns.set(node, self.probes)
    else if (self.probes - since > 2 * self.members.slots - 1) {
      passed = { node, probes: self.probes - since }
      turns.set(node, self.probes)
    }
  }
  return passed
}

/** When each crashed server went down, and when each running server was last disturbed. */
interface Lives {
  down: Map<ProcessId, Micros>
  calm: Map<ProcessId, Micros>
  detector: GossipConfig['detector']
  /** The longest probe and, among 10 servers, the longest suspicion that the settings have allowed so far. */
  probe: Micros
  suspicion: Micros
}

function unpromised({ detector }: Lives): string | null {
  if (detector === 'gossip')
    return 'With gossiped counters, old gossip can add a crashed server again after its row is removed.'
  return detector === 'swim' ? null : 'With plain heartbeats, only a server’s watchers notice its crash.'
}

/** Every crash is found by every live server in bounded time, by its own probes if by nothing else. */
export const strongCompleteness = monitor<Gossip, Lives, Record<ProcessId, Micros>>({
  name: 'Strong completeness',
  says: 'No server that runs believes a crashed one alive for longer than its own probing and patience can take.',
  source: 'SWIM §3.1, §4.3',
  on: ['crashed', 'started', 'paused', 'stalled', 'resumed', 'adjusted', 'changed', 'acted', 'expired'],
  begin: () => ({ down: new Map(), calm: new Map(), detector: 'swim', probe: 0, suspicion: 0 }),
  unpromised,
  shows: ({ down }) => Object.fromEntries([...down].slice(-MAX_TABLE)),
  watch(memory, event, world) {
    memory.detector = world.config.detector
    if (event.type === 'changed') {
      memory.calm.clear()
      allowFor(memory, world.config)
    }
    if (!('process' in event)) return null
    const id = event.process
    if (event.type === 'crashed') memory.down.set(id, event.at)
    if (event.type === 'started') memory.down.delete(id)
    if (event.type !== 'expired' || !memory.calm.has(id)) memory.calm.set(id, event.at)
    if (event.type !== 'expired' || event.timer !== 'probe' || !isLive(world, id)) return null
    allowFor(memory, world.configOf(id))
    const blind = overlooked(memory, id, world)
    return blind === null
      ? null
      : { text: `${id} still believes ${blind} alive, long after its crash`, nodes: [id, blind] }
  },
})

/** A timer that was set under earlier settings still runs to its end. */
function allowFor(lives: Lives, config: GossipConfig): void {
  const { probeInterval, localHealth, maxHealth, dynamicSuspicion, suspicionMult, suspicionMaxMult } = config
  lives.probe = Math.max(lives.probe, probeInterval * (localHealth ? maxHealth : 1))
  lives.suspicion = Math.max(lives.suspicion, probeInterval * suspicionMult * (dynamicSuspicion ? suspicionMaxMult : 1))
}

/** The bound is 2 n − 1 probes at the worst health score, plus the longest suspicion, on the server's own clock. */
function overlooked({ down, calm, probe, suspicion }: Lives, id: ProcessId, world: World<Gossip>): ProcessId | null {
  const self = world.state(id)
  if (self === null || down.size === 0) return null
  const n = self.members.slots
  const bound = (2 * n + 1) * probe + ms(suspicionTimeout(1, n, toMs(suspicion)))
  const clock = world.clock(id)
  const from = calm.get(id) ?? world.now
  for (const [node, since] of down) {
    const held = self.members.get(node)
    if (held === undefined || held.standing === 'dead' || held.standing === 'left') continue
    // A delayed alive message can revive the entry, so measure from its last state change.
    if (elapsed(clock, world.now) - Math.max(elapsed(clock, Math.max(from, since)), held.since) > bound) return node
  }
  return null
}
