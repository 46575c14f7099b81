import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  ms,
  seconds,
  settingsOf,
  text,
  toggle,
} from '../../../kit/index.ts'
import { PROGRAMS } from './messages.ts'
import { MAX_TEXT_BYTES, textProblem } from './text/corpus.ts'

export const MASTER = 'm1'
export const STORE = 's1'
export const LOG = 'l1'

export type System = 'mapreduce' | 'rdd' | 'stream' | 'lambda'

export const NO_MISTAKES = {
  hashPerWorker: false,
  dealAsTheyCome: false,
  commitUnasked: false,
  trustDeadDisks: false,
  oneRack: false,
  unanchored: false,
  ackFirst: false,
  shortIds: false,
  shuffleWords: false,
  anyOrder: false,
  cutByClock: false,
  consumeInput: false,
}

export interface Config extends ConfigOf<Settings> {
  mistakes: typeof NO_MISTAKES
}

export const hasJobs = ({ system }: Config): boolean => system !== 'stream'
export const hasStream = ({ system }: Config): boolean => system === 'stream' || system === 'lambda'
export const isBatch = (config: Config): boolean => !hasStream(config)
/** Lambda's speed layer always counts at least once. */
export const stateOf = (config: Config): Config['state'] => (config.system === 'stream' ? config.state : 'plain')

const setting = settingsOf<Config>()

