import { ms, seconds } from '../../../kit/index.ts'
import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import type { Gossip } from '../types.ts'

const leaving = {
  setup: { config: { gossipInterval: '2s' } },
  script: [{ at: '1s', do: { leave: 'g2' } }],
  until: '8s',
}
const classicRumour = {
  setup: { config: { rumourMode: 'push' } },
  script: [{ at: '1s', do: { tell: 'r1' } }],
  until: '5s',
}

export const effects: SettingEffect<Gossip>[] = [
  { run: 'heartbeats', change: { heartbeatInterval: seconds(2), heartbeatTimeout: seconds(3) } },
  { run: 'gossiped-heartbeats', change: { failTime: seconds(4), cleanupTime: 0 } },
  { run: { ...classicRumour, until: '70s' }, change: { pushPullRumours: true } },
  { run: { ...classicRumour, until: '70s', servers: 6 }, change: { pushPullRumours: true } },
  { run: leaving, change: { leaveTimeout: seconds(1) } },
  { run: { ...leaving, servers: 6 }, change: { leaveTimeout: seconds(1) } },
  { run: classicRumour, change: { rumourInterval: ms(100), rumourInterest: 5 } },
]
