import { ms, seconds } from '../../../base/units.ts'

export const MASTER = 'm1'
export const STORE = 's1'
export const LOG = 'l1'
export const HEARTBEAT = ms(300)

export type System = 'mapreduce' | 'rdd' | 'stream' | 'lambda'

/** The real systems' timeouts are 30 times as long. `scripting/settings.ts` explains each field. */
export const DEFAULT_CONFIG = {
  system: 'mapreduce' as System,
  text: '',
  lostAfter: seconds(4),
  deadAfter: seconds(21),
  submitAt: ms(50),
  blockTime: seconds(1),
  slots: 2,
  reducers: 3,
  combiner: true,
  localityWait: seconds(3),
  backup: 'off' as 'off' | 'paper' | 'spark',
  cache: false,
  state: 'plain' as 'memory' | 'plain' | 'txid',
  lineEvery: ms(250),
  tupleTimeout: seconds(1),
  batchEvery: seconds(2),
  keepCapitals: false,
  mistakes: {
    hashPerWorker: false,
    commitUnasked: false,
    trustDeadDisks: false,
    oneRack: false,
    unanchored: false,
    ackFirst: false,
    shortIds: false,
    shuffleWords: false,
    anyOrder: false,
    cutByClock: false,
  },
}

export type Config = typeof DEFAULT_CONFIG

export const hasJobs = ({ system }: Config): boolean => system !== 'stream'
export const hasStream = ({ system }: Config): boolean => system === 'stream' || system === 'lambda'
export const isBatch = (config: Config): boolean => !hasStream(config)
/** Lambda's speed layer always counts at least once. */
export const stateOf = (config: Config): Config['state'] => (config.system === 'stream' ? config.state : 'plain')
