import { ms, seconds } from '../../../kit/index.ts'
import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import { TOPICS } from '../protocol/config.ts'
import type { Zoo } from '../types.ts'

/** One run in which a follower misses two writes, a lock is held, and a leader falls silent in mid-election. */
const script = [
  { at: '1s', do: [{ lock: '/own', client: 'c3' }, { crash: 'n1' }, { write: '/a = 1', client: 'c2' }] },
  { at: '2s', do: { restart: 'n1' } },
  { at: '3s', do: { hold: 'n3 > n2' } },
  { at: '3s', do: [{ kill: 'n2' }, { restart: 'n2' }] },
]

export const effects: SettingEffect<Zoo>[] = TOPICS.flatMap((topic) => [
  {
    run: { until: '8s', setup: { config: { topic, recipe: 'none' } }, script },
    change: { holdTime: seconds(1), commitLogCount: 1, containerCheck: seconds(1), firstCounter: 7, tickTime: ms(500) },
  },
  {
    run: { until: '15s', setup: { config: { topic } }, script: [{ at: '1s', do: { crash: 'n3' } }] },
    change: {
      syncLimit: 2,
      minSessionTicks: 5,
      maxSessionTicks: 2,
      sessionTimeout: seconds(8),
      observers: 1,
      clients: 2,
    },
  },
  {
    run: { until: '5s', setup: { config: { topic } }, script: [{ at: '150ms', do: { crash: 'n3' } }] },
    change: { initLimit: 1 },
  },
  {
    run: { until: '1s', setup: { config: { topic } } },
    change: { topic: topic === 'zab' ? 'znodes' : 'zab' },
    viewOnly: true,
  },
])
