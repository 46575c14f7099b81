import { type ProcessId, sidesOf, type WorldView } from '../../../../kit/index.ts'

/** Whether the link is cut in at least one direction. */
export const isCut = ({ cuts }: Pick<WorldView, 'cuts'>, a: ProcessId | null, b: ProcessId | null): boolean =>
  cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a))

/**
 * How a row of brokers shows a cut. A wall needs each side's brokers together, and few clients, which all stand with
 * the first broker. The controller then stands on its `left` or `right`.
 */
export function wallPlanOf(world: Pick<WorldView, 'cuts' | 'processes'>): 'whole' | 'letters' | 'left' | 'right' {
  const [left = [], ...others] = sidesOf(world)
  if (others.length === 0) return 'whole'
  const brokers = world.processes.filter(({ role }) => role === 'server').map(({ id }) => left.includes(id))
  const hosts = world.processes.flatMap(({ beside }) => beside ?? [])
  const count = brokers.indexOf(false)
  const isParted = others.length === 1 && count > brokers.lastIndexOf(true)
  if (!isParted || hosts.length > 2 || !hosts.every((id) => left.includes(id))) return 'letters'
  return left.length > count ? 'left' : 'right'
}
