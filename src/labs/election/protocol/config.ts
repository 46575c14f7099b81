import {
  choice,
  type ConfigOf,
  defaultsOf,
  duration,
  ms,
  seconds,
  settingsOf,
  text,
  toggle,
} from '../../../kit/index.ts'

export const LOCKS = ['central', 'token', 'ricartAgrawala'] as const
export const ALGORITHMS = ['ring', 'bully', ...LOCKS] as const
export type Algorithm = (typeof ALGORITHMS)[number]

export const isLock = (algorithm: Algorithm): boolean => algorithm !== 'ring' && algorithm !== 'bully'

export const NO_MISTAKES = {
  forwardEveryId: false,
  askNextOnly: false,
  noTieBreak: false,
  ignoreTimestamps: false,
  forgetDeferred: false,
  newToken: false,
}

export interface ElectionConfig extends ConfigOf<Settings> {
  mistakes: Readonly<typeof NO_MISTAKES>
}

export const MOST_SERVERS = 12
export const MISSED_HEARTBEATS = 5
export const MANAGER = 'm1'

/** The words of a ring order such as `3 1 2` or `n3, n1, n2`. */
export const wordsOf = (order: string): string[] => order.toLowerCase().match(/[^\s,]+/g) ?? []

const setting = settingsOf<ElectionConfig>()

export class CommonSettings {
  algorithm = setting(choice(ALGORITHMS)).with({
    default: 'bully',
    label: 'Algorithm',
    says: 'An election (ring, bully) or a lock (central, token, ricartAgrawala).',
    source: 'Coulouris and others, chapter 15',
    random: { start: ALGORITHMS },
  })
}

function orderProblem(order: string): string | null {
  const words = wordsOf(order)
  if (words.length === 1 && (words[0] === 'ascending' || words[0] === 'descending')) return null
  const ids = words.map((word) => Number(/^n?([1-9]\d?)$/.exec(word)?.[1]))
  if (ids.length === 0 || !ids.every((id) => id <= MOST_SERVERS))
    return `ringOrder: expected ascending, descending, or server numbers from 1 to ${MOST_SERVERS} such as “3 1 2”, found “${order}”; for ids of your own, set ringIds instead`
  const twice = ids.find((id, i) => ids.indexOf(id) < i)
  return twice === undefined ? null : `ringOrder: ${twice} is listed twice; list each id once`
}

function idsProblem(list: string): string | null {
  const words = wordsOf(list)
  if (words.length === 1 || words.length > MOST_SERVERS || !words.every((word) => /^\d{1,3}$/.test(word)))
    return `expected 2 to ${MOST_SERVERS} ids from 0 to 999, such as “17 24 1”, found “${list}”`
  const twice = words.map(Number).find((id, i, ids) => ids.indexOf(id) < i)
  return twice === undefined ? null : `${twice} is listed twice; list each id once`
}

export class RingSettings {
  ringOrder = setting(text(80)).with({
    default: 'ascending',
    label: 'Order of the ring',
    told: (order) => `arranged the ring: ${order}`,
    says: '`ascending`, `descending`, or the servers’ numbers clockwise, such as `3 1 2`. One list fits any size: numbers without a server are skipped, and unlisted servers come last.',
    source: 'Chang & Roberts 1979',
    live: true,
    refusal: ({ ringOrder }) => orderProblem(ringOrder),
    control: {
      type: 'segments',
      id: 'order',
      label: 'Order of the ids',
      before: ['servers'],
      shown: ({ mayBegin }) => mayBegin,
      labels: { ascending: 'Ascending', descending: 'Descending' },
    },
  })
  ringIds = setting(text(80)).with({
    default: '',
    label: 'Ids of your own',
    says: 'The ids of n1, n2 and so on, from 0 to 999, such as `17 24 1 28 15`. The list also sets the number of servers. Without it, a server’s number is its id.',
    source: 'Chang & Roberts 1979',
    refusal: ({ ringIds }) => idsProblem(ringIds),
  })
  skipDead = setting(toggle).with({
    default: false,
    label: 'Skip a dead successor',
    says: 'A server whose message is not taken sends it to the next server of the ring. Across a cut, each side can then elect a leader.',
    source: 'van Steen & Tanenbaum, Distributed Systems',
    live: true,
    control: {
      type: 'switch',
      id: 'skip-dead',
      label: 'Skip the dead',
      title: 'A server passes over a successor that it cannot reach',
      before: ['servers'],
    },
  })
}

export class BullySettings {
  answerTimeout = setting(duration(ms(1), seconds(10))).with({
    default: ms(100),
    label: 'Wait for an ok',
    says: 'A starter wins if no higher server answers within this time. Below the round trip, it wins too early.',
    source: 'Garcia-Molina 1982; the value is this lab’s',
    live: true,
  })
  heartbeat = setting(duration(0, seconds(10))).with({
    default: ms(100),
    label: 'Heartbeat',
    says: 'The leader repeats its announcement this often, and five missed ones start an election. With 0, only a restart or you start one.',
    refusal: ({ heartbeat }) => (heartbeat > 0 && heartbeat < ms(5) ? 'heartbeat: expected 0 or at least 5 ms' : null),
  })
  resultTimeout = setting(duration(ms(10), seconds(10))).with({
    default: ms(300),
    label: 'Wait for the winner',
    says: 'After an ok, a server waits this long for the winner’s announcement, and then starts again.',
    source: 'Garcia-Molina 1982; the value is this lab’s',
    live: true,
  })
}

export class LockSettings {
  holdFor = setting(duration(ms(1), seconds(10))).with({
    default: ms(200),
    label: 'Stay inside for',
    says: 'A server leaves the critical section after this time.',
    live: true,
  })
}

export class CentralSettings extends LockSettings {
  skipLock = setting(toggle).with({
    default: false,
    label: 'Enter without the lock',
    says: 'Servers do not ask the manager, so their updates of the shared file can overwrite each other.',
  })
}

type Settings = CommonSettings & RingSettings & BullySettings & CentralSettings

export const DEFAULT_CONFIG: ElectionConfig = {
  ...defaultsOf(CommonSettings),
  ...defaultsOf(RingSettings),
  ...defaultsOf(BullySettings),
  ...defaultsOf(CentralSettings),
  mistakes: NO_MISTAKES,
}
