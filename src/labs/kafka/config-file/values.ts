import { assert, fail, listSettings, must, ok, type Result, SECOND, type Setting, toMs } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { KAFKA_NAMES } from './kafka-names.ts'
import { Settings } from '../protocol/config.ts'
import type { Kafka } from '../types.ts'
import { BROKERS } from './entry.ts'

/** One of Kafka's settings in the lab's terms. Fields are written as in a scenario. */
export interface Effect {
  label: string
  config: Record<string, unknown>
  /** Fields that it needs, unless the file or the scenario sets them. */
  implies?: Record<string, unknown>
  /** How the lab departs from the file; null if it does not. */
  note: string | null
}

/** Settings without a field of the same meaning. */
const INDIRECT: Readonly<Record<string, (text: string) => Result<Effect>>> = {
  'group.id': (text) =>
    ok({ label: 'Consumer group', config: {}, implies: text === '' ? {} : { group: 'classic' }, note: null }),
  'group.instance.id': (text) =>
    text === ''
      ? expected('a name', text)
      : ok({ label: 'Static members', config: { staticMembers: true }, note: null }),
  'leader.imbalance.check.interval.seconds': (text) => {
    const { kind, label } = settingOf('preferredEvery')
    assert(kind.type === 'duration', 'preferredEvery is a duration')
    const seconds = readWhole(text, ' of seconds', 1, kind.max / SECOND, false)
    return seconds.ok
      ? ok({ label, config: { preferredEvery: `${seconds.value.said}s` }, note: seconds.value.note })
      : seconds
  },
  'transactional.id': (text) =>
    ok({ label: 'Transactions', config: text === '' ? {} : { transactions: true }, note: null }),
  'replica.selector.class': (text) =>
    ok({ label: 'Read nearby', config: { nearReader: text.endsWith('RackAwareReplicaSelector') }, note: null }),
  [BROKERS]: (text) => {
    const count = readWhole(text, '', lab.defaults.minServers, lab.defaults.maxServers, false)
    if (!count.ok) return count
    const note = count.value.note ?? 'a scenario keeps its own number'
    return ok({ label: 'Brokers', config: { [BROKERS]: count.value.said }, note })
  },
  // Kafka Streams has its own defaults for its clients (`StreamsConfig`).
  'application.id': () =>
    ok({
      label: 'Consumer group',
      config: {},
      implies: { group: 'classic', saves: 'after', linger: '100ms', pollRecords: 1000 },
      note: 'with the client defaults of Kafka Streams',
    }),
  'processing.guarantee': (text) => {
    const label = 'Positions are saved'
    if (text === 'at_least_once') return ok({ label, config: { saves: 'after' }, note: null })
    if (text !== 'exactly_once_v2') return expected('one of at_least_once, exactly_once_v2', text)
    const config = { transactions: true, saves: 'transaction', isolation: 'read_committed' }
    return ok({ label, config, implies: { group: 'classic', transactionTimeout: '10s' }, note: null })
  },
  'enable.auto.commit': (text) => {
    const value = readValue({ type: 'switch' }, text)
    if (!value.ok) return value
    const label = 'Positions are saved'
    if (value.value.said === true) return ok({ label, config: { saves: 'auto' }, note: null })
    const note = 'the application saves, by default after processing'
    return ok({ label, config: {}, implies: { saves: 'after' }, note })
  },
}

export const MODELLED: readonly string[] = [...Object.keys(KAFKA_NAMES), ...Object.keys(INDIRECT)]

/** The lab's field for one of Kafka's names. Several names may share a field. */
export const fieldOf = (name: string): string => KAFKA_NAMES[name] ?? name

/** Translates a value of a name in `MODELLED`. */
export function effectOf(name: string, text: string): Result<Effect> {
  const indirect = INDIRECT[name]
  if (indirect !== undefined) return indirect(text)
  const { key, kind, label } = settingOf(KAFKA_NAMES[name])
  const value = readValue(kind, key === 'acks' && text === '-1' ? 'all' : text, ZERO_ALLOWED.has(key))
  if (!value.ok) return value
  const { said, note } = value.value
  return ok({
    label,
    config: { [key]: said },
    note,
    ...(said === 'consumer' && { implies: { memberHeartbeatEvery: '5s' } }),
  })
}

const settingOf = (key: string | undefined): Setting<Kafka> =>
  must(
    listSettings<Kafka>(Settings).find((one) => one.key === key),
    `the setting ${key}`,
  )

/** Kafka accepts 0 for these. */
const ZERO_ALLOWED = new Set([
  'batchSize',
  'fetchWait',
  'fetchBackoff',
  'flushEvery',
  'retryBackoff',
  'retryBackoffMax',
  'metadataAge',
  'autoCommitEvery',
])

interface Value<T = unknown> {
  said: T
  note: string | null
}

function readValue(kind: Setting<Kafka>['kind'], text: string, mayBeZero = false): Result<Value> {
  switch (kind.type) {
    case 'duration': {
      const number = readWhole(text, ' of milliseconds, without a unit,', toMs(kind.min), toMs(kind.max), mayBeZero)
      return number.ok ? ok({ ...number.value, said: `${number.value.said}ms` }) : number
    }
    case 'count':
      return readWhole(text, '', kind.min, kind.max, mayBeZero)
    case 'switch':
      return /^(true|false)$/i.test(text)
        ? ok({ said: text.toLowerCase() === 'true', note: null })
        : expected('true or false', text)
    case 'choice': {
      const said = text.toLowerCase().replace('-', '_')
      return kind.among.includes(said) ? ok({ said, note: null }) : expected(`one of ${kind.among.join(', ')}`, text)
    }
    case 'text':
      return ok({ said: text, note: null })
  }
}

/** Limits a number that Kafka accepts to the lab's range. */
function readWhole(text: string, unit: string, min: number, max: number, mayBeZero: boolean): Result<Value<number>> {
  const least = mayBeZero ? 0 : min
  const value = Number(text)
  if (!/^[+-]?\d+$/.test(text) || value < least) return expected(`a whole number${unit} from ${least}`, text)
  const said = Math.min(max, Math.max(min, value))
  return ok({ said, note: said === value ? null : `${said} here, this lab’s ${said < value ? 'maximum' : 'minimum'}` })
}

const expected = (what: string, text: string): Result<never> => fail(`expected ${what}, found “${text.slice(0, 60)}”`)
