import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-lite.js'
import { fail, ok, type Result } from './result.ts'

/** A file's text for telling its kind. U+FFFD stands for bytes that cannot be read, so do not keep or show it. */
export const roughText = (bytes: Uint8Array): string => legacyHookDecode(bytes)

export const hasByteOrderMark = (bytes: Uint8Array): boolean => getBOMEncoding(bytes) !== null

export const encodingOf = (bytes: Uint8Array) => getBOMEncoding(bytes) ?? 'utf-8'

/** The text of a file in UTF-8, or in UTF-16 with a byte order mark. Any other file is refused. */
export function decodeText(bytes: Uint8Array, name: string): Result<string> {
  try {
    const text: string = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
    return text.includes('\0') ? fail(notText(name)) : ok(text)
  } catch {
    return fail(refusal(roughText(bytes), name))
  }
}

export const notText = (name: string): string =>
  `${name}: expected text, found a binary file or another encoding; save it as UTF-8 text`

/** In `text`, U+FFFD stands for the bytes that could not be read. */
function refusal(text: string, name: string): string {
  if (text.includes('\0')) return notText(name)
  const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length
  return `${name}:${line}: this line is not UTF-8; save the file with the encoding UTF-8`
}

/** Why a decoded file is no text, or null. Tabs, line and page breaks, backspace, escape and DOS's end mark are text. */
export function binaryProblem(text: string): string | null {
  const isBinary = (code: number) => code < 8 || (code > 13 && code < 26) || (code > 27 && code < 32)
  for (let i = 0; i < text.length; i++) if (isBinary(text.charCodeAt(i))) return BINARY
  return text.startsWith('%PDF-') ? BINARY : null
}

const BINARY = 'expected plain text, found a binary file such as a zip, a PDF or a Word document; save it as .txt'
