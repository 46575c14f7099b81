import { deflateSync, strToU8 } from 'fflate'
import { joinBytes } from './collections/lists.ts'

/** The stream API used here. Browsers and Node have it, but the engine's type library does not. */
interface ByteStream {
  readonly readable: {
    getReader(): { read(): Promise<{ done: boolean; value?: Uint8Array }>; cancel(): Promise<void> }
  }
  readonly writable: { getWriter(): { write(bytes: Uint8Array): Promise<void>; close(): Promise<void> } }
}
declare const DecompressionStream: new (format: 'deflate-raw') => ByteStream
declare const TextDecoder: new (label: 'utf-8', how: { fatal: true }) => { decode(bytes: Uint8Array): string }

/** A text in UTF-8, compressed by DEFLATE (RFC 1951) without a header. It does not wait, because a closing page cannot. */
export const deflate = (text: string): Uint8Array => deflateSync(strToU8(text))

/** Decompresses a text. Null if the data is invalid or expands to more than `most` bytes. */
export async function inflate(bytes: Uint8Array, most: number): Promise<string | null> {
  try {
    const text = await pass(bytes, new DecompressionStream('deflate-raw'), most)
    return text === null ? null : new TextDecoder('utf-8', { fatal: true }).decode(text)
  } catch {
    return null
  }
}

async function pass(bytes: Uint8Array, stream: ByteStream, most: number): Promise<Uint8Array | null> {
  const writer = stream.writable.getWriter()
  const writing = writer.write(bytes).then(() => writer.close())
  // The reader receives the same error.
  writing.catch(() => undefined)
  const reader = stream.readable.getReader()
  const chunks: Uint8Array[] = []
  let length = 0
  for (;;) {
    const { done, value } = await reader.read()
    if (done || value === undefined) return joinBytes(chunks)
    chunks.push(value)
    length += value.length
    if (length <= most) continue
    await reader.cancel()
    return null
  }
}
