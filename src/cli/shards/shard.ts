import { BadInput } from '../bad-input.ts'

/** Part `index` of `of`, counted from 1. */
export interface Shard {
  index: number
  of: number
}

/** Parses `--shard I/N`. The default is all of the work. */
export function readShard(text = '1/1'): Shard {
  const [, index, of] = (/^(\d{1,4})\/(\d{1,4})$/.exec(text) ?? []).map(Number)
  if (index === undefined || of === undefined || index < 1 || index > of)
    throw new BadInput(`--shard: expected which of how many, counted from 1, as in “2/5”, found “${text}”`)
  return { index, of }
}

/** Whether the nth piece of work, counted from 0, belongs to this shard. Shards take turns, which balances the load. */
export const isInShard = (n: number, { index, of }: Shard): boolean => n % of === index - 1
