import { type FigureCheck, ms, Random, seconds, simulate, type Simulation, stream } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Config } from '../protocol/config.ts'
import type { Flow, Note } from '../types.ts'
import { masterOf, spoutOf, workersOf } from '../view-model/states.ts'

const runOf = (seed: number, servers: number, config: Partial<Config>, onNote?: (note: Note) => void) =>
  simulate(lab, { seed, servers, config }, { noted: ({ note }) => onNote?.(note) })

const stormRun = (seed: number, change: Partial<Config>, onNote: (note: Note) => void) =>
  runOf(seed, 6, { system: 'stream', state: 'memory', ...change }, onNote)

const mapsOf = (run: Simulation<Flow>) => masterOf(run)?.job?.tasks.filter(({ stage }) => stage === 'map') ?? []

/** Plays until all maps are done, and returns them. */
function finishMaps(run: Simulation<Flow>) {
  do run.advanceTo(run.now + seconds(1))
  while (mapsOf(run).some(({ doneOn }) => doneOn === null))
  return mapsOf(run)
}

/** The seconds that ten maps of 10 s take on ten workers, one of them `factor` times slower. */
function tenMaps(seed: number, change: Partial<Config>, factor = 1): number {
  const config = {
    text: 'raven\n'.repeat(10),
    slots: 1,
    localityWait: 0,
    blockTime: seconds(10),
    heartbeat: seconds(3),
  }
  const run = runOf(seed, 10, { ...config, ...change })
  run.apply({ type: 'act', process: 'w4', action: { type: 'throttle', factor } })
  return Math.max(...finishMaps(run).map(({ doneAt }) => doneAt)) / seconds(1)
}

/** Whole seconds, which leaves out the messages and the scheduler's tick. */
const stragglers = (seed: number): number[] =>
  (['off', 'paper', 'spark', 'spark3'] as const).map((backup) => Math.floor(tenMaps(seed, { backup }, 10)))

const slowestTask = (seed: number): number[] => [tenMaps(seed, { randomTimes: true }) / 10]

/** The maps that read over the network: with the wait for locality, without it, and on any worker. */
const remoteReads = (seed: number): number[] =>
  [{}, { localityWait: 0 }, { locality: false }].map(
    (change) => finishMaps(runOf(seed, 6, { layout: seed, ...change })).filter(({ read }) => read === 'network').length,
  )

/** 1 if the first of ten queries to ten workers is slow, and 1 if any is. */
function slowQueries(seed: number): number[] {
  const run = runOf(seed, 10, { slowFinds: 1, submitAt: seconds(60), heartbeat: seconds(3) })
  const waiting = Array.from({ length: 10 }, () => {
    run.apply({ type: 'invoke', client: 'c1', operation: { type: 'find', word: 'raven' } })
    run.advanceTo(run.now + ms(300))
    return masterOf(run)?.queries.size ?? 0
  })
  return [Number(waiting[0] !== 0), Number(waiting.some((open) => open > 0))]
}

/** 1 if three of nine workers take all replicas of a block with them. */
function blockLost(seed: number): number[] {
  const run = runOf(seed, 9, { layout: seed })
  const random = new Random(stream(seed, 'victims'))
  run.advanceTo(ms(10))
  for (let i = 0; i < 3; i++)
    run.apply({ type: 'crash', process: random.pick(run.ids('server').filter((id) => run.status(id) === 'up')) })
  return [Number(new Set(workersOf(run).flatMap(({ blocks }) => blocks)).size < 18)]
}

/** 1 if a line of ten words is reported done before all of them are counted or acked. */
function earlyZero(seed: number): number[] {
  let isDone = false
  const mistakes = { ...lab.defaults.config.mistakes, shortIds: true }
  const run = stormRun(seed, { text: 'a b c d e f g h i j', mistakes }, (note) => (isDone ||= note.type === 'treeDone'))
  for (let going = true; going;) going = run.step(seconds(1)) && !isDone
  return [run.flights().some(({ message }) => ['Line', 'Word', 'Ack'].includes(message.type)) ? 1 : 0]
}

