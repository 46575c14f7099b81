import type { Micros } from '../../../../kit/index.ts'
import type { Estimate } from '../../protocol/ntp/time-keeping.ts'
import type { BoundParts, Readings, TimeServerView } from '../../view-model/view-types.ts'
import { millis } from '../../view-model/times.ts'

/** The true delays of a finished exchange, and the error that their difference puts into the offset. */
export function tripsOf({
  trueAt: [t0 = 0, t1 = 0, t2 = 0, t3 = 0],
}: Readings): Record<'there' | 'back' | 'error', Micros> {
  const there = t1 - t0
  const back = t3 - t2
  return { there, back, error: (there - back) / 2 }
}

/** The range that the bars of all believed servers share. Null without a majority. */
export function overlapOf(
  servers: readonly Pick<TimeServerView, 'id' | 'ahead' | 'bound'>[],
  estimate: Pick<Estimate, 'low' | 'liars'> | null | undefined,
): { low: Micros; high: Micros; count: number } | null {
  if (!estimate || estimate.low === null) return null
  const believed = servers.filter(({ id, bound }) => bound !== null && !estimate.liars.includes(id))
  const ends = (side: number) => believed.map(({ ahead, bound }) => ahead + side * (bound ?? 0))
  const low = Math.max(...ends(-1))
  const high = Math.min(...ends(1))
  return believed.length > 1 && low <= high ? { low, high, count: believed.length } : null
}

export const FRIEND = 'var(--blue)'
export const SERVER = 'var(--green)'

/** An error bound as the sum of its parts, from the longest wording to the shortest. */
export function boundTexts(bound: number, { inherited, grown }: BoundParts): string[] {
  const [all = 0, above = 0, drift = 0] = [bound, inherited, grown].map((part) => Number(millis(part)))
  const total = `±${all} ms`
  const tail = drift > 0 ? ` + ${drift} drift` : ''
  const sums = [above > 0 && `${above} inherited + ${all - above - drift}${tail}`, drift > 0 && `${all - drift}${tail}`]
  return [...sums.flatMap((sum) => (sum ? `${sum} = ${total}` : [])), total]
}

/** The bound of a server's reply as the client gets it, which is wider than the server's own. */
export const replyTexts = (bound: number): string[] => ['its reply: ', ''].map((name) => `${name}±${millis(bound)} ms`)
