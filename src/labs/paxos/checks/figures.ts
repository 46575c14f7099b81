import {
  constant,
  type FigureCheck,
  linksBetween,
  type Listeners,
  type Micros,
  ms,
  Random,
  seconds,
  type SetupChange,
  simulate,
  stream,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { explore } from '../studies/state-space.ts'
import type { Paxos } from '../types.ts'
import { chosenValue } from '../view-model/board.ts'
import { diskOf } from '../view-model/servers.ts'

const TWO_PHASES = 'Lamport 2001 §2.2: two phases, each a request and an answer'

/** How long a value takes, and how many messages: `npm run -s figures`. */
export const figureChecks: readonly FigureCheck[] = [
  loneProposer(5, 20),
  duel(10),
  duel(25),
  quorumWait(2, 45.76),
  quorumWait(3, 48.73),
  quorumWait(4, 51.27),
  quorumWait(5, 54.24),
  stableLeader(5, 20),
  registers(20),
  endlessDuel(),
  stateCounts(),
  differentVotes(),
]

/** A run whose disks take no time. */
const begin = (change: SetupChange<Paxos>, listeners?: Listeners<Paxos>) =>
  simulate(lab, { sync: constant(0), ...change }, listeners)

/** Plays one command of a stable leader. Returns its wait for the votes, and the messages that it took. */
function oneCommand(change: SetupChange<Paxos>, askAt: Micros, until: Micros): { waited: Micros; sent: number } {
  const cost = { waited: 0, sent: 0 }
  let askedAt = 0
  const simulation = begin(change, {
    sent: ({ message }) => ['Prepare', 'Accept', 'Accepted'].includes(message.type) && cost.sent++,
    noted({ note, at }) {
      if (note.type === 'asks') askedAt = at
      if (note.type === 'learned' && note.votes !== null) cost.waited = at - askedAt
    },
  })
  simulation.apply({ type: 'fire', process: 'n1', timer: 'election' })
  simulation.advanceTo(askAt)
  cost.sent = 0
  simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'write', key: 'x', value: '1', via: 'n1' } })
  simulation.advanceTo(until)
  return cost
}

/** Prepare, Promise, Accept, Accepted. */
function loneProposer(servers: number, delay: number): FigureCheck {
  return {
    id: 'lone-proposer',
    title: `One proposer among ${servers} servers, ${delay} ms one way`,
    setup: 'Nobody else proposes, nothing is lost, and disks take no time.',
    trials: { short: 5, long: 20 },
    prepare: () => (seed) => {
      const setup = { seed, servers, config: { ownValues: 0 }, latency: constant(ms(delay)) }
      let sent = 0
      let chosenAt = 0
      let knownAt = 0
      let votes = 0
      const simulation = begin(setup, {
        sent({ message }) {
          if (message.type !== 'Chosen') sent++
        },
        noted({ note, at }) {
          if (note.type === 'voted' && ++votes === Math.floor(servers / 2) + 1) chosenAt = at
          if (note.type === 'learned' && note.votes !== null) knownAt = at
        },
      })
      simulation.apply({ type: 'act', process: 'n1', action: { type: 'begin' } })
      simulation.advanceTo(seconds(1))
      return [chosenAt / ms(delay), knownAt / ms(delay), sent]
    },
    source: TWO_PHASES,
    figures: [
      { title: 'delays until a value is chosen', published: 3 },
      { title: 'delays until the proposer knows', published: 4 },
      { title: 'messages', published: 4 * (servers - 1) },
    ],
  }
}

