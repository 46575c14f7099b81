import {
  amountOf,
  otherLoss,
  timeOf,
  type Observation,
  plural,
  type Replayed,
  SECOND,
  serversOf,
  toMs,
  type Variation,
  type WhatIfModel,
  who,
} from '../../../kit/index.ts'
import { hasLevel, isSloppy, type RingConfig } from '../protocol/config.ts'
import type { Ring } from '../types.ts'
import { balancesOf } from '../view-model/table/balance.ts'
import type { RingLabView } from '../view-model/view-types.ts'
import { levelOf } from '../protocol/levels.ts'

type Variations = (Variation<Ring> | false)[]

const LEVELS_TO_TRY = ['LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ONE']

const copies = (n: number): string => plural(n, 'copy', 'copies')
const positions = (tokens: number): string => (tokens === 1 ? 'one position each' : `${tokens} virtual nodes each`)

/** A sloppy quorum cannot do without hints, and no setting keeps a level from using them. */
function otherHints(config: RingConfig): Variation<Ring> | false {
  const { hints, mistakes } = config
  if (isSloppy(config) || mistakes.dropHints) return false
  const label = 'hints'
  if (hasLevel(config)) return { label, isRemoved: true, config: { mistakes: { ...mistakes, dropHints: true } } }
  return hints === 'next'
    ? { label, config: { hints: 'coordinator' } }
    : { label, isRemoved: true, config: { hints: 'next', sloppyQuorum: false } }
}

function ofRing(config: RingConfig, servers: number, isReshaped: boolean, hasFault: boolean): Variations {
  const { n, tokens, versions, readRepair, antiEntropyInterval, start } = config
  const otherN = n === 1 ? Math.min(3, servers) : 1
  const otherTokens = tokens === 1 ? 64 : 1
  const majority = Math.floor(otherN / 2) + 1
  const placement = !start && { label: positions(otherTokens), was: positions(tokens), config: { tokens: otherTokens } }
  const quorums = (['w', 'r'] as const).flatMap((key) =>
    (config.copies || hasLevel(config)
      ? LEVELS_TO_TRY
      : [config[key] - 1, config[key] + 1].filter((to) => to >= 1 && to <= n)
    ).map((to) => {
      const [label = '', was = ''] = [to, levelOf(config, key) || config[key]].map(
        (value) => `${key.toUpperCase()} = ${value}`,
      )
      return label !== was && { label, was, config: { [key]: to } }
    }),
  )
  return [
    isReshaped && placement,
    isReshaped &&
      !start &&
      !config.mistakes.moduloPlacement && {
        label: 'modulo instead of the ring',
        was: 'the ring',
        config: { mistakes: { ...config.mistakes, moduloPlacement: true } },
      },
    ...quorums,
    otherN !== n && {
      label: copies(otherN) + (otherN > 1 ? ` and W = R = ${majority}` : ''),
      was: copies(n),
      config: { n: otherN, r: majority, w: majority },
    },
    isSloppy(config)
      ? { label: 'a strict quorum', config: { sloppyQuorum: false } }
      : !hasLevel(config) && { label: 'a sloppy quorum', config: { sloppyQuorum: true, hints: 'next' } },
    !start &&
      (versions === 'siblings'
        ? { label: 'last write wins', config: { versions: 'lastWrite' } }
        : { label: 'both versions kept', config: { versions: 'siblings' } }),
    n > 1 && hasFault && otherHints(config),
    n > 1 && { label: 'read repair', isRemoved: readRepair, config: { readRepair: !readRepair } },
    n > 1 && {
      label: 'anti-entropy',
      isRemoved: antiEntropyInterval > 0,
      config: { antiEntropyInterval: antiEntropyInterval > 0 ? 0 : 0.3 * SECOND },
    },
    // Other positions would save a key from a fault only by luck.
    !isReshaped && !hasFault && placement,
  ]
}

const ofShards = ({ layout }: RingConfig): Variations => [
  { label: 'hashed keys', config: { layout: 'ring', n: 1, r: 1, w: 1, tokens: 64, sloppyQuorum: false } },
  layout !== 'ranges' && { label: 'ranges of keys', config: { layout: 'ranges' } },
  layout !== 'replicas' && { label: 'read replicas', config: { layout: 'replicas' } },
  layout !== 'single' && { label: 'one server', config: { layout: 'single' } },
]

const ofChord = ({ fingers, successors }: RingConfig): Variations => [
  { label: 'finger tables', isRemoved: fingers, config: { fingers: !fingers } },
  { label: successors > 1 ? 'only one successor' : 'three successors', config: { successors: successors > 1 ? 1 : 3 } },
]

