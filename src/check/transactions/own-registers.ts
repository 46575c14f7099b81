import type { Edn } from '../formats/edn.ts'
import { idOf, type Misreads, type Step, versionText } from './transaction.ts'

/**
 * Checks that a transaction over registers sees its own writes, and that its repeated reads agree.
 * @param isOnlySource Whether a key can have a value only from this transaction.
 */
export function checkOwnRegisters(
  reader: number,
  steps: readonly Step[],
  misreads: Misreads,
  isOnlySource: (key: string, value: Edn) => boolean,
): void {
  if (steps.length < 2) return
  const known = new Map<string, { value: Edn; isOwn: boolean }>()
  for (const [place, { does, key, value }] of steps.entries()) {
    const before = known.get(key)
    if (does !== 'read') {
      known.set(key, { value, isOwn: true })
      continue
    }
    known.set(key, { value, isOwn: before?.isOwn ?? false })
    if (before !== undefined && idOf(before.value) === idOf(value)) continue
    const isFuture = steps.some(
      (other, i) => i > place && other.does !== 'read' && other.key === key && idOf(other.value) === idOf(value),
    )
    if (isFuture && isOnlySource(key, value))
      misreads.add('future-read', 'G1c', [reader], () => `T1 read ${key} = ${versionText(value)} before it wrote that.`)
    else if (before !== undefined) {
      const [did, like] = before.isOwn ? (['wrote', 'G1a'] as const) : (['read', 'G-single'] as const)
      const why = `T1 ${did} ${key} = ${versionText(before.value)}, and then read ${versionText(value)}.`
      misreads.add('internal', like, [reader], () => why)
    }
  }
}