/** Two proposers that do not hear each other, so that both begin in round 1; the three servers between them decide. */
function duel(delay: number): FigureCheck {
  const within = 100
  return {
    id: `duel-${delay}`,
    title: `Two proposers that start within ${within} ms, ${delay} ms one way`,
    setup:
      'n1 and n5 of five servers each begin at a random instant. The link between them is cut, and disks take no time.',
    trials: { short: 400, long: 10_000 },
    prepare: () => (seed) => {
      const simulation = begin({ seed, servers: 5, config: { ownValues: 0 }, latency: constant(ms(delay)) })
      simulation.apply({ type: 'cut', links: linksBetween(['n1'], ['n5'], simulation) })
      const random = new Random(stream(seed, 'duel'))
      const starts = ['n1', 'n5'].map((id) => ({ id, at: Math.floor(random.unit() * ms(within)) }))
      starts.sort((a, b) => a.at - b.at)
      for (const { id, at } of starts) {
        simulation.advanceTo(at)
        simulation.apply({ type: 'act', process: id, action: { type: 'begin', value: id } })
      }
      simulation.advanceTo(seconds(2))
      return [chosenValue(simulation) === starts[0]?.id ? 0 : 1]
    },
    source: '½(1 − (1 − 2d/B)²) for starts uniform within B and a delay of d',
    unit: 'share',
    digits: 1,
    figures: [
      {
        title: 'share of runs in which the earlier proposal loses',
        statistic: { type: 'above', limit: 0.5 },
        published: (1 - (1 - (2 * delay) / within) ** 2) / 2,
      },
    ],
  }
}

/** Phase 1 is done, so a command takes only Accept and Accepted. */
function stableLeader(servers: number, delay: number): FigureCheck {
  return {
    id: 'stable-leader',
    title: `A command of a stable leader among ${servers} servers, ${delay} ms one way`,
    setup: 'The leader has its promises. Nothing is lost, and disks take no time.',
    trials: { short: 5, long: 20 },
    prepare: () => (seed) => {
      const setup = { seed, servers, config: { mode: 'log' }, latency: constant(ms(delay)) } as const
      const { waited, sent } = oneCommand(setup, ms(100), ms(250))
      return [waited / ms(delay), sent]
    },
    source: TWO_PHASES,
    figures: [
      { title: 'delays until the leader knows', published: 2 },
      { title: 'messages', published: 2 * (servers - 1) },
    ],
  }
}

/** Cassandra's first version: prepare, read, propose, and for a write commit. */
function registers(delay: number): FigureCheck {
  const source = 'apache/cassandra, Paxos.md: version 1'
  return {
    id: 'registers',
    title: `Lightweight transactions, ${delay} ms one way`,
    setup: 'Three replicas, one client, nothing is lost, and disks take no time.',
    trials: { short: 5, long: 20 },
    prepare: () => (seed) => {
      const setup = { seed, servers: 3, config: { mode: 'keys' }, latency: constant(ms(delay)) } as const
      const times: number[] = []
      const simulation = begin(setup, { completed: ({ at }) => times.push(at) })
      const write = { type: 'cas', key: 'x', expected: null, value: '1' } as const
      simulation.apply({ type: 'invoke', client: 'c1', operation: write })
      simulation.advanceTo(seconds(1))
      simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'serialRead', key: 'x' } })
      simulation.advanceTo(seconds(2))
      const trips = (from: Micros, to = 0): number => (to - from) / ms(2 * delay)
      // The client's own round trip does not count.
      return [trips(0, times[0]) - 1, trips(seconds(1), times[1]) - 1]
    },
    figures: [
      { title: 'round trips of a write', published: 4, source },
      { title: 'round trips of a serial read', published: 3, source },
    ],
  }
}

/** A stable leader's wait for votes, by quorum size. */
function quorumWait(quorum: number, expected: number): FigureCheck {
  return {
    id: `quorum-${quorum}`,
    title: `A leader’s wait for ${quorum} votes of 5`,
    setup: 'One way takes 20 to 30 ms, uniformly; disks take no time. The leader’s own vote is one of them.',
    trials: { short: 60, long: 1_000 },
    prepare: () => (seed) => {
      const config = { mode: 'log', acceptQuorum: quorum } as const
      // With FIFO links, a heartbeat in flight could delay the Accept.
      const { waited } = oneCommand({ seed, servers: 5, config, network: { fifo: false } }, ms(140), ms(300))
      return [waited / ms(1)]
    },
    source: 'order statistics of the sum of two uniform delays',
    unit: 'ms',
    figures: [{ title: 'mean wait', published: expected }],
  }
}

