import { choice, type ConfigOf, defaultsOf, settingsOf } from '../../../kit/index.ts'
import { WORKLOADS } from '../../../kit/maelstrom.ts'

export const SERVICES = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'] as const

export interface MaelstromConfig extends ConfigOf<Settings> {
  /** The isolation levels that transactions must keep, separated by commas. */
  readonly levels: string
  /** Whether every request must succeed. */
  readonly totalAvailability: boolean
  /** Whether the test kills or pauses nodes. */
  readonly stopsNodes: boolean
  /** A long history is judged once, when it has this many entries: at the first wrong answer. */
  readonly judgeAt: number
}

const setting = settingsOf<MaelstromConfig>()

export class Settings {
  workload = setting(choice(WORKLOADS)).with({
    default: 'g-counter',
    label: 'Workload',
    says: 'What clients ask, and how the answers are judged.',
    source: 'Maelstrom, doc/workloads.md',
  })
}

export const DEFAULT_CONFIG: MaelstromConfig = {
  ...defaultsOf(Settings),
  levels: 'strict-serializable',
  totalAvailability: false,
  stopsNodes: false,
  judgeAt: 0,
}
