import {
  choice,
  type ConfigOf,
  type ControlContext,
  defaultsOf,
  duration,
  type Effect,
  ms,
  SECOND,
  seconds,
  settingsOf,
  toggle,
} from '../../../kit/index.ts'

export const ORDERS = ['none', 'fifo', 'causal', 'total'] as const
export type Order = (typeof ORDERS)[number]

export interface BroadcastConfig extends ConfigOf<Settings> {
  mistakes: typeof NO_MISTAKES
}

export const NO_MISTAKES = {
  keepDuplicates: false,
  neverResend: false,
  neverRelay: false,
  acceptHigher: false,
  senderEntryOnly: false,
  ownAtOnce: false,
  overtakeMarkers: false,
  balancesOnly: false,
  starterOnly: false,
}

/** Each server's coins at the start, and the number that the chat's commands work on. */
export const OPENING_BALANCE = 100

/** Under total order, this server numbers the messages. */
export const SEQUENCER = 'n1'

export const MOST_SERVERS = 8

export const ORDER_NAMES: Record<Order, string> = { none: 'none', fifo: 'FIFO', causal: 'causal', total: 'total' }

/** The same actions under other settings. A short run plays again from its start. */
export const replayWith = (config: object, { at }: ControlContext): Effect => ({
  begin: { config, replay: true, rewind: at <= SECOND },
})

const setting = settingsOf<BroadcastConfig>()

export class CommonSettings {
  topic = setting(choice(['order', 'snapshots'])).with({
    default: 'order',
    label: 'Topic',
    says: 'Servers broadcast chat messages (order), or pay each other and take snapshots.',
    random: { start: ['order', 'order', 'snapshots'] },
  })
  resend = setting(duration(ms(20), seconds(60))).with({
    default: ms(300),
    label: 'Resend every',
    says: 'A server repeats unacknowledged messages this often.',
    live: true,
    random: { start: [ms(100), ms(300)] },
  })
}

export class ChatSettings {
  order = setting(choice(ORDERS)).with({
    default: 'causal',
    label: 'Delivery order',
    says: 'A message is delivered when it arrives (none), after its sender’s earlier ones (fifo), after all its causes (causal), or by the number that n1 gives it (total).',
    source: 'Kleppmann, Distributed Systems, “Delivery order”',
    control: {
      type: 'segments',
      short: 'Order',
      before: ['servers'],
      labels: ORDER_NAMES,
      titles: {
        none: 'Deliver each message when it arrives',
        fifo: 'Keep the order of each sender',
        causal: 'Deliver causes before their effects',
        total: 'Deliver in the order in which n1 numbers the messages',
      },
      effect: replayWith,
    },
    random: { start: ORDERS },
  })
  relay = setting(toggle).with({
    default: false,
    label: 'Relay',
    says: 'Each server forwards every new message to all others, so that it survives its sender.',
    source: 'Kleppmann, Distributed Systems, eager reliable broadcast',
    live: true,
    control: {
      type: 'switch',
      title: 'Each server forwards every new message to all others',
      before: ['servers'],
      effect: replayWith,
    },
    random: { chance: 0.3 },
  })
}

export class BankSettings {
  topology = setting(choice(['mesh', 'ring'])).with({
    default: 'mesh',
    label: 'Links',
    says: 'Every server has a link to every other (mesh), or only to the next one (ring).',
    source: 'Chandy and Lamport 1985 need only a path between any two servers',
    control: { type: 'segments', short: 'Links', before: ['servers'] },
    random: { start: ['mesh', 'ring'] },
  })
}

type Settings = CommonSettings & ChatSettings & BankSettings

export const DEFAULT_CONFIG: BroadcastConfig = {
  ...defaultsOf(CommonSettings),
  ...defaultsOf(ChatSettings),
  ...defaultsOf(BankSettings),
  mistakes: NO_MISTAKES,
}