function endlessDuel(): FigureCheck {
  return {
    id: 'endless-duel',
    title: 'Two proposers that retry at once, for 60 s',
    setup: 'They start 5 ms apart. One way takes 10 ms, and disks take no time.',
    trials: { short: 2, long: 5 },
    prepare: () => (seed) => {
      const setup = { seed, servers: 3, config: { ownValues: 0, retry: 'at once' }, latency: constant(ms(10)) } as const
      let ballots = 0
      const simulation = begin(setup, {
        noted({ note }) {
          if (note.type === 'began') ballots++
        },
      })
      simulation.apply({ type: 'act', process: 'n1', action: { type: 'begin' } })
      simulation.advanceTo(ms(5))
      simulation.apply({ type: 'act', process: 'n2', action: { type: 'begin' } })
      simulation.advanceTo(seconds(60))
      return [ballots, chosenValue(simulation) === null ? 0 : 1]
    },
    figures: [
      { title: 'ballots', published: 6001 },
      { title: 'values chosen', published: 0 },
    ],
    source: 'Lamport 2001 §2.4: each Prepare causes the next one, a delay later',
    digits: 0,
  }
}

function stateCounts(): FigureCheck {
  return {
    id: 'states',
    title: 'Reachable states of Lamport’s models',
    setup: 'Exhaustive search over the engine’s acceptor and proposer rules, with two ballots. The seed has no effect.',
    trials: { short: 2, long: 2 },
    prepare() {
      const small = explore({ acceptors: 1, values: ['v1'], ballots: [1, 2], quorum: 1 })
      const large = explore({ acceptors: 3, values: ['v1', 'v2'], ballots: [1, 2], quorum: 2 })
      return () => [small.states, small.depth, large.states, large.depth]
    },
    figures: [
      { title: '1 acceptor, 1 value: states', published: 25 },
      { title: '1 acceptor, 1 value: depth', published: 9 },
      { title: '3 acceptors, 2 values: states', published: 3921 },
      { title: '3 acceptors, 2 values: depth', published: 17 },
    ],
    source: 'tlaplus/Examples, manifest.json of Paxos and PaxosHowToWinATuringAward',
    digits: 0,
  }
}

function differentVotes(): FigureCheck {
  return {
    id: 'different-votes',
    title: 'Different values among the acceptors’ last votes',
    setup: 'Each server in turn proposes its own value, asks those without a vote first, and only it gets to vote.',
    trials: { short: 2, long: 20 },
    prepare: () => (seed) => [3, 5, 7].map((servers) => spreadVotes(seed, servers)),
    figures: [1, 2, 3].map((f) => ({ title: `${2 * f + 1} acceptors`, published: f + 1 })),
    source: 'f + 1 of 2f + 1: a new value needs a quorum in which nobody has voted',
    digits: 0,
  }
}

function spreadVotes(seed: number, servers: number): number {
  const simulation = begin({ seed, servers, config: { ownValues: 0 } })
  const ids = simulation.ids('server')
  for (const [i, process] of ids.entries()) {
    const voted = ids.slice(0, Math.min(i, (servers - 1) / 2))
    simulation.apply({ type: 'cut', links: linksBetween([process], voted, simulation) })
    simulation.apply({ type: 'act', process, action: { type: 'begin' } })
    // Every Prepare has arrived by then, and no Promise has.
    simulation.advanceTo(simulation.now + ms(35))
    simulation.apply({ type: 'cut', links: ids.filter((to) => to !== process).map((to) => ({ from: process, to })) })
    simulation.advanceTo(simulation.now + ms(35))
    simulation.apply({ type: 'crash', process })
    simulation.apply({ type: 'mend', links: simulation.cuts() })
    simulation.apply({ type: 'restart', process })
  }
  return new Set(ids.flatMap((id) => diskOf(simulation, id)?.votes.at(0)?.value.id ?? [])).size
}
