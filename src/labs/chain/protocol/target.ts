const TWO_TO_256 = 1n << 256n
const SIGN = 0x800000

export const hexOfBits = (bits: number): string => `0x${bits.toString(16).padStart(8, '0')}`

function expectWhole(name: string, value: number, min: number, max: number): void {
  if (!Number.isInteger(value) || value < min || value > max)
    throw new RangeError(`${name}: expected a whole number from ${min} to ${max}, found ${String(value)}`)
}

/** The target that a header's compact `bits` encode. Throws if it is negative or needs more than 256 bits. */
export function toTarget(bits: number): bigint {
  expectWhole('bits', bits, 0, 0xffffffff)
  const target = BigInt(bits & (SIGN - 1)) << BigInt(8 * ((bits >>> 24) - 3))
  if (target > 0n && (bits & SIGN) !== 0) throw new RangeError(`bits: ${hexOfBits(bits)} encodes a negative target`)
  if (target >= TWO_TO_256) throw new RangeError(`bits: ${hexOfBits(bits)} encodes a target of more than 256 bits`)
  return target
}

/** The compact form of a target. It keeps the three leading bytes, so it rounds down. */
export function toBits(target: bigint): number {
  if (typeof target !== 'bigint' || target < 0n || target >= TWO_TO_256)
    throw new RangeError(`target: expected a bigint from 0 to 2^256 - 1, found ${String(target)}`)
  if (target === 0n) return 0
  // One spare bit keeps the sign bit clear.
  const bytes = Math.ceil((target.toString(2).length + 1) / 8)
  return bytes * 0x1000000 + Number(target >> BigInt(8 * (bytes - 3)))
}

/** The expected number of hashes for a block with these bits: 2^256 / (target + 1). A target of 0 has no work. */
export function blockWork(bits: number): bigint {
  const target = toTarget(bits)
  return target === 0n ? 0n : TWO_TO_256 / (target + 1n)
}

/**
 * The bits after a difficulty adjustment, from the times in seconds of the window's first and last block. The options
 * default to Bitcoin's: a `window` of 2016 blocks, a `spacing` of 600 s and the `limit` 0x1d00ffff.
 */
export function nextBits(
  bits: number,
  firstTime: number,
  lastTime: number,
  { window = 2016, spacing = 600, limit = 0x1d00ffff }: { window?: number; spacing?: number; limit?: number } = {},
): number {
  expectWhole('firstTime', firstTime, 0, Number.MAX_SAFE_INTEGER)
  expectWhole('lastTime', lastTime, 0, Number.MAX_SAFE_INTEGER)
  expectWhole('window', window, 1, 0xffffffff)
  expectWhole('spacing', spacing, 1, 0xffffffff)
  expectWhole('limit', limit, 1, 0xffffffff)
  const intended = window * spacing
  const actual = Math.min(Math.max(lastTime - firstTime, Math.floor(intended / 4)), intended * 4)
  const target = (toTarget(bits) * BigInt(actual)) / BigInt(intended)
  const easiest = toTarget(limit)
  return toBits(target > easiest ? easiest : target)
}
