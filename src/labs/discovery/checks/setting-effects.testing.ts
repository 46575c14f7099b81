import { seconds } from '../../../base/units.ts'
import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import { LOOKUPS } from '../protocol/config.ts'
import type { Discovery } from '../types.ts'

const script = [{ at: '100ms', do: { stop: 'f1' } }]

export const effects: SettingEffect<Discovery>[] = LOOKUPS.flatMap((lookup) => [
  {
    run: { until: '6s', setup: { config: { lookup, requestEvery: '50ms' } }, script },
    change: { ejection: true, policy: 'random' },
  },
  {
    run: { until: '105s', setup: { config: { lookup, requestEvery: '10s' } }, script },
    change: { deregisterAfter: seconds(60) },
  },
  { run: { until: '2s', setup: { config: { lookup, registration: 'lease' } } }, change: { leaseTtl: seconds(3) } },
])
