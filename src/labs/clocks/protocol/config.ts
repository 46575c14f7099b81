import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  ms,
  seconds,
  settingsOf,
  toggle,
} from '../../../kit/index.ts'

export interface ClocksConfig extends ConfigOf<Settings> {
  /** A given diagram, as JSON. */
  readonly start: string
  readonly mistakes: ClocksMistakes
}

export const BEGINNINGS = ['2026-01-01 12:00:00', '2036-02-07 06:28:06'] as const
export type Beginning = (typeof BEGINNINGS)[number]

/** In seconds since 1970. */
export const UNIX: Readonly<Record<Beginning, number>> = {
  '2026-01-01 12:00:00': 1_767_268_800,
  '2036-02-07 06:28:06': 2_085_978_486,
}

/** Deliberate bugs, described in `checks/mistakes.ts`. */
export const NO_MISTAKES = {
  hearingOnlyTicks: false,
  sharedName: false,
  lastWriteIsSafe: false,
  prunedVectors: false,
  forgottenStamps: false,
  anyStampBelieved: false,
  wayBackIgnored: false,
  plainSeconds: false,
  firstServerBelieved: false,
  wallDurations: false,
  noCommitWait: false,
}
export type ClocksMistakes = Readonly<typeof NO_MISTAKES>

/** Whether the time servers form a chain of strata. */
export const isChained = ({ chained, sync, timeServers }: ClocksConfig): boolean =>
  chained && sync !== 'none' && timeServers > 1

/** Whether the last write wins. */
export const isLastWrite = ({ keep, mistakes }: ClocksConfig): boolean =>
  keep === 'lastWrite' || mistakes.lastWriteIsSafe

/** A given diagram that is about Lamport clocks lists no rules for vectors. */
export const showsVectors = ({ start, shown }: ClocksConfig): boolean => !start || shown !== 'lamport'

/** Why a friend cannot ask for the time, or null. */
export function whyNoTimeService({ sync, timeServers }: ClocksConfig): string | null {
  if (sync === 'none') return 'clocks are not synchronised in this run'
  return timeServers === 0 ? 'there are no time servers' : null
}

const setting = settingsOf<ClocksConfig>()

export class Settings {
  keep = setting(choice(['siblings', 'lastWrite'])).with({
    default: 'siblings',
    label: 'Concurrent decisions',
    says: 'siblings: both are kept until somebody decides. lastWrite: the one with the later stamp wins, and the other is gone.',
    source: 'Riak: allow_mult; Cassandra: always the last write',
    live: true,
    random: { start: ['siblings', 'siblings', 'lastWrite'] },
  })
  stamp = setting(choice(['wall', 'lamport', 'hybrid'])).with({
    default: 'wall',
    label: 'Clock for last-write-wins',
    says: 'The timestamp that last-write-wins compares: wall clock, Lamport clock or hybrid clock.',
    source: 'wall: Cassandra; hybrid: CockroachDB',
    live: true,
    applies: isLastWrite,
    random: { start: ['wall', 'lamport', 'hybrid'] },
  })
  sync = setting(choice(['none', 'single', 'ntp', 'trueTime'])).with({
    default: 'ntp',
    label: 'Clock synchronisation',
    says: 'none: never. single: trust every reply at once. ntp: filter the samples and follow the majority. trueTime: the same, every 30 s.',
    source: 'RFC 5905; Corbett et al. 2012 §3',
    random: { start: ['none', 'single', 'ntp', 'ntp', 'trueTime'] },
  })
  timeServers = setting(count(0, 5)).with({
    default: 3,
    label: 'Time servers',
    says: 'Three are needed to outvote one wrong server.',
    source: 'RFC 5905 §11.2.1',
    random: { start: [1, 3, 4, 5] },
  })
  chained = setting(toggle).with({
    default: false,
    label: 'Time servers form a chain',
    says: 'Only the first has a GPS receiver. Each of the others asks the one before it, and friends ask the last.',
    source: 'RFC 5905 §3: strata',
    applies: ({ sync, timeServers }) => sync !== 'none' && timeServers > 1,
  })
  burst = setting(toggle).with({
    default: true,
    label: 'Ask often at first',
    says: 'The first 8 requests are 2 s apart. Turn it off if a round trip takes longer, because only the latest request counts.',
    source: 'ntpd: iburst',
    applies: (config) => whyNoTimeService(config) === null,
  })
  poll = setting(duration(seconds(2), seconds(1024))).with({
    default: seconds(64),
    label: 'Ask the time every',
    says: 'The interval after the first, quick requests.',
    source: 'RFC 5905: minpoll 6, that is 64 s; at most 1,024 s',
    live: true,
    applies: (config) => config.sync !== 'trueTime' && whyNoTimeService(config) === null,
  })
  maxOffset = setting(duration(ms(1), seconds(60))).with({
    default: ms(500),
    label: 'Clocks are off by at most',
    says: 'The assumed error of an unsynchronised clock. A note whose hybrid stamp is further ahead is refused.',
    source: 'CockroachDB: --max-offset, 500 ms',
    random: { start: [ms(250), ms(500)] },
  })
  commitWait = setting(toggle).with({
    default: false,
    label: 'Commit wait',
    says: 'A decision is stamped with the latest possible time and acknowledged when that time is certainly past.',
    source: 'Corbett et al. 2012 §4.1.2',
    live: true,
  })
  begins = setting(choice(BEGINNINGS)).with({
    default: '2026-01-01 12:00:00',
    label: 'Date and time (UTC)',
    says: 'When the run begins. In 2036 NTP’s seconds wrap around at 06:28:16.',
    source: 'RFC 5905 §6',
    applies: (config) => whyNoTimeService(config) === null,
  })
  plan = setting(choice(['dinner', 'none'])).with({
    default: 'dinner',
    label: 'Friends begin with',
    says: 'dinner: they plan one among themselves, and their messages cross. none: they wait to be asked.',
    source: 'Basho, Why Vector Clocks Are Easy',
  })
  passStamp = setting(toggle).with({
    default: false,
    label: 'Clients pass stamps on',
    says: 'A client tells each friend the highest stamp that it has seen, so that its next decision gets a higher one.',
    source: 'CockroachDB: causality tokens',
    live: true,
    ofClients: true,
    random: { chance: 0.5 },
  })
  patience = setting(duration(ms(1), seconds(60))).with({
    default: ms(1000),
    label: 'A client waits',
    says: 'After this timeout the outcome is unknown.',
    live: true,
    ofClients: true,
  })
  shown = setting(choice(['auto', 'wall', 'lamport', 'vector', 'hybrid'])).with({
    default: 'auto',
    label: 'Label events with',
    says: 'The clock that the page shows until you choose one. It does not change the run.',
    live: true,
    applies: (config) => !isLastWrite(config),
  })
  picked = setting({ type: 'text', max: 20 }).with({
    default: '',
    label: 'Picked events',
    says: 'In a given diagram, the one or two events that the page picks until you do. It does not change the run.',
    live: true,
    applies: ({ start }) => start !== '',
  })
  compared = setting(choice(['latest', 'linked'])).with({
    default: 'latest',
    label: 'Compare the decisions',
    says: 'latest: the last two. linked: the last two that a message links. It does not change the run.',
    live: true,
    applies: (config) => !isLastWrite(config),
  })
}

export const DEFAULT_CONFIG: ClocksConfig = { ...defaultsOf(Settings), start: '', mistakes: NO_MISTAKES }
