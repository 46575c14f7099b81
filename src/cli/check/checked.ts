import type { Shard } from '../shards/shard.ts'

/** What the options ask of a check. */
export interface CheckPlan {
  /** Null for each file's or test's own seeds. */
  seeds: { first: number; last: number } | null
  jobs: number
  shard: Shard
  maxFailures: number
  /** Whether a check that gets a warning fails. */
  strict?: boolean
  /** Aborted by Ctrl-C. */
  signal: AbortSignal
}

/** All that a check found. The shards of one check have the same subjects, each with a part of the runs. */
export interface CheckResult {
  what: 'scenario' | 'test'
  subjects: Subject[]
  unreadable: Unreadable[]
  /** Where Ctrl-C stopped the check; null if it finished. */
  stopped: string | null
}

/** A file or a test of an exercise, with its runs in any order. */
export interface Subject {
  file: string
  name: string
  /** Changes with the content, the seeds and the lab's version. */
  digest: string
  /** Whether runs after its first failing seed do not count. */
  stopsAtFailure?: boolean
  runs: Run[]
}

export interface Run {
  seed: number
  seconds: number
  failure: Failure | null
  warnings?: readonly string[] | undefined
  notes?: readonly string[] | undefined
  /** For a program: the shrunk run, told after the first line of `failure.told` if no smaller seed broke this check. */
  story?: { monitor: string; lines: readonly string[] }
}

/** The counted runs of one subject. */
export interface Checked {
  file: string
  /** The display name: an id such as `raft/leader-crash` for a built-in scenario, otherwise the path. */
  name: string
  runs: number
  passed: number
  failed: Failure[]
  /** Each kind of warning, with the first seed that gave it. */
  warnings?: { seed: number; text: string }[]
  /** The notes of the first seed that gave any. */
  notes?: { seed: number; text: string }[]
  /** Total wall-clock time in seconds. */
  seconds: number
  /** Wall-clock time per seed. */
  took: { seed: number; seconds: number }[]
}

export interface Failure {
  seed: number
  /** The failure messages. */
  why: string[]
  /** The source line of the first failure; 1 if unknown. */
  line: number
  /** How to reproduce it: on the command line and, for built-in scenarios, on the page. */
  run: string
  page: string | null
  /** The URL suffix that opens the run at its first failure. */
  link: string | null
  /** The full report: each failed expectation with the preceding stories, the command and the link. */
  told: string[]
}

/** A file that is not a valid scenario, with the error message. */
export interface Unreadable {
  file: string
  problem: string
}
