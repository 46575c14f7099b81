import { ednText } from '../formats/edn.ts'
import { mayBeAssumed } from '../linearizability/first-value.ts'
import type { IsolationLevel } from './graph.ts'
import type { Inference, Transaction } from './transaction.ts'

/** What orders the versions of registers at a level, apart from reads. */
export const orderAt = (level: IsolationLevel) =>
  level === 'strict-serializable' ? 'strict' : level.startsWith('strong-session-s') ? 'session' : 'serializable'

/** Why a level at which no anomaly was found has not passed either. Null if it has. */
export function whyNoVerdict(all: readonly Transaction[], found: Inference, level: IsolationLevel): string | null {
  const committed = all.filter(({ outcome, steps }) => outcome === 'committed' && steps.length > 0)
  if (committed.length === 0) return 'No transaction committed a read or a write, so there is nothing to judge.'
  const unwritten = found.assumed.filter(({ value }) => !mayBeAssumed(value))
  if (unwritten.length > 0)
    return `No transaction wrote ${valuesText(unwritten)}. If the store began with that, give it as the first value.`
  if (found.repeated.length > 0)
    return `A read of ${valuesText(found.repeated)} may have come from several writes. Write each value only once, and never a key’s first value.`
  if (found.isPartial) return 'Too many writes were never read to follow all their dependencies.'
  const untimed = level === 'strict-serializable' ? committed.find(({ call }) => call === -1) : undefined
  return untimed ? `The transaction in line ${untimed.lines[1]} has no :invoke, so it is unknown when it began.` : null
}

export const valuesText = (list: Inference['assumed']): string =>
  some(list.map(({ key, value }) => `${key} = ${ednText(value).slice(0, 60)}`))

const SHOWN = 10
export const some = (items: readonly string[]): string =>
  `${items.slice(0, SHOWN).join(', ')}${items.length > SHOWN ? ` and ${items.length - SHOWN} more` : ''}`
