import {
  defaultSetup,
  eventSet,
  type FigureCheck,
  type Figure,
  linksBetween,
  type Micros,
  ms,
  type ProcessId,
  Random,
  seconds,
  type Setup,
  Simulation,
  stream,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { explore } from '../studies/state-space.ts'
import type { Paxos } from '../types.ts'
import { chosenValue } from '../view-model/board.ts'
import { diskOf } from '../view-model/servers.ts'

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

function base(seed: number, servers: number): Setup<Paxos> {
  const disk = { sync: { type: 'constant', value: 0 }, lying: false } as const
  return { ...defaultSetup<Paxos>(lab, seed, servers), disk }
}

/** Prepare, Promise, Accept, Accepted. */
function loneProposer(servers: number, delay: number): FigureCheck {
  return {
    id: 'lone-proposer',
    title: `One proposer among ${servers} servers, ${delay} ms one way`,
    setup: 'Nobody else proposes, nothing is lost, and disks take no time.',
    trials: { short: 5, long: 20 },
    prepare: () => (seed) => {
      const setup = base(seed, servers)
      const network = { ...setup.network, latency: { type: 'constant', value: ms(delay) } } as const
      const config = { ...setup.config, ownValues: 0 }
      let sent = 0
      let chosenAt = 0
      let knownAt = 0
      let votes = 0
      const simulation = new Simulation<Paxos>(lab, { setup: { ...setup, network, config }, commands: [] }, undefined, {
        wants: eventSet(['sent', 'noted']),
        observe(event) {
          if (event.type === 'sent' && event.message.type !== 'Chosen') sent++
          if (event.type !== 'noted') return
          if (event.note.type === 'voted' && ++votes === Math.floor(servers / 2) + 1) chosenAt = event.at
          if (event.note.type === 'learned' && event.note.votes !== null) knownAt = event.at
        },
      })
      simulation.apply({ type: 'act', process: 'n1', action: { type: 'begin' } })
      simulation.advanceTo(seconds(1))
      return [chosenAt / ms(delay), knownAt / ms(delay), sent]
    },
    figures: [
      figure('delays until a value is chosen', 0, 3),
      figure('delays until the proposer knows', 1, 4),
      figure('messages', 2, 4 * (servers - 1)),
    ],
  }
}

function figure(title: string, column: number, published: number): Figure {
  const source = 'Lamport 2001 §2.2: two phases, each a request and an answer'
  return { title, source, column, statistic: { type: 'mean' }, unit: '', digits: 2, published, judged: 'equal' }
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
      const setup = base(seed, 5)
      const network = { ...setup.network, latency: { type: 'constant', value: ms(delay) } } as const
      const config = { ...setup.config, ownValues: 0 }
      const simulation = new Simulation<Paxos>(lab, { setup: { ...setup, network, config }, commands: [] })
      simulation.apply({ type: 'cut', links: linksBetween(['n1'], ['n5'], simulation) })
      const random = new Random(stream(seed, 'duel'))
      const starts = ['n1', 'n5'].map((id) => ({ id, at: Math.floor(random.unit() * ms(within)) }))
      const [first, second] = starts.toSorted((a, b) => a.at - b.at) as [Start, Start]
      for (const { id, at } of [first, second]) {
        simulation.advanceTo(at)
        simulation.apply({ type: 'act', process: id, action: { type: 'begin', value: id } })
      }
      simulation.advanceTo(seconds(2))
      return [chosenValue(simulation) === first.id ? 0 : 1]
    },
    figures: [
      {
        title: 'share of runs in which the earlier proposal loses',
        source: '½(1 − (1 − 2d/B)²) for starts uniform within B and a delay of d',
        column: 0,
        statistic: { type: 'above', limit: 0.5 },
        unit: 'share',
        digits: 1,
        published: (1 - (1 - (2 * delay) / within) ** 2) / 2,
        judged: 'equal',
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
      const setup = base(seed, servers)
      const network = { ...setup.network, latency: { type: 'constant', value: ms(delay) } } as const
      const config = { ...setup.config, mode: 'log' } as const
      let sent = 0
      let askedAt = 0
      let knownAt = 0
      const simulation = new Simulation<Paxos>(lab, { setup: { ...setup, network, config }, commands: [] }, undefined, {
        wants: eventSet(['sent', 'noted']),
        observe(event) {
          if (event.type === 'sent' && ['Prepare', 'Accept', 'Accepted'].includes(event.message.type)) sent++
          if (event.type !== 'noted') return
          if (event.note.type === 'asks') askedAt = event.at
          if (event.note.type === 'learned' && event.note.votes !== null) knownAt = event.at
        },
      })
      simulation.apply({ type: 'fire', process: 'n1', timer: 'election' })
      simulation.advanceTo(ms(100))
      sent = 0
      simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'write', key: 'x', value: '1', via: 'n1' } })
      simulation.advanceTo(ms(250))
      return [(knownAt - askedAt) / ms(delay), sent]
    },
    figures: [figure('delays until the leader knows', 0, 2), figure('messages', 1, 2 * (servers - 1))],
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
      const setup = base(seed, 3)
      const network = { ...setup.network, latency: { type: 'constant', value: ms(delay) } } as const
      const config = { ...setup.config, mode: 'keys' } as const
      const times: number[] = []
      const simulation = new Simulation<Paxos>(lab, { setup: { ...setup, network, config }, commands: [] }, undefined, {
        wants: eventSet(['completed']),
        observe: ({ at }) => times.push(at),
      })
      simulation.apply({
        type: 'invoke',
        client: 'c1',
        operation: { type: 'cas', key: 'x', expected: null, value: '1' },
      })
      simulation.advanceTo(seconds(1))
      simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'serialRead', key: 'x' } })
      simulation.advanceTo(seconds(2))
      const trips = (from: Micros, to = 0): number => (to - from) / ms(2 * delay)
      // The client's own round trip does not count.
      return [trips(0, times[0]) - 1, trips(seconds(1), times[1]) - 1]
    },
    figures: [
      { ...figure('round trips of a write', 0, 4), source },
      { ...figure('round trips of a serial read', 1, 3), source },
    ],
  }
}

