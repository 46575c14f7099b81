import { whoAll } from '../../base/names.ts'

/** `a`, `a and b`, `a, b and c`. A list longer than `max` is shortened: `a, b and 5 more`. */
export function listOf(
  items: readonly string[],
  { empty = 'nobody', max = Number.POSITIVE_INFINITY }: { empty?: string; max?: number } = {},
): string {
  if (items.length < 2) return items[0] ?? empty
  if (items.length > max) return `${items.slice(0, max - 1).join(', ')} and ${items.length - max + 1} more`
  return `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`
}

/** The names of these processes: `n1, n2 and Ada`. */
export const names = (ids: readonly string[], limit?: { max: number }): string => listOf(whoAll(ids), limit)

/** `n1 is`, `n1 and n2 are`. */
export const verb = (ids: readonly string[], one: string, many: string, limit?: { max: number }): string =>
  `${names(ids, limit)} ${ids.length === 1 ? one : many}`

export const idsOf = <Id>(all: readonly { id: Id }[]): Id[] => all.map(({ id }) => id)
