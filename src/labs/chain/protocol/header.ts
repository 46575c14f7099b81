import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Block } from './block.ts'
import { toTarget } from './target.ts'

const HEADER_BYTES = 80
const doubleHash = (bytes: Uint8Array): Uint8Array => sha256(sha256(bytes))
export const reversedHex = (bytes: Uint8Array): string => bytesToHex(Uint8Array.from(bytes).toReversed())

/** The hash of an 80-byte block header, given as bytes or hex, in the order that block explorers show. */
export function blockHash(header: Uint8Array | string): string {
  return reversedHex(doubleHash(headerBytes(header)))
}

/** Hex may have either case, white space and a leading `0x`. */
export function headerBytes(header: Uint8Array | string): Uint8Array {
  if (typeof header !== 'string') {
    if (ArrayBuffer.isView(header) && header.byteLength === HEADER_BYTES && header.length === HEADER_BYTES)
      return header
    throw new RangeError('header: expected 80 bytes in a Uint8Array, or 160 hex digits')
  }
  const hex = header.replaceAll(/\s/g, '').replace(/^0x/i, '')
  const wrong = /[^0-9a-f]/iu.exec(hex)
  if (wrong !== null)
    throw new RangeError(`header: expected hex digits, found “${wrong[0]}” at digit ${wrong.index + 1}`)
  if (hex.length !== 2 * HEADER_BYTES)
    throw new RangeError(`header: expected 160 hex digits (80 bytes), found ${hex.length}`)
  return hexToBytes(hex)
}

export const meetsTarget = (hash: string, bits: number): boolean => BigInt(`0x${hash}`) <= toTarget(bits)

/** Hashes a block's header in Bitcoin's layout. One hash of the reward and payments stands in for the Merkle root. */
export function hashOf({ version, parent, miner, reward, payments, time, bits, nonce }: Omit<Block, 'id'>): string {
  const bytes = new Uint8Array(HEADER_BYTES)
  const fields = new DataView(bytes.buffer)
  const contents = payments.map(({ coin, to, amount, fee }) => [coin, to, amount, fee])
  fields.setUint32(0, version, true)
  bytes.set(hexToBytes(parent).toReversed(), 4)
  bytes.set(doubleHash(utf8ToBytes(JSON.stringify([miner, reward, contents]))), 36)
  for (const [i, value] of [time, bits, nonce].entries()) fields.setUint32(68 + 4 * i, value, true)
  return blockHash(bytes)
}

/** Counts the nonce up until the hash meets the target. */
export function solve(block: Omit<Block, 'id'>): Block {
  for (let nonce = block.nonce; ; nonce++) {
    const id = hashOf({ ...block, nonce })
    if (meetsTarget(id, block.bits)) return { ...block, nonce, id }
  }
}
