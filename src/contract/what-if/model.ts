import type { Micros } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { LabTypes, NetworkSettings, ProcessId, Setup, World } from '../../kernel/types.ts'
import type { Inputs } from '../controls/control.ts'
import type { Subject } from '../narration/explain.ts'
import type { Sentence } from '../narration/sentence.ts'

/** The one thing in which a twin differs from its run. */
export interface Variation<T extends LabTypes = LabTypes> {
  /** Follows “With”, or “Without” if `isRemoved`: `pre-vote`. */
  label: string
  isRemoved?: boolean
  /** What the run has instead: `1 copy`. */
  was?: string
  config?: Partial<T['config']>
  network?: Partial<NetworkSettings>
  servers?: number
  setup?: Partial<Setup<T>>
  /** Changes a request that carries a setting of its own. */
  operation?(what: T['operation']): T['operation']
  /** The indices of the commands to leave out. */
  omits?: readonly number[]
}

/** One part of a run's outcome. Two runs are compared by the results that have the same id. */
export interface Observation {
  id: string
  /** Two runs differ if their states do, or else if their amounts differ clearly. */
  state?: string
  /** Tells results of the same state apart: the names of the broken rules. */
  which?: string
  /** Of an answer: who asks what. By this, two runs that ask at different instants are paired. */
  request?: string
  amount?: Amount
  /** 0 is fine, 1 is a failure that the settings allow, and 2 is a wrong answer or a broken promise. */
  harm?: 0 | 1 | 2
  /** The weightiest difference is told. A wrong answer has 100, a failed request 60, and a wait 20. */
  weight: number
  /** A clause in the present tense, which ends in its amount if it has one: `Ada waits 100 ms`. */
  says: string
  /** The same for any seed, if `says` has a name or number that chance decides: `the leader changes`. */
  generally?: string
  /** When the stage shows it. Something that does not happen has no instant. */
  at?: Micros | undefined
  /** When its client makes the next request. */
  replacedAt?: Micros
  /** The stage shows it at all later instants too. */
  lasts?: boolean
  /** Both runs end up alike, so the difference shows when the first gets there. */
  isRace?: boolean
  /** The picks and the part of the view with which the stage shows it. */
  inputs?: Inputs
  window?: Readonly<Record<string, number>>
  /** What *Why?* explains. */
  subject?: Subject | undefined
}

/** Less is better. */
export interface Amount {
  value: number
  unit: string
  /** What is measured: `Time until a new leader`. */
  title: string
  /** The least difference that counts. */
  margin: number
}

/** A run that has been played to its end. */
export interface Replayed<T extends LabTypes> {
  world: World<T>
  view: T['view']
  /** Its commands, without those that prepare an experiment. */
  actions: readonly TimedCommand<T>[]
  /** The notes to which the lab gave a tag, from the first action on. */
  notes: readonly { tag: string; at: Micros; seq: number; process: ProcessId; note: T['note'] }[]
  lines: readonly (Sentence & { at: Micros; seq: number })[]
}

/** What a lab adds to *What if…*. Without it, cures and faults are tried, and answers and rules are compared. */
export interface WhatIfModel<T extends LabTypes> {
  /** The changes to try, the most telling first. `setup` has the settings of the last action. */
  variations(setup: Setup<T>, actions: readonly Command<T>[]): readonly (Variation<T> | false)[]
  /** How long the effects of the last action may take. */
  settlesIn(config: T['config'], actions: readonly Command<T>[]): Micros
  /** How long after an event the stage has come to rest. */
  restsIn?(config: T['config']): Micros
  tag(note: T['note'], world: World<T>): string | null
  figures(run: Replayed<T>): readonly (Observation | false | undefined)[]
  /** The role of a server that an action hits: `the leader`. If omitted, all servers are alike. */
  roleOf?(world: World<T>, server: ProcessId): string
  /** Settings that can change during a run, but need time to take effect. */
  readonly slowSettings?: readonly string[]
  /** Fits a command to changed settings. Null leaves it out. */
  adapt?(command: Command<T>, change: Partial<T['config']>): Command<T> | null
  /** The picks with which both stages open. */
  readonly inputs?: Inputs
}
