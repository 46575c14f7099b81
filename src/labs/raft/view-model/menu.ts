import {
  type Inputs,
  type MenuAction,
  type ProcessId,
  type ProcessMenu,
  type WorldView,
  who,
} from '../../../kit/index.ts'
import type { Command } from '../protocol/store.ts'
import { READS } from '../narration/labels.ts'
import { askAt, draftOf } from './requests.ts'
import type { RaftView, ServerView } from './view-types.ts'
import { forceAction, membershipActions } from './membership-actions.ts'
import { upgradeActions } from './upgrade-actions.ts'

/** The lab-specific items of a server's menu. */
export const menu: ProcessMenu<RaftView> = (view, id, world, inputs) => [
  raftActions(view, id, world, inputs),
  membershipActions(view, id),
  upgradeActions(view, id),
  view.servers.some((one) => one.id === id) ? [forceAction(view, id)] : [],
]

/** Actions for a server and its client. */
function raftActions(view: RaftView, id: ProcessId, world: WorldView, typed: Inputs): readonly MenuAction[] {
  const server = view.servers.find((s) => s.id === id)
  if (server === undefined) return []
  const { key, value, badKey, badValue, spent } = draftOf(view, typed)
  const ask = (what: Command, more = {}) => {
    const { commands, inputs } = askAt(view, world, id, what)
    const [command, ...also] = commands
    return { command: command as MenuAction['command'], also, inputs: { ...inputs, ...more } }
  }
  const noWrite = (badKey ?? badValue) === null ? null : 'the key or value under Write is not valid'
  const { readMode } = view.settings
  return [
    {
      id: 'timeout',
      label: 'Time out now',
      primary: true,
      disabled: whyNoTimeout(server),
      command: { type: 'fire', process: id, timer: 'election' },
    },
    {
      id: 'write',
      label: `Write ${key} = ${value} here`,
      disabled: noWrite,
      ...ask({ type: 'put', key, value }, spent),
    },
    {
      id: 'read',
      label: `Read ${key} here${readMode === 'log' ? '' : ` (${READS[readMode][0]})`}`,
      disabled: badKey,
      ...ask({ type: 'get', key }),
    },
  ]
}

function whyNoTimeout({ id, status, role }: ServerView): string | null {
  if (status !== 'up') return `${who(id)} is ${status}`
  return role === 'leader' ? `${who(id)} leads: a leader has no election timeout` : null
}
