import { BROKERS, type Entry } from './entry.ts'

/** The defaults of Kafka 4 for the numbers that it compares at start-up. */
const DEFAULTS: Readonly<Record<string, number>> = {
  'linger.ms': 5,
  'request.timeout.ms': 30_000,
  'delivery.timeout.ms': 120_000,
  'heartbeat.interval.ms': 3_000,
  'session.timeout.ms': 45_000,
  'replica.fetch.wait.max.ms': 500,
  'replica.lag.time.max.ms': 30_000,
  'replica.socket.timeout.ms': 30_000,
  'group.consumer.heartbeat.interval.ms': 5_000,
  'group.consumer.min.heartbeat.interval.ms': 5_000,
  'group.consumer.max.heartbeat.interval.ms': 15_000,
  'group.consumer.session.timeout.ms': 45_000,
  'group.consumer.min.session.timeout.ms': 45_000,
  'group.consumer.max.session.timeout.ms': 60_000,
}

/** The settings as one process sees them. Numbers are the file's own, before the lab limits them. */
export class Effective {
  readonly #entries = new Map<string, Entry>()

  constructor(entries: readonly Entry[], scope: Entry['scope']) {
    for (const wanted of [undefined, scope])
      for (const entry of entries) if (entry.scope === wanted) this.#entries.set(entry.key, entry)
  }

  entry(key: string): Entry | undefined {
    return this.#entries.get(key)
  }

  text(key: string): string {
    return this.entry(key)?.value.toLowerCase() ?? ''
  }

  /** NaN if it has no value, so that every comparison is false. */
  number(key: string): number {
    return Number(this.entry(key)?.value ?? DEFAULTS[key])
  }

  /** `linger.ms (5 by default)` */
  describe(key: string): string {
    return `${key} (${this.number(key)}${this.entry(key) === undefined ? ' by default' : ''})`
  }
}

export interface Refusal {
  entry: Entry
  /** What Kafka expects and why, with the class that checks it. */
  text: string
}

/** The settings with which a producer, a consumer or a broker of Kafka 4 does not start. */
export function refusals(entries: readonly Entry[]): Refusal[] {
  return [
    ...producerRefusals(new Effective(entries, 'producer')),
    ...consumerRefusals(new Effective(entries, 'consumer')),
    ...brokerRefusals(new Effective(entries, 'topic')),
  ]
}

function* refuse(entry: Entry | undefined, expected: string, who: string, source: string): Generator<Refusal> {
  if (entry !== undefined)
    yield { entry, text: `expected ${expected}, found “${entry.value.slice(0, 60)}”; Kafka’s ${who} (${source})` }
}

const PRODUCER = 'producer would not start'
const CONSUMER = 'consumer would not start'
const BROKER = 'broker would not start'

function* producerRefusals(said: Effective): Generator<Refusal> {
  const idempotence = said.text('enable.idempotence')
  const isTransactional = said.text('transactional.id') !== ''
  // Without one of these two, Kafka turns idempotence off by itself.
  const need =
    idempotence === 'true' ? 'enable.idempotence is true' : isTransactional ? 'transactional.id is set' : null
  if (need !== null && !['', 'all', '-1'].includes(said.text('acks')))
    yield* refuse(said.entry('acks'), `all, because ${need}`, PRODUCER, 'ProducerConfig')
  if (need !== null && said.text('retries') === '0')
    yield* refuse(said.entry('retries'), `at least 1, because ${need}`, PRODUCER, 'ProducerConfig')
  if (isTransactional && idempotence === 'false')
    yield* refuse(said.entry('enable.idempotence'), 'true, because transactional.id is set', PRODUCER, 'ProducerConfig')
  const inFlight = 'max.in.flight.requests.per.connection'
  if (idempotence !== 'false' && said.number(inFlight) > 5) {
    const expected = `at most 5, because enable.idempotence is true${idempotence === '' ? ' by default' : ''}`
    yield* refuse(said.entry(inFlight), expected, PRODUCER, 'ProducerConfig')
  }
  if (said.number('delivery.timeout.ms') < minDeliveryTimeout(said)) {
    const expected = `at least ${said.describe('linger.ms')} + ${said.describe('request.timeout.ms')}`
    yield* refuse(said.entry('delivery.timeout.ms'), expected, PRODUCER, 'KafkaProducer')
  }
}

/** Kafka refuses a lower `delivery.timeout.ms`, and raises the default to this. */
export const minDeliveryTimeout = (producer: Effective): number =>
  producer.number('linger.ms') + producer.number('request.timeout.ms')

function* consumerRefusals(said: Effective): Generator<Refusal> {
  const protocol = said.text('group.protocol') === 'consumer' ? 'consumer' : 'classic'
  const unsupported =
    protocol === 'consumer'
      ? ['heartbeat.interval.ms', 'session.timeout.ms', 'partition.assignment.strategy']
      : ['group.remote.assignor']
  for (const key of unsupported.filter((name) => said.text(name) !== ''))
    yield* refuse(said.entry(key), `no value, because group.protocol is ${protocol}`, CONSUMER, 'ConsumerConfig')
  if (protocol === 'classic')
    yield* ordered(said, 'heartbeat.interval.ms', '<', 'session.timeout.ms', CONSUMER, 'Heartbeat')
}

function* brokerRefusals(said: Effective): Generator<Refusal> {
  for (const limit of ['replica.lag.time.max.ms', 'replica.socket.timeout.ms'])
    yield* ordered(said, 'replica.fetch.wait.max.ms', '<=', limit, BROKER, 'KafkaConfig')
  const heartbeat = 'group.consumer.heartbeat.interval.ms'
  const session = 'group.consumer.session.timeout.ms'
  for (const key of [heartbeat, session]) {
    const bound = (end: string): string => key.replace('consumer.', `consumer.${end}.`)
    yield* ordered(said, bound('min'), '<=', key, BROKER, 'GroupCoordinatorConfig')
    yield* ordered(said, key, '<=', bound('max'), BROKER, 'GroupCoordinatorConfig')
  }
  yield* ordered(said, heartbeat, '<', session, BROKER, 'GroupCoordinatorConfig')
  const factor = said.entry('replication.factor') === undefined ? 'default.replication.factor' : 'replication.factor'
  yield* ordered(said, factor, '<=', BROKERS, 'controller would not create the topic', 'StripedReplicaPlacer')
}

/** Checks that one number is below another. Blames the smaller setting if the file has it, otherwise the larger. */
function* ordered(
  said: Effective,
  small: string,
  relation: '<' | '<=',
  large: string,
  who: string,
  source: string,
): Generator<Refusal> {
  const a = said.number(small)
  const b = said.number(large)
  if (!(relation === '<' ? a >= b : a > b)) return
  const [below, above] = relation === '<' ? ['less than', 'more than'] : ['at most', 'at least']
  yield* said.entry(small) === undefined
    ? refuse(said.entry(large), `${above} ${said.describe(small)}`, who, source)
    : refuse(said.entry(small), `${below} ${said.describe(large)}`, who, source)
}
