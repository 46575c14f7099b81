import {
  type Command,
  type LabTypes,
  linksToCut,
  linksToMend,
  pairsAcross,
  type ProcessId,
  sidesOf,
  type WorldView,
} from '../../../kit/index.ts'
import { clusterOf } from './cluster-size.ts'
import { isCut } from './reach.ts'
import type { RaftView } from './view-types.ts'

/** The servers that the leader does not count as members. They are pale. */
export function outsidersOf(view: RaftView): ProcessId[] {
  const { servers, leader } = view
  const followers = servers.find(({ id }) => id === leader)?.followers
  const cluster = followers ? [leader, ...followers.map(({ id }) => id)] : clusterOf(view)
  // Without a leader, or in an earlier cluster, a running server shows what it takes itself for.
  return servers.flatMap(({ id, status }) =>
    cluster.includes(id) || ((!followers || view.recovery.former.includes(id)) && status !== 'down') ? [] : id,
  )
}

/** The servers that are removed and switched off. They leave the stage, unless a cut is drawn only around them, or their cluster may return. */
export function retiredOf(view: RaftView, world: WorldView): ProcessId[] {
  const off = outsidersOf(view).filter(
    (id) => !view.recovery.former.includes(id) && view.servers.some((one) => one.id === id && one.status === 'down'),
  )
  if (off.length === 0) return off
  return sidesOf(world).flatMap((side) =>
    side.every((id) => off.includes(id)) ? [] : side.filter((id) => off.includes(id)),
  )
}

export const worldWithout = (world: WorldView, retired: readonly ProcessId[]): WorldView => {
  const stays = ({ from, to }: { from: ProcessId; to: ProcessId }) => !retired.includes(from) && !retired.includes(to)
  const processes = world.processes.filter(({ id }) => !retired.includes(id))
  return { ...world, processes, flights: world.flights.filter(stays), lost: world.lost.filter(stays) }
}

/** Keeps the retired servers on one side of a cut that is made or healed on the stage. Unseen, they would join the sides. */
export function withRetired(
  command: Command<LabTypes>,
  world: WorldView,
  retired: readonly ProcessId[],
): Command<LabTypes> {
  if (command.type !== 'cut' && command.type !== 'mend') return command
  const { type, links } = command
  const cuts =
    type === 'cut' ? [...world.cuts, ...links] : world.cuts.filter(({ from, to }) => !isCut({ cuts: links }, from, to))
  const sides = sidesOf({ ...worldWithout(world, retired), cuts })
  const homeOf = (id: ProcessId) => sides.findLast((side) => side.some((other) => !isCut(world, id, other)))
  const whole = sides.map((side) => [...side, ...retired.filter((id) => homeOf(id) === side)])
  const pairs = type === 'cut' ? pairsAcross(whole) : whole.flatMap((side) => pairsAcross(side.map((id) => [id])))
  const own = pairs.filter(({ from, to }) => retired.includes(from) || retired.includes(to))
  return { ...command, links: [...links, ...(type === 'cut' ? linksToCut : linksToMend)(world, own)] }
}
