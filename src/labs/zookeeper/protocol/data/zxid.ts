/** A transaction id: the leader's epoch in the upper 32 bits, a counter in the lower 32. */
export type Zxid = number

export const COUNTERS = 0x1_0000_0000

export const zxidOf = (epoch: number, counter: number): Zxid => epoch * COUNTERS + counter
export const epochOf = (zxid: Zxid): number => Math.floor(zxid / COUNTERS)
export const counterOf = (zxid: Zxid): number => zxid % COUNTERS
export const zxidText = (zxid: Zxid): string => `(${epochOf(zxid)}, ${counterOf(zxid)})`
