import {
  type Command,
  constant,
  type Event,
  type FigureCheck,
  linksBetween,
  type Micros,
  ms,
  must,
  Random,
  SECOND,
  seconds,
  simulate,
  type Simulation,
  stream,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Operation } from '../protocol/client/state.ts'
import type { ZooConfig } from '../protocol/config.ts'
import type { Note, Zoo } from '../types.ts'

const D = ms(25)
const PAPER = 'Hunt et al. 2010'

/** A run with a constant delay and an instant disk. The highest server leads, and client i is at server i. */
class Trial {
  readonly simulation: Simulation<Zoo>
  events: Event<Zoo>[] = []

  constructor(seed: number, servers: number, config: Partial<ZooConfig>, delay = D, startAt = 0) {
    const settings = { topic: 'zab', clients: servers, ...config } as const
    const setup = { seed, servers, config: settings, latency: constant(delay), sync: constant(0) }
    const keep = (event: Event<Zoo>) => this.events.push(event)
    this.simulation = simulate(lab, setup, { noted: keep, sent: keep, completed: keep })
    for (const type of startAt > 0 ? (['pause', 'resume'] as const) : []) {
      for (const process of this.simulation.ids('server')) this.simulation.apply({ type, process })
      this.simulation.advanceTo(startAt)
    }
    this.simulation.advanceTo(seconds(2))
  }

  /** Applies a command, and keeps only the events of the following time. Returns its instant. */
  apply(command: Command<Zoo>, duration: Micros): Micros {
    const { now } = this.simulation
    this.events = []
    this.simulation.apply(command)
    this.simulation.advanceTo(now + duration)
    return now
  }

  notes(type: Note['type']) {
    return this.events.flatMap((event) => (event.type === 'noted' && event.note.type === type ? [event] : []))
  }

  first(type: Note['type'], process?: string): Micros {
    return must(
      this.notes(type).find((event) => (process ?? event.process) === event.process),
      `a note ${type}`,
    ).at
  }

  /** An operation's time in delays, and the messages between servers that it takes. */
  cost(client: string, operation: Operation): number[] {
    const start = this.apply({ type: 'invoke', client, operation }, seconds(1))
    const end = must(
      this.events.find(({ type }) => type === 'completed'),
      'an answer',
    ).at
    const sent = this.events.filter(
      (event) => event.type === 'sent' && ['REQUEST', 'PROPOSAL', 'ACK', 'COMMIT'].includes(event.message.type),
    )
    return [(end - start) / D, sent.length]
  }
}

const once = { short: 2, long: 2 }

function costs(seed: number): number[] {
  const trial = new Trial(seed, 5, {})
  return [
    ...trial.cost('c1', { type: 'create', path: '/a' }),
    ...trial.cost('c5', { type: 'setData', path: '/a', data: '1' }),
    ...trial.cost('c1', { type: 'getData', path: '/a' }),
  ]
}

/** The leader starts at a random instant, which shifts its pings against the ticks. So does the client's last request. */
function expiry(seed: number, client: string): number {
  const random = new Random(stream(seed, client))
  const trial = new Trial(seed, 3, {}, 10, random.int(SECOND))
  trial.simulation.advanceTo(seconds(2) + random.int(seconds(2)))
  const heard = trial.apply({ type: 'invoke', client, operation: { type: 'exists', path: '/' } }, 100)
  trial.apply({ type: 'crash', process: client }, seconds(10))
  return (trial.first('sessionExpired') - heard) / SECOND
}

function election(seed: number): number[] {
  const trial = new Trial(seed, 3, {})
  trial.apply({ type: 'crash', process: 'n3', keepsWrites: true }, seconds(2))
  const elected = trial.first('elected')
  const firstFollower = Math.min(
    ...trial.events.flatMap((event) =>
      event.type === 'sent' && event.message.type === 'FOLLOWERINFO' ? [event.at] : [],
    ),
  )
  const start = Math.min(elected, firstFollower)
  return [
    (elected - trial.first('looking')) / ms(1),
    (trial.first('leading') - start) / D,
    (trial.first('following') - start) / D,
  ]
}

