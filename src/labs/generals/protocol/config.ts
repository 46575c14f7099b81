import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  type Micros,
  ms,
  settingsOf,
  text,
  toggle,
} from '../../../kit/index.ts'
import { readLiars } from './byzantine/liars.ts'

export type { Value } from './participant.ts'

/** Each problem has its own processes and rules. */
export const PROBLEMS = ['messengers', 'monitors', 'oral', 'signed', 'replicas'] as const
export type Problem = (typeof PROBLEMS)[number]

export interface GeneralsConfig extends ConfigOf<Settings> {
  mistakes: Readonly<typeof NO_MISTAKES>
}

/** Deliberate bugs, described in `checks/mistakes.ts`. */
export const NO_MISTAKES = {
  actOnEveryCopy: false,
  oneRoundTooFew: false,
  tieGoesToOwnOrder: false,
  lateSignaturesCount: false,
  signaturesUnchecked: false,
  quorumOfRaftSize: false,
  executeWhenPrepared: false,
  newViewForgets: false,
  believeFirstReply: false,
  restartEmpty: false,
  samePatience: false,
  oneLiarTooMany: false,
}

/** When the first order goes out. */
export const START: Micros = ms(100)

const setting = settingsOf<GeneralsConfig>()

const LAMPORT = 'Lamport, Shostak & Pease 1982'
const CASTRO = 'Castro & Liskov 1999'

const BOUND = setting(duration(ms(1), ms(10_000))).with({
  default: ms(40),
  label: 'Longest delay',
  says: 'A round lasts this long; later messages do not count.',
  source: `${LAMPORT}: assumption A3`,
  live: false,
})

export class CommonSettings {
  problem = setting(choice(PROBLEMS)).with({
    default: 'messengers',
    label: 'Problem',
    says: 'Two armies and lost messengers, monitors that see different things, generals that lie, or replicas (PBFT).',
  })
}

export class ArmySettings {
  words = setting(count(1, 16)).with({
    default: 2,
    label: 'Messages in all',
    says: 'The order is the first; each further one acknowledges the one before.',
    source: 'Gray 1978, §5.8.3.3',
  })
  copies = setting(count(1, 16)).with({
    default: 1,
    label: 'Messengers per message',
    says: 'One that gets through is enough.',
  })
  spare = setting(count(0, 8)).with({
    default: 0,
    label: 'Messages that may be missing',
    says: 'A general attacks if no more than this many of the messages that it expects are missing.',
  })
  capture = setting(choice(['worst', 'random', 'network'])).with({
    default: 'worst',
    label: 'How messengers are lost',
    says: '`worst`: an enemy who knows the plan takes those that hurt most. `random`: it takes some. `network`: they are lost like any message.',
  })
  taken = setting(count(0, 100)).with({
    default: 20,
    label: 'Messengers captured (%)',
    says: 'The share of messengers that the enemy captures when it picks at random.',
    live: true,
    applies: ({ capture }) => capture === 'random',
  })
  bound = BOUND
  retry = setting(choice(['steady', 'backoff', 'never'])).with({
    default: 'steady',
    label: 'Retries of a payment',
    says: '`steady`: after each timeout. `backoff`: each wait is twice the last, up to 64 timeouts. `never`: one try only.',
    source: 'this lab; doubling as in RFC 6298, §5.5',
  })
  callTimeout = setting(duration(ms(10), ms(10_000))).with({
    default: ms(100),
    label: 'Timeout of a payment',
    says: 'How long the shop waits for the bank before its first retry.',
    applies: ({ retry }) => retry !== 'never',
  })
}

