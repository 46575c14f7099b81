import {
  constant,
  type Distribution,
  type FigureCheck,
  type Micros,
  ms,
  Random,
  seconds,
  type SetupChange,
  simulate,
  stream,
} from '../../../kit/index.ts'
import type { Acks, KafkaConfig } from '../protocol/config.ts'
import { lab } from '../lab.ts'
import { kafkaPartition } from '../protocol/producer/key-partition.ts'
import { PRESETS } from '../scripting/presets.ts'
import type { Kafka } from '../types.ts'

/** How long writes take, how soon a crash is noticed, and how many keys move: `npm run -s figures`. */
export const figureChecks: readonly FigureCheck[] = [
  writes(10),
  exponentialLinks(10),
  noticedCrash(),
  keysThatStay(3),
  keysThatStay(9),
]

/** A setup in which fetches wait for the one write, and the producer does not linger. */
function quiet(seed: number, change: Partial<KafkaConfig>, latency: Distribution): SetupChange<Kafka> {
  const config = { poem: false, linger: 0, fetchWait: seconds(100), ...change }
  return { seed, servers: 3, config, network: { latency, fifo: false } }
}

interface Times {
  /** Each time is measured from the send. */
  appended: Micros
  committed: Micros
  /** The leader knows that a second broker has it. */
  majority: Micros
  told: Micros
  read: Micros
}

function timesOf(setup: SetupChange<Kafka>, acks: Acks): Times {
  const times: Times = { appended: NaN, committed: NaN, majority: NaN, told: NaN, read: NaN }
  const sentAt = seconds(1)
  const simulation = simulate(lab, setup, {
    completed: ({ at }) => (times.told = at - sentAt),
    delivered({ message, at }) {
      if (at < sentAt) return
      if (message.type === 'Fetch' && message.offset === 1 && Number.isNaN(times.majority)) times.majority = at - sentAt
    },
    noted({ note, at }) {
      if (at < sentAt) return
      if (note.type === 'appended' && Number.isNaN(times.appended)) times.appended = at - sentAt
      if (note.type === 'committed' || note.type === 'read') times[note.type] = at - sentAt
    },
  })
  simulation.advanceTo(sentAt)
  const operation = { type: 'send', key: null, value: 'm', partition: 'p0', acks } as const
  simulation.apply({ type: 'invoke', client: 'w1', operation })
  simulation.advanceTo(sentAt + seconds(0.9))
  return times
}

function writes(delay: number): FigureCheck {
  const source = 'the protocol: a follower’s next fetch says that it has the record'
  return {
    id: `write-${delay}`,
    title: `One write to three replicas, ${delay} ms one way`,
    setup: 'Nothing else is written, followers and the consumer wait for records, and the producer does not linger.',
    trials: { short: 3, long: 10 },
    prepare: () => (seed) => {
      const setup = quiet(seed, {}, constant(ms(delay)))
      const one = timesOf(setup, '1')
      const all = timesOf(setup, 'all')
      return [one.told / ms(delay), all.told / ms(delay), all.read / ms(delay)]
    },
    figures: [
      { title: 'delays until the producer has its answer, acks=1', published: 2, source },
      { title: 'delays until the producer has its answer, acks=all', published: 4, source },
      { title: 'delays until a reader has it', published: 4, source },
    ],
  }
}

/** Each follower takes two latencies, and the leader waits for the slower of the two. */
function exponentialLinks(m: number): FigureCheck {
  return {
    id: 'slower-follower',
    title: `From append to commit, latency exponential with a mean of ${m} ms`,
    setup: 'Three replicas in sync, followers wait for records.',
    trials: { short: 250, long: 10_000 },
    prepare: () => (seed) => {
      const setup = quiet(seed, {}, { type: 'exponential', floor: 0, mean: ms(m) })
      const { appended, committed, majority } = timesOf(setup, 'all')
      return [(committed - appended) / ms(m), (majority - appended) / ms(m)]
    },
    figures: [
      { title: 'mean latencies', published: 2.75, source: 'the later of two sums of two exponential times: 4 − 1.25' },
      { title: 'mean latencies until a majority has it', published: 1.25, source: 'the earlier of the same two sums' },
    ],
  }
}

function noticedCrash(): FigureCheck {
  return {
    id: 'fenced-after',
    title: 'A broker crashes at random, with Kafka’s own times',
    setup: 'Heartbeats every 2 s, a session of 9 s, links of 1 ms.',
    trials: { short: 50, long: 2_000 },
    prepare: () => (seed) => {
      const random = new Random(stream(seed, 'crash'))
      const production = PRESETS.find(({ name }) => name === 'production')?.config
      const config = { ...production, fetchWait: seconds(60), partitions: 1, consumers: 0 }
      const crashAt = seconds(10) + random.int(seconds(10))
      let fencedAt = NaN
      const setup = quiet(seed, config, constant(ms(1)))
      const simulation = simulate(lab, setup, {
        noted({ note, at }) {
          if (note.type === 'fenced') fencedAt = at
        },
      })
      simulation.advanceTo(crashAt)
      simulation.apply({ type: 'crash', process: 'b2' })
      simulation.advanceTo(crashAt + seconds(10))
      return [(fencedAt - crashAt) / seconds(1)]
    },
    figures: [
      {
        title: 'seconds until it is fenced',
        source: 'broker.session.timeout.ms less half of broker.heartbeat.interval.ms',
        published: 8,
        unit: 's',
      },
      {
        title: 'later than 9 s',
        source: 'broker.session.timeout.ms, and one latency',
        column: 0,
        published: 0,
        statistic: { type: 'above', limit: 9.001 },
        unit: 'share',
        judged: 'atMost',
      },
    ],
  }
}

function keysThatStay(partitions: number): FigureCheck {
  return {
    id: `keys-${partitions}`,
    title: `From ${partitions} to ${partitions + 1} partitions`,
    setup: 'Random keys are placed before and after.',
    trials: { short: 1_500, long: 100_000 },
    prepare: () => (seed) => {
      const key = `key ${new Random(stream(seed, 'key')).int(1_000_000_000)}`
      return [kafkaPartition(key, partitions) === kafkaPartition(key, partitions + 1) ? 1 : 0]
    },
    source: 'a hash leaves the same remainder with P and with P + 1 once in P + 1 times',
    unit: 'share',
    digits: 1,
    figures: [
      {
        title: 'keys that stay where they were',
        statistic: { type: 'above', limit: 0 },
        published: 1 / (partitions + 1),
      },
    ],
  }
}