/** The cut comes just after a ping, at a full tick or at a half one. */
function twoLeaders(seed: number, halfTicks: number): number[] {
  const trial = new Trial(seed, 5, {})
  const ping = trial.first('leading') + halfTicks * SECOND
  trial.simulation.advanceTo(ping + 3 * D)
  trial.apply({ type: 'cut', links: linksBetween(['n5'], ['n1', 'n2', 'n3', 'n4'], trial.simulation) }, seconds(14))
  const quits = trial.first('looking', 'n5')
  return [trial.first('looking', 'n1') - ping - D, quits - ping, quits - trial.first('leading')].map(
    (time) => time / SECOND,
  )
}

function herd(seed: number, watchParent: boolean): number {
  const mistakes = { ...lab.defaults.config.mistakes, watchParent }
  const trial = new Trial(seed, 3, { clients: 100, sessionTimeout: seconds(40), mistakes }, 10)
  const clients = trial.simulation.ids('client')
  for (const process of clients) trial.apply({ type: 'act', process, action: { type: 'lock', path: '/lock' } }, ms(1))
  let events = 0
  for (const process of clients) {
    trial.apply({ type: 'act', process, action: { type: 'unlock' } }, ms(1))
    events += trial.notes('notified').filter((event) => event.process !== process).length
  }
  return events
}

export const figureChecks: readonly FigureCheck[] = [
  {
    id: 'costs',
    title: 'What reads and writes cost',
    setup: 'Five voters, a one-way delay d, and an instant disk.',
    trials: once,
    prepare: () => costs,
    source: `${PAPER}, §4`,
    digits: 0,
    figures: [
      { title: 'Write through a follower: 6d', published: 6, unit: 'd' },
      { title: 'Its messages between servers: 3n − 2', published: 13, unit: 'messages' },
      { title: 'Write through the leader: 4d', published: 4, unit: 'd' },
      { title: 'Its messages between servers: 3n − 3', published: 12, unit: 'messages' },
      { title: 'Read: 2d', published: 2, unit: 'd' },
      { title: 'Its messages between servers', published: 0, unit: 'messages' },
    ],
  },
  {
    id: 'expiry',
    title: 'How long a silent client keeps its session',
    setup: 'A timeout of 6 s and a tick of 2 s, from the client’s last request.',
    trials: { short: 100, long: 1000 },
    prepare: () => (seed) => [expiry(seed, 'c3'), expiry(seed, 'c1')],
    source: 'ExpiryQueue.roundToNextInterval',
    figures: [
      { title: 'At the leader: timeout + tick / 2', published: 7, unit: 's' },
      { title: 'At a follower, which reports with the next ping', published: 7.5, unit: 's' },
    ],
  },
  {
    id: 'election',
    title: 'How long an election takes',
    setup: 'Three servers, a delay d of 25 ms. The leader is killed.',
    trials: once,
    prepare: () => election,
    source: 'FastLeaderElection.finalizeWait; Leader.lead',
    figures: [
      { title: 'Election: 200 ms + 2d', published: 250, unit: 'ms' },
      { title: 'From the first FOLLOWERINFO until the leader serves', published: 5, unit: 'd' },
      { title: 'Until the follower serves', published: 6, unit: 'd' },
    ],
  },
  {
    id: 'two-leaders',
    title: 'Two leaders after a cut',
    setup: 'Five servers with zoo_sample.cfg and a delay of 25 ms. The leader is cut off just after a ping.',
    trials: once,
    prepare: () => (seed) => [...twoLeaders(seed, 4), ...twoLeaders(seed, 5)],
    source: 'Leader.lead; Learner.syncWithLeader',
    figures: [
      { title: 'Ping at a full tick: the followers leave after', published: 10, unit: 's' },
      { title: 'The old leader stops after', published: 12, unit: 's' },
      { title: 'Both serve for', published: 1.6, unit: 's' },
      { title: 'Ping at a half tick: the followers leave after', published: 10, unit: 's' },
      { title: 'The old leader stops after', published: 11, unit: 's' },
      { title: 'Both serve for', published: 0.6, unit: 's' },
    ],
  },
  {
    id: 'herd',
    title: 'The herd effect',
    setup: '100 clients queue for a lock and release it in turn.',
    trials: once,
    prepare: () => (seed) => [herd(seed, false), herd(seed, true)],
    source: `${PAPER}, §2.4`,
    digits: 0,
    figures: [
      { title: 'Watching the predecessor: n − 1', published: 99, unit: 'events' },
      { title: 'Watching the parent: n(n − 1) / 2', published: 4950, unit: 'events' },
    ],
  },
]
