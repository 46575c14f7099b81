import { monitor, type Monitor, type ProcessId, stateOfKind, who, type World } from '../../../kit/index.ts'
import { ejectionLimit, numberOf } from '../protocol/rules.ts'
import type { Discovery, Note } from '../types.ts'
import { freshAddresses } from './fresh-addresses.ts'
import { logSafety } from './log-safety.ts'
import { staleCalls } from './stale-calls.ts'

type Check = (note: Note, at: { id: ProcessId; memory: Map<string, number>; world: World<Discovery> }) => string | false

/** A monitor that reads notes. `check` returns a violation in words. */
function ofNotes(name: string, says: string, source: string, check: Check): Monitor<Discovery> {
  return monitor<Discovery, Map<string, number>>({
    name,
    says,
    source,
    on: ['noted'],
    begin: () => new Map(),
    watch(memory, event, world) {
      if (event.type !== 'noted') return null
      const text = check(event.note, { id: event.process, memory, world })
      return text === false ? null : { text, nodes: [event.process] }
    },
  })
}

/** Its memory has the addresses whose registration was lost with their agent's disk. */
const registeredIsFound = monitor<Discovery, Set<string>>({
  name: 'Registered Is Found',
  says: 'The row of a registered instance that runs and passes its check is not deleted, unless its agent loses its disk.',
  source: 'Consul, Anti-entropy',
  on: ['noted', 'wiped'],
  begin: () => new Set(),
  watch(lost, event, world) {
    if (event.type === 'wiped' && world.ids('agent').includes(event.process))
      lost.add(stateOfKind(world, `f${numberOf(event.process)}`, 'instance')?.address ?? '')
    if (event.type !== 'noted' || event.note.type !== 'removed') return null
    const { id, address, lease, status } = event.note.row
    if (lease !== undefined || status !== 'passing' || lost.has(address)) return null
    const self = stateOfKind(world, id, 'instance')
    const isRegistered = self !== null && self.running && self.wanted && self.confirmed && self.address === address
    return isRegistered
      ? { text: `${id} runs and has registered, but its row is deleted`, nodes: [event.process] }
      : null
  },
})

const goneIsGone: Check = (note, { world, memory }) => {
  if (note.type === 'restored') memory.clear()
  if ((note.type !== 'removed' && note.type !== 'listed') || note.row.lease !== undefined) return false
  const { id, address } = note.row
  const self = stateOfKind(world, id, 'instance')
  if (note.type === 'listed')
    return (memory.get(address) ?? Infinity) < note.position && `${id} has deregistered, but its row is back`
  if (self?.wanted === false && self.address === address) memory.set(address, note.position)
  return false
}

const keptLease: Check = (note, { memory }) => {
  if (note.type === 'renewed') memory.set(`${note.term} ${note.lease}`, note.until)
  if (note.type !== 'revoking') return false
  const until = memory.get(`${note.term} ${note.lease}`) ?? 0
  return until > note.clock && `the lease of ${note.lease} is revoked, although the present leader has renewed it`
}

export const monitors = [
  registeredIsFound,
  ofNotes(
    'Gone Is Gone',
    'A deregistered address does not return, unless a snapshot is restored.',
    'Consul, Anti-entropy',
    goneIsGone,
  ),
  ofNotes(
    'Watchers Are Told',
    'A change to foo ends the blocking queries for foo, also after the registry was restored or rebuilt.',
    'Consul, Blocking queries',
    (note) =>
      note.type === 'unwoken' &&
      `foo has changed at index ${note.index}, but ${who(note.watcher)} sleeps until ${note.asked}`,
  ),
  ofNotes(
    'Woken for a Reason',
    'Only a change to foo, or the end of the wait, ends a blocking query for foo.',
    'Consul, Blocking queries',
    (note) =>
      note.type === 'woken' &&
      note.changedAt <= note.asked &&
      `${who(note.watcher)} is woken, although foo has not changed`,
  ),
  ofNotes(
    'Health Needs a Reason',
    'An agent calls a known instance critical only after a failed check.',
    'Consul, Health checks',
    (note, { id }) =>
      note.type === 'health' &&
      note.status === 'critical' &&
      note.checked !== 'critical' &&
      `${id} reports critical without a failed check`,
  ),
  ofNotes(
    'Kept Lease',
    'A lease that the present leader has renewed in time is not revoked.',
    'etcd, lessor.go',
    keptLease,
  ),
  ofNotes(
    'No Older Plan',
    'The DNS zone never goes back to an older plan, or to none.',
    'AWS’s report on DynamoDB, October 2025',
    (note) =>
      note.type === 'plan' &&
      note.to < note.from &&
      (note.to === 0 ? 'the zone is empty' : `the zone goes back from plan ${note.from} to plan ${note.to}`),
  ),
  ofNotes(
    'Silence Is No Answer',
    'No address list shrinks because the registry did not answer.',
    'Envoy, Service discovery',
    (note, { id }) =>
      note.type === 'list' &&
      !note.answered &&
      note.dropped.length > 0 &&
      `${who(id)} drops its addresses because the registry is silent`,
  ),
  ofNotes(
    'The Right Service',
    'Another service never answers a request for foo.',
    'Kubernetes issue 109414',
    (note, { id }) =>
      note.type === 'wrongService' && `${who(id)} asked for foo, and ${note.service} answered at ${note.address}`,
  ),
  ofNotes(
    'Some Stay In',
    'At most one address, or a tenth of them, is ejected at a time.',
    'Envoy, Outlier detection',
    (note, { id }) =>
      note.type === 'ejected' &&
      note.ejected > ejectionLimit(note.of) &&
      `${who(id)} has ejected ${note.ejected} of ${note.of} addresses`,
  ),
  logSafety,
  freshAddresses,
  staleCalls,
]
