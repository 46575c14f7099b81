import { byPattern, type Predicate, shownBy, stateOfKind, type World } from '../../../kit/index.ts'
import { decisions } from '../checks/decisions.ts'
import { divergenceOf } from '../checks/divergence.ts'
import { guaranteeOf, isLoyal, isTraitor } from '../checks/guarantee.ts'
import { oneRequestPerNumber } from '../checks/monitors/replicas.ts'
import { short } from '../narration/labels.ts'
import { verdict } from '../protocol/monitoring.ts'
import { slotAt } from '../protocol/pbft/slots.ts'
import type { Generals } from '../types.ts'
import { differ } from '../view-model/observe-monitors.ts'
import { serverState } from '../view-model/server-state.ts'

const storedIn = (world: World<Generals>, id: string) => stateOfKind(world, id, 'replica')?.stored
const armies = (world: World<Generals>) => world.ids('server').flatMap((id) => stateOfKind(world, id, 'army') ?? [])
const attacking = (world: World<Generals>): number | null => {
  const decided = armies(world).map((state) => state.decided)
  return decided.includes(null) || decided.length < 2 ? null : decided.filter((one) => one === 'attack').length
}

export const armyPredicates: readonly Predicate<Generals>[] = byPattern({
  'both armies attack': {
    says: 'Dawn has come, and both armies attack.',
    holds: (world) => attacking(world) === 2,
  },
  'one army attacks alone': {
    says: 'Dawn has come, and one army attacks while the other stays.',
    holds: (world) => attacking(world) === 1,
  },
  'PROCESS attacks alone': {
    says: 'Dawn has come, and only this army attacks.',
    holds: (world, [id]) => attacking(world) === 1 && stateOfKind(world, id, 'army')?.decided === 'attack',
  },
  'no messenger is under way': {
    says: 'No message travels between the armies.',
    holds: (world) => world.flights().every(({ from, to }) => from === 'c1' || to === 'c1'),
  },
  'no army attacks': {
    says: 'Dawn has come, and both armies stay.',
    holds: (world) => attacking(world) === 0,
  },
  'the enemy knows the plan': {
    says: 'It takes the messengers whose loss leaves one army alone.',
    holds: ({ config }) => config.capture === 'worst',
  },
  'a deed was done NUMBER times': {
    says: 'A2 has run some job exactly this many times.',
    holds: (world, [times]) => armies(world).some(({ done }) => Object.values(done).includes(Number(times))),
  },
})

export const monitoringPredicates: readonly Predicate<Generals>[] = byPattern({
  'the monitors differ about PROCESS': {
    says: 'Not all monitors have the same opinion of this server.',
    holds: (world, [id]) => differ(world, id),
  },
  'PROCESS takes PROCESS to be WORD': {
    says: 'A monitor’s verdict on a server.',
    words: ['up', 'down', 'unclear'],
    holds(world, [monitor, about, word]) {
      const state = serverState(world, monitor)
      return state?.kind === 'monitor' && verdict(state, about, world.config.exchange) === word
    },
  },
})

export const generalPredicates: readonly Predicate<Generals>[] = byPattern({
  'the loyal lieutenants agree': {
    says: 'Every loyal lieutenant has decided, and all the same (IC1).',
    holds: (world) => new Set(decisions(world)?.map(({ value }) => value)).size === 1,
  },
  'the loyal lieutenants disagree': {
    says: 'Every loyal lieutenant has decided, and not all the same.',
    holds: (world) => new Set(decisions(world)?.map(({ value }) => value)).size > 1,
  },
  'the loyal commander is obeyed': {
    says: 'The commander is loyal, and every loyal lieutenant has decided as it ordered (IC2).',
    holds(world) {
      const decided = isLoyal(world, 'C') ? decisions(world) : null
      return decided !== null && decided.length > 0 && decided.every(({ value }) => value === world.config.order)
    },
  },
  'PROCESS decides to WORD': {
    says: 'What a general has decided.',
    words: ['attack', 'retreat'],
    holds(world, [id, word]) {
      const state = serverState(world, id)
      return (state?.kind === 'oral' || state?.kind === 'signed') && state.decided === word
    },
  },
})

export const replicaPredicates: readonly Predicate<Generals>[] = byPattern({
  'request VALUE has number NUMBER on PROCESS': {
    says: 'A replica has executed this request, such as "x = 1", at this number, and still has it in its log.',
    holds(world, [request, number, id]) {
      const stored = storedIn(world, id)
      if (stored === undefined || Number(number) > stored.executed) return false
      return slotAt(stored, Number(number))?.digest.replace(/^\S+ /, '') === request
    },
  },
  'PROCESS has a certificate for VALUE': {
    says: 'This request, such as "x = 1", has prepared on the replica, and its log still has the votes.',
    holds: (world, [id, request]) =>
      storedIn(world, id)?.slots.some(
        ({ certificate }) => certificate !== null && short(certificate.digest) === request,
      ) === true,
  },
  'two loyal replicas differ': {
    says: 'They have executed different requests at the same number.',
    holds(world, _args, seen) {
      const rivals = shownBy(seen, oneRequestPerNumber)?.rivals
      return divergenceOf(world) !== null || rivals?.every((id) => !isTraitor(world, id)) === true
    },
  },
  'PROCESS has executed NUMBER requests': {
    says: 'A replica has executed at least this many numbers.',
    holds: (world, [id, number]) => (storedIn(world, id)?.executed ?? -1) >= Number(number),
  },
  'PROCESS is in view NUMBER': {
    says: 'A replica takes part in this view.',
    holds(world, [id, view]) {
      const stored = storedIn(world, id)
      return stored?.active === true && stored.view === Number(view)
    },
  },
  'checkpoint NUMBER is stable on PROCESS': {
    says: 'A quorum had the same state there, and the log before it is gone.',
    holds: (world, [number, id]) => Number(number) > 0 && (storedIn(world, id)?.stable.number ?? 0) >= Number(number),
  },
})

/** The conditions of all problems. */
export const predicates: readonly Predicate<Generals>[] = byPattern({
  'PROCESS is a traitor': {
    says: 'A user has made it lie.',
    holds: (world, [id]) => isTraitor(world, id),
  },
  'the promise holds': {
    says: 'There are no more traitors than the algorithm withstands.',
    holds: (world) => guaranteeOf(world)?.holds === true,
  },
  'OPERATION succeeded': {
    says: 'The client was told that it is done.',
    holds: (_world, [id], seen) => ['ok', 'done'].includes(seen.outcome(id).outcome?.type ?? ''),
  },
  'OPERATION is unknown': {
    says: 'The client gave up, and does not know what became of it.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'unknown',
  },
  'OPERATION returned VALUE': {
    says: 'What a client was told.',
    holds: (_world, [id, value], seen) => (seen.outcome(id).outcome as { result?: string } | null)?.result === value,
  },
})
