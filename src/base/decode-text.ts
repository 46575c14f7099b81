import { getBOMEncoding, legacyHookDecode, TextDecoder, TextEncoder } from '@exodus/bytes/encoding-lite.js'
import { fail, ok, type Result } from './result.ts'

/** A file's text as Node reads a program: U+FFFD stands for bytes that are not UTF-8. A byte order mark may say UTF-16. */
export const roughText = (bytes: Uint8Array): string => legacyHookDecode(bytes)

/** A file's text in ISO 8859-1, unless a byte order mark names another encoding. */
export const latin1Text = (bytes: Uint8Array): string => legacyHookDecode(bytes, 'iso-8859-1')

export const encodingOf = (bytes: Uint8Array) => getBOMEncoding(bytes) ?? 'utf-8'

/** The text of a file in UTF-8, or in UTF-16 with a byte order mark. Any other file is refused. */
export function decodeText(bytes: Uint8Array, name: string): Result<string> {
  try {
    return asText(new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes), name)
  } catch {
    return fail(refusal(bytes, name))
  }
}

/** Binary files, UTF-32 and UTF-16 without a mark may decode without an error, but they leave NULs. */
export const asText = (text: string, name: string): Result<string> =>
  text.includes('\0') ? fail(notText(name)) : ok(text)

const notText = (name: string): string =>
  `${name}: expected text, found a binary file or another encoding; save it as UTF-8 text`

function refusal(bytes: Uint8Array, name: string): string {
  if (encodingOf(bytes) !== 'utf-8')
    return `${name}: this UTF-16 text is cut off or damaged; save the file with the encoding UTF-8`
  if (bytes.includes(0)) return notText(name)
  // Only valid bytes survive the round trip.
  const again: Uint8Array = new TextEncoder().encode(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes))
  const firstInvalid = bytes.findIndex((byte, i) => byte !== again[i])
  const line = roughText(bytes.subarray(0, firstInvalid)).split(/\r\n?|\n/).length
  return `${name}:${line}: this line is not UTF-8; save the file with the encoding UTF-8`
}
