import type { Micros } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes, NetworkSettings, ProcessId, Setup, World } from '../../kernel/types.ts'
import type { Inputs } from '../controls/control.ts'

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
  /** It changes the settings of this instant. The default is the end of the run. */
  by?: Micros
}

/** What a lab adds to *What if…*. Without it, cures, faults and the user's own changes of settings are tried. */
export interface WhatIfModel<T extends LabTypes> {
  /** The changes to try, the most telling first. */
  variations?(setup: Setup<T>, actions: readonly Command<T>[]): readonly (Variation<T> | false)[]
  /** Names an action that is an operator's decision, so that a twin can leave it out: `forcing a new cluster on n4`. */
  decision?(action: T['action'], process: ProcessId): string | null
  /** Names an action that is a fault, so that a twin can leave it out: `the lies of r0`. */
  fault?(action: T['action'], process: ProcessId): string | null
  /** Whether an action ends such a fault of its process. A twin without the fault leaves it out too. */
  isRepair?(action: T['action']): boolean
  /** A sentence if another mechanism can hide the effect of this change, or if the change needs another setting. */
  remark?(played: Setup<T>, twin: Setup<T>): string | null
  /** How long the effects of the last action may take. Defaults to 5 s. */
  settlesIn?(config: T['config'], actions: readonly Command<T>[]): Micros
  /** How long after an event the stage has come to rest. */
  restsIn?(config: T['config']): Micros
  /** The role of a running server that an action hits: `the leader`. If omitted, only a bold lane tells roles apart. */
  roleOf?(world: World<T>, server: ProcessId): string
  /** Settings that can change during a run, but need time to take effect. */
  readonly slowSettings?: readonly string[] | 'all'
  /** Fits a command to changed settings. Null leaves it out. */
  adapt?(command: Command<T>, change: Partial<T['config']>): Command<T> | null
  /** The picks with which both stages open. */
  readonly inputs?: Inputs
}

/** The twin with the opposite of the run's message loss. */
export const otherLoss = ({ loss }: NetworkSettings) =>
  loss > 0
    ? { label: 'message loss', isRemoved: true, network: { loss: 0 } }
    : { label: '30 % of messages lost', network: { loss: 0.3 } }
