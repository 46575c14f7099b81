import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  type Micros,
  ms,
  type ProcessId,
  replays,
  seconds,
  settingsOf,
} from '../../../kit/index.ts'
import { COUNTERS } from './data/zxid.ts'

export const TOPICS = ['locks', 'znodes', 'zab'] as const
export const RECIPES = ['lock', 'elect', 'register', 'none'] as const
export const MAX_CLIENTS = 100

export const NO_MISTAKES = {
  epochBeforeData: false,
  electById: false,
  halfIsEnough: false,
  holeAfterDiff: false,
  counterOverflow: false,
  takeAnyClient: false,
  notifyLate: false,
  claimZxidEarly: false,
  wallClockSessions: false,
  watchParent: false,
  noGuid: false,
  noFencing: false,
  carryOn: false,
}

export interface ZooConfig extends ConfigOf<Settings> {
  mistakes: typeof NO_MISTAKES
}

/** The servers that vote. At least one always does. */
export const votersOf = (servers: readonly ProcessId[], { observers }: ZooConfig): readonly ProcessId[] =>
  observers === 0 ? servers : servers.slice(0, Math.max(1, servers.length - observers))

export const quorumOf = (voters: number, { mistakes }: ZooConfig): number =>
  mistakes.halfIsEnough ? Math.ceil(voters / 2) : Math.floor(voters / 2) + 1

/** The timeout that a server grants. */
export const grantedTimeout = (asked: Micros, { tickTime, minSessionTicks, maxSessionTicks }: ZooConfig): Micros =>
  Math.min(Math.max(asked, minSessionTicks * tickTime), maxSessionTicks * tickTime)

/** The number in `n3` or `c12`. */
export const numberOf = (id: ProcessId): number => Number(/\d*$/.exec(id)?.[0])

const setting = settingsOf<ZooConfig>()

const GUIDE = 'ZooKeeper Administrator’s Guide'

export class Settings {
  sessionTimeout = setting(duration(ms(100), seconds(3600))).with({
    default: seconds(6),
    label: 'Session timeout',
    says: 'The timeout that a client asks for. Its session expires if the leader hears nothing of it for this long.',
    source: 'this lab; zkCli asks for 30 s',
    control: {
      type: 'select',
      id: 'timeout',
      short: 'Session',
      before: ['console'],
      shown: ({ config, mayBegin }) => mayBegin && config.topic === 'locks',
      values: [4, 6, 12, 30].map(seconds),
      effect: replays,
    },
    random: { start: [ms(1200), ms(2000)] },
  })
  tickTime = setting(duration(ms(100), seconds(60))).with({
    default: seconds(2),
    label: 'tickTime',
    says: 'The unit of the servers’ timeouts. The leader pings twice a tick and expires sessions once a tick.',
    source: 'conf/zoo_sample.cfg',
  })
  clients = setting(count(1, MAX_CLIENTS)).with({
    default: 3,
    label: 'Clients',
    says: 'The first client connects to n1, the second to n2, and so on.',
  })
  recipe = setting(choice(RECIPES)).with({
    default: 'lock',
    label: 'Clients run',
    says: 'The program that every client starts: a lock, a leader election, or a registration as a service.',
    source: 'ZooKeeper Recipes and Solutions',
    applies: ({ topic }) => topic === 'locks',
  })
  holdTime = setting(duration(0, seconds(600))).with({
    default: 0,
    label: 'Hold the lock for',
    says: 'A holder releases the lock after this time and queues again. With 0 it keeps the lock.',
    live: true,
    random: { start: [0, ms(400), ms(400)] },
  })
  syncLimit = setting(count(1, 1000)).with({
    default: 5,
    label: 'syncLimit',
    says: 'A leader and a follower give each other up after this many ticks of silence.',
    source: 'conf/zoo_sample.cfg',
  })
  initLimit = setting(count(1, 30_000)).with({
    default: 10,
    label: 'initLimit',
    says: 'The ticks that a follower has to connect to a new leader and catch up.',
    source: 'conf/zoo_sample.cfg',
  })
  observers = setting(count(0, 8)).with({
    default: 0,
    label: 'Observers',
    says: 'This many servers, counted from the last, copy the tree but do not vote. One server always votes.',
    source: 'ZooKeeper Observers Guide',
    random: { start: [0, 0, 1] },
  })
  minSessionTicks = setting(count(1, 100_000)).with({
    default: 2,
    label: 'Shortest session, in ticks',
    says: 'A server raises a shorter timeout to this (minSessionTimeout).',
    source: GUIDE,
  })
  maxSessionTicks = setting(count(1, 100_000)).with({
    default: 20,
    label: 'Longest session, in ticks',
    says: 'A server lowers a longer timeout to this (maxSessionTimeout).',
    source: GUIDE,
    refusal: ({ minSessionTicks, maxSessionTicks }) =>
      maxSessionTicks < minSessionTicks ? `Expected at least the shortest session of ${minSessionTicks} ticks.` : null,
  })
  commitLogCount = setting(count(1, 100_000)).with({
    default: 500,
    label: 'Transactions kept for a DIFF',
    says: 'A follower that misses more than these gets a snapshot. A real server keeps at least 500.',
    source: `${GUIDE}, commitLogCount`,
    random: { start: [5, 500] },
  })
  containerCheck = setting(duration(ms(100), seconds(3600))).with({
    default: seconds(60),
    label: 'Container check every',
    says: 'The leader deletes empty containers and old TTL znodes this often.',
    source: `${GUIDE}, the Java property znode.container.checkIntervalMs`,
  })
  firstCounter = setting(count(0, COUNTERS - 2)).with({
    default: 0,
    label: 'First zxid counter',
    says: 'The first leader counts on from here. Near 4,294,967,295 the counter soon runs out.',
    source: 'zookeeper.testingonly.initialZxid',
  })
  topic = setting(choice(TOPICS)).with({
    default: 'locks',
    label: 'Topic',
    says: 'Chooses the picture. Only “locks” has a shared store, and clients that start a recipe by themselves.',
  })
}

export const DEFAULT_CONFIG: ZooConfig = { ...defaultsOf(Settings), mistakes: NO_MISTAKES }
