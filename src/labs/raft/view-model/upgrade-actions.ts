import { type MenuAction, type ProcessId, who } from '../../../kit/index.ts'
import type { RaftView } from './view-types.ts'
import { install } from '../wire/versions.ts'

/** Upgrade and downgrade. Empty in a run with a single version. */
export function upgradeActions({ versions }: RaftView, id: ProcessId): MenuAction[] {
  const version = versions.find((one) => one.id === id)
  if (version === undefined) return []
  const { next, before, now } = version
  return [
    {
      id: 'upgrade',
      label: 'Upgrade',
      disabled: next === null ? `${who(id)} runs the newest version` : null,
      command: install(id, next ?? '', now),
    },
    {
      id: 'downgrade',
      label: 'Downgrade',
      disabled: before === null ? `${who(id)} runs version 1` : null,
      command: install(id, before ?? '', now),
    },
  ]
}
