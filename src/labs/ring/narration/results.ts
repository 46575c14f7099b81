import {
  amountOf,
  type LabResults,
  type Played,
  plural,
  type RunResult,
  timeOf,
  toMs,
  who,
} from '../../../kit/index.ts'
import type { RingConfig } from '../protocol/config.ts'
import type { Ring } from '../types.ts'
import { balancesOf } from '../view-model/table/balance.ts'
import type { RingLabView } from '../view-model/view-types.ts'
import { lookupIn } from './chord-story.ts'

export const results: LabResults<Ring> = (run) => {
  const { view, world } = run
  if (view.layout === 'chord') return lookups(run)
  const all = [
    reach(view),
    agreement(view, run.situation.state === 'stuck' || run.situation.tone === 'allowed'),
    ...moves(view, world.config),
    ...balance(view, world.config),
  ]
  return all.map((one) => ({ ...one, at: world.now }))
}

function reach({ keys, lost, servers }: RingLabView): RunResult {
  const isUp = (id: string) => servers.some((one) => one.id === id && one.status === 'up')
  const away = keys.filter((key) => !key.copies.some(({ server }) => isUp(server))).length
  const counted = (start: string, title: string, value: number) =>
    amountOf(start, { title, value, unit: 'keys', margin: 2 })
  if (lost.length > 0)
    return {
      id: 'keys',
      topic: 'the keys within reach',
      state: 'lost',
      kind: 'loss',
      grade: 'allowed',
      weight: 80,
      generally: 'keys are lost',
      ...counted('the store loses', 'Lost keys', lost.length),
    }
  if (away === 0)
    return {
      id: 'keys',
      topic: 'the keys within reach',
      state: 'kept',
      weight: 5,
      says: 'every key is on a running server',
    }
  const amount = counted('clients cannot reach', 'Keys out of reach', away)
  return {
    id: 'keys',
    topic: 'the keys within reach',
    state: 'away',
    kind: 'stuck',
    grade: 'allowed',
    weight: 50,
    generally: 'keys are out of reach',
    ...amount,
  }
}

const agreement = ({ disputed }: RingLabView, isLasting: boolean): RunResult =>
  disputed === 0
    ? {
        id: 'copies',
        topic: 'whether the copies agree',
        state: 'agree',
        weight: 0,
        says: 'no running owner is left with an old copy',
      }
    : {
        id: 'copies',
        topic: 'whether the copies agree',
        state: 'differ',
        ...(isLasting ? { grade: 'allowed' } : { isSetback: true }),
        weight: 24,
        says: `the copies of ${plural(disputed, 'key')} still differ`,
      }

function moves({ change }: RingLabView, { n, mistakes }: RingConfig): RunResult[] {
  if (!change) return []
  const value = change.transfers.length
  const amount = { title: 'Copies that move', value, unit: n > 1 && value > 1 ? 'copies' : 'keys', margin: 2 }
  // The count says more than the name of the rule that modulo breaks.
  const weight = mistakes.moduloPlacement ? 95 : 26
  return [{ id: 'moves', topic: 'the keys that move', weight, ...amountOf('the servers must move', amount) }]
}

/** The load, and what the last join moved. */
function balance(view: RingLabView, config: RingConfig): RunResult[] {
  const { circle, change, servers } = view
  const stored = {
    title: 'Keys on the fullest server',
    value: Math.max(...servers.map(({ keys }) => keys)),
    unit: 'keys',
    margin: 2,
  }
  const fullest = { id: 'fullest', topic: 'the load', weight: 12, ...amountOf('the fullest server stores', stored) }
  const loads = circle && balancesOf([change?.circle ?? circle, circle], view, config)[0]?.loads
  if (!loads) return [fullest]
  const inputs = { record: 'load' }
  const share = {
    title: 'Largest share of the ring',
    value: 100 * Math.max(...loads.map((one) => one.share)),
    unit: '%',
    margin: 3,
  }
  const busiest = {
    id: 'busiest',
    topic: 'the load',
    weight: 14,
    inputs,
    ...amountOf('the largest share of the ring is', share),
  }
  const newcomer = change?.type === 'join' ? loads.find(({ id }) => id === change.server) : undefined
  if (newcomer === undefined) return [fullest, { ...busiest, weight: change ? 36 : 14 }]
  const { length } = newcomer.took
  const says = `${who(newcomer.id)} takes its share from ${length === 1 ? 'a single server' : `${length} servers`}`
  return [
    fullest,
    busiest,
    {
      id: 'moved',
      topic: 'the keys that move',
      state: length === 1 ? 'from one' : 'from several',
      isSetback: length === 1,
      weight: 45,
      inputs,
      says,
      generally: 'one server gives up all the keys that move',
    },
  ]
}

function lookups({ actions, lines }: Played<Ring>): RunResult[] {
  return actions.flatMap(({ at, command }): RunResult[] => {
    if (command.type !== 'act' || command.action.type !== 'lookup') return []
    const key = command.action.id
    const id = `lookup at ${toMs(at)} ms`
    const topic = 'the lookups'
    const end = lines.find((one) => one.at >= at && one.about[0] === command.process && lookupIn(one)?.key === key)
    const found = end && lookupIn(end)
    if (!found)
      return [{ id, topic, state: 'unknown', isSetback: true, weight: 60, says: `the lookup of ${key} gets no answer` }]
    const common = { topic, at: end.at, subject: { type: 'event', seq: end.seq } } as const
    const hops = { title: 'Hops of the lookup', value: found.hops, unit: 'hops', margin: 1 }
    return [
      { id, state: 'found', weight: 40, ...common, ...amountOf(`the lookup of ${key} takes`, hops) },
      {
        id: `wait of ${id}`,
        weight: 20,
        ...common,
        ...timeOf(`the lookup of ${key} takes`, 'Time of the lookup', end.at - at),
      },
    ]
  })
}
