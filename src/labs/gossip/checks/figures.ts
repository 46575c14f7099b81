import {
  constant,
  type FigureCheck,
  type Listeners,
  type Micros,
  ms,
  power,
  Random,
  SECOND,
  type SetupChange,
  simulate,
  stream,
  uniform,
} from '../../../kit/index.ts'
import { type GossipConfig, noMistakes } from '../protocol/config.ts'
import { lab } from '../lab.ts'
import { isLive } from '../view-model/beliefs.ts'
import { retransmitLimit } from '../protocol/timing.ts'
import { chancesThatAllKnow } from '../surveys/spread-theory.ts'
import type { Gossip } from '../types.ts'

/** The round limit for a rumour, well beyond its last retransmission. */
const MAX_ROUNDS = 100

/** The statistics of SWIM, of memberlist's gossip and of Lifeguard, with this engine: `npm run -s figures`. */
export const figureChecks: readonly FigureCheck[] = [
  firstProbe(5, 40_000, 2_000),
  firstProbe(10, 40_000, 1_500),
  firstProbe(50, 10_000, 400),
  falseSuspicion(0.05, 20_000, 150),
  falseSuspicion(0.1, 10_000, 150),
  falseSuspicion(0.2, 5_000, 100),
  noSuspicion(),
  spread(30, 5_000, 100),
  spread(100, 2_000, 40),
  spread(1000, 200, 4),
  lifeguard(),
]

/** Half a millisecond one way: a LAN, and far below any timeout. */
const LATENCY = constant(ms(0.5))
const PLAIN: Partial<GossipConfig> = { localHealth: false, dynamicSuspicion: false, buddySystem: false }
const AT_RANDOM: Partial<GossipConfig> = { mistakes: { ...noMistakes, probeAtRandom: true } }

const begin = (change: SetupChange<Gossip>, listeners?: Listeners<Gossip>) =>
  simulate(lab, { latency: LATENCY, ...change }, listeners)

/**
 * In each protocol period every other server probes once. With random targets, nobody probes the crashed server with
 * probability p = (1 − 1/(n − 1))^(n − 1), so the expected number of periods is 1 / (1 − p).
 */
function firstProbe(n: number, long: number, short: number): FigureCheck {
  const expected = 1 / (1 - power(1 - 1 / (n - 1), n - 1))
  return {
    id: `first-probe-${n}`,
    title: `When a crash is first noticed, ${n} servers`,
    setup: `One of ${n} servers crashes at an instant drawn at random. Counted: protocol periods from then on, until the one in which somebody pings it.`,
    trials: { short, long },
    prepare: () => (seed) => [periodsUntilProbed(seed, n, AT_RANDOM), periodsUntilProbed(seed, n, {})],
    source: 'SWIM §3.1: 1/(1 − (1 − 1/(n − 1))^(n − 1)) → e/(e − 1)',
    unit: 'periods',
    digits: 3,
    figures: [
      { title: 'mean number of periods until a probe fails, random order', published: expected },
      { title: 'mean number of periods until a probe fails, round-robin', published: expected, judged: 'report' },
    ],
  }
}

function periodsUntilProbed(seed: number, servers: number, config: Partial<GossipConfig>): number {
  const random = new Random(stream(seed, 'crash'))
  const crashAt = 2 * SECOND + random.int(SECOND)
  const seen: { probedAt: Micros } = { probedAt: 0 }
  const setup = { seed, servers, config }
  const simulation = begin(setup, {
    sent({ to, message, at }) {
      if (at > crashAt && to === 'g1' && message.type === 'Ping') seen.probedAt ||= at
    },
  })
  simulation.advanceTo(crashAt)
  simulation.apply({ type: 'crash', process: 'g1' })
  for (let at = crashAt + SECOND; seen.probedAt === 0; at += SECOND) simulation.advanceTo(at)
  return Math.ceil((seen.probedAt - crashAt) / SECOND)
}

