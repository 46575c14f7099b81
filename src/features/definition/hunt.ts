import type { Random } from '../../base/random.ts'
import type { Micros } from '../../base/units.ts'
import type { FlightView, LabTypes, ProcessId, World } from '../../kernel/types.ts'
import type { ScriptCommand } from '../script/script.ts'

/** `afterWords` crashes a server right after it sends a message. `act` is a lab-specific user action. */
export type FaultKind =
  'crash' | 'afterWords' | 'pause' | 'stall' | 'isolate' | 'cut' | 'oneWay' | 'clock' | 'messages' | 'act'

/**
 * Optional hints for hunts, loaded by the lab's `hunt`. The built-in faults (crashes, cuts, pauses, clocks, loss) work
 * without them.
 */
export interface HuntHints<T extends LabTypes = LabTypes> {
  /** Numbers of servers to draw from. */
  servers?: readonly number[]
  /** Draws settings for each seed, in the format of a scenario's `setup.config`. */
  config?(random: Random): Record<string, unknown>
  /** A lab-specific action, such as a membership change. Null if none applies now. */
  act?(random: Random, world: World<T>): ScriptCommand | null
  /** Length of the fault phase, and the mean gap between faults. */
  faultsFor?: Micros
  gap?: Micros
  /** A condition that must become true after all faults are healed, and its time limit. */
  settles?: { condition: string; within: Micros }
  /** Without `settles`, how long the run continues after all faults are healed. */
  afterwards?: Micros
  /** Settings that shrinking must not change. */
  keeps?: readonly string[]
  /** Overrides that apply to every run. */
  usual?: MistakePlan<T>
  /** Whether a hunt may drop or duplicate this message. Defaults to all messages. */
  touches?(flight: Pick<FlightView<T['message']>, 'from' | 'to'>, world: World<T>): boolean
  /** Converts a client request to a script command, so that shrinking can keep only the relevant requests. */
  asks?(client: ProcessId, operation: T['operation']): ScriptCommand
  /** Commands to run after all faults are healed, such as rejoining. */
  afterHealing?(world: World<T>): readonly ScriptCommand[]
  /** Overrides that make each mistake more likely to cause a violation, by mistake name. */
  mistakes?: Readonly<Record<string, MistakePlan<T>>>
}

/** How the runs that look for a mistake differ from the usual ones. */
export interface MistakePlan<T extends LabTypes = LabTypes> {
  /** The default fault profile, or an explicit list of fault kinds. */
  faults?: string | readonly FaultKind[]
  /** Replaces `HuntHints.act`. */
  act?(random: Random, world: World<T>): ScriptCommand | null
  servers?: readonly number[]
  config?: Record<string, unknown>
  /** These three use the format of a scenario's `setup`. */
  network?: { latency?: WrittenTime; loss?: number; duplication?: number; fifo?: boolean }
  disk?: { sync?: WrittenTime; lying?: boolean }
  workload?: { rate?: number; readShare?: number; keys?: number }
  faultsFor?: Micros
  gap?: Micros
}

/** A duration or a range: `"3ms"`, `{ uniform: ["1ms", "10ms"] }`. */
export type WrittenTime = string | { uniform: [string, string] }
