import type { Micros, ProcessFields, TimerView } from '../../../kit/index.ts'
import type { Config } from '../protocol/config.ts'
import type { Hosts, Id, Read, Stage } from '../protocol/messages.ts'
import type { Job } from '../protocol/state.ts'

/** A message in flight shows at most this many letters of its word. */
export const WORD_ON_PILL = 14

/** XOR treats each bit alone, so the last few of an id's 64 show how it works. */
export const BITS = 6
export const bitsOf = (id: Id): string => (id[1] >>> 0).toString(2).padStart(BITS, '0').slice(-BITS)

/** A word's count. `task` is its reducer or count task. */
export interface Pair {
  word: string
  count: number
  task: number
}

/** A count beside the true one. */
export interface Tally extends Pair {
  truth: number
}

export interface MachineView extends ProcessFields {
  /** Null unless it is a worker. */
  rack: number | null
  slowdown: number
  isKilled: boolean
  /** A cut keeps it from the master. */
  isCutOff: boolean
  /** `silence`: until the master gives it up. `supervise`: until its worker process is restarted. `submit`: until the next batch run. */
  timeout: TimerView | null
  blocks: readonly number[]
  cached: readonly number[]
}

/** An attempt on the job's own clock. `until` is null while it runs, and `due` is when it would end by itself. */
export interface Span {
  worker: string
  since: Micros
  until: Micros | null
  due: Micros
  state: 'running' | 'won' | 'killed'
  isBackup: boolean
}

export interface TaskView {
  stage: Stage
  part: number
  state: 'waiting' | 'running' | 'done' | 'lost'
  /** Its state in the master's table, which learns of a loss late. */
  listed: 'waiting' | 'running' | 'done'
  worker: string | null
  lostOn: string | null
  runs: number
  doneAt: Micros | null
  /** The inputs that a reducer has fetched, and whether each missing one is lost. */
  inputs: readonly ('in' | 'waiting' | 'lost')[]
  /** The number of rows in each part of its output. */
  sizes: readonly number[]
  /** The first few rows of its output. */
  pairs: readonly Pair[]
  spans: readonly Span[]
  /** The workers whose disks have its committed output. */
  copies: readonly { id: string; isDown: boolean }[]
}

export interface TupleView {
  word: string
  id: Id
  task: number
  state: 'open' | 'acked' | 'lost'
}

/** One of Spark's jobs, with its tasks that read the input. `from` is null until a task is done. */
export interface Pass {
  id: number
  age: Micros
  reads: readonly { part: number; worker: string | null; from: Read | null; took: Micros }[]
}

/** An id of a line's tree, and how often the acker has got it. The line's own id has no tuple. */
export interface Term {
  id: Id
  tuple: TupleView | null
  times: number
}

export interface LineView {
  number: number
  isOpen: boolean
  isReplay: boolean
  /** When the spout will replay it. */
  dueAt: Micros | null
  split: number | null
  tuples: readonly TupleView[]
  /** The line's own id, and those of a few tuples. */
  terms: readonly Term[]
  /** The further tuples, and the XOR of their ids that have not cancelled. */
  others: { count: number; id: Id }
  checksum: Id
}

/** A stream's count of one word. `stamp` is the last line that changed it, and `skips` a line that came again. */
export interface Jar extends Tally {
  /** The true count, without the words that are still on their first way. */
  due: number
  stamp: number | null
  skips: number | null
}

export interface TextLine {
  number: number
  text: string
  /** Lambda: the speed view has the followed word of this line too often. */
  isTwice: boolean
}

/** A line of a stream, and how often each of its words has been counted. */
export interface Ticket extends Pick<LineView, 'number' | 'isReplay' | 'dueAt'> {
  state: 'done' | 'open' | 'next'
  /** Some of its words are in flight. */
  isMoving: boolean
  /** The first few of its `length` different words. */
  words: readonly (Tally & { isMissing: boolean })[]
  length: number
}

/** A line of Lambda's log, with the count of the followed word in it. */
export interface LogLine extends Omit<TextLine, 'isTwice'>, Pick<Tally, 'count' | 'truth'> {
  layer: 'batch' | 'speed' | 'unread'
  isMissing: boolean
  isOpen: boolean
}

type Settings = Pick<Config, 'system' | 'state' | 'backup' | 'map' | 'reduce' | 'cache' | 'keepCapitals' | 'reducers'>

export interface FlowView extends Settings {
  passes: readonly Pass[]
  /** A few lines of the text: its first, or those around a stream's line. */
  page: readonly TextLine[]
  lines: number
  /** The beginning of each block. */
  blocks: readonly { text: string; words: readonly string[]; hasMore: boolean }[]
  machines: readonly MachineView[]
  job: (Pick<Job, 'id' | 'program' | 'done' | 'failed' | 'lines'> & { lostBlock: number | null; age: Micros }) | null
  tasks: readonly TaskView[]
  /** The word that the pictures follow, and that the client asks for. */
  followed: Tally
  /** The commonest words. In a stream, the truth covers the lines that the spout has sent. */
  tallies: readonly Tally[]
  /** Every word, commonest first. Only while the window has `result`. */
  result: readonly Tally[] | null
  total: { count: number; truth: number }
  /** The count that the client last got. */
  answer: number | 'unknown' | null
  finished: boolean
  hosts: Hosts
  /** Every running worker has this assignment. */
  isAssigned: boolean
  /** The number of words that the total bolt has heard of. */
  reported: number
  /** A line that was just replayed, or else the oldest open one, or else the latest. */
  line: LineView | null
  jars: readonly Jar[]
  tickets: readonly Ticket[]
  /** The number of words on their first way to the counts. */
  arriving: number
  log: readonly LogLine[]
  /** Lambda: the lines and the followed word's count in the batch view, and the error that only a batch run repairs. */
  lambda: {
    batchLines: number
    sent: number
    /** Like `sent`, with the lines of an earlier spout. */
    begun: number
    appended: number
    batch: number
    batchTruth: number
    error: number
  }
}
