import { byPattern, type Predicate, seconds, shownBy, stateOfKind, type World } from '../../../kit/index.ts'
import { freshAddresses } from '../checks/fresh-addresses.ts'
import { fooRows } from '../protocol/registry/catalog.ts'
import { processAt } from '../protocol/rules.ts'
import type { Discovery } from '../types.ts'
import { viewLoad } from '../view-model/load.ts'
import { catalogOf, isStale, leaderOf, listOf } from '../view-model/states.ts'

type W = World<Discovery>

function rowOf(world: W, id: string) {
  const catalog = catalogOf(world)
  return catalog === null ? undefined : fooRows(catalog).find((row) => row.id === id)
}

const total = (world: W, field: 'failed' | 'succeeded' | 'lookups' | 'rowsReceived'): number =>
  world.ids('client').reduce((sum, id) => sum + (stateOfKind(world, id, 'caller')?.[field] ?? 0), 0)

export const predicates: readonly Predicate<Discovery>[] = byPattern({
  'there is a leader': { says: 'A registry server leads.', holds: (world) => leaderOf(world) !== null },
  'SERVER is leader': { says: 'This registry server leads.', holds: (world, [id]) => leaderOf(world) === id },
  'PROCESS is in the catalogue': {
    says: 'The catalogue has a row for this instance.',
    holds: (world, [id]) => rowOf(world, id) !== undefined,
  },
  'PROCESS is listed as WORD': {
    says: 'The catalogue gives the instance this status.',
    holds: (world, [id, status]) => rowOf(world, id)?.status === status,
    words: ['passing', 'warning', 'critical'],
  },
  'PROCESS is dead': {
    says: 'The instance was killed, or its machine has crashed.',
    holds: (world, [id]) => world.ids('instance').includes(id) && stateOfKind(world, id, 'instance')?.running !== true,
  },
  'PROCESS has moved': {
    says: 'The instance runs at a later address than its first.',
    holds: (world, [id]) => (stateOfKind(world, id, 'instance')?.generation ?? 0) > 0,
  },
  'PROCESS is idle': {
    says: 'The instance runs, and has served no request.',
    holds: (world, [id]) => {
      const self = stateOfKind(world, id, 'instance')
      return self?.running === true && self.served === 0
    },
  },
  'PROCESS has seen a failed check': {
    says: 'The agent calls its instance critical, or the load balancer counts a failed check.',
    holds: (world, [id]) =>
      stateOfKind(world, id, 'agent')?.entry?.status === 'critical' ||
      stateOfKind(world, id, 'balancer')?.backends.some(({ up, streak }) => !up || streak > 0) === true,
  },
  'the outage lasted NUMBER seconds': {
    says: 'Some list kept the address of the latest death for at least this long.',
    holds(world, [count], seen) {
      const outage = shownBy(seen, freshAddresses)?.outage
      return outage ? (outage.endedAt ?? world.now) - outage.diedAt >= seconds(Number(count)) : false
    },
  },
  'PROCESS knows PROCESS': {
    says: 'The caller or load balancer has the instance’s present address in its list.',
    holds: (world, [id, other]) =>
      listOf(world, id)?.list.some(({ address }) => address === stateOfKind(world, other, 'instance')?.address) ===
      true,
  },
  'PROCESS has a stale address': {
    says: 'Its list has an address at which foo no longer runs.',
    holds: (world, [id]) => listOf(world, id)?.list.some(({ address }) => isStale(world, address)) === true,
  },
  'PROCESS calls PROCESS': {
    says: 'A request from the first to the second awaits its reply.',
    holds: (world, [id, other]) => listOf(world, id)?.open.some(({ address }) => processAt(address) === other) === true,
  },
  'PROCESS has ejected NUMBER addresses': {
    says: 'Exactly this many are put aside now.',
    holds: (world, [id, count]) =>
      listOf(world, id)?.list.filter(({ ejectedUntil }) => ejectedUntil > world.now).length === Number(count),
  },
  'NUMBER requests failed': {
    says: 'At least this many, over all running callers since each started.',
    holds: (world, [count]) => total(world, 'failed') >= Number(count),
  },
  'NUMBER requests were answered in the last second': {
    says: 'c1 got exactly this many answers in time in the last complete second. Needs a `workTime`.',
    holds: (world, [count]) => viewLoad(world).tallies.at(-1)?.answered === Number(count),
  },
  'PROCESS has NUMBER to NUMBER requests in its queue': {
    says: 'The request that the instance works on counts too.',
    holds(world, [id, least, most]) {
      const length = stateOfKind(world, id, 'instance')?.queue?.length ?? 0
      return length >= Number(least) && length <= Number(most)
    },
  },
  'NUMBER requests succeeded': {
    says: 'At least this many, over all running callers since each started.',
    holds: (world, [count]) => total(world, 'succeeded') >= Number(count),
  },
  'NUMBER lookups were made': {
    says: 'At least this many, over all running callers since each started.',
    holds: (world, [count]) => total(world, 'lookups') >= Number(count),
  },
  'NUMBER rows were received': {
    says: 'At least this many, in the answers to all callers’ lookups.',
    holds: (world, [count]) => total(world, 'rowsReceived') >= Number(count),
  },
  'NUMBER instances were replaced': {
    says: 'At least this many run at a later address than their first, and are passing.',
    holds: (world, [count]) =>
      world.ids('instance').filter((id) => {
        const self = stateOfKind(world, id, 'instance')
        const row = rowOf(world, id)
        return self !== null && self.generation > 0 && row?.address === self.address && row.status === 'passing'
      }).length >= Number(count),
  },
  'PROCESS shows VALUE': {
    says: 'A host of a demonstration is at this stage, such as member, ready or empty.',
    holds: (world, [id, stage]) => stateOfKind(world, id, 'host')?.stage === stage,
    anyName: true,
  },
  'OPERATION says VALUE': {
    says: 'The answer contains this text.',
    holds: (_world, [id, text], seen) => seen.outcome(id).outcome?.text.includes(text) === true,
  },
})
