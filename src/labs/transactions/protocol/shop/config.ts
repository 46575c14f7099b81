import {
  choice,
  type ConfigOf,
  count,
  duration,
  ms,
  plural,
  replays,
  seconds,
  settingsOf,
  toggle,
} from '../../../../kit/index.ts'

export interface ShopMistakes {
  readonly giveUpWaiting: boolean
  readonly secondCoordinator: boolean
  readonly voteBeforeDisk: boolean
  readonly decideBeforeDisk: boolean
  readonly noKeys: boolean
  readonly forgetUndo: boolean
  readonly relayByNumber: boolean
  readonly restoreBalance: boolean
}

export type ShopConfig = ConfigOf<ShopSettings>

export const NO_SHOP_MISTAKES: ShopMistakes = {
  giveUpWaiting: false,
  secondCoordinator: false,
  voteBeforeDisk: false,
  decideBeforeDisk: false,
  noKeys: false,
  forgetUndo: false,
  relayByNumber: false,
  restoreBalance: false,
}

/** The price of a drink. */
export const PRICE = 4
export const DRINKS = ['latte', 'espresso'] as const
/** A latte needs the milk frother of a machine. */
export type Drink = (typeof DRINKS)[number]

export const SERVICES = ['till', 'stock', 'bar', 'shelf'] as const
export type Service = (typeof SERVICES)[number]
export const BARISTAS = ['b1', 'b2'] as const
export const isBarista = (id: string): boolean => (BARISTAS as readonly string[]).includes(id)
export const CUSTOMERS = ['c1', 'c2', 'c3', 'c4', 'c5'] as const

export const baristasOnDuty = ({ commit, baristas }: ShopConfig): readonly string[] =>
  commit === 'saga' ? BARISTAS.slice(0, baristas) : BARISTAS

const setting = settingsOf<ShopConfig>()

const HERE = 'this lab'

const isSaga = ({ commit }: ShopConfig): boolean => commit === 'saga'
const isTwoPhase = ({ commit }: ShopConfig): boolean => commit === 'twoPhase'

export class ShopSettings {
  commit = setting(choice(['saga', 'twoPhase'])).with({
    default: 'saga',
    label: 'Commit protocol',
    says: '`twoPhase`: one transaction over till, stock, bar and shelf. `saga`: each step commits on its own and is compensated after a failure.',
    source: 'Gray 1978; Garcia-Molina & Salem 1987',
    control: {
      type: 'segments',
      id: 'protocol',
      label: 'How an order commits',
      title: 'Repeats what has happened so far with the other protocol',
      shown: ({ mayBegin }) => mayBegin,
      labels: { twoPhase: 'Two-phase', saga: 'Saga' },
      effect: replays,
    },
    random: { start: ['twoPhase', 'saga'] },
  })
  publish = setting(choice(['outbox', 'both'])).with({
    default: 'outbox',
    label: 'Publishing to the bar',
    says: '`outbox`: a row of the same transaction, sent until it is confirmed. `both`: the stock commits, and then sends a message.',
    source: 'Richardson, Transactional outbox',
    applies: isSaga,
  })
  askOthers = setting(toggle).with({
    default: false,
    label: 'Ask the others',
    says: 'A participant without a decision also asks the others. One that knows it, or has not voted, settles it.',
    source: 'Bernstein, Hadzilacos & Goodman 1987, §7.4: cooperative termination',
    live: true,
    applies: isTwoPhase,
    control: {
      type: 'switch',
      id: 'ask-others',
      short: 'Ask others',
      title: 'A service that hears no decision also asks the other services for it',
      before: ['protocol'],
      shown: ({ mayBegin }) => mayBegin,
    },
    random: { chance: 0.5 },
  })
  payFirst = setting(toggle).with({
    default: true,
    label: 'Pay first',
    says: 'When off, the cup is queued first and may already be made when the card is declined.',
    source: 'Hohpe 2004, Starbucks Does Not Use Two-Phase Commit',
    random: { chance: 0.7 },
  })
  voteTimeout = setting(duration(ms(10), seconds(60))).with({
    default: seconds(1),
    label: 'Vote timeout',
    says: 'After this time the desk aborts if votes are missing, and a participant that voted yes asks for the decision. A prepared transaction never times out.',
    source: `${HERE}; WildFly gives a transaction 300 s, Quarkus 60 s`,
    live: true,
    applies: isTwoPhase,
  })
  retryAfter = setting(duration(ms(10), seconds(60))).with({
    default: ms(500),
    label: 'Retry interval',
    says: 'A message without an answer is sent again, with the same key.',
    live: true,
  })
  tries = setting(count(1, 20)).with({
    default: 3,
    label: 'Attempts per step',
    says: 'The saga compensates after this many unanswered attempts.',
    live: true,
    applies: isSaga,
  })
  payTime = setting(duration(ms(1), seconds(10))).with({
    default: ms(100),
    label: 'Time to pay',
    says: 'The till serves one customer at a time.',
    live: true,
    random: { start: [ms(20), ms(100)] },
  })
  milkTime = setting(duration(0, seconds(10))).with({
    default: 0,
    label: 'Time to fetch milk',
    says: 'In a saga, the stock’s transaction for a latte stays open this long after it numbers its outbox row. A later espresso can commit first.',
    live: true,
    applies: isSaga,
  })
  makeTime = setting(duration(ms(1), seconds(10))).with({
    default: ms(300),
    label: 'Time to make a drink',
    says: 'Each of the two baristas makes one at a time.',
    live: true,
    random: { start: [ms(50), ms(300)] },
  })
  baristas = setting(count(1, 2)).with({
    default: 2,
    label: 'Baristas',
    says: 'How many baristas are on duty. Making a drink is the slowest step, so they set the throughput of a saga.',
    source: 'Hohpe 2004',
    live: true,
    applies: isSaga,
    control: {
      type: 'select',
      label: 'Baristas on duty',
      before: ['protocol'],
      shown: ({ mayBegin }) => mayBegin,
      labels: (number) => plural(number, 'barista'),
    },
  })
  remakes = setting(count(0, 10)).with({
    default: 2,
    label: 'Remakes',
    says: 'How often a failed drink is retried, each time by the other barista.',
    live: true,
  })
  pickup = setting(duration(ms(10), seconds(600))).with({
    default: seconds(5),
    label: 'Pickup timeout',
    says: 'A drink that is not picked up in this time is written off.',
    live: true,
  })
  guests = setting(count(0, 5)).with({
    default: 4,
    label: 'Guests',
    says: 'The number of customers who keep ordering on their own.',
    ofClients: true,
  })
  customerPatience = setting(duration(ms(100), seconds(600))).with({
    default: seconds(10),
    label: 'Customer timeout',
    says: 'A customer leaves after this long without an answer.',
    live: true,
    ofClients: true,
  })
  beans = setting(count(0, 100_000)).with({
    default: 100,
    label: 'Beans in stock',
    says: 'Each drink takes one.',
    random: { start: [3, 100] },
  })
  purse = setting(count(0, 100_000)).with({
    default: 40,
    label: 'Coins in each purse',
    says: 'A drink costs 4.',
    ofClients: true,
    random: { start: [8, 400] },
  })
}
