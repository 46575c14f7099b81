import type { Distribution } from '../base/random.ts'
import type { Micros } from '../base/units.ts'
import type {
  LabTypes,
  Link,
  LinkSettings,
  MessageId,
  NetworkSettings,
  ProcessId,
  ProcessSetup,
  Workload,
} from './types.ts'

/**
 * External input from a user, scenario or test. A command that cannot be executed emits a `refused` event with the
 * reason; it never throws.
 */
export type Command<T extends LabTypes> =
  /** A power failure, which loses unsynced writes. With `keepsWrites`, only the process fails and no write is lost. */
  | { type: 'crash'; process: ProcessId; keepsWrites?: boolean }
  | { type: 'restart'; process: ProcessId }
  | { type: 'pause'; process: ProcessId }
  | { type: 'resume'; process: ProcessId }
  /** Messages wait, timers run. */
  | { type: 'stall'; process: ProcessId }
  /** Empties the disk of a process that is down. */
  | { type: 'wipe'; process: ProcessId }
  /** Multiplies processing times. */
  | { type: 'slow'; process: ProcessId; factor: number }
  | { type: 'clock'; process: ProcessId; offset?: Micros; driftPpm?: number }
  | { type: 'disk'; process?: ProcessId; sync?: Distribution; lying?: boolean }
  | { type: 'cut'; links: readonly Link[] }
  | { type: 'mend'; links: readonly Link[] }
  /** Puts a client beside a server. From then on it asks that server first, and has that server's cuts. */
  | { type: 'move'; process: ProcessId; beside: ProcessId }
  /** `also` are further links that get the same settings. */
  | { type: 'link'; link: Link; also?: readonly Link[]; settings: Partial<LinkSettings> }
  | { type: 'network'; settings: Partial<NetworkSettings> }
  | {
      type: 'message'
      id: MessageId
      /** `before` moves a held message ahead of another at the same receiver; null moves it to the end. */
      do:
        | 'deliver'
        | 'drop'
        | 'duplicate'
        | { delay: Micros }
        | { replace: T['message'] }
        | { before: MessageId | null }
    }
  | { type: 'inject'; from: ProcessId; to: ProcessId; message: T['message'] }
  /** Lets a timer expire now. */
  | { type: 'fire'; process: ProcessId; timer: T['timer'] }
  /** While frozen, messages wait for `message`, timers for `fire` and writes for `sync`. Process clocks stand still. */
  | { type: 'freeze'; on: boolean }
  /** In a frozen run, syncs the oldest unsynced write. */
  | { type: 'sync'; process: ProcessId }
  /** Sets the results of the process's next random draws, each in [0, 1). */
  | { type: 'draw'; process: ProcessId; values: readonly number[] }
  | { type: 'act'; process: ProcessId; action: T['action'] }
  | { type: 'invoke'; client: ProcessId; operation: T['operation'] }
  /** During a partition, it starts on the side of `cutLike`. `sideOf` is only for protocols that place newcomers. */
  | { type: 'join'; process: ProcessSetup; sideOf?: ProcessId; cutLike?: ProcessId }
  /** With `restart`, the process is also killed and started again, as in an upgrade. */
  | { type: 'configure'; config: Partial<T['config']>; process?: ProcessId; restart?: boolean }
  | { type: 'workload'; workload: Workload | null }
