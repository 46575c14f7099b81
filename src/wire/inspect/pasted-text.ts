import { jsonIn } from '../../base/formats/json.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { writeText } from '../codec/framing.ts'
import { MAX_BYTES } from '../codec/schema.ts'
import { CUT_SHORT, readByteList, readByteString } from './byte-literal.ts'
import { isHexDump, readHexDump } from './hex-dump.ts'

export type Spelling = 'hex' | 'base64' | 'text'

/** Room for `0xff, ` for each byte. */
const MAX_CHARACTERS = 7 * MAX_BYTES
const HEX_PADDING = /0x|\\x|[\s,:;-]/gi
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

export interface PastedBytes {
  readonly bytes: Uint8Array
  readonly spelling: Spelling | 'a hex dump' | 'a list of bytes' | 'a string with escapes'
}

/**
 * Reads hex, a hex dump, a language's literal, base64, or JSON as it is. Without a `spelling`, text that could be hex is
 * taken for hex, and a JSON list of bytes for those bytes.
 */
export function readPasted(pasted: string, spelling?: Spelling): Result<PastedBytes> {
  if (pasted.length > MAX_CHARACTERS) return fail(`the text is too long; a message may take at most ${MAX_BYTES} bytes`)
  const whole = pasted.replaceAll('\u00A0', ' ').trim()
  const printed = spelling === undefined || spelling === 'hex' ? readPrinted(whole) : null
  if (printed !== null) return printed
  const text = pasted.trim().replace(/^(["'])([^"']*)\1$/, '$2')
  const chosen = spelling ?? spellingOf(text)
  return spelled(chosen, chosen === 'text' ? ok(writeText(text)) : chosen === 'hex' ? readHex(text) : readBase64(text))
}

const spelled = (spelling: PastedBytes['spelling'], bytes: Result<Uint8Array>): Result<PastedBytes> =>
  bytes.ok ? ok({ bytes: bytes.value, spelling }) : bytes

/** Reads what a tool or a language has printed. Null for any other text. */
function readPrinted(text: string): Result<PastedBytes> | null {
  if (isHexDump(text)) return spelled('a hex dump', readHexDump(text))
  const cut = CUT_SHORT.exec(text.slice(-60))
  if (cut !== null) return fail(`Node has left out the end (“${cut[0]}”); print the bytes with toString('hex')`)
  const buffer = /^<Buffer([^>]*)>$/.exec(text)
  if (buffer !== null) return spelled('hex', readHex(buffer[1] ?? ''))
  const list = readByteList(text)
  // A JSON list may hold larger numbers.
  if (list !== null && (list.ok || jsonIn(text) === undefined)) return spelled('a list of bytes', list)
  const string = /^["']?[{[]/.test(text) ? null : readByteString(text)
  return string && spelled('a string with escapes', string)
}

function spellingOf(text: string): Spelling {
  if (/^[{[]/.test(text)) return 'text'
  const looksLikeHex = /^(0x|\\x|[\da-f]{2}[\s,:])/i.test(text) || !/[^\da-f]/i.test(text.replaceAll(HEX_PADDING, ''))
  return looksLikeHex ? 'hex' : 'base64'
}

function readHex(text: string): Result<Uint8Array> {
  const bytes: number[] = []
  for (const word of text.split(/[\s,:;-]+|\\x/i)) {
    // `0x8` is a whole byte; a bare `8` is half of one.
    const digits = word.replace(/^0x(?=.$)/i, '0').replace(/^0x/i, '')
    for (let i = 0; i < digits.length; i += 2) {
      const pair = digits.slice(i, i + 2)
      if (!/^[\da-f]{2}$/i.test(pair)) return fail(`offset ${bytes.length}: expected two hex digits, found “${pair}”`)
      bytes.push(Number.parseInt(pair, 16))
    }
  }
  return ok(Uint8Array.from(bytes))
}

/** Takes both alphabets, with or without padding and line breaks. gRPC-Web pads each frame by itself. */
function readBase64(text: string): Result<Uint8Array> {
  const bytes: number[] = []
  for (const letters of text.replaceAll(/\s/g, '').split(/==?/)) {
    const part = readBase64Part(letters, bytes.length)
    if (!part.ok) return part
    for (const byte of part.value) bytes.push(byte)
  }
  return ok(Uint8Array.from(bytes))
}

function readBase64Part(letters: string, start: number): Result<Uint8Array> {
  const bytes = new Uint8Array(Math.floor((letters.length * 3) / 4))
  let bits = 0
  for (let i = 0; i < letters.length; i++) {
    const letter = letters[i] as string
    const digit = BASE64.indexOf(letter === '-' ? '+' : letter === '_' ? '/' : letter)
    const at = Math.floor((i * 3) / 4)
    if (digit === -1) return fail(`offset ${start + at}: expected hex or base64, found “${letter}”`)
    bits = (bits << 6) | digit
    if (i % 4 > 0) bytes[at] = bits >> (6 - 2 * (i % 4))
  }
  return letters.length % 4 === 1 ? fail(`offset ${start + bytes.length}: the base64 ends inside a byte`) : ok(bytes)
}