interface Start {
  id: ProcessId
  at: Micros
}

/** A stable leader's wait for votes, by quorum size. */
function quorumWait(quorum: number, expected: number): FigureCheck {
  return {
    id: `quorum-${quorum}`,
    title: `A leader’s wait for ${quorum} votes of 5`,
    setup: 'One way takes 20 to 30 ms, uniformly; disks take no time. The leader’s own vote is one of them.',
    trials: { short: 60, long: 1_000 },
    prepare: () => (seed) => {
      const setup = base(seed, 5)
      const config = { ...setup.config, mode: 'log', acceptQuorum: quorum } as const
      // With FIFO links, a heartbeat in flight could delay the Accept.
      const network = { ...setup.network, fifo: false }
      let askedAt = 0
      let waited = 0
      const simulation = new Simulation<Paxos>(lab, { setup: { ...setup, network, config }, commands: [] }, undefined, {
        wants: eventSet(['noted']),
        observe(event) {
          if (event.type !== 'noted') return
          if (event.note.type === 'asks') askedAt = event.at
          if (event.note.type === 'learned' && event.note.votes !== null) waited = event.at - askedAt
        },
      })
      simulation.apply({ type: 'fire', process: 'n1', timer: 'election' })
      simulation.advanceTo(ms(140))
      simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'write', key: 'x', value: '1', via: 'n1' } })
      simulation.advanceTo(ms(300))
      return [waited / ms(1)]
    },
    figures: [
      {
        title: 'mean wait',
        source: 'order statistics of the sum of two uniform delays',
        column: 0,
        statistic: { type: 'mean' },
        unit: 'ms',
        digits: 2,
        published: expected,
        judged: 'equal',
      },
    ],
  }
}

function endlessDuel(): FigureCheck {
  const source = 'Lamport 2001 §2.4: each Prepare causes the next one, a delay later'
  return {
    id: 'endless-duel',
    title: 'Two proposers that retry at once, for 60 s',
    setup: 'They start 5 ms apart. One way takes 10 ms, and disks take no time.',
    trials: { short: 2, long: 5 },
    prepare: () => (seed) => {
      const setup = base(seed, 3)
      const network = { ...setup.network, latency: { type: 'constant', value: ms(10) } } as const
      const config = { ...setup.config, ownValues: 0, retry: 'at once' } as const
      let ballots = 0
      const simulation = new Simulation<Paxos>(lab, { setup: { ...setup, network, config }, commands: [] }, undefined, {
        wants: eventSet(['noted']),
        observe(event) {
          if (event.type === 'noted' && event.note.type === 'began') ballots++
        },
      })
      simulation.apply({ type: 'act', process: 'n1', action: { type: 'begin' } })
      simulation.advanceTo(ms(5))
      simulation.apply({ type: 'act', process: 'n2', action: { type: 'begin' } })
      simulation.advanceTo(seconds(60))
      return [ballots, chosenValue(simulation) === null ? 0 : 1]
    },
    figures: [figure('ballots', 0, 6001), figure('values chosen', 1, 0)].map((one) => ({ ...one, source, digits: 0 })),
  }
}

function stateCounts(): FigureCheck {
  const source = 'tlaplus/Examples, manifest.json of Paxos and PaxosHowToWinATuringAward'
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
      figure('1 acceptor, 1 value: states', 0, 25),
      figure('1 acceptor, 1 value: depth', 1, 9),
      figure('3 acceptors, 2 values: states', 2, 3921),
      figure('3 acceptors, 2 values: depth', 3, 17),
    ].map((one) => ({ ...one, source, digits: 0 })),
  }
}

function differentVotes(): FigureCheck {
  const source = 'f + 1 of 2f + 1: a new value needs a quorum in which nobody has voted'
  return {
    id: 'different-votes',
    title: 'Different values among the acceptors’ last votes',
    setup: 'Each server in turn proposes its own value, asks those without a vote first, and only it gets to vote.',
    trials: { short: 2, long: 20 },
    prepare: () => (seed) => [3, 5, 7].map((servers) => spreadVotes(seed, servers)),
    figures: [1, 2, 3].map((f) => ({ ...figure(`${2 * f + 1} acceptors`, f - 1, f + 1), source, digits: 0 })),
  }
}

function spreadVotes(seed: number, servers: number): number {
  const setup = base(seed, servers)
  const config = { ...setup.config, ownValues: 0 }
  const simulation = new Simulation<Paxos>(lab, { setup: { ...setup, config }, commands: [] })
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
