import { who } from '../../base/names.ts'
import { cutOffServers, serversOf } from '../../base/sides.ts'
import type { ProcessId, TimerView } from '../../kernel/types.ts'
import type { WorldView } from '../narration/world-view.ts'
import { linksBetween } from '../script/script-command.ts'
import type { Effect } from '../controls/control.ts'
import type { Suggestion } from './suggestion.ts'
import { serversAt, wholeSites } from '../sites/sites.ts'
import { restartSite } from '../sites/site-commands.ts'

const on = (type: 'crash' | 'restart' | 'pause' | 'resume', process: ProcessId, label: string): Suggestion => ({
  label,
  commands: [{ type, process }],
})

export const crashOf = (process: ProcessId, label = `Crash ${who(process)}`): Suggestion => on('crash', process, label)

export const pauseOf = (process: ProcessId): Suggestion => on('pause', process, `Pause ${who(process)}`)

/** Undoes each fault in force: the cuts, then the processes that stand still. Those in `first` come before all else. */
export function repairs(world: WorldView, first: readonly ProcessId[] = []): Suggestion[] {
  const { cuts, processes, sites } = world
  const crashed = processes.flatMap(({ id, status }) => (status === 'down' ? id : []))
  const down = wholeSites(world, crashed)
  const restart = (id: ProcessId, site = -1): Suggestion[] => {
    if (!down.includes(site)) return [on('restart', id, `Restart ${who(id)}`)]
    return id === serversAt(world, site)[0]
      ? [{ label: `Restart ${sites?.[site]?.name}`, commands: restartSite(world, site) }]
      : []
  }
  const revive = (isFirst: boolean) =>
    processes
      .filter(({ id, status }) => status !== 'up' && first.includes(id) === isFirst)
      .flatMap(({ id, status, site }) =>
        status === 'down' ? restart(id, site) : on('resume', id, `Resume ${who(id)}`),
      )
  const heal: Suggestion = { label: 'Heal the network', commands: [{ type: 'mend', links: cuts }] }
  return [...revive(true), ...(cuts.length > 0 ? [heal] : []), ...revive(false)]
}

/** Cuts these servers, with the clients beside them, off from all others. */
export function cutOff(
  servers: readonly ProcessId[],
  world: WorldView,
  label = `Cut ${servers.map((id) => who(id)).join(' and ')} off`,
): Effect & { label: string } {
  const others = world.processes.filter(({ id, beside }) => beside === null && !servers.includes(id))
  const ids = others.map(({ id }) => id)
  return { label, commands: [{ type: 'cut', links: linksBetween(servers, ids, world) }] }
}

/** An action, right after the change of a setting that decides its outcome. */
export const withSetting = (action: Effect | false, config: object, label: string): Suggestion | false =>
  action && { ...action, label, commands: [{ type: 'configure', config }, ...(action.commands ?? [])] }

interface Blocker {
  id: ProcessId
  state: WorldView['processes'][number]['status'] | 'cut off'
}

/** What keeps a request from getting there and its reply from getting back. Null if nothing does. */
export function blockerOf({ processes, cuts }: WorldView, from: ProcessId, to: ProcessId): Blocker | null {
  const still = processes.find(({ id, status }) => (id === from || id === to) && status !== 'up')
  if (still !== undefined) return { id: still.id, state: still.status }
  const isCut = cuts.some((link) => (link.from === from && link.to === to) || (link.from === to && link.to === from))
  return isCut ? { id: to, state: 'cut off' } : null
}

/** The blocker as a clause: `n2 is down`, `n2 is cut off from n1`. */
export function obstacle(
  world: WorldView,
  from: ProcessId,
  to: ProcessId,
  nameOf: (id: ProcessId) => string = who,
): string | null {
  const blocker = blockerOf(world, from, to)
  if (blocker?.state !== 'cut off') return blocker && `${nameOf(blocker.id)} is ${blocker.state}`
  return isOnMainSide(world, to)
    ? `${who(from)} is cut off from ${nameOf(to)}`
    : `${nameOf(to)} is cut off from ${who(from)}`
}

/** Like `obstacle`, without the other end of a cut: `n2 is cut off`. */
export function briefObstacle(world: WorldView, from: ProcessId, to: ProcessId): string | null {
  const blocker = blockerOf(world, from, to)
  if (blocker?.state === 'cut off' && isOnMainSide(world, to)) return `${who(to)} is unreachable`
  return blocker && `${who(blocker.id)} is ${blocker.state}`
}

/** Whether it is a server, and the picture marks only others as cut off. */
function isOnMainSide(world: WorldView, id: ProcessId): boolean {
  const marked = cutOffServers(world)
  return marked.length > 0 && !marked.includes(id) && serversOf(world.processes).includes(id)
}

/** A timer of a process, unless that stands still. */
export const timerOf = ({ processes }: WorldView, id: ProcessId, name: string): TimerView | undefined =>
  processes.find((one) => one.id === id && one.status === 'up')?.timers.find(({ timer }) => timer === name)
