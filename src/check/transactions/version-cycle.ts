import type { Edn } from '../formats/edn.ts'
import { cyclicPart } from './cyclic-part.ts'
import { type Edge, graphOf, shortestCycle } from './graph.ts'
import { type Order, type Transaction, versionText } from './transaction.ts'

/** The proof that one version of a register precedes another. `from` and `to` number the versions. */
export interface VersionLink extends Edge {
  before: Edn | undefined
  after: Edn | undefined
  /** The transaction that read or wrote `before`. */
  earlier: number
  /** The transaction that read or wrote `after`. It is `earlier` itself if that one overwrote what it had read. */
  later: number
}

const WRITES_ONLY = { name: 'G0', condition: false, realTime: false } as const
const MAX_SENTENCES = 8

/** Explains why the versions of a register have no order: the transactions involved, and a sentence for each link. */
export function explainVersionCycle(
  key: string,
  links: readonly VersionLink[],
  all: readonly Transaction[],
  order: Order,
): { transactions: number[]; why: string } {
  const cyclic = cyclicPart(graphOf(links), WRITES_ONLY)
  const [start] = cyclic.keys()
  const cycle = joinLinks(shortestCycle(cyclic, WRITES_ONLY, start) ?? [], all, order)
  const shown = cycle.length > MAX_SENTENCES ? [...cycle.slice(0, MAX_SENTENCES - 1), ...cycle.slice(-1)] : cycle
  const transactions = [...new Set(shown.flatMap(({ earlier, later }) => [earlier, later]))].toSorted((a, b) => a - b)
  const nameOf = (i: number): string => `T${transactions.indexOf(i) + 1}`
  const did = (i: number, value: Edn | undefined): string => {
    const isWriter = all[i]?.steps.some((step) => step.does === 'write' && step.key === key && step.value === value)
    return `${nameOf(i)} ${isWriter === true ? 'wrote' : 'read'} ${key} = ${versionText(value)}`
  }
  const sentences = shown.map(({ before, after, earlier, later }) => {
    if (earlier === later) return `${did(earlier, before)} and then wrote ${versionText(after)}.`
    const [ended, [began, end] = []] = [all[earlier]?.lines[1], all[later]?.lines]
    const then = order === 'session' ? 'later in the same process' : 'after that'
    return `${did(earlier, before)} (line ${ended}), and ${then} ${did(later, after)} (line ${began ?? end}).`
  })
  if (shown !== cycle) sentences.splice(-1, 0, `${cycle.length - MAX_SENTENCES} more updates follow.`)
  return { transactions, why: [`${key} went back to an earlier value.`, ...sentences].join(' ') }
}

/** Skips versions in between, where the order of the outer transactions proves the same. The last link stays. */
function joinLinks(cycle: readonly VersionLink[], all: readonly Transaction[], order: Order): VersionLink[] {
  const precedes = (a: number, b: number): boolean => {
    const first = all[a] as Transaction
    const second = all[b] as Transaction
    if (order === 'realtime') return first.return < second.call
    return a < b && first.process === second.process && first.outcome === 'committed'
  }
  const joined: VersionLink[] = []
  for (const [i, link] of cycle.entries()) {
    const last = joined.at(-1)
    if (
      last !== undefined &&
      i < cycle.length - 1 &&
      link.earlier !== link.later &&
      last.earlier !== last.later &&
      precedes(last.earlier, link.later)
    )
      joined[joined.length - 1] = { ...last, to: link.to, after: link.after, later: link.later }
    else joined.push(link)
  }
  return joined
}
