import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type ConfigContext, type ConfigFile, configFileLines } from '../../../features/definition/config-file.ts'
import { readOpenedFile } from '../../../files/scenario/opened-file.ts'
import { configFile } from './reader.ts'

const sample = (name: string): string => readFileSync(join(import.meta.dirname, 'samples', name), 'utf8')

/** Reads a file as the page does when it is dropped. */
function drop(name: string, content: string | Uint8Array = sample(name), context?: ConfigContext): ConfigFile | string {
  const opened = readOpenedFile(typeof content === 'string' ? Buffer.from(content) : content, name)
  if (!opened.ok || opened.value.type !== 'config') return `not settings: ${JSON.stringify(opened)}`
  if (!configFile.recognises(opened.value.text)) return 'not Kafka’s'
  const read = configFile.read(opened.value.text, name, context)
  return read.ok ? read.value : read.error
}

const SAMPLES = [
  [
    'application.yml',
    6,
    { acks: 'all', transactions: true, isolation: 'read_committed', pollRecords: 20 },
    { group: 'classic', saves: 'after' },
  ],
  ['compose.yml', 2, { replicas: 3, minInsync: 2 }, {}],
  ['pod-variables.yaml', 2, { replicas: 3, minInsync: 2 }, {}],
  ['strimzi-topic.yaml', 3, { partitions: 6, replicas: 2, minInsync: 2 }, {}],
  ['topic-describe.txt', 3, { partitions: 6, replicas: 2, minInsync: 2 }, {}],
  [
    'spring-names.properties',
    5,
    { autoCommitEvery: '1000ms', memberHeartbeatEvery: '2000ms', pollRecords: 20, transactions: true },
    { group: 'classic' },
  ],
  ['spring-size.properties', 2, { acks: 'all', batchSize: 32_768 }, {}],
  [
    'streams.properties',
    2,
    { transactions: true, saves: 'transaction', isolation: 'read_committed' },
    { group: 'classic', linger: '100ms' },
  ],
  ['two-clients.properties', 1, { requestTimeout: '5000ms' }, {}],
  ['two-protocols.properties', 3, { group: 'classic', memberTimeout: '10000ms' }, {}],
] as const

describe.each(SAMPLES)('%s', (name, count, config, implied) => {
  it('sets exactly its settings', () => {
    const file = drop(name) as ConfigFile
    expect(file).toMatchObject({ implied })
    expect([file.config, file.taken.length]).toEqual([config, count])
  })

  it('reads the same in other encodings and with other line endings', () => {
    const text = sample(name)
    const crlf = text.replaceAll('\n', '\r\n')
    const variants = [
      crlf,
      text.replaceAll('\n', '\r'),
      `\uFEFF${text}`,
      Buffer.from(text.replaceAll(' ', '\u00A0'), name.endsWith('.properties') ? 'latin1' : 'utf8'),
      `${text}# Größe 🙂\n`,
      text.replaceAll('\n', '  \n'),
      Buffer.from(`\uFEFF${crlf}`, 'utf16le'),
      Buffer.from(`\uFEFF${crlf}`, 'utf16le').swap16(),
      Buffer.from(`${crlf}# Größe\r\n`, 'latin1'),
    ]
    for (const variant of variants) expect(drop(name, variant)).toEqual(drop(name))
  })
})

it('reads a .properties file as ISO 8859-1, so it shows what Kafka makes of a no-break space in UTF-8', () => {
  expect(drop('a.properties', 'acks=\u00A0all')).toBe('a.properties:1 acks: expected one of all, 1, 0, found “Â all”')
})

describe('the report', () => {
  it.each([
    ['compose.yml', 'compose.yml: 2 of 2 settings have an effect here'],
    ['application.yml', 'application.yml: 6 of 6 settings have an effect here'],
    ['topic-describe.txt', '  not modelled: segment.bytes'],
    ['streams.properties', '  line 2  replication.factor is ignored: -1 stands for the default of the brokers'],
    [
      'two-clients.properties',
      '  line 2  request.timeout.ms is ignored: it is the consumer’s value; the lab has one value for all clients, and uses the producer’s in line 1',
    ],
    [
      'two-protocols.properties',
      '  line 4  group.consumer.session.timeout.ms is ignored: it applies only to group.protocol=consumer',
    ],
  ])('of %s has the line “%s”', (name, line) => {
    expect(configFileLines(drop(name) as ConfigFile)).toContain(line)
  })
})

const topic = (name: string, spec: string): string =>
  `apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: { name: ${name} }\nspec: ${spec}\n`
const CLUSTER = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
spec:
  kafka:
    replicas: 5
    config:
      default.replication.factor: 3
      min.insync.replicas: 3
      num.io.threads: 8
  zookeeper:
    replicas: 3