export const whatIf: WhatIfModel<Ring> = {
  variations({ config, network, processes }, actions) {
    const isReshaped = actions.some((one) => one.type === 'join' || (one.type === 'act' && one.action.type === 'leave'))
    const hasFault = actions.some(({ type }) => ['crash', 'pause', 'cut', 'wipe'].includes(type))
    const store =
      config.layout === 'ring' ? ofRing(config, serversOf(processes).length, isReshaped, hasFault) : ofShards(config)
    return [...(config.protocol === 'chord' ? ofChord(config) : store), otherLoss(network)]
  },
  slowSettings: ['n', 'successors', 'versions', 'antiEntropyInterval'],
  // A position that was chosen by hand has no meaning among other virtual nodes.
  adapt: (command, { tokens }) =>
    tokens !== undefined && command.type === 'act' && command.action.type === 'moveToken' ? null : command,
  settlesIn: ({ protocol, clientTimeout }) => (protocol === 'chord' ? 3 * SECOND : 4 * clientTimeout),
  // The stage then follows the key of the latest request.
  inputs: { dismissed: undefined, record: undefined },
  tag: (note) => (note.type === 'lookedUp' && note.query.purpose === 'lookup' ? note.type : null),
  figures(run) {
    const { view, world } = run
    if (view.layout === 'chord') return lookups(run)
    const figures = [reach(view), agreement(view), ...moves(view, world.config), ...balance(view, world.config)]
    return figures.map((one) => ({ ...one, at: world.now }))
  },
}

function reach({ keys, lost, servers }: RingLabView): Observation {
  const isUp = (id: string) => servers.some((one) => one.id === id && one.status === 'up')
  const away = keys.filter((key) => !key.copies.some(({ server }) => isUp(server))).length
  const counted = (start: string, title: string, value: number) =>
    amountOf(start, { title, value, unit: 'keys', margin: 2 })
  if (lost.length > 0)
    return {
      id: 'keys',
      state: 'lost',
      harm: 2,
      weight: 80,
      generally: 'keys are lost',
      ...counted('the store loses', 'Lost keys', lost.length),
    }
  if (away === 0) return { id: 'keys', state: 'kept', weight: 5, says: 'every key is on a running server' }
  const amount = counted('clients cannot reach', 'Keys out of reach', away)
  return { id: 'keys', state: 'away', harm: 1, weight: 50, generally: 'keys are out of reach', ...amount }
}

const agreement = ({ disputed }: RingLabView): Observation =>
  disputed === 0
    ? { id: 'copies', state: 'agree', weight: 0, says: 'no running owner is left with an old copy' }
    : {
        id: 'copies',
        state: 'differ',
        harm: 1,
        weight: 24,
        says: `the copies of ${plural(disputed, 'key')} still differ`,
      }

function moves({ change }: RingLabView, { n, mistakes }: RingConfig): Observation[] {
  if (!change) return []
  const value = change.transfers.length
  const amount = { title: 'Copies that move', value, unit: n > 1 && value > 1 ? 'copies' : 'keys', margin: 2 }
  // The count says more than the name of the rule that modulo breaks.
  const weight = mistakes.moduloPlacement ? 95 : 26
  return [{ id: 'moves', weight, ...amountOf('the servers must move', amount) }]
}

/** The load, and what the last join moved. */
function balance(view: RingLabView, config: RingConfig): Observation[] {
  const { circle, change, servers } = view
  const stored = {
    title: 'Keys on the fullest server',
    value: Math.max(...servers.map(({ keys }) => keys)),
    unit: 'keys',
    margin: 2,
  }
  const fullest = { id: 'fullest', weight: 12, ...amountOf('the fullest server stores', stored) }
  const loads = circle && balancesOf([change?.circle ?? circle, circle], view, config)[0]?.loads
  if (!loads) return [fullest]
  const inputs = { record: 'load' }
  const share = {
    title: 'Largest share of the ring',
    value: 100 * Math.max(...loads.map((one) => one.share)),
    unit: '%',
    margin: 3,
  }
  const busiest = { id: 'busiest', weight: 14, inputs, ...amountOf('the largest share of the ring is', share) }
  const newcomer = change?.type === 'join' ? loads.find(({ id }) => id === change.server) : undefined
  if (newcomer === undefined) return [fullest, { ...busiest, weight: change ? 36 : 14 }]
  const { length } = newcomer.took
  const says = `${who(newcomer.id)} takes its share from ${length === 1 ? 'a single server' : `${length} servers`}`
  return [
    fullest,
    busiest,
    {
      id: 'moved',
      state: length === 1 ? 'from one' : 'from several',
      harm: length === 1 ? 1 : 0,
      weight: 45,
      inputs,
      says,
      generally: 'one server gives up all the keys that move',
    },
  ]
}

function lookups({ actions, notes }: Replayed<Ring>): Observation[] {
  return actions.flatMap(({ at, command }): Observation[] => {
    if (command.type !== 'act' || command.action.type !== 'lookup') return []
    const key = command.action.id
    const id = `lookup at ${toMs(at)} ms`
    const end = notes.find(
      (one) => one.at >= at && one.process === command.process && 'query' in one.note && one.note.query.id === key,
    )
    if (end?.note.type !== 'lookedUp')
      return [{ id, state: 'unknown', harm: 1, weight: 60, says: `the lookup of ${key} gets no answer` }]
    const common = { at: end.at, subject: { type: 'event', seq: end.seq } } as const
    const hops = { title: 'Hops of the lookup', value: end.note.query.path.length - 1, unit: 'hops', margin: 1 }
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
