import {
  cutOffServers,
  type Headline,
  headlines,
  listOf,
  obstacle,
  plural,
  repairs,
  verb,
  type WorldView,
} from '../../../../kit/index.ts'
import type { ElectionView } from '../../view-model/view-types.ts'

export const few = (ids: readonly string[]): string => listOf(ids, { max: 4 })

/** `n1 waits`, `n1 and n2 wait`. */
export const all = (ids: readonly string[], one: string, many: string): string => verb(ids, one, many, { max: 4 })

export const waitersIn = ({ servers }: Pick<ElectionView, 'servers'>) =>
  servers.filter(({ lock, status }) => lock.phase === 'waiting' && status !== 'down')

/** Like `obstacle`, but it names the cut-off side first. */
export const obstacleBetween = (world: WorldView, a: string, b: string): string | null =>
  cutOffServers(world).includes(a) ? obstacle(world, b, a) : obstacle(world, a, b)

/** What stops the first link of the ring that does not work. */
export const gapIn = ({ ring }: ElectionView, world: WorldView) =>
  ring.map((id, i) => obstacleBetween(world, id, ring[(i + 1) % ring.length] ?? id)).find(Boolean)

export const costOf = ({ round: { total, formula } }: ElectionView): string =>
  `${plural(total, 'message')}${formula?.total.value === total ? `, which is ${formula.total.text}` : ''}`

/** The winner and the election's cost, with the value of its formula's n. */
export function elected(view: ElectionView, leader: string): string {
  const { total, formula } = view.round
  const n = formula?.total.value === total ? ` for n = ${view.servers.length}` : ''
  return `${leader} leads. The election took ${costOf(view)}${n}.`
}

/** A message that lies unread at a paused process, and holds everything up. */
export function unread({ round: { waitsFor } }: ElectionView, world: WorldView): Headline | null {
  if (waitsFor.length === 0) return null
  const text = `A message waits for ${few(waitsFor)}, which ${waitsFor.length === 1 ? 'is' : 'are'} paused.`
  const why = 'Nothing is lost, but nobody has a timeout. So the others wait until the pause ends.'
  return headlines.stuck(text, why, { about: waitsFor, suggestions: repairs(world, waitsFor) })
}
