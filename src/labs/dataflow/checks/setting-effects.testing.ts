import { seconds } from '../../../kit/index.ts'
import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import type { Flow } from '../types.ts'

const SYSTEMS = ['mapreduce', 'rdd', 'lambda'] as const

/** A crash and slow workers, so that tasks wait for their data and replicas are replaced. */
const underFaults: SettingEffect<Flow>[] = SYSTEMS.map((system) => ({
  run: {
    setup: { config: { system, lostAfter: '1s', deadAfter: '2s', slots: 1, lineEvery: '10ms', batchEvery: '1500ms' } },
    script: [{ at: '0ms', do: [{ crash: 'w1' }, { throttle: 'w4 x 10' }] }],
    until: '6s',
  },
  change: { deadAfter: seconds(60), slots: 2, lostAfter: seconds(3), layout: 1, locality: false },
}))

/** Only w3 is fast, so it runs out of its own blocks. */
const oneFastWorker: SettingEffect<Flow>[] = SYSTEMS.map((system) => ({
  run: {
    setup: { config: { system, slots: 1, blockTime: '50ms', lineEvery: '10ms', batchEvery: '1500ms' } },
    script: [{ at: '0ms', do: [1, 2, 4, 5, 6].map((n) => ({ throttle: `w${n} x 100` })) }],
    until: '4s',
  },
  change: { localityWait: 0 },
}))

const otherText = [...SYSTEMS, 'stream'].map((system) => ({
  run: { setup: { config: { system } }, until: '1s' },
  change: { text: 'Quoth the raven' },
}))

const queries = ['mapreduce', 'rdd'].map((system) => ({
  run: {
    setup: { config: { system, badBlock: 1, slowFinds: 100 } },
    script: [{ at: '0ms', do: { find: 'raven' } }],
    until: '3s',
  },
  change: { badBlock: 0, maxAttempts: 1, slowFinds: 0, findLimit: seconds(2) },
}))

/** The reducer on w1 reaches no other worker. */
const stuckReducer: SettingEffect<Flow>[] = SYSTEMS.map((system) => ({
  run: {
    setup: { config: { system, lostAfter: '1s', blockTime: '200ms', lineEvery: '10ms', batchEvery: '1500ms' } },
    script: [{ at: '0ms', do: { cut: 'w1 | w2 w3 w4 w5 w6' } }],
    until: '8s',
  },
  change: { maxAttempts: 1 },
}))

const backups: SettingEffect<Flow>[] = SYSTEMS.map((system) => ({
  run: { setup: { config: { system, backup: 'paper', lineEvery: '10ms', batchEvery: '1500ms' } }, until: '5s' },
  change: { backupAfter: seconds(60) },
}))

export const effects: SettingEffect<Flow>[] = [
  ...stuckReducer,
  ...underFaults,
  ...oneFastWorker,
  ...otherText,
  ...queries,
  ...backups,
]
