import type { ProcessId } from '../../../kit/index.ts'
import type { ChainConfig } from './config.ts'
import { blockWork } from './target.ts'

export const SUBSIDY = 50
export const COIN_VALUE = 100
export const VERSION = 3

/** Spends one whole coin. What is left after the amount and the fee is the payer's change. */
export interface Payment {
  readonly id: string
  readonly coin: string
  readonly from: ProcessId
  readonly to: ProcessId
  readonly amount: number
  readonly fee: number
}

export interface Block {
  readonly id: string
  readonly version: number
  readonly parent: string
  readonly height: number
  readonly miner: ProcessId
  /** In milliseconds. */
  readonly time: number
  readonly bits: number
  readonly nonce: number
  readonly payments: readonly Payment[]
  readonly reward: number
}

/** A block in a node's tree. It never changes. */
export interface Entry {
  readonly block: Block
  readonly parent: Entry | null
  /** The nearest ancestor whose height is a multiple of 32, for quick walks. */
  readonly skip: Entry | null
  /** The expected hashes for this block and all before it. */
  readonly work: number
  /** The rule that it breaks in this node's judgement, or null. */
  readonly problem: string | null
}

/** Real hashing starts at one success in 256; drawn mining at Bitcoin's first target. */
export const firstBits = ({ topic }: ChainConfig): number => (topic === 'work' ? 0x2000ffff : 0x1d00ffff)

const MAX_CACHED = 256
const works = new Map<number, number>()
/** `blockWork` as a number. It is cached, because dividing bigints is slow. */
export function workOf(bits: number): number {
  let work = works.get(bits)
  if (work === undefined) {
    if (works.size >= MAX_CACHED) works.clear()
    work = Number(blockWork(bits))
    works.set(bits, work)
  }
  return work
}

export function entryOf(block: Block, parent: Entry, problem: string | null): Entry {
  const skip = parent.block.height % 32 === 0 ? parent : parent.skip
  return { block, parent, skip, work: parent.work + workOf(block.bits), problem }
}

/** The block at this height on the way to `entry`, or `entry` if it is lower. */
export function ancestor(entry: Entry, height: number): Entry {
  let at = entry
  while (at.block.height > height && at.parent !== null)
    at = at.skip !== null && at.skip.block.height >= height ? at.skip : at.parent
  return at
}

export const contains = (tip: Entry, { block }: Entry): boolean => ancestor(tip, block.height).block.id === block.id

/** The last block that two branches share. */
export function forkOf(a: Entry, b: Entry): Entry {
  let x = ancestor(a, b.block.height)
  let y = ancestor(b, a.block.height)
  while (x.block.id !== y.block.id && x.parent !== null && y.parent !== null) [x, y] = [x.parent, y.parent]
  return x
}

/** The blocks above `height` on the way to `tip`, oldest first. */
export function above(tip: Entry, height: number): Entry[] {
  const entries: Entry[] = []
  for (let at: Entry | null = tip; at !== null && at.block.height > height; at = at.parent) entries.push(at)
  return entries.toReversed()
}

/** A second payment of the same coin, back to the payer. */
export const takeBack = (payment: Payment): Payment => ({
  ...payment,
  id: `${payment.id}x`,
  to: payment.from,
  fee: Math.min(5 * payment.fee, COIN_VALUE - payment.amount),
})
/** The payments of the workload have ids with a `w`, so that the page does not follow them. */
export const isBackground = ({ id }: Payment): boolean => id.includes('w')
export const coinOf = (paymentId: string): string => paymentId.replace(/x$/, '')