/** The seconds from a line that is emitted at a random moment, and lost, to its replay. */
function replayDelay(seed: number): number[] {
  const lineEvery = ms(100) + new Random(stream(seed, 'moment')).int(seconds(1))
  let replayedAt = 0
  const run = stormRun(seed, { text: 'raven\nnevermore', lineEvery }, (note) => {
    if (note.type === 'replayed' && replayedAt === 0) replayedAt = run.now
  })
  // The second line goes to split 1, on w3.
  run.apply({ type: 'crash', process: 'w3' })
  while (spoutOf(run)?.next !== 2) run.step(seconds(2))
  const emittedAt = run.now
  run.advanceTo(ms(3100))
  return [(30 * (replayedAt - emittedAt)) / seconds(1)]
}

export const figureChecks: readonly FigureCheck[] = [
  {
    id: 'replay',
    title: 'The wait for a replay',
    setup: 'One line goes to a crashed split task. Times are multiplied by 30, to match Storm’s timeout of 30 s.',
    trials: { short: 100, long: 2000 },
    prepare: () => replayDelay,
    source: 'Storm’s RotatingMap with 2 buckets: 30 to 60 s',
    unit: 's',
    digits: 1,
    figures: [
      {
        title: 'Mean wait',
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
        title: 'Lines done too early',
        source: '1 − (1 − 2⁻⁸)¹¹',
        unit: 'share',
        published: 0.0421,
      },
    ],
  },
  {
    id: 'stragglers',
    title: 'Backup tasks',
    setup: 'Ten maps of 10 s on ten workers, one of them ten times slower. Whole seconds.',
    trials: { short: 5, long: 50 },
    prepare: () => stragglers,
    figures: [
      { title: 'Without backup tasks', source: '10 × 10 s', unit: 's', published: 100 },
      { title: 'MapReduce’s rule', source: '10 s until a slot is free, plus 10 s', unit: 's', published: 20 },
      { title: 'Spark 4', source: '3 medians, plus 10 s', unit: 's', published: 40 },
      { title: 'Spark 3', source: '1.5 medians, plus 10 s', unit: 's', published: 25 },
    ],
  },
  {
    id: 'slowest-task',
    title: 'A stage waits for its slowest task',
    setup: 'Ten maps at once, with exponential times.',
    trials: { short: 200, long: 2000 },
    prepare: () => slowestTask,
    figures: [{ title: 'Time of the stage', source: 'the harmonic number H₁₀', unit: 'mean tasks', published: 2.929 }],
  },
  {
    id: 'locality',
    title: 'Maps that read over the network',
    setup: '18 blocks at random places on six workers with two slots each.',
    trials: { short: 100, long: 1000 },
    prepare: () => remoteReads,
    unit: 'maps',
    figures: [
      { title: 'With a wait of 3 s', source: 'Zaharia et al. 2010: almost none', published: 0, judged: 'report' },
      {
        title: 'Without the wait',
        source: 'Dean & Ghemawat 2004, §3.4: most input is local',
        published: 0,
        judged: 'report',
      },
      { title: 'On any worker', source: '18 × (1 − 3/6)', published: 9 },
    ],
  },
  {
    id: 'tail',
    title: 'Scatter and gather with rare slow replies',
    setup: 'Each of ten workers is slow once in a hundred times. Ten queries make 100 requests.',
    trials: { short: 300, long: 3000 },
    prepare: () => slowQueries,
    figures: [
      { title: 'Slow with 10 requests', source: '1 − 0.99¹⁰', unit: 'share', published: 0.0956 },
      { title: 'Slow with 100 requests', source: 'Dean & Barroso 2013', unit: 'share', published: 0.634 },
    ],
  },
  {
    id: 'block-loss',
    title: 'Three of nine workers die at once',
    setup:
      '18 blocks at random places, each with one replica on one rack and two on the other. The racks have 5 and 4 workers.',
    trials: { short: 1000, long: 10_000 },
    prepare: () => blockLost,
    unit: 'share',
    figures: [
      { title: 'A block is lost', source: '30/84 × (1 − (53/54)¹⁸) + 40/84 × (1 − (89/90)¹⁸)', published: 0.1888 },
      {
        title: 'The same, beside a placement without racks',
        source: '1 − (83/84)¹⁸',
        column: 0,
        published: 0.194,
        judged: 'report',
      },
    ],
  },
]
