import {
  type Command as KernelCommand,
  type LabTypes,
  type MenuAction,
  nameIds,
  type ProcessId,
  who,
} from '../../../kit/index.ts'
import type { ConfigChange, ConfigRequest } from '../protocol/membership/conf-change.ts'
import type { Action } from '../types.ts'
import type { MembershipView, RaftView, Refusals } from './view-types.ts'

export type Part = 'voter' | 'learner' | 'outside'

/** The leadership and membership items of a server's menu. All are sent to the leader. */
export function membershipActions(view: RaftView, id: ProcessId): readonly MenuAction[] {
  if (!view.servers.some((server) => server.id === id)) return []
  const of = (action: keyof Refusals) => whyNot(view, view.membership?.servers[id]?.[action])
  const change = (type: ConfigChange['type'], label: string): MenuAction => ({
    id: type,
    label,
    disabled: of(type),
    command: changeConfig(view, { op: 'simple', changes: [{ type, id }] }),
  })
  const lead: MenuAction = {
    id: 'transfer',
    label: `Hand the leadership to ${who(id)}`,
    disabled: of('transfer'),
    command: act(view.leader ?? id, { type: 'transfer', to: id }),
  }
  if (view.recovery.former.includes(id)) return [addAgain(view, id)]
  const removals = [change('remove', 'Remove from the cluster'), ...replaceActions(view, id)]
  switch (partOf(view.membership, id)) {
    case 'voter':
      return [lead, change('addLearner', 'Make a learner of it'), ...removals]
    case 'learner':
      return [lead, change('addVoter', 'Promote to a voter'), ...removals]
    case 'outside':
      return [
        lead,
        view.recovery.needsWipe || isEmptyVoter(view, id) ? addAgain(view, id) : change('addVoter', 'Add as a voter'),
        change('addLearner', 'Add as a learner'),
      ]
  }
}

/** For a member of etcd that is down with an empty disk. Other disks may hold copies that a majority still needs. */
export function replaceActions(view: RaftView, id: ProcessId): MenuAction[] {
  const server = view.servers.find((one) => one.id === id)
  if (!view.recovery.needsWipe || server?.status !== 'down' || server.lastIndex > 0) return []
  const change = (type: ConfigChange['type']) => changeConfig(view, { op: 'simple', changes: [{ type, id }] })
  const add = change(partOf(view.membership, id) === 'learner' ? 'addLearner' : 'addVoter')
  return [
    {
      id: 'replace',
      label: 'Replace it: remove, wipe, add, start',
      primary: true,
      disabled: whyNot(view, view.membership?.servers[id]?.replace),
      command: change('remove'),
      also: [{ type: 'wipe', process: id }, add, { type: 'restart', process: id }],
    },
  ]
}

/** Whether it runs with an empty log and the first configuration. To be added, it must start again as a newcomer. */
function isEmptyVoter({ servers }: RaftView, id: ProcessId): boolean {
  const server = servers.find((one) => one.id === id)
  return server?.lastIndex === 0 && server.configuration?.voters.includes(id) === true
}

/** Takes a removed server in, and starts it if it is down. For etcd, an operator must stop it and wipe its old data first. */
export function addAgain(view: RaftView, id: ProcessId): MenuAction {
  const add = changeConfig(view, { op: 'simple', changes: [{ type: 'addVoter', id }] })
  const { status, lastIndex = 0 } = view.servers.find((one) => one.id === id) ?? {}
  const { needsWipe } = view.recovery
  const restart = { type: 'restart', process: id } as const
  const wipe = { type: 'wipe', process: id } as const
  function steps(): Pick<MenuAction, 'command' | 'also'> {
    const isStale = (needsWipe && lastIndex > 0) || isEmptyVoter(view, id)
    if (status !== 'down')
      return isStale
        ? { command: { type: 'crash', process: id, keepsWrites: true }, also: [wipe, add, restart] }
        : { command: add }
    if (isStale) return { command: wipe, also: [add, restart] }
    return needsWipe ? { command: add, also: [restart] } : { command: restart, also: [add] }
  }
  return {
    id: 'addVoter',
    label: `Add ${who(id)} with an empty disk`,
    primary: true,
    disabled: whyNot(view, view.membership?.servers[id]?.addVoter),
    ...steps(),
  }
}

/** It opens a list of the writes that would be lost. */
export function forceAction({ recovery, servers }: RaftView, id: ProcessId): MenuAction {
  const isOffered = recovery.survivors.some((one) => one.id === id)
  const status = servers.find((one) => one.id === id)?.status
  const part = recovery.needsWipe ? 'voter' : 'member'
  const refusal = status === 'up' ? `only for a ${part}, when no majority is left` : `${who(id)} is ${status}`
  return {
    id: 'force',
    label: 'Force a new cluster…',
    primary: isOffered,
    disabled: isOffered ? null : refusal,
    command: act(id, { type: 'forceNewCluster' }),
    asksFirst: true,
    inputs: { force: id },
  }
}

/** A server's membership in the leader's latest configuration. If it is joint, uses the new set. */
export function partOf(membership: MembershipView | null, id: ProcessId): Part {
  if (membership === null) return 'voter'
  const { voters, learners, learnersNext } = membership.config
  if (voters.includes(id)) return 'voter'
  return learners.includes(id) || learnersNext.includes(id) ? 'learner' : 'outside'
}

/** Why an action is disabled: the leader is unavailable or refuses. Null if it is allowed. */
export function whyNot(view: RaftView, refusal: string | null | undefined): string | null {
  const leader = view.servers.find(({ id }) => id === view.leader)
  if (leader === undefined) return 'nobody leads'
  if (leader.status !== 'up') return `the leader, ${who(leader.id)}, is ${leader.status}`
  return refusal ? nameIds(refusal) : null
}

/** A change of the configuration, asked of the leader. */
export const changeConfig = (view: RaftView, request: ConfigRequest): KernelCommand<LabTypes> =>
  act(view.leader ?? '', { type: 'changeConfig', ...request })

export const act = (process: ProcessId, action: Action): KernelCommand<LabTypes> => ({ type: 'act', process, action })