export class MonitoringSettings {
  reportEvery = setting(duration(ms(10), ms(60_000))).with({
    default: ms(50),
    label: 'Report every',
    says: 'How often each server reports its health to every monitor.',
    source: 'this lab, short enough to watch; Nagios counts in minutes',
    live: true,
  })
  freshness = setting(duration(ms(10), ms(600_000))).with({
    default: ms(150),
    label: 'Alert without a report',
    says: 'After this long without a report a monitor considers a server down.',
    source: 'Nagios Core 3, freshness checks',
    live: true,
    control: { type: 'menu', id: 'timeout', label: 'Timeout', short: 'Timeout', values: [75, 150, 300, 600].map(ms) },
  })
  thirdMonitor = setting(toggle).with({
    default: false,
    label: 'A third monitor',
    says: 'With two that differ, nobody knows which one is right.',
    control: {
      type: 'switch',
      id: 'third-monitor',
      label: 'Third monitor',
      before: ['timeout'],
      effect(change, { config, world }) {
        const servers = world.processes.length + (config.thirdMonitor ? -1 : 1)
        return { begin: { config: change, servers, replay: true } }
      },
    },
  })
  exchange = setting(toggle).with({
    default: false,
    label: 'Monitors compare notes',
    says: 'They tell each other what they were told, and follow the majority.',
    source: `${LAMPORT}: OM(1) with the server as commander`,
    live: true,
    control: { type: 'switch', id: 'compare-notes', label: 'Compare notes', before: ['third-monitor'] },
  })
}

export class GeneralSettings {
  traitors = setting(count(0, 3)).with({
    default: 1,
    label: 'Traitors to withstand (m)',
    says: 'The algorithm takes m + 1 rounds. Spoken words need 3m + 1 generals, signed ones m + 2.',
    source: LAMPORT,
  })
  order = setting(choice(['attack', 'retreat'])).with({
    default: 'attack',
    label: 'The commander’s order',
    says: 'What a loyal commander tells everybody.',
  })
  liars = setting(text(300)).with({
    default: '',
    label: 'Traitors from the beginning',
    says: 'Who lies, how, and to whom: `C split, L3 byHand L1=attack`.',
    refusal: ({ liars }) =>
      readLiars(liars) === null ? `Expected generals and how they lie, as in “C split, L3 byHand L1=attack”.` : null,
  })
  bound = BOUND
}

export class ReplicaSettings {
  checkpointEvery = setting(count(1, 1000)).with({
    default: 10,
    label: 'Checkpoint every',
    says: 'Requests between two checkpoints. The log holds twice as many.',
    source: `Hyperledger Fabric 0.6: 10; ${CASTRO}: 100`,
    random: { start: [2, 5, 10] },
  })
  patience = setting(duration(ms(10), ms(60_000))).with({
    default: ms(300),
    label: 'View-change timeout',
    says: 'How long a backup waits for a request to be executed before it asks for another primary.',
    source: `this lab; Hyperledger Fabric 0.6: 2 s`,
    live: true,
    random: { start: [ms(150), ms(300)] },
  })
  clientTimeout = setting(duration(ms(10), ms(60_000))).with({
    default: ms(300),
    label: 'Client timeout',
    says: 'How long a client waits for the primary before it asks every replica.',
    source: `this lab; ${CASTRO}, §4.1`,
    live: true,
    ofClients: true,
  })
  transport = setting(choice(['stream', 'datagram'])).with({
    default: 'stream',
    label: 'Replicas talk over',
    says: '`stream`: connections that lose nothing until they break. `datagram`: messages are lost like messengers.',
    source: `${CASTRO}, §6.1: UDP`,
    live: true,
    random: { start: ['datagram', 'datagram', 'stream'] },
  })
  tentative = setting(toggle).with({
    default: false,
    label: 'Tentative replies',
    says: 'Replicas answer once a request has prepared: one delay less. A client then waits for a quorum of equal replies from one view.',
    source: `${CASTRO}, §5.1`,
    random: { chance: 0.3 },
  })
  readOnly = setting(toggle).with({
    default: false,
    label: 'Read-only requests',
    says: 'Reads are answered at once and get no number. A client waits for a quorum of equal replies, and else asks as usual.',
    source: `${CASTRO}, §5.1; Berger, Reiser & Bessani 2021`,
    random: { chance: 0.3 },
  })
}

type Settings = CommonSettings & ArmySettings & MonitoringSettings & GeneralSettings & ReplicaSettings

export const DEFAULT_CONFIG: GeneralsConfig = {
  ...defaultsOf(CommonSettings),
  ...defaultsOf(ArmySettings),
  ...defaultsOf(MonitoringSettings),
  ...defaultsOf(GeneralSettings),
  ...defaultsOf(ReplicaSettings),
  mistakes: NO_MISTAKES,
}
