import { meets } from '../../protocol/database/statements/expression.ts'
import { rowsFor } from './rows.ts'
import type { Store, Transaction, TransactionId, Version } from './types.ts'

/*
 * Serializable snapshots (Cahill, Röhm & Fekete 2008; PostgreSQL, README-SSI). A conflict `from → to`: `from` read, or would
 * have found, what `to` has changed, and both ran at once, so that `from` must come before `to`. A cycle of transactions has
 * two such conflicts in a row, `in → pivot → out`, of which `out` committed first.
 */

/** Notes whose changes this search cannot see. */
export function conflictsOfRead(store: Store, by: Transaction, where: string): void {
  for (const row of rowsFor(store, where)) {
    for (const [i, version] of row.versions.entries()) {
      const isUnseen = version.commit === null || version.commit > (by.snapshot ?? store.commits)
      if (isUnseen && touches(where, row.id, row.versions[i - 1], version)) note(store, by.id, version.by)
    }
  }
}

/** Notes who has read, or would have found, what this transaction has just changed. */
export function conflictsOfWrite(store: Store, by: Transaction, id: string): void {
  const versions = store.rows.find((row) => row.id === id)?.versions ?? []
  const before = versions.at(-2)
  const after = versions.at(-1) as Version
  for (const reader of store.transactions) {
    const ranBeside = reader.commit === null || reader.commit > (by.snapshot ?? store.commits)
    if (ranBeside && reader.reads.some((where) => touches(where, id, before, after))) note(store, reader.id, by.id)
  }
}

/** Whether a search matches the row before a change, or after it. */
const touches = (where: string, id: string, before: Version | undefined, after: Version): boolean =>
  [before, after].some((version) => version?.value != null && meets(where, { id, value: version.value }))

function note(store: Store, from: TransactionId, to: TransactionId): void {
  const isKnown = store.conflicts.some((one) => one.from === from && one.to === to)
  const isSafe = [from, to].some((id) => store.transactions.find((one) => one.id === id)?.level !== 'serializable')
  if (from !== to && !isKnown && !isSafe) store.conflicts = [...store.conflicts, { from, to }]
}

/** The transaction to abort to break a dangerous structure, and the one in it that committed first. */
export function dangerous(store: Store): { readonly victim: TransactionId; readonly by: TransactionId } | null {
  const find = (id: TransactionId): Transaction | undefined => store.transactions.find((one) => one.id === id)
  for (const { from: pivotId, to: outId } of store.conflicts) {
    const pivot = find(pivotId)
    const out = find(outId)
    if (pivot === undefined || out === undefined || out.commit === null) continue
    if (pivot.doomedBy !== null || (pivot.commit ?? Infinity) < out.commit) continue
    for (const { from: inId } of store.conflicts.filter(({ to }) => to === pivotId)) {
      const first = find(inId)
      if (first === undefined || first.doomedBy !== null || !endangers(first, out)) continue
      if (pivot.commit === null) return { victim: pivotId, by: outId }
      if (first.commit === null) return { victim: inId, by: outId }
    }
  }
  return null
}

/** `out` must commit first. A read-only transaction matters only if its snapshot includes that commit. */
function endangers(first: Transaction, out: Transaction): boolean {
  if (first.id === out.id) return true
  const committed = out.commit as number
  if (first.commit === null) return true
  return first.commit > committed && (first.wrote || (first.snapshot ?? 0) >= committed)
}