/** A false suspicion needs a lost ping or ack, and a loss among the four messages of each of three indirect probes. */
function falseSuspicion(loss: number, long: number, short: number): FigureCheck {
  const q = 1 - loss
  const servers = 10
  return {
    id: `false-suspicion-${Math.round(loss * 100)}`,
    title: `Probes that accuse a server which is there, at ${Math.round(loss * 100)} % loss`,
    setup: `${servers} servers for 40 s, each datagram lost with this probability, three indirect probes, no reliable channel. A suspicion lasts so long that all are probed all the time.`,
    trials: { short, long },
    prepare: () => (seed) => [shareOfFailedProbes(seed, servers, loss)],
    source: 'SWIM §3.1 with k = 3: (1 − q²)(1 − q⁴)³ for delivery probability q',
    unit: 'share',
    digits: 3,
    figures: [{ title: 'share of probes that fail', published: (1 - q * q) * power(1 - power(q, 4), 3) }],
  }
}

const PROBING = 40

function shareOfFailedProbes(seed: number, servers: number, loss: number): number {
  let failed = 0
  const config = { ...PLAIN, streamProbe: false, suspicionMult: 100, pushPullInterval: 0 }
  const setup = { seed, servers, config, network: { loss } }
  const simulation = begin(setup, {
    noted({ note }) {
      if (note.type === 'probeFailed') failed++
    },
  })
  simulation.advanceTo((PROBING + 1) * SECOND)
  // Exclude each server's last probe, because a failing one would still be in progress.
  let ended = 0
  for (const id of simulation.ids('server')) ended += (simulation.state(id)?.probes ?? 1) - 1
  return failed / ended
}

function noSuspicion(): FigureCheck {
  const servers = 12
  return {
    id: 'no-suspicion',
    title: 'Suspicions without loss and faults',
    setup: `${servers} servers for 60 s; round trips of at most 240 ms, below the 500 ms that an answer is waited for.`,
    trials: { short: 60, long: 1_000 },
    prepare: () => (seed) => {
      let suspicions = 0
      const setup = { seed, servers, latency: uniform(0, ms(120)) }
      begin(setup, {
        noted({ note }) {
          if (note.type === 'suspects') suspicions++
        },
      }).advanceTo(60 * SECOND)
      return [suspicions]
    },
    source: 'SWIM §3.1: only a lost or late answer accuses',
    digits: 0,
    figures: [{ title: 'mean number of suspicions in a run', published: 0, judged: 'atMost' }],
  }
}

/**
 * Measures the gossip rounds until a rumour reaches every server, with LAN settings. Published numbers assume
 * synchronous rounds. Independent timers forward news within a round, so that case is reported too. Retransmissions are
 * limited, so a rumour can die out; those runs are counted separately.
 */
function spread(n: number, long: number, short: number): FigureCheck {
  const published: Record<number, number> = { 30: 4.3, 100: 5.6, 1000: 8.3 }
  const expected = expectedSpread(n)

  const theory = 'expected numbers round by round, each server telling 3 a round up to the retransmit limit'
  const rounds = {
    source: 'an independent simulation, “about”, to one decimal',
    published: published[n] as number,
    statistic: { type: 'meanUpTo', limit: MAX_ROUNDS },
  } as const
  const share = {
    source: theory,
    published: expected.unreached,
    statistic: { type: 'above', limit: MAX_ROUNDS },
  } as const
  return {
    id: `spread-${n}`,
    title: `How long a rumour takes to reach ${n} servers`,
    setup: `One of ${n} servers is told a rumour. In step: all tick at once, and only gossip to 3 carries it. Free: ticks every 200 ms at their own times, on the back of probes too, half a millisecond one way; in units of 200 ms. Means are of the runs in which it reached all.`,
    trials: { short, long },
    prepare: () => (seed) => [roundsInStep(seed, n), roundsUntilAllKnow(seed, n)],
    unit: 'rounds',
    judged: 'report',
    figures: [
      { ...rounds, title: 'mean rounds until the last has heard, in step', column: 0 },
      { ...rounds, title: 'the same, against the theory', column: 0, source: theory, published: expected.rounds },
      { ...share, title: 'share of runs in which it did not reach all, in step', column: 0, unit: 'share' },
      { ...rounds, title: 'mean time until the last has heard, free', column: 1 },
      { ...share, title: 'share of runs in which it did not reach all, free', column: 1, unit: 'share' },
    ],
  }
}

