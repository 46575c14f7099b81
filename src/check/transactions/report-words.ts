import { ednText } from '../formats/edn.ts'
import { mayBeAssumed } from '../linearizability/first-value.ts'
import type { Shown } from './finding.ts'
import type { IsolationLevel } from './graph.ts'
import type { TransactionVerdict } from './judge.ts'
import { orderAt, some, valuesText } from './no-verdict.ts'

/** `lines 3–4, process 1, aborted` */
export function placeText({ lines: [first, last], process, outcome }: Shown): string {
  const lines = first === null || last === null || first === last ? `line ${first ?? last}` : `lines ${first}–${last}`
  return `${lines}, process ${process}${outcome === 'committed' ? '' : `, ${outcome}`}`
}

/** The limits of a verdict, one paragraph each. */
export function caveats({ unordered, assumed }: TransactionVerdict, level: IsolationLevel): string[] {
  const pairs = unordered[orderAt(level)].map(
    ({ key, pair }) => `key ${key} (${pair.map(ednText).join(' or ')} first?)`,
  )
  const taken = assumed.filter(({ value }) => mayBeAssumed(value))
  return [
    pairs.length > 0 &&
      `The order of versions could not be inferred for ${some(pairs)}. Anomalies that depend on it are not found. Read a key before writing it to reveal the order.`,
    taken.length > 0 && `No transaction wrote ${valuesText(taken)}. This is taken as the first value.`,
  ].filter((text) => text !== false)
}
