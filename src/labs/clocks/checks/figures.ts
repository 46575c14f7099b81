import {
  constant,
  type FigureCheck,
  type Listeners,
  type Micros,
  ms,
  MS,
  Random,
  seconds,
  type SetupChange,
  simulate,
  stream,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Clocks } from '../types.ts'
import { countedEvent, hardwareAhead } from '../view-model/observe.ts'

/** Theoretical results for NTP samples, lost writes and commit wait: `npm run -s figures`. */
export const figureChecks: readonly FigureCheck[] = [
  samples(),
  lostWrite(0),
  lostWrite(50),
  lostWrite(100),
  commitWait(),
  hybridAhead(),
]

/** Two friends without a plan, whose disks take no time. */
const begin = (change: SetupChange<Clocks>, listeners?: Listeners<Clocks>) =>
  simulate(lab, { ...change, servers: 2, sync: constant(0), config: { plan: 'none', ...change.config } }, listeners)

/** The error of a sample is half the difference of the two one-way delays. */
function samples(): FigureCheck {
  return {
    id: 'samples',
    title: 'How wrong a sample of the time is',
    setup:
      'One time server, 20 to 30 ms each way, uniform. The first sample, and the one of eight with the shortest round trip.',
    trials: { short: 400, long: 20_000 },
    prepare: () => (seed) => {
      const errors: number[] = []
      const config = { sync: 'ntp', timeServers: 1 } as const
      const setup = { seed, config, clocks: { offset: ms(100), driftPpm: 0 } }
      const simulation = begin(setup, {
        noted({ note, process }, world) {
          if (process !== 'alice' || (note.type !== 'sampled' && note.type !== 'corrected')) return
          const ahead = note.type === 'sampled' ? note.sample.ahead : note.ahead
          errors.push(Math.abs(ahead + hardwareAhead(world, 'alice')) / MS)
        },
      })
      simulation.advanceTo(seconds(15))
      return [errors[0] as number, errors.at(-1) as number]
    },
    unit: 'ms',
    digits: 3,
    figures: [
      { title: 'mean error of one sample', source: 'half the mean difference of two uniform ways', published: 10 / 6 },
      {
        title: 'mean error of the best of 8',
        source: 'the same, given the least of eight sums of two uniform ways',
        published: 1.0579,
      },
    ],
  }
}

/** Two friends decide one after the other, and the last write wins. */
function lostWrite(apart: number): FigureCheck {
  const most = 100
  return {
    id: `lost-write-${apart}`,
    title: `The later of two decisions is lost, ${apart} ms apart`,
    setup: `Two friends whose clocks are wrong by up to ${most} ms decide ${apart} ms apart; the last write wins by the time of day.`,
    trials: { short: 1_500, long: 100_000 },
    prepare: () => (seed) => {
      const simulation = begin({
        seed,
        config: { keep: 'lastWrite', stamp: 'wall', sync: 'none' },
        clocks: { offset: ms(most), driftPpm: 0 },
        latency: constant(ms(5)),
      })
      const ask = (via: string, value: string): void =>
        simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'decide', key: 'dinner', value, via } })
      simulation.advanceTo(ms(200))
      // On a tie, the greater value wins.
      ask('alice', 'A')
      simulation.advanceTo(simulation.now + ms(apart))
      ask('ben', 'B')
      simulation.advanceTo(simulation.now + ms(20))
      const tell = { type: 'tell', key: 'dinner', to: 'alice', via: 'ben' } as const
      simulation.apply({ type: 'invoke', client: 'c1', operation: tell })
      simulation.advanceTo(simulation.now + ms(50))
      const state = simulation.state('alice')
      return [state?.kind === 'friend' && state.stored.notes['dinner']?.[0]?.value === 'A' ? 1 : 0]
    },
    source: '(2E − Δ)² / 8E² for two clocks uniform within ±E',
    unit: 'share',
    figures: [
      {
        title: 'share of runs in which the later one is lost',
        statistic: { type: 'above', limit: 0.5 },
        published: (2 * most - apart) ** 2 / (8 * most * most),
      },
    ],
  }
}

/** After the first polls, the uncertainty is a sawtooth from 1 to 7 ms every 30 s. */
function commitWait(): FigureCheck {
  return {
    id: 'commit-wait',
    title: 'How long a decision waits for its stamp to be past',
    setup:
      'Time servers 1 ms away are asked every 30 s. A decision at an instant drawn at random between two requests.',
    trials: { short: 400, long: 10_000 },
    prepare: () => (seed) => {
      let done: Micros = 0
      const config = { sync: 'trueTime', commitWait: true, patience: seconds(1) } as const
      const setup = { seed, config, clocks: { offset: 0, driftPpm: 0 }, latency: constant(ms(1)) }
      const simulation = begin(setup, { completed: ({ at }) => (done = at) })
      simulation.advanceTo(seconds(14.11) + Math.floor(new Random(stream(seed, 'instant')).unit() * seconds(29.98)))
      const asked = simulation.now
      const decide = { type: 'decide', key: 'dinner', value: 'A', via: 'alice' } as const
      simulation.apply({ type: 'invoke', client: 'c1', operation: decide })
      simulation.advanceTo(asked + seconds(1))
      // The client's own round trip does not count.
      return [(done - asked) / MS - 2]
    },
    unit: 'ms',
    figures: [
      {
        title: 'mean',
        source: 'Corbett et al. 2012 §4.2.1: at least twice the mean doubt, 4 ms',
        published: 8,
        digits: 3,
      },
      {
        title: 'longest',
        source: 'twice the greatest doubt, 7 ms',
        column: 0,
        statistic: { type: 'quantile', p: 0.99 },
        published: 14.05,
        judged: 'atMost',
      },
    ],
  }
}

function hybridAhead(): FigureCheck {
  return {
    id: 'hybrid-ahead',
    title: 'How far a hybrid stamp is ahead of the clock',
    setup: 'Two friends with clocks up to 100 ms wrong decide and tell each other for 3 s, 20 times a second.',
    trials: { short: 100, long: 5_000 },
    prepare: () => (seed) => {
      let most = 0
      const clocks = { offset: ms(100), driftPpm: 0 }
      const setup = { seed, config: { sync: 'none' }, clocks, workload: { rate: 20 } } as const
      const simulation = begin(setup, {
        noted(event, world) {
          const happened = countedEvent(event, world)
          if (happened !== null) most = Math.max(most, happened.hybrid.l - happened.wall)
        },
      })
      simulation.advanceTo(seconds(3))
      const apart = Math.abs(hardwareAhead(simulation, 'alice') - hardwareAhead(simulation, 'ben'))
      return [most / Math.max(1, apart)]
    },
    source: 'Kulkarni et al. 2014, corollary 1',
    unit: 'share',
    figures: [
      {
        title: 'share of runs in which it is more than the difference between the two clocks',
        statistic: { type: 'above', limit: 1 },
        published: 0,
        judged: 'atMost',
      },
    ],
  }
}
