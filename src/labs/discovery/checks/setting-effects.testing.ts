import { seconds } from '../../../kit/index.ts'
import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import { LOOKUPS } from '../protocol/config.ts'
import type { Discovery } from '../types.ts'

const script = [{ at: '100ms', do: { stop: 'f1' } }]
const behave = (at: string, as: string) => ({ at, do: { behave: `f1 ${as}` } })
const flapping = [behave('1s', 'critical'), behave('2500ms', 'passing'), behave('4s', 'warning')]

export const effects: SettingEffect<Discovery>[] = LOOKUPS.flatMap((lookup): SettingEffect<Discovery>[] => [
  {
    run: { until: '6s', setup: { config: { lookup, requestEvery: '50ms' } }, script },
    change: { ejection: true, policy: 'random', ...(lookup === 'balancer' ? { fall: 1 } : { retry: true }) },
  },
  {
    run: { until: '3s', setup: { config: { lookup, workTime: '2s', retries: 1 } } },
    change: { workTime: 0, queueLimit: 1, retries: 0, backoff: seconds(1) },
  },
  {
    run: { until: '105s', setup: { config: { lookup, requestEvery: '10s' } }, script },
    change: { deregisterAfter: seconds(60) },
  },
  { run: { until: '2s', setup: { config: { lookup, registration: 'lease' } } }, change: { leaseTtl: seconds(3) } },
  {
    run: { until: '6s', setup: { config: { lookup, checkInterval: '500ms' } }, script: flapping },
    change: {
      check: 'ttl',
      failuresBeforeCritical: 2,
      successBeforePassing: 2,
      ...((lookup === 'watch' || lookup === 'balancer') && { watchEvery: 0 }),
      ...(lookup !== 'hardcoded' && { tag: 'v2' }),
      ...(lookup === 'dns' && { locality: 'failover' }),
    },
  },
])
