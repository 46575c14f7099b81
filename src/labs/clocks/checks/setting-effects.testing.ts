import { ms, seconds } from '../../../kit/index.ts'
import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import type { Clocks } from '../types.ts'

const NTP = { plan: 'none', timeServers: 1 }

export const effects: SettingEffect<Clocks>[] = [
  // In each topic: the polling interval applies only after the first 8 requests, which take 14 s.
  ...[{}, { keep: 'lastWrite' }, NTP].map((config) => ({
    run: { servers: 2, setup: { config }, until: '20s' },
    change: { poll: seconds(2), burst: false },
  })),
  ...['dinner', 'pruned-vectors', { setup: { config: NTP }, until: '10ms' }].map((run) => ({
    run,
    change: { shown: 'wall', compared: 'linked' } as const,
    viewOnly: true,
  })),
  { run: 'a-given-diagram', change: { picked: 'a' }, viewOnly: true },
  // The NTP scenarios have no clients at work, so this run adds some.
  {
    run: { setup: { config: NTP, workload: { rate: 40 } }, until: '1s' },
    change: { keep: 'lastWrite', maxOffset: ms(1), commitWait: true, passStamp: true, patience: ms(1) },
  },
]
