import type { Status } from '../../../kernel/types.ts'
import type { Config, System } from '../protocol/config.ts'
import type { Hosts, Id, Program, Stage } from '../protocol/messages.ts'

/** A count beside the true one. `task` is the reducer or count task of the word. */
export interface Tally {
  word: string
  count: number
  truth: number
  task: number
}

export interface Machine {
  id: string
  status: Status
  rack: number | null
  slowdown: number
  blocks: readonly number[]
  cached: readonly number[]
}

export interface TaskView {
  stage: Stage
  part: number
  state: 'waiting' | 'running' | 'done' | 'lost'
  worker: string | null
  /** Workers that run a backup copy. */
  backups: readonly string[]
  lostOn: string | null
  runs: number
  /** The inputs that a reducer has fetched, and whether each missing one is lost. */
  inputs: readonly ('in' | 'waiting' | 'lost')[]
  /** The number of words for each reducer in a map's file. */
  sizes: readonly number[]
}

export interface LineView {
  number: number
  text: string
  isOpen: boolean
  isReplay: boolean
  tuples: readonly { word: string; id: Id; task: number; acked: boolean }[]
  checksum: Id
}

export interface FlowView {
  system: System
  state: Config['state']
  cache: boolean
  keepCapitals: boolean
  reducers: number
  isPoem: boolean
  /** The first line of each block. */
  openings: readonly string[]
  lines: number
  machines: readonly Machine[]
  job: { id: number; program: Program; done: boolean; lines: number } | null
  tasks: readonly TaskView[]
  /** The commonest words. In a stream, the truth covers the lines that the spout has sent. */
  tallies: readonly Tally[]
  total: { count: number; truth: number }
  finished: boolean
  hosts: Hosts
  /** The oldest open line, or else the latest. */
  line: LineView | null
  lambda: { appended: number; batchLines: number; sent: number; rows: readonly (Tally & { batch: number })[] }
}
