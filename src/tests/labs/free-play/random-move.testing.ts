import { crashOf, cutOff, pauseOf, repairs } from '../../../contract/situation/faults.ts'
import type { Random } from '../../../kit/index.ts'
import type { Screen } from './player.testing.ts'

/** A fault, a repair, a request or the suggestion. Faults spare the roles in `spared`. */
export function randomMove(
  { context: { world }, controls, offers }: Screen,
  random: Random,
  spared: readonly string[] = [],
) {
  const pick = <T>(all: readonly T[]) => all[random.int(all.length)]
  const servers = world.processes.filter(
    ({ beside, role }) => beside === null && role !== 'client' && !spared.includes(role),
  )
  const up = pick(servers.filter(({ status }) => status === 'up'))?.id
  const side = servers.filter(() => random.int(3) === 0).map(({ id }) => id)
  const requests = controls.filter((one) => 'commands' in one && !one.disabled && !one.setting)
  const moves = [
    ...[0, 1].map(() => up !== undefined && crashOf(up)),
    up !== undefined && random.int(2) === 0 && pauseOf(up),
    ...[0, 1].map(() => side.length > 0 && side.length < servers.length && cutOff(side, world)),
    pick(repairs(world)),
    ...[0, 1, 2].map(() => pick(requests)),
    ...[0, 1].map(() => offers[0]),
  ]
  return pick(moves.filter(Boolean)) as (typeof offers)[number]
}
