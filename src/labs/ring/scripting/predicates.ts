import { byPattern, noServerRuns, type Predicate, sum, type World } from '../../../kit/index.ts'
import { answersNeeded } from '../protocol/config.ts'
import type { Outcome } from '../protocol/operations.ts'
import { valuesOf, type Versions } from '../protocol/store/versions.ts'
import { presentCircle, tokensFor } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { sharesOf, viewCircle, viewRanges } from '../view-model/circle-view.ts'
import { allKnowOneRing, commonView, copyOn, diskOf, serverState } from '../view-model/cluster.ts'
import { allAgree, allKeys, ownersHoldAllKeys, viewKey, viewKeys } from '../view-model/key-view.ts'
import { CUSTOMERS } from './workload.ts'
import { sentByLetter } from '../view-model/client-view.ts'

/** The conditions that scenarios can use. */
export const predicates: readonly Predicate<Ring>[] = byPattern({
  'SERVER holds KEY = VALUE': {
    says: 'The server’s own copy of the key has this value, alone.',
    holds: (world, [id, key, value]) => only(copyOn(world, id, key), value),
  },
  'SERVER holds no KEY': {
    says: 'The server has no copy of the key, or only a tombstone.',
    holds: (world, [id, key]) => valuesOf(copyOn(world, id, key) ?? EMPTY).length === 0,
  },
  'KEY has NUMBER siblings on SERVER': {
    says: 'The server’s copy of the key has this many versions side by side.',
    holds: (world, [key, count, id]) => (copyOn(world, id, key)?.siblings.length ?? 0) === Number(count),
  },
  'SERVER owns KEY': {
    says: 'The key’s preference list has the server, by the ring that most servers know.',
    anyName: true,
    holds: (world, [id, key]) => viewKey(world, commonView(world), key).owners.includes(id),
  },
  'SERVER keeps NUMBER hints for SERVER': {
    says: 'The first server keeps this many keys for the second, which could not be reached.',
    holds: (world, [id, count, other]) => hintsFor(world, id, other) === Number(count),
  },
  'SERVER is in the ring': {
    says: 'The server is a member, and neither joining nor leaving.',
    holds: (world, [id]) => commonView(world)[id]?.status === 'normal',
  },
  'the join of SERVER moves at least NUMBER percent of the keys': {
    says: 'Of all keys that there are, so many have other owners with this server in the ring than without it.',
    vacuous: noJoin,
    holds: (world, [id, percent]) => movedBy(world, id) * 100 >= Number(percent),
  },
  'the join of SERVER moves at most NUMBER percent of the keys': {
    says: 'Of all keys that there are, no more than this many have other owners with this server in the ring than without it.',
    vacuous: noJoin,
    holds: (world, [id, percent]) => movedBy(world, id) * 100 <= Number(percent),
  },
  'there are NUMBER keys': {
    says: 'The servers hold this many different keys, or more.',
    holds: (world, [count]) => allKeys(world).length >= Number(count),
  },
  'some server is asked NUMBER percent of its share': {
    says: 'Clients ask it at least this many per cent of the mean of all servers.',
    vacuous: noRequests,
    holds: (world, [percent]) => busiest(world) * 100 >= Number(percent),
  },
  'no server is asked NUMBER percent of its share': {
    says: 'Clients ask none this many per cent of the mean of all servers, or more.',
    vacuous: noRequests,
    holds: (world, [percent]) => busiest(world) * 100 < Number(percent),
  },
  'clients have sent NUMBER requests': {
    says: 'At least this many reads and writes, together.',
    holds: (world, [count]) => sum([...requestsPerServer(world).values()]) >= Number(count),
  },
  'SERVER carries NUMBER percent of the load': {
    says: 'Its store has served at least this share of the reads and writes of all stores.',
    holds(world, [id, percent]) {
      const load = (server: string) => loadOf(world, server)
      const own = world.ids('server').includes(id) ? load(id) : 0
      return own > 0 && own * 100 >= Number(percent) * sum(world.ids('server').map(load))
    },
  },
  'SERVER has served NUMBER requests': {
    says: 'Its store has served at least this many reads and writes since it started.',
    holds: (world, [id, count]) => world.ids('server').includes(id) && loadOf(world, id) >= Number(count),
  },
  'SERVER has served NUMBER writes': {
    says: 'Its store has served exactly this many writes since it started.',
    holds: (world, [id, count]) => world.ids('server').includes(id) && serverState(world, id)?.writes === Number(count),
  },
  'SERVER owns NUMBER customers': {
    says: 'It is the first owner of at least this many of the shop’s 24 customers, stored or not.',
    holds: (world, [id, count]) =>
      CUSTOMERS.filter((key) => viewKey(world, commonView(world), key, []).owners[0] === id).length >= Number(count),
  },
  'the range of SERVER covers NUMBER requests': {
    says: 'At least this many of the requests so far were for keys in its present range.',
    holds(world, [id, count]) {
      const ids = world.ids('server')
      const ranges = viewRanges(world.config, ids.length) ?? []
      return (
        sum(sentByLetter(world).map(({ reads, writes }, i) => (ids[ranges[i] ?? -1] === id ? reads + writes : 0))) >=
        Number(count)
      )
    },
  },
  'the busiest server has served NUMBER requests': {
    says: 'Some store has served at least this many reads and writes since it started.',
    holds: (world, [count]) => world.ids('server').some((id) => loadOf(world, id) >= Number(count)),
  },
  'reads wait for NUMBER answers': {
    says: 'R has this value.',
    holds: (world, [count]) => answersNeeded(world.config) === Number(count),
  },
  'SERVER owns NUMBER percent of the ring': {
    says: 'Its arcs are at least this share of the ring that most servers know.',
    holds(world, [id, percent]) {
      const ids = world.ids('server')
      const shares = sharesOf(viewCircle(presentCircle(commonView(world)), ids), ids.length)
      return (shares[ids.indexOf(id)] ?? -1) * 100 >= Number(percent)
    },
  },
  'SERVER has left the ring': {
    says: 'Most servers know that it has left, or was removed.',
    holds: (world, [id]) => commonView(world)[id]?.status === 'left',
  },
  'SERVER has NUMBER tokens': {
    says: 'It has exactly this many places on the ring that most servers know.',
    holds: (world, [id, count]) => commonView(world)[id]?.tokens.length === Number(count),
  },
  'SERVER has moved its token': {
    says: 'One of its tokens is not where its name puts it.',
    holds(world, [id]) {
      const own = world.ids('server').includes(id) ? diskOf(world, id)?.view[id]?.tokens : undefined
      return own !== undefined && own.join() !== tokensFor(id, world.config).join()
    },
  },
  'a handoff is on its way': {
    says: 'A server sends keys that it kept for another, such as its hints.',
    holds: (world) => world.flights().some(({ message }) => message.type === 'HandOff' && message.items.length > 0),
  },
  'a repair is on its way': {
    says: 'A message of read repair or anti-entropy carries data to a server.',
    holds: (world) =>
      world
        .flights()
        .some(
          ({ message }) =>
            (message.type === 'WriteReplica' && message.repair) ||
            (message.type === 'Exchange' && message.items.length > 0),
        ),
  },
  'all servers know the same ring': {
    says: 'No server that is up knows another ring than the rest.',
    vacuous: noServerRuns,
    holds: (world) => allKnowOneRing(world),
  },
  'all replicas agree': {
    says: 'For every key all its owners that are up hold the same versions, and nobody keeps a hint.',
    vacuous: (world) => noKeys(world) ?? noReplicaRuns(world),
    holds: (world) => allAgree(world),
  },
  'every key lies with its owners': {
    says: 'Of every key all its owners hold a copy, on disk if they are down.',
    vacuous: noKeys,
    holds: (world) => ownersHoldAllKeys(world),
  },
  'OPERATION read nothing': {
    says: 'The client was told that there is no such key.',
    holds: (_world, [id], seen) => isRead(seen.outcome(id).outcome, []),
  },
  'OPERATION read VALUE': {
    says: 'The client was given this value, alone. Operations are numbered by client: c1#2 is c1’s second.',
    holds: (_world, [id, value], seen) => isRead(seen.outcome(id).outcome, [value]),
  },
  'OPERATION read NUMBER siblings': {
    says: 'The client was given this many concurrent values.',
    holds(_world, [id, count], seen) {
      const { outcome } = seen.outcome(id)
      return outcome?.type === 'read' && outcome.values.length === Number(count)
    },
  },
  'OPERATION searched NUMBER servers': {
    says: 'A `find` is complete, with answers from exactly this many servers.',
    holds(_world, [id, count], seen) {
      const { outcome } = seen.outcome(id)
      return outcome?.type === 'found' && outcome.from.length === Number(count)
    },
  },
  'OPERATION was written': {
    says: 'The client was told that enough servers stored it.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'written',
  },
  'OPERATION failed': {
    says: 'The client was told that it was not done.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'failed',
  },
})

