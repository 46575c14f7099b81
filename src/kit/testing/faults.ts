import type { Random } from '../../base/random.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes, NetworkSettings, ProcessId, World } from '../../kernel/types.ts'
import { linksBetween } from '../../features/script/script-command.ts'
import { ms } from '../../base/units.ts'
import { networkWith, uniform } from '../network.ts'

/** Cumulative probability thresholds, between 0 and 1. */
export type Odds = Readonly<Record<'restart' | 'resume' | 'mend' | 'crash' | 'pause', number>>

/** A fault or recovery that works in every lab. Null if `dice` is above all thresholds. */
export function usualFault<L extends LabTypes>(
  random: Random,
  world: World<L>,
  target: ProcessId,
  dice: number,
  odds: Odds,
): Command<L> | null {
  const servers = world.ids('server')
  const down = servers.filter((id) => world.status(id) === 'down')
  const still = servers.filter((id) => world.status(id) === 'paused')
  const cuts = world.cuts()
  if (down.length > 0 && dice < odds.restart) return { type: 'restart', process: random.pick(down) }
  if (still.length > 0 && dice < odds.resume) return { type: 'resume', process: random.pick(still) }
  if (cuts.length > 0 && dice < odds.mend) return { type: 'mend', links: cuts }
  if (dice < odds.crash) return { type: 'crash', process: target }
  if (dice < odds.pause) return { type: 'pause', process: target }
  return null
}

/** Cuts the target off from most others. */
export function cutOff<L extends LabTypes>(random: Random, world: World<L>, target: ProcessId): Command<L> {
  const servers = world.ids('server')
  const side = servers.filter((id) => id === target || random.chance(0.3))
  const others = servers.filter((id) => !side.includes(id))
  return { type: 'cut', links: linksBetween(side, others, world) }
}

/** The values to draw from. `fifo` is the share of runs whose links keep the order of messages. */
interface NetworkChoices {
  slowestMs: readonly number[]
  loss: readonly number[]
  duplication: readonly number[]
  fifo?: number
}

/** A network whose latency varies from 1 ms to one of `slowestMs`. */
export function drawNetwork(random: Random, { slowestMs, loss, duplication, fifo }: NetworkChoices): NetworkSettings {
  return networkWith(uniform(ms(1), ms(random.pick(slowestMs))), {
    loss: random.pick(loss),
    duplication: random.pick(duplication),
    fifo: fifo !== undefined && random.chance(fifo),
  })
}
