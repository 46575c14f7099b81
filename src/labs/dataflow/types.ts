import type { Env } from '../../kit/index.ts'
import type { Config } from './protocol/config.ts'
import type { Answer, Message, Program, Read, Stage } from './protocol/messages.ts'
import type { Client, Durable, Log, Master, Store, Worker } from './protocol/state.ts'
import type { Row } from './protocol/text/words.ts'
import type { FlowView } from './view-model/view-types.ts'

/** The types of this lab, under one name. */
export type Flow = {
  config: Config
  state: Master | Worker | Store | Log | Client
  durable: Durable
  message: Message
  timer: Timer
  operation: { readonly type: 'find'; readonly word: string }
  outcome: Outcome
  action: Action
  note: Note
  view: FlowView
}

export type FlowEnv = Env<Flow>
/** What a process knows before its first boot. */
export type Start = Pick<FlowEnv, 'self' | 'config' | 'labVersion' | 'founders'>
export type Timer =
  | 'tick'
  | 'submit'
  | 'replicate'
  | 'heartbeat'
  | 'emit'
  | 'rotate'
  | 'flush'
  | 'append'
  | 'report'
  | 'supervise'
  | `reply ${number}`
  | `task ${number}`
  | `giveUp ${number}`
export type Outcome = ({ readonly type: 'answer' } & Answer) | { readonly type: 'unknown' }
export type Action = Readonly<
  | { type: 'run'; program: Program }
  | { type: 'throttle'; factor: number }
  | { type: 'killWorker' | 'failTuple' | 'clear' | 'replay' }
>

/** Why an attempt is given up: it cannot fetch map output, or read its block, or its worker never confirms it. */
export type Stuck = 'fetch' | 'read' | 'silence'

type OfTask = { stage: Stage; part: number }

export type Note = Readonly<
  | { type: 'submitted'; job: number; program: Program; stages: number; skipped: number }
  | ({ type: 'started'; worker: string; again: boolean; backup: boolean } & OfTask)
  | ({ type: 'read'; from: Read; holder?: string } & OfTask)
  | ({ type: 'taskFailed'; worker: string; times: number; failsJob: boolean; stuck?: Stuck } & OfTask)
  | { type: 'writeFailed'; part: number; worker: string; node: string }
  | { type: 'blockMissing' | 'blockLost'; block: number }
  | { type: 'diskEmpty' }
  | { type: 'written'; part: number; pipeline: readonly string[] }
  | ({ type: 'committed'; job: number } & OfTask)
  | ({ type: 'pullFailed'; holder: string } & OfTask)
  | { type: 'outputLost'; worker: string; tasks: readonly OfTask[] }
  | { type: 'workerLost' | 'nodeDead'; worker: string }
  | { type: 'jobDone'; job: number; took: number; words: number; commonest: readonly Row[] }
  | { type: 'copyOrdered'; block: number; to: string; holders: readonly string[]; live: readonly string[] }
  | { type: 'moved'; task: string; from: string; to: string }
  | { type: 'split'; root: number; tuples: number }
  | { type: 'counted'; word: string; line: number; root: number; task: number; count: number }
  | { type: 'treeDone'; root: number }
  | { type: 'replayed'; line: number; failed: boolean }
  | { type: 'restarted' }
  | { type: 'cleared'; task: number }
  | { type: 'streamDone'; lines: number }
  | { type: 'viewLoaded'; lines: number; commonest: readonly Row[] }
>