/** The keys whose first `owners` owners depend on this server being in the ring. */
export function keysMovedBy(world: World<Ring>, id: string, owners = Infinity): string[] {
  const view = commonView(world)
  const member = view[id]
  if (member === undefined) return []
  const ownersIf = (status: 'normal' | 'left') => {
    const changed = { ...view, [id]: { ...member, status } }
    return (key: string) => viewKey(world, changed, key, []).owners.slice(0, owners).join()
  }
  const before = ownersIf('left')
  const after = ownersIf('normal')
  return allKeys(world).filter((key) => before(key) !== after(key))
}

const movedBy = (world: World<Ring>, id: string): number => keysMovedBy(world, id).length / (allKeys(world).length || 1)

function noKeys(world: World<Ring>): string | null {
  return allKeys(world).length === 0 ? 'there are no keys' : null
}

function noJoin(world: World<Ring>, [id = '']: readonly string[]): string | null {
  return noKeys(world) ?? (commonView(world)[id] === undefined ? `most servers do not know ${id}` : null)
}

function noReplicaRuns(world: World<Ring>): string | null {
  const owners = viewKeys(world, commonView(world)).flatMap((key) => key.owners)
  return owners.every((id) => world.status(id) === 'down') ? 'no replica is running' : null
}

function noRequests(world: World<Ring>): string | null {
  return busiest(world) === 0 ? 'clients have sent no request' : null
}

