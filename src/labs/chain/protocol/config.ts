import {
  choice,
  type ConfigOf,
  configures,
  type ControlContext,
  count,
  defaultsOf,
  duration,
  type Effect,
  ms,
  replays,
  seconds,
  settingsOf,
  text,
  toggle,
} from '../../../kit/index.ts'
import { powerProblem } from './power.ts'

export interface ChainConfig extends ConfigOf<Settings> {
  mistakes: {
    readonly countBlocks: boolean
    readonly ownLimit: boolean
    readonly headersOnly: boolean
    readonly noSums: boolean
    readonly emptyMempool: boolean
    readonly believeBits: boolean
  }
}

export const MERCHANT = 'c2'
export const RESEND_EVERY = seconds(30)

/** The run is replayed with the new value, so that one sees the same race end differently. */
export const attackWith = (config: object, { mayBegin }: ControlContext): Effect =>
  mayBegin ? replays(config) : configures(config)

const setting = settingsOf<ChainConfig>()

export class Settings {
  confirmations = setting(count(0, 100)).with({
    default: 3,
    label: 'Confirmations',
    says: 'Wallets accept a payment, and the merchant ships, at this depth.',
    source: 'this lab; six by custom',
    live: true,
    ofClients: true,
    control: {
      type: 'slider',
      before: ['servers'],
      shown: ({ config }) => config.topic !== 'work',
      values: [0, 1, 2, 3, 6, 10, 15, 20, 30, 40],
      effect: (change, now) => (now.config.topic === 'attacks' ? attackWith(change, now) : configures(change)),
    },
  })
  power = setting(count(0, 90)).with({
    default: 0,
    label: 'Power of the last node (%)',
    says: 'Its share of the hash power. The others share the rest. With 0, all are equal.',
    live: true,
    refusal: powerProblem,
  })
  powers = setting(text(500)).with({
    default: '',
    label: 'Power of single nodes (%)',
    says: 'Shares of the hash power, as in `n1 40, n2 0`. Nodes without one divide the rest. A node’s menu sets it.',
    live: true,
    refusal: powerProblem,
  })
  hashrate = setting(count(1, 400)).with({
    default: 100,
    label: 'Total hash power (%)',
    says: 'Relative to the start. The difficulty follows at the end of the window.',
    live: true,
  })
  spacing = setting(duration(ms(300), seconds(600))).with({
    default: seconds(10),
    label: 'Block interval',
    says: 'The mean time between blocks that the difficulty aims at.',
    source: 'nPowTargetSpacing is 600 s; scaled',
  })
  window = setting(count(4, 2016)).with({
    default: 20,
    label: 'Difficulty window',
    says: 'The difficulty is adjusted after this many blocks.',
    source: 'Bitcoin has 2,016; scaled',
    random: { start: [6, 10, 20] },
  })
  blockSize = setting(count(1, 100)).with({
    default: 10,
    label: 'Payments per block',
    says: 'The most that a valid block holds.',
  })
  tieBreak = setting(choice(['first', 'random'])).with({
    default: 'first',
    label: 'Between equal branches',
    says: 'Keep the one seen first, or toss a coin.',
    source: 'Bitcoin Core keeps the first; Eyal & Sirer 2014 propose random',
    live: true,
    random: { start: ['first', 'random'] },
  })
  replaceByFee = setting(toggle).with({
    default: true,
    label: 'Replace by fee',
    says: 'In the mempool, a higher fee replaces a payment of the same coin.',
    source: 'on since Bitcoin Core 28.0',
    live: true,
  })
  warpRule = setting(toggle).with({
    default: false,
    label: 'Time warp rule',
    says: 'A window’s first block may be dated at most one interval before its parent.',
    source: 'BIP 94; off on Bitcoin’s main network',
    random: { chance: 0.5 },
  })
  topic = setting(choice(['work', 'forks', 'attacks'])).with({
    default: 'forks',
    label: 'Topic',
    says: 'In work, nodes hash real headers. In forks and attacks, mining times are drawn.',
    random: { start: ['forks', 'attacks'] },
  })
}

export const DEFAULT_CONFIG: ChainConfig = {
  ...defaultsOf(Settings),
  mistakes: {
    countBlocks: false,
    ownLimit: false,
    headersOnly: false,
    noSums: false,
    emptyMempool: false,
    believeBits: false,
  },
}
