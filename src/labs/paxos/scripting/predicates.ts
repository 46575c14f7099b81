import {
  byPattern,
  noServerRuns,
  type Predicate,
  type ProcessId,
  type Seen,
  shownBy,
  type World,
} from '../../../kit/index.ts'
import { readBallot, roundOf } from '../protocol/ballot.ts'
import { prepareQuorum } from '../protocol/quorum.ts'
import { atSlot } from '../protocol/state.ts'
import { NO_OP } from '../protocol/value.ts'
import type { Paxos } from '../types.ts'
import { chosenValue } from '../view-model/board.ts'
import { currentLeader, diskOf, logState, registersOf, valueState } from '../view-model/servers.ts'
import { aliases } from './aliases.ts'
import { agreement } from '../checks/monitors/agreement.ts'

export const valuePredicates: readonly Predicate<Paxos>[] = byPattern({
  'proposers wait at random': {
    says: 'The setting `retry` is `backoff`.',
    noted: true,
    holds: ({ config }) => config.retry === 'backoff',
  },
  'promises report votes': {
    says: 'The mistake `promiseWithoutVote` is off.',
    noted: true,
    holds: ({ config }) => !config.mistakes.promiseWithoutVote,
  },
  'a value is chosen': {
    says: 'A quorum has voted for one value in one ballot, whether anybody knows it or not.',
    noted: true,
    holds: (world, _args, seen) => firstChosen(seen) !== undefined || chosenValue(world) !== null,
  },
  'VALUE is chosen': {
    says: 'A quorum has voted for this value in one ballot, whether anybody knows it or not.',
    noted: true,
    holds: (world, [value], seen) => firstChosen(seen) === value || chosenValue(world, value) === value,
  },
  'SERVER has refused VALUE': {
    says: 'A refusal of this ballot, such as 2.3, is on its way from the server.',
    holds: (world, [id, ballot]) =>
      world
        .flights()
        .some(({ from, message }) => from === id && message.type === 'Reject' && message.ballot === readBallot(ballot)),
  },
  'SERVER knows VALUE': {
    says: 'The server has learned that this value is chosen.',
    holds: (world, [id, value]) => valueState(world, id)?.chosen.at(0)?.id === value,
  },
})

export const logPredicates: readonly Predicate<Paxos>[] = byPattern({
  'there is a leader': {
    says: 'Some server that is up leads the log.',
    holds: (world) => currentLeader(world) !== null,
  },
  'SERVER is leader': {
    says: 'The server leads in the highest ballot that has a leader.',
    holds: (world, [id]) => currentLeader(world) === id,
  },
  'there is a stale leader': {
    says: 'A server believes that it leads, and another leads in a higher ballot.',
    holds: (world) => aliases.stale(world) !== null,
  },
  'slot NUMBER is chosen': {
    says: 'Some server that is up knows what is chosen in this slot of the log.',
    holds: (world, [slot]) => knownIn(world, Number(slot)) !== null,
  },
  'slot NUMBER holds a no-op': {
    says: 'Some server that is up knows that a no-op is chosen in this slot.',
    holds: (world, [slot]) => knownIn(world, Number(slot)) === NO_OP.id,
  },
  'NUMBER slots are executed everywhere': {
    says: 'Every server that is up has executed at least this many slots.',
    vacuous: noServerRuns,
    holds: (world, [count]) =>
      world.ids('server').every((id) => (logState(world, id)?.store.executed ?? Infinity) >= Number(count)),
  },
  'all stores agree': {
    says: 'Every server that is up has executed the same slots, and holds the same keys and values.',
    vacuous: (world) =>
      world.ids('server').some((id) => logState(world, id)?.store.executed)
        ? null
        : 'no running server has executed a slot',
    holds: (world) => new Set(world.ids('server').flatMap((id) => storeText(world, id))).size <= 1,
  },
})

/** The conditions of all modes. */
export const predicates: readonly Predicate<Paxos>[] = byPattern({
  'SERVER has promised VALUE': {
    says: 'The server votes in no ballot below this one, written as on the board: 2.3 is the counter 2 of the third server.',
    holds: (world, [id, ballot]) => (diskOf(world, id)?.promised ?? -1) >= (readBallot(ballot) ?? Infinity),
  },
  'SERVER votes for VALUE': {
    says: 'The last vote on the server’s disk is for this value.',
    holds: (world, [id, value]) => diskOf(world, id)?.votes.at(0)?.value.id === value,
  },
  'round NUMBER was begun': {
    says: 'Some server has begun a ballot with this counter or a higher one.',
    holds: (world, [round]) =>
      world.ids('server').some((id) => roundOf(diskOf(world, id)?.tried ?? 0) >= Math.max(1, Number(round))),
  },
  'a ballot needs NUMBER promises': {
    says: 'A proposer asks for votes when exactly this many servers have promised.',
    holds: (world, [count]) => prepareQuorum(world, world.ids('server').length) === Number(count),
  },
  'key KEY is VALUE on SERVER': {
    says: 'The server holds this value: what it has executed, or its last commit of the key.',
    holds: (world, [key, value, id]) => valueOn(world, id, key) === value,
  },
  'OPERATION succeeded': {
    says: 'The client was told that it is done, or what is chosen.',
    holds: (_world, [id], seen) =>
      ['chosen', 'written', 'read', 'applied'].includes(seen.outcome(id).outcome?.type ?? ''),
  },
  'OPERATION returned VALUE': {
    says: 'The client was told this: a value, `nothing` for a key that holds none, or `ok` for a write that is done.',
    holds(_world, [id, value], seen) {
      const told = seen.outcome(id).outcome
      if (told?.type === 'written' || told?.type === 'applied') return value === 'ok'
      return told !== null && 'value' in told && (told.value ?? 'nothing') === value
    },
  },
  'OPERATION was declined': {
    says: 'The client was told that its condition was false, so that nothing was applied.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'notApplied',
  },
  'OPERATION cannot tell': {
    says: 'The client was told that the votes show no chosen value.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'cannotTell',
  },
  'OPERATION is unknown': {
    says: 'The client gave up: its request may still take effect.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'unknown',
  },
  'OPERATION failed': {
    says: 'The client was told that nothing happened.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'failed',
  },
})

/** A value stays chosen when the disks no longer show its votes. */
const firstChosen = (seen: Seen) => shownBy(seen, agreement)

function knownIn(world: World<Paxos>, slot: number): string | null {
  for (const id of world.ids('server')) {
    const self = logState(world, id)
    const value = self === null ? null : atSlot(self.chosen, slot)
    if (value !== null) return value.id
  }
  return null
}

function storeText(world: World<Paxos>, id: ProcessId): string[] {
  const self = logState(world, id)
  return self === null
    ? []
    : [JSON.stringify([self.store.executed, [...self.store.data].map((pair) => JSON.stringify(pair)).toSorted()])]
}

const valueOn = (world: World<Paxos>, id: ProcessId, key: string): string | null =>
  logState(world, id)?.store.data.get(key) ?? registersOf(world, id).get(key)?.committed.value ?? null
