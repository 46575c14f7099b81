import {
  asks,
  type ButtonControl,
  type ChoiceControl,
  type ControlContext,
  type Controls,
  crashButton,
  deciding,
  must,
  numberOptions,
  type ProcessId,
  processOptions,
  restartButton,
} from '../../../kit/index.ts'
import { isLock, LOCKS, MOST_SERVERS } from '../protocol/config.ts'
import { idOf } from '../protocol/ids.ts'
import type { ElectionView, ServerView } from './view-types.ts'

export const LOCK_NAMES: Record<string, string> = {
  central: 'Central lock',
  token: 'Token ring',
  ricartAgrawala: 'Ricart–Agrawala',
}

/** Makes these servers start an election, or ask for the lock, at one instant. */
export const starts = ({ algorithm }: ElectionView, ids: readonly ProcessId[]) =>
  ids.map((process) => ({ type: 'act', process, action: { type: isLock(algorithm) ? 'request' : 'elect' } }) as const)

/** A new run begins with something to watch. The bully has its heartbeats. */
const opening = (view: ElectionView) =>
  starts(view, isLock(view.algorithm) ? ['n1', 'n2'] : view.algorithm === 'ring' ? ['n1'] : [])

/** Why this server cannot start now, or null. */
export function hindrance({ id, status, election, lock }: ServerView): string | null {
  if (status !== 'up') return `${id} is ${status}`
  if (lock.phase !== 'idle') return `${id} is already ${lock.phase}`
  return election === 'asking' || election === 'outranked' ? `${id} is already in an election` : null
}

export function controls(view: ElectionView, context: ControlContext): Controls {
  const { algorithm, servers } = view
  const free = servers.filter((server) => hindrance(server) === null).map(({ id }) => id)
  const one = must(
    servers.find(({ id }) => id === (context.inputs['who'] ?? context.selected ?? free[0])) ?? servers[0],
    'a server',
  )
  const [does, all] = isLock(algorithm) ? ['asks', 'All ask'] : ['starts', 'All start']
  const start = {
    id: 'start',
    primary: true,
    label: `${one.id} ${does}`,
    disabled: hindrance(one),
    commands: starts(view, [one.id]),
  }
  const disabled = free.length === 0 ? 'no server is free' : null
  const everybody = { id: 'start-all', label: all, disabled, commands: starts(view, free) }
  const size = context.mayBegin && sizeControl(view)
  const who: ChoiceControl = {
    type: 'menu',
    id: 'who',
    label: 'Server',
    value: one.id,
    options: processOptions(servers),
  }
  if (algorithm === 'bully') return [leaderButton(view), who, start, writeButton(view, one.id), size]
  return [who, start, everybody, context.mayBegin && isLock(algorithm) && lockControl(view), size]
}

function leaderButton({ servers, holders }: ElectionView): ButtonControl {
  const down = servers.findLast(({ status }) => status === 'down')
  const leader = holders.at(-1)
  if (leader === undefined && down !== undefined) return restartButton(down.id)
  return { ...crashButton(leader ?? '', 'Crash leader'), disabled: leader === undefined ? 'there is no leader' : null }
}

/** The client beside a server writes the next number. */
export function writeButton({ servers }: ElectionView, via: ProcessId): ButtonControl {
  const numbers = servers.flatMap(({ store }) => store.map(({ value }) => Number(value)).filter(Number.isSafeInteger))
  const value = String(Math.max(0, ...numbers) + 1)
  return { id: 'write', label: `Write at ${via}`, ...asks(`c${idOf(via)}`, { type: 'write', key: 'x', value, via }) }
}

const sizeControl = (view: ElectionView): ChoiceControl => ({
  ...deciding('stepper', 'servers', 'Servers'),
  short: 'n',
  value: String(view.servers.length),
  options: numberOptions(2, MOST_SERVERS, (servers) => ({
    begin: { servers, config: { ringIds: '' }, commands: opening(view) },
  })),
})

const lockControl = (view: ElectionView): ChoiceControl => ({
  ...deciding('select', 'lock', 'Lock'),
  value: view.algorithm,
  options: LOCKS.map((value) => ({
    value,
    label: LOCK_NAMES[value] ?? value,
    begin: { config: { algorithm: value }, commands: opening(view) },
  })),
})