/** With the setting `rounds`. It looks in the middle of each round, when that round's messages have arrived. */
function roundsInStep(seed: number, servers: number): number {
  const simulation = begin({ seed, servers, config: { rounds: true } })
  simulation.apply({ type: 'act', process: 'g1', action: { type: 'tell', rumour: 'r1' } })
  for (let round = 1; round <= MAX_ROUNDS; round++) {
    simulation.advanceTo((round + 0.5) * simulation.config.gossipInterval)
    const states = simulation.ids('server').map((id) => simulation.state(id))
    if (states.every((state) => state?.rumours.has('r1'))) return round
    if (states.every((state) => state?.events.length === 0)) break
  }
  return Number.POSITIVE_INFINITY
}

function roundsUntilAllKnow(seed: number, servers: number): number {
  const heard = { times: 0, lastAt: 0 }
  const setup = { seed, servers }
  const simulation = begin(setup, {
    noted({ note, at }) {
      if (note.type !== 'hears' && note.type !== 'tells') return
      heard.times++
      heard.lastAt = at
    },
  })
  const toldAt = SECOND + new Random(stream(seed, 'tell')).int(SECOND)
  simulation.advanceTo(toldAt)
  simulation.apply({ type: 'act', process: 'g1', action: { type: 'tell', rumour: 'r1' } })
  const end = toldAt + 20 * SECOND
  for (let at = toldAt; heard.times < servers && at < end; at += SECOND) simulation.advanceTo(at)
  if (heard.times < servers) return Number.POSITIVE_INFINITY
  return (heard.lastAt - toldAt) / lab.defaults.config.gossipInterval
}

/** Predicts, for real rounds, how long a rumour takes to reach all servers and how often it fails to. */
function expectedSpread(servers: number): { rounds: number; unreached: number } {
  const { retransmitMult, gossipNodes: pushes } = lab.defaults.config
  const limit = retransmitLimit(retransmitMult, servers)
  const model = { servers, pushes, limit, pulls: false, arrival: 1, steps: 1, delay: 0 }
  const allKnow = chancesThatAllKnow(model, MAX_ROUNDS)
  const everAll = allKnow.at(-1) as number
  return { rounds: allKnow.reduce((sum, share) => sum + 1 - share / everAll, 0), unreached: 1 - everAll }
}

/** Servers that stall again and again: they send and their timers run, but incoming messages wait. */
function lifeguard(): FigureCheck {
  return {
    id: 'lifeguard',
    title: 'False positives of stalled servers, with and without Lifeguard',
    setup:
      '32 servers for 120 s; 4 of them stall for 8 s, are well for 100 ms, and so on for 60 s. Counted: declarations of death about servers that run and were never stalled. With Lifeguard: at most 6 times the patience, local health and the buddy system.',
    trials: { short: 12, long: 300 },
    prepare: () => (seed) => {
      const swim = falseDeaths(seed, PLAIN)
      const guarded = falseDeaths(seed, {})
      return [swim, guarded, guarded - swim / 5]
    },
    source: 'no number: the paper’s own depends on its machines',
    figures: [
      { title: 'false positives, plain SWIM', published: 0, judged: 'report' },
      { title: 'false positives, Lifeguard', published: 0, judged: 'report' },
      {
        title: 'false positives with Lifeguard beyond a fifth of those without',
        source: 'Lifeguard (arXiv 1707.00788v1): fewer by a factor of more than 50 in most of its cases',
        published: 0,
        judged: 'atMost',
      },
    ],
  }
}

const STALLED = ['g1', 'g2', 'g3', 'g4']

function falseDeaths(seed: number, config: Partial<GossipConfig>): number {
  let wrong = 0
  const setup = { seed, servers: 32, config }
  const simulation = begin(setup, {
    noted({ note }, world) {
      if (note.type === 'declares' && !STALLED.includes(note.node) && isLive(world, note.node)) wrong++
    },
  })
  const random = new Random(stream(seed, 'stalls'))
  let at = 5 * SECOND + random.int(SECOND)
  while (at < 65 * SECOND) {
    simulation.advanceTo(at)
    for (const process of STALLED) simulation.apply({ type: 'stall', process })
    simulation.advanceTo((at += 8 * SECOND))
    for (const process of STALLED) simulation.apply({ type: 'resume', process })
    at += ms(100)
  }
  simulation.advanceTo(120 * SECOND)
  return wrong
}
