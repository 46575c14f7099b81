import { DecodeError } from '../codec/schema.ts'

/** A flag and a length of four bytes come before each message (gRPC's `PROTOCOL-HTTP2.md`). */
const HEADER = 5
const COMPRESSED = 1
/** gRPC-Web ends a response with its trailers, as text. */
const TRAILERS = 0x80

export interface Frame {
  readonly isTrailers: boolean
  /** The content is [from, to). */
  readonly from: number
  readonly to: number
}

/**
 * Splits a gRPC body, or throws a `DecodeError`. Null if the bytes are none. No message begins with a zero byte, so
 * that is enough to tell; after another flag, the lengths must fit too.
 */
export function grpcFrames(bytes: Uint8Array): Frame[] | null {
  if (bytes.length < HEADER) return null
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const frames: Frame[] = []
  for (let at = 0; at < bytes.length; at = (frames.at(-1) as Frame).to) {
    const problem = problemAt(view, at)
    if (problem !== null && bytes[0] !== 0) return null
    if (problem !== null) throw new DecodeError(at, problem)
    frames.push({ isTrailers: bytes[at] === TRAILERS, from: at + HEADER, to: at + HEADER + view.getUint32(at + 1) })
  }
  const compressed = frames.find(({ from }) => bytes[from - HEADER] === COMPRESSED)
  if (compressed !== undefined)
    throw new DecodeError(compressed.from - HEADER, 'the gRPC frame is compressed; paste its message uncompressed')
  return frames
}

function problemAt(view: DataView, at: number): string | null {
  const left = view.byteLength - at - HEADER
  if (left < 0) return 'the bytes end inside the header of a gRPC frame'
  const flag = view.getUint8(at)
  const length = view.getUint32(at + 1)
  if (flag > COMPRESSED && flag !== TRAILERS) return `expected a gRPC frame with the flag 0, 1 or 128, found ${flag}`
  return length > left ? `the gRPC frame announces ${length} bytes, but has ${left}` : null
}
