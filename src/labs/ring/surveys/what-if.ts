import {
  otherLoss,
  plural,
  SECOND,
  serversOf,
  type Setup,
  type Variation,
  type WhatIfModel,
  who,
} from '../../../kit/index.ts'
import { quorumLabel, SIBLINGS } from '../checks/cures.ts'
import { hasLevel, isSloppy, type RingConfig } from '../protocol/config.ts'
import type { Ring } from '../types.ts'
import { levelOf } from '../protocol/levels.ts'

type Variations = (Variation<Ring> | false)[]

const LEVELS_TO_TRY = ['LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ONE']

const copies = (n: number): string => `${plural(n, 'copy', 'copies')} of each key`
const positions = (tokens: number): string =>
  tokens === 1 ? 'one position per server' : `${tokens} virtual nodes per server`

/** A sloppy quorum cannot do without hints, and no setting keeps a level from using them. */
function otherHints(config: RingConfig): Variation<Ring> | false {
  const { hints, mistakes } = config
  if (isSloppy(config) || mistakes.dropHints) return false
  const label = 'hinted handoff'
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
      const [label = '', was = ''] = [to, levelOf(config, key) || config[key]].map((value) => quorumLabel(key, value))
      return label !== was && { label, was, config: { [key]: to } }
    }),
  )
  return [
    isReshaped && placement,
    isReshaped &&
      !start &&
      !config.mistakes.moduloPlacement && {
        label: 'modulo hashing instead of the ring',
        was: 'the ring',
        config: { mistakes: { ...config.mistakes, moduloPlacement: true } },
      },
    ...quorums,
    otherN !== n && {
      label: copies(otherN) + (otherN > 1 ? ` (W = R = ${majority})` : ''),
      was: copies(n),
      config: { n: otherN, r: majority, w: majority },
    },
    isSloppy(config)
      ? { label: 'a strict quorum', config: { sloppyQuorum: false } }
      : !hasLevel(config) && { label: 'a sloppy quorum', config: { sloppyQuorum: true, hints: 'next' } },
    !start &&
      (versions === 'siblings'
        ? { label: 'the rule “last write wins”', config: { versions: 'lastWrite' } }
        : { label: SIBLINGS, config: { versions: 'siblings' } }),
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
  { label: 'keys sharded by hash', config: { layout: 'ring', n: 1, r: 1, w: 1, tokens: 64, sloppyQuorum: false } },
  layout !== 'ranges' && { label: 'keys sharded by range', config: { layout: 'ranges' } },
  layout !== 'replicas' && { label: 'one leader and read replicas', config: { layout: 'replicas' } },
  layout !== 'single' && { label: 'all keys on one server', config: { layout: 'single' } },
]

const ofChord = ({ fingers, successors }: RingConfig): Variations => [
  { label: 'finger tables', isRemoved: fingers, config: { fingers: !fingers } },
  {
    label: successors > 1 ? 'only one successor per node' : 'three successors per node',
    config: { successors: successors > 1 ? 1 : 3 },
  },
]

/** The ways in which an old copy catches up, and whether these settings use them. */
const repairsOf = (config: RingConfig): Record<string, boolean> => ({
  'anti-entropy': config.antiEntropyInterval > 0,
  hints: !config.mistakes.dropHints && (isSloppy(config) || hasLevel(config) || config.hints === 'coordinator'),
  'read repair': config.readRepair,
})

function remark({ config, processes }: Setup<Ring>, twin: Setup<Ring>): string | null {
  if (config.protocol === 'chord' || config.layout !== 'ring') return null
  if (isSloppy(config) !== isSloppy(twin.config))
    return serversOf(processes).length <= config.n
      ? 'A sloppy quorum needs a spare server to stand in for an owner. Here every server owns every key, so add a server first.'
      : null
  const own = repairsOf(config)
  const other = repairsOf(twin.config)
  const changed = Object.keys(own).find((name) => own[name] !== other[name])
  // Read repair acts only on a read, so it seldom gets there first.
  const rival = ['anti-entropy', 'hints'].find((name) => own[name] && other[name])
  if (changed === undefined || rival === undefined) return null
  return rival === 'hints'
    ? `Hints also repair old copies, so they can hide the effect of ${changed}.`
    : `Anti-entropy also repairs old copies, so it can hide the effect of ${changed}. Turn it off to see the difference.`
}

export const whatIf: WhatIfModel<Ring> = {
  variations({ config, network, processes }, actions) {
    const isReshaped = actions.some((one) => one.type === 'join' || (one.type === 'act' && one.action.type === 'leave'))
    const hasFault = actions.some(({ type }) => ['crash', 'pause', 'cut', 'wipe'].includes(type))
    const store =
      config.layout === 'ring' ? ofRing(config, serversOf(processes).length, isReshaped, hasFault) : ofShards(config)
    return [...(config.protocol === 'chord' ? ofChord(config) : store), otherLoss(network)]
  },
  decision(action, process) {
    if (action.type === 'remove') return `removing ${who(action.server)}`
    return action.type === 'leave' ? `${who(process)} leaving the ring` : null
  },
  remark,
  slowSettings: ['n', 'successors', 'versions', 'antiEntropyInterval'],
  // A position that was chosen by hand has no meaning among other virtual nodes.
  adapt: (command, { tokens }) =>
    tokens !== undefined && command.type === 'act' && command.action.type === 'moveToken' ? null : command,
  settlesIn: ({ protocol, clientTimeout }) => (protocol === 'chord' ? 3 * SECOND : 4 * clientTimeout),
  // The stage then follows the key of the latest request.
  inputs: { dismissed: undefined, record: undefined },
}
