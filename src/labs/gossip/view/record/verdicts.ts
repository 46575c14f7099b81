import type { GossipView } from '../../view-model/view-types.ts'

export type Verdict = 'alive' | 'unnoticed' | 'suspected' | 'dead' | 'wrong' | 'left' | 'unknown'

/** Each server's member table as a row, judged against the truth. The sides of a cut form blocks. */
export function verdictRows({ servers, matrix, sides }: GossipView) {
  const sideOf = (id: string) => sides.findIndex(({ ids }) => ids.includes(id))
  const order = [...servers.entries()].toSorted(([, a], [, b]) => sideOf(a.id) - sideOf(b.id))
  return order.map(([i, { id, phase }]) => ({
    id,
    side: sideOf(id),
    /** Why it believes nothing. */
    absence: phase === 'left' ? 'has left' : phase === 'down' ? 'crashed' : null,
    cells: order.map(([j, about]) => verdictOf(matrix?.[i]?.[j], about.status === 'down' || about.phase === 'left')),
  }))
}

const PLAIN: Readonly<Record<string, Verdict>> = { s: 'suspected', l: 'left', u: 'unknown' }

function verdictOf(letter: string | undefined, isGone: boolean): Verdict | null {
  if (letter === 'a') return isGone ? 'unnoticed' : 'alive'
  if (letter === 'd') return isGone ? 'dead' : 'wrong'
  return PLAIN[letter ?? ''] ?? null
}