const loadOf = (world: World<Ring>, id: string): number =>
  (serverState(world, id)?.reads ?? 0) + (serverState(world, id)?.writes ?? 0)

function requestsPerServer(world: World<Ring>): Map<string, number> {
  const counts = new Map(world.ids('server').map((id) => [id, 0]))
  for (const client of world.ids('client')) {
    const state = world.state(client)
    if (state?.kind !== 'client') continue
    for (const [id, count] of state.asked) counts.set(id, (counts.get(id) ?? 0) + count)
  }
  return counts
}

/** The busiest server's number of client requests, divided by the mean. */
function busiest(world: World<Ring>): number {
  const all = [...requestsPerServer(world).values()]
  const total = sum(all)
  return total === 0 ? 0 : (Math.max(...all) * world.ids('server').length) / total
}

const EMPTY: Versions = { clock: {}, siblings: [] }

function only(versions: Versions | null, value: string): boolean {
  const values = versions === null ? [] : valuesOf(versions)
  return values.length === 1 && values[0] === value
}

function hintsFor(world: World<Ring>, id: string, other: string): number {
  return diskOf(world, id)?.hints[other]?.size ?? 0
}

function isRead(outcome: Outcome | null, values: readonly string[]): boolean {
  if (outcome?.type !== 'read') return false
  return outcome.values.length === values.length && outcome.values.every((value, i) => value === values[i])
}
