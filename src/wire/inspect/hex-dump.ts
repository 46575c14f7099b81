import { fail, ok, type Result } from '../../base/result.ts'
import { MAX_BYTES } from '../codec/schema.ts'

// The output of xxd, hexdump, od, tcpdump and Wireshark: each line has an offset, bytes, and perhaps their text.

/** `xxd -c 256 -g 1` writes the longest lines. */
const MAX_LINE = 1100
const PROMPT = /^\$ .*\r?\n\s*/

/** The starts of a dump. Plain hex may begin with zeros too, as a gRPC frame does. */
const STARTS = [
  /^(0x)?[\da-f]{4,16}: /i,
  /^0[\da-f]{5}0\s/i,
  /^0[\da-f]{2,14}0 {2,}[\da-f]{2}(\s|$)/i,
  /^0{4} [\da-f]{2}(\s|$)/i,
  /^0{6,8} [\da-f]{2}\s.*([|<]\s*$|[\r\n]\s*0[\da-f]{5,7}(\s|$))/im,
]

export function isHexDump(text: string): boolean {
  const start = text.replace(PROMPT, '').slice(0, 2 * MAX_LINE)
  return STARTS.some((pattern) => pattern.exec(start)?.index === 0)
}

interface Row {
  readonly line: number
  readonly offset: string
  readonly bytes: readonly number[]
  /** Plain `hexdump` and `od -x` print words of two bytes, the second byte first. */
  readonly hasWords: boolean
  /** A `*` follows: the row repeats until the next offset. */
  repeats: boolean
}

export function readHexDump(text: string): Result<Uint8Array> {
  const rows: Row[] = []
  for (const [i, raw] of text.split(/\r\n|\r|\n/).entries()) {
    const line = raw.trim()
    const last = rows.at(-1)
    if (line === '' || line.startsWith('$ ')) continue
    if (line === '*' && last !== undefined) last.repeats = true
    else {
      const row = readRow(line, i + 1)
      if (typeof row === 'string') return fail(`line ${i + 1} of the hex dump: ${row}`)
      rows.push(row)
    }
  }
  if (rows.at(-1)?.repeats === true) return fail('the hex dump ends with “*”; expected the offset of its end')
  const readings = radixesOf(rows).map((radix) => join(rows, radix))
  const lengths = new Set(readings.flatMap((one) => (one.ok ? [one.value.length] : [])))
  if (lengths.size > 1) return fail('the offsets of the hex dump may be hex or octal; make it with hexdump -C or xxd')
  return readings.find((one) => one.ok) ?? (readings[0] as Result<Uint8Array>)
}

/** `od` counts in octal, and plain `hexdump` in hex, both with seven digits. */
function radixesOf([first]: readonly Row[]): number[] {
  if (first?.offset.length !== 7) return [16]
  return first.hasWords ? [16, 8] : [8]
}

function readRow(text: string, line: number): Row | string {
  if (text.length > MAX_LINE) return `expected at most ${MAX_LINE} characters, found ${text.length}`
  const [head, digits = '', colon, gap = ''] = /^(?:0x)?([\da-f]{4,16})(:?)(\s+|$)/i.exec(text) ?? []
  if (head === undefined) return `expected an offset, found “${text.slice(0, 20)}”`
  const body = text.slice(head.length)
  const width = /^[\da-f]*/i.exec(body)?.[0].length ?? 0
  // `xxd -e` reverses its groups, and pads a short one on the left.
  if (body !== '' && ((width !== 2 && width !== 4) || (colon === ':' && gap.length > 2)))
    return `expected groups of 2 or 4 hex digits, as from xxd or hexdump -C, found “${body.slice(0, 20)}”`
  const hasWords = colon === '' && width === 4 && digits.length === 7
  const { bytes, rest } = readGroups(body, colon === ':' ? 2 : hasWords ? 5 : 3, hasWords)
  if (!isTextOf(bytes, rest)) return `expected two hex digits, found “${rest.trim().slice(0, 20)}”`
  // Old versions of xxd have offsets of seven hex digits.
  return { line, offset: colon === ':' ? digits.padStart(8, '0') : digits, bytes, hasWords, repeats: false }
}

/** Reads groups up to the text column, which follows `columnGap` spaces, or two after a full row. */
function readGroups(body: string, columnGap: number, hasWords: boolean): { bytes: number[]; rest: string } {
  const bytes: number[] = []
  let end = 0
  for (const [all, gap = '', group = ''] of body.matchAll(/(\s*)((?:[\da-f]{2}){1,2})(?=\s|$)/giy)) {
    if (gap.length >= columnGap || (gap.length > 1 && bytes.length === 16)) break
    const pairs = (group.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16))
    bytes.push(...(hasWords ? pairs.toReversed() : pairs))
    end += all.length
  }
  return { bytes, rest: body.slice(end) }
}

/** Whether the rest of a line is its text column. A user may have changed a byte and left the text. */
function isTextOf(bytes: readonly number[], rest: string): boolean {
  const shown = rest.replaceAll(/\s/g, '')
  if (/^\s\s|^\s[|>]|^$/.test(rest)) return shown.length <= bytes.length + (/^[|>]/.test(shown) ? 2 : 0)
  return (
    shown ===
    bytes.map((byte) => (byte === 32 ? '' : byte > 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('')
  )
}

/** The offsets must fit the bytes, so that no missing line goes unnoticed. */
function join(rows: readonly Row[], radix: number): Result<Uint8Array> {
  const start = Number.parseInt(rows[0]?.offset ?? '0', radix)
  const bytes: number[] = []
  for (const [i, row] of rows.entries()) {
    const at = Number(`${radix === 8 ? '0o' : '0x'}${row.offset}`) - start
    const before = rows[i - 1]
    if (at > MAX_BYTES) return fail(`line ${row.line} of the hex dump: a message may take at most ${MAX_BYTES} bytes`)
    if (before?.repeats === true && before.bytes.length > 0) while (bytes.length < at) bytes.push(...before.bytes)
    // The last word of an odd length is filled up with a zero.
    if (before?.hasWords === true && bytes.length === at + 1 && bytes.at(-1) === 0) bytes.pop()
    if (bytes.length !== at) {
      const expected = (start + bytes.length).toString(radix).padStart(row.offset.length, '0')
      return fail(`line ${row.line} of the hex dump: expected the offset ${expected}, found ${row.offset}`)
    }
    bytes.push(...row.bytes)
  }
  return ok(Uint8Array.from(bytes))
}
