import { blockHash, headerBytes, meetsTarget, reversedHex } from '../protocol/header.ts'
import { hexOfBits, toTarget } from '../protocol/target.ts'

/** The first block of Bitcoin. */
export const GENESIS_HEADER = `01000000${'0'.repeat(64)}3ba3edfd7a7b12b27ac72c3e67768f617fc81bc3888a51323a9fb8aa4b1e5e4a29ab5f49ffff001d1dac2b7c`

/** The fields of a Bitcoin header, and what is wrong with its proof of work. Throws if the hex is no header. */
export function readHeader(hex: string) {
  const bytes = headerBytes(hex)
  const at = (offset: number): number => new DataView(bytes.buffer, bytes.byteOffset).getUint32(offset, true)
  const hash = blockHash(bytes)
  const bits = at(72)
  const target = toTarget(bits)
  const targetProblem = target > toTarget(0x1d00ffff) ? 'the target is easier than Bitcoin’s main network allows' : null
  return {
    hash,
    target: target.toString(16).padStart(64, '0'),
    version: at(0),
    parent: reversedHex(bytes.subarray(4, 36)),
    merkleRoot: reversedHex(bytes.subarray(36, 68)),
    time: at(68),
    bits: hexOfBits(bits),
    nonce: at(76),
    problem: meetsTarget(hash, bits) ? targetProblem : 'the hash is above the target',
  }
}
