import { sidesOf, timerOf, type TimerView, type WorldView } from '../../../kit/index.ts'
import type { ChainView } from './view-types.ts'

/** If nodes that can talk still mine on a lighter branch: those nodes, both branches, and the nodes of the heavier. */
export function lagOf({ nodes, branches }: ChainView, world: WorldView) {
  const [upper, lower] = branches
  if (!upper || !lower || upper.work === lower.work) return null
  if (branches.some(({ state, blocks }) => state !== 'followed' || blocks.some(({ isInvalid }) => isInvalid)))
    return null
  const on = (lane: number) => nodes.flatMap(({ id, status, branch }) => (status === 'up' && branch === lane ? id : []))
  const [heavier, lighter] = lower.work > upper.work ? [lower, upper] : [upper, lower]
  const ahead = on(branches.indexOf(heavier))
  const behind = on(branches.indexOf(lighter))
  const canTalk = sidesOf(world).some((side) => [...ahead, ...behind].every((id) => side.includes(id)))
  return canTalk && ahead.length > 0 && behind.length > 0 ? { heavier, lighter, ahead, behind } : null
}

/** The next announcement of the heavier branch, unless blocks are being fetched already. */
export function nextAnnouncement(view: ChainView, world: WorldView): TimerView | undefined {
  if (world.flights.some(({ type }) => type === 'block' || type.startsWith('get'))) return undefined
  const timers = lagOf(view, world)?.ahead.flatMap((id) => timerOf(world, id, 'announce') ?? [])
  return timers?.toSorted((a, b) => a.dueAt - b.dueAt)[0]
}