`

describe('other forms', () => {
  it.each([
    [
      'nested and bracketed properties',
      'spring:\n  kafka:\n    properties:\n      "[request.timeout.ms]": 9000\n    producer:\n      properties:\n        linger:\n          ms: 7',
      { requestTimeout: '9000ms', linger: '7ms' },
    ],
    [
      'Spring’s variables and ISO durations',
      'env:\n- name: SPRING_KAFKA_CONSUMER_AUTOCOMMITINTERVAL\n  value: PT1M30S\n- { name: SPRING_KAFKA_PRODUCER_PROPERTIES_LINGER_MS, value: "7" }',
      { autoCommitEvery: '90000ms', linger: '7ms' },
    ],
    [
      'only the active profile',
      'spring:\n  profiles.active: prod\n---\nspring:\n  config.activate.on-profile: prod\n  kafka.producer.acks: 1\n---\nspring:\n  config.activate.on-profile: dev\n  kafka.producer.acks: 0',
      { acks: '1' },
    ],
    [
      'a list of variables with defaults',
      'services:\n  k:\n    environment:\n      - KAFKA_CFG_NUM_PARTITIONS=${N:-4}\n      - TZ=UTC',
      { partitions: 4 },
    ],
    [
      'anchors',
      'x-env: &env\n  KAFKA_NUM_PARTITIONS: &n 4\nservices:\n  k:\n    environment:\n      <<: *env\n      KAFKA_MIN_INSYNC_REPLICAS: *n',
      { partitions: 4, minInsync: 4 },
    ],
    [
      'a ConfigMap',
      'apiVersion: v1\nkind: ConfigMap\ndata:\n  server.properties: |\n    # ours\n    num.partitions=4\n',
      { partitions: 4 },
    ],
    [
      'a Helm template',
      'env:\n{{- if .Values.x }}\n  - name: KAFKA_NUM_PARTITIONS\n    value: {{ .Values.n }}\n{{- end }}\n  - name: KAFKA_MIN_INSYNC_REPLICAS\n    value: "1"',
      { minInsync: 1 },
    ],
    [
      'a list of resources',
      'apiVersion: v1\nkind: List\nitems:\n- { metadata: { name: a }, spec: { partitions: 4 } }\n- { metadata: { name: b }, spec: { partitions: 5 } }',
      { partitions: 4 },
    ],
    [
      'preferred leaders and unclean elections',
      'auto.leader.rebalance.enable=true\nleader.imbalance.check.interval.seconds=30\nunclean.leader.election.interval.ms=5000',
      { preferredLeaders: true, preferredEvery: '30s', uncleanEvery: '5000ms' },
    ],
    ['a static member, whatever its name', 'group.instance.id=${HOSTNAME}', { staticMembers: true }],
    [
      'the JSON of kubectl',
      JSON.stringify({ apiVersion: 'v1', kind: 'KafkaTopic', spec: { partitions: 4 } }, null, 2),
      { partitions: 4 },
    ],
    [
      'an old topic description below its command',
      '$ kafka-topics.sh --describe\nTopic:a\tPartitionCount:2\tReplicationFactor:1\tConfigs:\nTopic:b\tPartitionCount:9\tReplicationFactor:3\tConfigs:flush.ms=5',
      { partitions: 2, replicas: 1 },
    ],
    [
      'a topic over the defaults of the brokers',
      `${topic('a', '{ replicas: 2, config: { min.insync.replicas: 1 } }')}---\n${CLUSTER}`,
      { replicas: 2, minInsync: 1 },
    ],
  ])('%s', (_, text, config) => {
    const file = drop('settings.yaml', text)
    expect(typeof file === 'string' ? file : file.config).toEqual(config)
  })

  it('takes the number of brokers from Strimzi, and names the topics that it leaves out', () => {
    expect(
      drop('all.yaml', [CLUSTER, topic('a', '{ partitions: 2 }'), topic('b', '{ partitions: 9 }')].join('---\n')),
    ).toMatchObject({
      servers: 5,
      config: { partitions: 2, replicas: 3 },
      left: [
        { key: 'num.io.threads', line: 9, why: null },
        { key: 'num.partitions', line: 21, why: 'it belongs to the topic b; the lab has one topic and follows a' },
      ],
    })
  })

  it('counts a setting once if several brokers repeat it', () => {
    const broker = (id: number): string =>
      `  b${id}:\n    environment:\n      KAFKA_NODE_ID: ${id}\n      KAFKA_NUM_PARTITIONS: 4\n`
    expect(drop('compose.yml', `services:\n${[1, 2, 3].map(broker).join('')}`)).toMatchObject({
      taken: [{ key: 'num.partitions' }],
      left: [{ key: 'node.id' }],
    })
  })

  it('uses the timeout of the protocol that the scenario has, if the file names none', () => {
    const text = 'session.timeout.ms=10000\ngroup.consumer.session.timeout.ms=60000'
    expect(drop('a.properties', text, { config: { group: 'consumer' } })).toMatchObject({
      config: { memberTimeout: '60000ms' },
    })
    expect(drop('a.properties', text, { config: { group: 'classic' } })).toMatchObject({
      config: { memberTimeout: '10000ms' },
    })
  })

  it('names the line of broken YAML, and limits its depth', () => {
    expect(drop('a.yml', 'spring:\n\tkafka: 1')).toMatch(/^a\.yml:2: expected YAML; Tabs/)
    for (const depth of [60, 100_000])
      expect(drop('a.yml', `spring:\n  a: ${'['.repeat(depth)}${']'.repeat(depth)}`)).toBe(
        'a.yml: expected at most 50 levels of nesting',
      )
  })

  it('leaves other files alone', () => {
    expect(drop('compose.yml', 'services:\n  db:\n    image: postgres')).toBe('not Kafka’s')
    expect(drop('a.yaml', 'lab: kafka\nsetup:\n  config:\n    acks: all')).toMatch(/^not settings/)
  })
})

describe('settings with which Kafka would not start', () => {
  it.each([
    [
      'refused-in-flight.properties',
      ':2 max.in.flight.requests.per.connection: expected at most 5, because enable.idempotence is true, found “10”; Kafka’s producer would not start (ProducerConfig)',
    ],
    [
      'refused-delivery-timeout.properties',
      ':1 delivery.timeout.ms: expected at least linger.ms (5 by default) + request.timeout.ms (30000 by default), found “10000”; Kafka’s producer would not start (KafkaProducer)',
    ],
    [
      'refused-transaction.properties',
      ':2 enable.idempotence: expected true, because transactional.id is set, found “false”; Kafka’s producer would not start (ProducerConfig)',
    ],
    [
      'refused-heartbeat.properties',
      ':3 heartbeat.interval.ms: expected less than session.timeout.ms (10000), found “15000”; Kafka’s consumer would not start (Heartbeat)',
    ],
    [
      'refused-lag.properties',
      ':1 replica.lag.time.max.ms: expected at least replica.fetch.wait.max.ms (500 by default), found “400”; Kafka’s broker would not start (KafkaConfig)',
    ],
  ])('%s is refused with Kafka’s reason', (name, message) => {
    expect(drop(name)).toBe(name + message)
  })

  it.each([
    ['max.in.flight.requests.per.connection=6', 'enable.idempotence is true by default'],
    ['enable.idempotence=true\nproducer.retries=0', 'retries: expected at least 1'],
    ['session.timeout.ms=3000', 'expected more than heartbeat.interval.ms (3000 by default)'],
    ['group.protocol=consumer\nsession.timeout.ms=50000', 'expected no value, because group.protocol is consumer'],
    [
      'group.consumer.session.timeout.ms=10000',
      'expected at least group.consumer.min.session.timeout.ms (45000 by default)',
    ],
    ['replica.fetch.wait.max.ms=40000\nreplica.lag.time.max.ms=50000', 'at most replica.socket.timeout.ms'],
    [CLUSTER.replace('replicas: 5', 'replicas: 2'), 'default.replication.factor: expected at most brokers (2)'],
  ])('%j is refused', (text, message) => {
    expect(drop('a.txt', text)).toContain(message)
  })

  it.each([
    ['enable.idempotence=false\nmax.in.flight.requests.per.connection=10', { config: { inFlight: 5 } }],
    ['acks=1\nretries=0', { config: { acks: '1' } }],
    ['delivery.timeout.ms=30005\nconsumer.request.timeout.ms=60000', { config: { deliveryTimeout: '30005ms' } }],
    ['request.timeout.ms=200000', { implied: { deliveryTimeout: '200005ms' } }],
    ['group.consumer.min.session.timeout.ms=6000\ngroup.consumer.session.timeout.ms=10000', { taken: [] }],
    ['session.timeout.ms=4000', { caveats: expect.arrayContaining([expect.stringContaining('from 6000')]) }],
  ])('%j starts', (text, file) => {
    expect(drop('a.properties', text)).toMatchObject(file)
  })
})

it.each([
  ['acks=1', []],
  ['group.id=a', ['from offset 0']],
  ['group.id=a\nauto.offset.reset=earliest', []],
  ['spring.kafka.consumer.group-id=a\nspring.kafka.consumer.auto-offset-reset=earliest', []],
  ['application.id=a', []],
  ['group.id=a\ngroup.instance.id=b', ['from offset 0', 'polls too late']],
  ['group.protocol=consumer\ngroup.instance.id=b', ['from offset 0', 'polls too late', 'UNRELEASED_INSTANCE_ID']],
])('the report on %j says where the group differs from Kafka’s', (text, expected) => {
  const caveats = (drop('a.properties', text) as ConfigFile).caveats.join('\n')
  expect(caveats.match(/from offset 0|polls too late|UNRELEASED_INSTANCE_ID/g) ?? []).toEqual(expected)
})
