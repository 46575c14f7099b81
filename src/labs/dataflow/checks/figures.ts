import { ms, seconds } from '../../../base/units.ts'
import { eventSet } from '../../../kernel/event.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { Experiment } from '../../../lab/definition/figures.ts'
import { defaultSetup } from '../../../lab/definition/setup.ts'
import { Random, stream } from '../../../base/random.ts'
import { lab } from '../lab.ts'
import type { Config } from '../protocol/config.ts'
import type { Flow, Note } from '../types.ts'

function stormRun(seed: number, change: Partial<Config>, onNote: (note: Note) => void): Simulation<Flow> {
  const setup = defaultSetup(lab, seed, 6, { ...lab.defaults.config, system: 'stream', state: 'memory', ...change })
  return new Simulation<Flow>(lab, { setup, commands: [] }, undefined, {
    wants: eventSet(['noted']),
    observe: (event) => (event.type === 'noted' ? onNote(event.note) : undefined),
  })
}

/** 1 if a line of ten words is reported done before all of them are counted or acked. */
function earlyZero(seed: number): number[] {
  let isDone = false
  const mistakes = { ...lab.defaults.config.mistakes, shortIds: true }
  const run = stormRun(seed, { text: 'a b c d e f g h i j', mistakes }, (note) => (isDone ||= note.type === 'treeDone'))
  for (let going = true; going; ) going = run.step(seconds(1)) && !isDone
  return [run.flights().some(({ message }) => ['Line', 'Word', 'Ack'].includes(message.type)) ? 1 : 0]
}

/** The seconds from a line that is emitted at a random moment, and lost, to its replay. */
function replayDelay(seed: number): number[] {
  const lineEvery = ms(100) + new Random(stream(seed, 'moment')).int(seconds(1))
  let replayedAt = 0
  const run = stormRun(seed, { text: 'raven', lineEvery }, (note) => {
    if (note.type === 'replayed' && replayedAt === 0) replayedAt = run.now
  })
  run.apply({ type: 'crash', process: 'w2' })
  run.advanceTo(ms(3100))
  return [(30 * (replayedAt - lineEvery)) / seconds(1)]
}

const MEAN = { column: 0, statistic: { type: 'mean' }, judged: 'equal' } as const

export const experiments: readonly Experiment[] = [
  {
    id: 'replay',
    title: 'The wait for a replay',
    setup: 'One line goes to a crashed split task. Times are multiplied by 30, to match Storm’s timeout of 30 s.',
    trials: { short: 100, long: 2000 },
    prepare: () => replayDelay,
    figures: [
      {
        ...MEAN,
        title: 'Mean wait',
        source: 'Storm’s RotatingMap with 2 buckets: 30 to 60 s',
        unit: 's',
        digits: 1,
        published: 45,
      },
    ],
  },
  {
    id: 'short-ids',
    title: 'A checksum that is 0 too early',
    setup: 'One line of ten words, with ids of 8 bits.',
    trials: { short: 1000, long: 10_000 },
    prepare: () => earlyZero,
    figures: [
      {
        ...MEAN,
        title: 'Lines done too early',
        source: '1 − (1 − 2⁻⁸)¹¹',
        unit: 'share',
        digits: 2,
        published: 0.0421,
      },
    ],
  },
]
