import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import { seconds } from '../../../base/units.ts'
import type { Flow } from '../types.ts'

const SYSTEMS = ['mapreduce', 'rdd', 'lambda'] as const

/** A crash and slow workers, so that tasks wait for their data and replicas are replaced. */
const underFaults: SettingEffect<Flow>[] = SYSTEMS.map((system) => ({
  run: {
    setup: { config: { system, lostAfter: '1s', deadAfter: '2s', slots: 1, lineEvery: '10ms', batchEvery: '1500ms' } },
    script: [{ at: '0ms', do: [{ crash: 'w1' }, { throttle: 'w4 x 10' }] }],
    until: '6s',
  },
  change: { localityWait: 0, deadAfter: seconds(60), slots: 2, lostAfter: seconds(3) },
}))

const otherText = [...SYSTEMS, 'stream'].map((system) => ({
  run: { setup: { config: { system } }, until: '1s' },
  change: { text: 'Quoth the raven' },
}))

export const effects: SettingEffect<Flow>[] = [...underFaults, ...otherText]
