import { SECOND } from '../../../base/units.ts'
import type { ProcessId, World } from '../../../kernel/types.ts'
import { fooRows } from '../protocol/catalog.ts'
import { addressOf, numberOf } from '../protocol/rules.ts'
import type { Discovery } from '../types.ts'
import { catalogOf, isStale, leaderOf, listOf, stateOf } from './states.ts'
import type { DiscoveryView, InstanceView, ListView } from './view-types.ts'

type W = World<Discovery>

export function observe(world: W): DiscoveryView {
  const { lookup, demo, dnsTtl, instances } = world.config
  const [catalog, leader] = [catalogOf(world), leaderOf(world)]
  const inCode = world
    .ids('instance')
    .slice(0, instances)
    .map((id) => ({ address: addressOf(id, 0), status: 'passing' as const }))
  const rows = lookup === 'hardcoded' ? inCode : catalog === null ? [] : fooRows(catalog)
  return {
    lookup,
    demo,
    dnsTtl,
    servers: world.ids('server').map((id) => ({ id, status: world.status(id), leads: id === leader })),
    source: rows.map(({ address, status }) => ({ address, status, stale: isStale(world, address) })),
    index: catalog?.fooIndex ?? 0,
    keys: Object.entries(catalog?.keys ?? {}).map(([key, { value }]) => ({ key, value })),
    callers: world.ids('client').map((id) => viewList(world, id)),
    balancers: world.ids('balancer').map((id) => viewList(world, id)),
    instances: world.ids('instance').map((id) => viewInstance(world, id)),
    hosts: world
      .ids('host')
      .map((id) => ({ id, status: world.status(id), stage: stateOf(world, id, 'host')?.stage ?? 'down' })),
  }
}

function viewList(world: W, id: ProcessId): ListView {
  const [self, caller] = [listOf(world, id), stateOf(world, id, 'caller')]
  const { lookup, dnsTtl, fileEvery } = world.config
  const period = lookup === 'dns' ? dnsTtl : lookup === 'configured' ? fileEvery : null
  const left = Math.ceil(Math.max(0, (caller?.refreshAt ?? 0) - world.now) / SECOND)
  return {
    id,
    status: world.status(id),
    list: (self?.list ?? []).map(({ address, results, ejectedUntil }) => ({
      address,
      results,
      stale: isStale(world, address),
      ejected: ejectedUntil > world.now,
    })),
    refresh:
      period === null || caller === null
        ? null
        : { seconds: left, share: Math.min(1, (left * SECOND) / Math.max(1, period)) },
    silent: self?.silent ?? false,
    lookups: self?.lookups ?? 0,
    failed: caller?.failed ?? 0,
    succeeded: caller?.succeeded ?? 0,
  }
}

function viewInstance(world: W, id: ProcessId): InstanceView {
  const [self, durable, machine] = [stateOf(world, id, 'instance'), world.durable(id), `m${numberOf(id)}`]
  const says = (): string => {
    if (self === null) return 'crashed'
    if (self.service !== 'foo') return `now runs ${self.service}`
    if (!self.running) return `died ${Math.max(0, Math.floor((world.now - (self.stoppedAt ?? 0)) / SECOND))} s ago`
    if (!self.wanted) return 'deregistered'
    return { passing: 'running', warning: 'warning', critical: 'unhealthy', grey: 'fails requests' }[self.behaviour]
  }
  return {
    id,
    status: world.status(id),
    address: self?.address ?? addressOf(id, durable?.kind === 'instance' ? durable.generation : 0),
    running: self?.running ?? false,
    says: says(),
    agent:
      world.config.registration !== 'agent' || !world.has(machine)
        ? null
        : {
            id: machine,
            status: world.status(machine),
            check: stateOf(world, machine, 'agent')?.entry?.status ?? null,
          },
  }
}
