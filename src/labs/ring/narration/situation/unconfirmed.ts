import { who } from '../../../../kit/index.ts'
import type { Operation } from '../../protocol/operations.ts'
import { clip, type Now } from './words.ts'

/** Explains a stored value, if it is that of the user's latest write and that write timed out. */
export function whyNotUndone(
  { done, view, world, answers }: Now,
  key: string,
  value: string | undefined,
): string | undefined {
  const isIt = (what: Operation | undefined) => what?.type === 'put' && what.key === key && what.value === value
  const write = done
    .flatMap((one) => (one.type === 'invoke' ? [{ client: one.client, what: one.operation as Operation }] : []))
    .findLast(({ what }) => what.type === 'put' || what.type === 'delete')
  if (value === undefined || write === undefined || !isIt(write.what) || world.workload !== null) return undefined
  if (view.clients.some(({ written, asking }) => isIt(written?.what) || isIt(asking?.what))) return undefined
  if (!answers.some(({ client, verdict }) => client === write.client && verdict === 'unknown')) return undefined
  return `${who(write.client)}’s write of ${clip(value)} was never confirmed, but a failed write is not undone: a server that has stored it keeps it, and can pass it on.`
}