export class Settings {
  lostAfter = setting(duration(seconds(1), seconds(600))).with({
    default: seconds(4),
    label: 'Worker is lost after',
    says: 'The master moves the tasks of a worker that is silent this long. A fetch or a write fails after half of it.',
    source: 'Spark’s network timeout of 120 s, divided by 30',
    live: true,
  })
  blockTime = setting(duration(ms(10), seconds(60))).with({
    default: seconds(1),
    label: 'Time per block',
    says: 'A map task takes this long. A reduce task takes half, and a cached block a fifth.',
    live: true,
    applies: hasJobs,
  })
  backup = setting(choice(['off', 'paper', 'spark', 'spark3'])).with({
    default: 'off',
    label: 'Backup tasks',
    says: 'With paper, every running task gets a copy once none waits. With spark, a task gets one after 3 medians, once 90 % are done; with spark3, after 1.5 and 75 %.',
    source: 'Dean & Ghemawat 2004, §3.6; Spark 4.0, and Spark 3',
    live: true,
    applies: hasJobs,
    control: { type: 'switch', shown: ({ config }) => config.system === 'mapreduce', values: ['off', 'spark3'] },
    random: { start: ['off', 'paper', 'spark'] },
  })
  state = setting(choice(['memory', 'plain', 'txid'])).with({
    default: 'plain',
    label: 'Counts are kept',
    says: 'In the task’s memory; in the store, at least once (plain); or there with transaction ids, exactly once (txid).',
    source: 'Storm, Trident State',
    applies: ({ system }) => system === 'stream',
    control: {
      type: 'segments',
      id: 'promise',
      label: 'Promise',
      labels: { plain: 'At least once', txid: 'Exactly once' },
    },
    random: { start: ['plain', 'txid'] },
  })
  cache = setting(toggle).with({
    default: false,
    label: 'Cache the words',
    says: 'Workers keep the partitions of the RDD of words in memory. Switching it off empties the cache.',
    source: 'Spark’s RDD.cache',
    live: true,
    applies: ({ system }) => system === 'rdd',
    control: { type: 'switch' },
    random: { chance: 0.5 },
  })
  combiner = setting(toggle).with({
    default: true,
    label: 'Combiner',
    says: 'A map task adds up its own pairs before the shuffle.',
    source: 'Dean & Ghemawat 2004, §4.3',
    live: true,
    applies: (config) => hasJobs(config) && config.system !== 'rdd',
  })
  reducers = setting(count(1, 3)).with({
    default: 3,
    label: 'Reducers',
    says: 'The number of reduce tasks.',
    applies: hasJobs,
  })
  map = setting(choice(['count', 'length', 'line'])).with({
    default: 'count',
    label: 'Map function',
    says: 'For each word, map emits the word and 1 (count), its length and 1 (length), or the word and its line number (line).',
    source: 'Dean & Ghemawat 2004, §2',
    applies: ({ system }) => system === 'mapreduce',
  })
  reduce = setting(choice(['sum', 'max'])).with({
    default: 'sum',
    label: 'Reduce function',
    says: 'For each key, reduce returns the sum or the maximum of its values.',
    source: 'Dean & Ghemawat 2004, §2',
    applies: ({ system }) => system === 'mapreduce',
  })
  backupAfter = setting(duration(0, seconds(600))).with({
    default: 0,
    label: 'Back up a task after',
    says: 'With the paper’s backup tasks, a task gets its copy only when it has run this long.',
    live: true,
    applies: (config) => hasJobs(config) && config.backup === 'paper',
  })
  largeBlock = setting(count(0, 18)).with({
    default: 0,
    label: 'Large block',
    says: 'The map of this block takes ten times as long on any worker. With 0, all blocks are alike.',
    applies: ({ system }) => system === 'mapreduce',
  })
  slots = setting(count(1, 4)).with({
    default: 2,
    label: 'Slots per worker',
    says: 'A worker runs this many tasks of one stage at once.',
    source: 'Hadoop 1’s default of 2 map slots',
    live: true,
    applies: hasJobs,
  })
  locality = setting(toggle).with({
    default: true,
    label: 'Run tasks near their data',
    says: 'If off, a map task goes to any free worker.',
    source: 'Dean & Ghemawat 2004, §3.4',
    live: true,
    applies: hasJobs,
  })
  localityWait = setting(duration(0, seconds(60))).with({
    default: seconds(3),
    label: 'Wait for locality',
    says: 'A task waits this long for a worker with its block, and as long again for its rack.',
    source: 'Spark’s spark.locality.wait',
    live: true,
    applies: (config) => hasJobs(config) && config.locality,
  })
  heartbeat = setting(duration(ms(100), seconds(60))).with({
    default: ms(300),
    label: 'Heartbeat every',
    says: 'A worker reports its blocks and tasks this often.',
    source: 'Spark’s 10 s, divided by about 30',
    live: true,
    refusal: ({ heartbeat, lostAfter }) =>
      heartbeat < lostAfter ? null : 'expected a time below lostAfter, or every worker is given up',
  })
  layout = setting(count(0, 1_000_000)).with({
    default: 0,
    label: 'Layout of the replicas',
    says: 'With 0, the blocks are placed in rotation. Any other number is the seed of a random placement on two racks.',
    source: 'HDFS Architecture',
    applies: hasJobs,
  })
  randomTimes = setting(toggle).with({
    default: false,
    label: 'Random task times',
    says: 'Task times are exponentially distributed around their usual value.',
    live: true,
    applies: hasJobs,
  })
  badBlock = setting(count(0, 18)).with({
    default: 0,
    label: 'Block with a bad record',
    says: 'The task that reads this block throws an exception. With 0, none does.',
    source: 'Dean & Ghemawat 2004, §4.6',
    live: true,
    applies: isBatch,
  })
  maxAttempts = setting(count(1, 10)).with({
    default: 4,
    label: 'Attempts per task',
    says: 'The job fails when one task has thrown an exception or got stuck this many times.',
    source: 'Spark’s spark.task.maxFailures; Hadoop’s mapreduce.map.maxattempts',
    live: true,
    applies: hasJobs,
  })
  slowFinds = setting(count(0, 100)).with({
    default: 0,
    label: 'Slow replies, in %',
    says: 'The chance that a worker takes 2 s to answer a query.',
    source: 'Dean & Barroso 2013',
    live: true,
    applies: isBatch,
  })
  findLimit = setting(duration(ms(200), ms(2500))).with({
    default: seconds(1),
    label: 'Time limit of a query',
    says: 'The master then answers with the replies that it has.',
    live: true,
    applies: isBatch,
  })
  program = setting(choice(PROGRAMS)).with({
    default: 'collect',
    label: 'First job',
    says: 'The program of the job that starts by itself. The verb run describes each.',
    applies: ({ system }) => system === 'rdd',
    random: { start: ['collect', 'top', 'deal'] },
  })
  countedLines = setting(count(0, 107)).with({
    default: 0,
    label: 'Lines already counted',
    says: 'The run begins with the counts of this many lines in the store, and the spout continues there.',
    applies: ({ system, state }) => system === 'stream' && state !== 'memory',
  })
  deadAfter = setting(duration(seconds(1), seconds(1000))).with({
    default: seconds(21),
    label: 'Data node is dead after',
    says: 'The name node then copies its blocks to other nodes.',
    source: 'HDFS’s 630 s, divided by 30',
    live: true,
    applies: hasJobs,
  })
  submitAt = setting(duration(ms(1), seconds(3600))).with({
    default: ms(50),
    label: 'First job starts after',
    says: 'The time from the master’s start to the first job.',
    applies: isBatch,
  })
  lineEvery = setting(duration(ms(10), seconds(10))).with({
    default: ms(250),
    label: 'One line every',
    says: 'The spout emits a new line this often, with at most 6 open. In Lambda it reads a backlog faster.',
    live: true,
    applies: hasStream,
  })
  tupleTimeout = setting(duration(ms(500), seconds(120))).with({
    default: seconds(1),
    label: 'Tuple timeout',
    says: 'A line that is not done after one to two timeouts is replayed.',
    source: 'Storm’s 30 s, divided by 30',
    live: true,
    applies: hasStream,
  })
  batchEvery = setting(duration(ms(200), seconds(600))).with({
    default: seconds(2),
    label: 'Pause between batch runs',
    says: 'The batch layer then counts the whole log again.',
    live: true,
    applies: ({ system }) => system === 'lambda',
    control: {
      type: 'slider',
      id: 'batch-every',
      short: 'Pause',
      values: [2, 5, 10, 30].map(seconds),
      labels: (time) => `${time / seconds(1)} s`,
    },
  })
  keepCapitals = setting(toggle).with({
    default: false,
    label: 'Buggy code: keep capitals',
    says: 'Both layers forget to lower-case words.',
    live: true,
    applies: ({ system }) => system === 'lambda',
  })
  system = setting(choice(['mapreduce', 'rdd', 'stream', 'lambda'])).with({
    default: 'mapreduce',
    label: 'System',
    says: 'MapReduce, Spark (rdd), Storm (stream) or the Lambda architecture.',
    random: { start: ['mapreduce', 'rdd', 'stream', 'lambda'] },
  })
  text = setting(text(MAX_TEXT_BYTES)).with({
    default: '',
    label: 'Text',
    says: 'The text to count, up to 250 kB. If empty, Poe’s “The Raven”.',
    refusal: (config) => (config.text === '' ? null : textProblem(config.text)),
  })
}

/** The real systems' timeouts are 30 times as long. */
export const DEFAULT_CONFIG: Config = { ...defaultsOf(Settings), mistakes: NO_MISTAKES }
