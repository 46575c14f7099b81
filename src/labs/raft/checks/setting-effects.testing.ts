import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import type { Raft } from '../types.ts'

export const effects: SettingEffect<Raft>[] = [
  { run: 'slow-leader-disk', change: { leaderWaitsForDisk: false } },
  { run: 'wiped-member', change: { strictMembers: false } },
  { run: 'upgrade-old-middleman', change: { schemaChange: 'nothing', wireFormat: 'json', unknownFields: 'drop' } },
  { run: 'upgrade-remove-a-field', change: { wireReader: 'tolerant' } },
]
