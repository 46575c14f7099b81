import { fail, ok, type Result } from '../../base/result.ts'

/**
 * A value from a file, as plain data. Keywords and symbols are texts, keywords with their colon; lists and sets are arrays.
 * Whole numbers that a double cannot hold are bigints.
 */
export type Edn = null | boolean | number | bigint | string | Edn[] | EdnMap
/** Indexed by the key as written: `:type` in EDN, `type` in JSON. */
export interface EdnMap {
  readonly [key: string]: Edn
}

export const isMap = (value: Edn | undefined): value is EdnMap =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** A value, and the line that it begins in. */
export interface EdnItem {
  value: Edn
  line: number
}

/** EDN is Clojure's data notation. */
export type Notation = 'edn' | 'json'

/**
 * Parses all values in a text. The items of a leading list count as separate values. Tags are skipped and their values
 * kept. Errors start with the line: `3: expected “}”, found the end`.
 */
export function readEdn(text: string, notation: Notation = 'edn'): Result<EdnItem[]> {
  return attempt(() => [...ednItems(text, notation)])
}

/** Like `readEdn`, but yields values one by one. Throws an `EdnError`. */
export function ednItems(text: string, notation: Notation = 'edn'): Generator<EdnItem> {
  return new Reader(text, notation).items()
}

/** Parses the first value, and also returns the text that follows it. */
export function readFirstValue(text: string): Result<{ value: Edn; rest: string }> {
  const reader = new Reader(text, 'edn')
  return attempt(() => ({ value: reader.value(), rest: reader.rest }))
}

/** Converts a thrown `EdnError` to a failed result. */
export function attempt<T>(read: () => T): Result<T> {
  try {
    return ok(read())
  } catch (error) {
    if (error instanceof EdnError) return fail(error.message)
    throw error
  }
}

/** Formats a value as approximate EDN, for display. */
export function ednText(value: Edn): string {
  if (value === null) return 'nil'
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map(ednText).join(' ')}]`
  return `{${Object.entries(value)
    .map(([key, item]) => `${key} ${ednText(item)}`)
    .join(', ')}}`
}

/** `LINE: expected …, found …` */
export class EdnError extends Error {}

const CLOSES: Record<string, string> = { '[': ']', '(': ')', '{': '}' }
const ENDS_WORD = Uint8Array.from({ length: 128 }, (_, code) =>
  ';"()[]{}'.includes(String.fromCharCode(code)) ? 1 : 0,
)
const RARE_BLANK = /[\s\u200B]/
const PLAIN_STRING = /"([^"\\]*)"/y
const NAMES: Record<string, Edn> = { nil: null, null: null, true: true, false: false }
const CHARACTERS: Record<string, string> = { newline: '\n', space: ' ', tab: '\t', return: '\r' }
const ESCAPES: Record<string, string> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' }
const MAX_DEPTH = 100

class Reader {
  readonly #text: string
  readonly #isJson: boolean
  #place = 0
  #line = 1
  /** End offset of the last counted line. */
  #lineEnd = -1
  #depth = 0

  constructor(text: string, notation: Notation) {
    this.#text = text
    this.#isJson = notation === 'json'
    this.#lineEnd = endOfLine(text, 0)
  }

  /** The text that has not been read. */
  get rest(): string {
    return this.#text.slice(this.#place)
  }

  *items(): Generator<EdnItem> {
    this.#skip()
    const first = this.#text[this.#place]
    if (first === '[' || first === '(') {
      this.#place++
      yield* this.#until(CLOSES[first] as string)
    }
    for (this.#skip(); this.#place < this.#text.length; this.#skip()) yield this.#item()
  }

  value(): Edn {
    this.#skip()
    const char = this.#text[this.#place]
    if (char === undefined) return this.#fail('a value', 'the end')
    if (char === ']' || char === ')' || char === '}') return this.#fail('a value', `“${char}”`)
    if (char === '"') return this.#string()
    if (!(char in CLOSES) && char !== '#') return char === '\\' ? this.#character() : this.#atom(this.#word())
    if (++this.#depth > MAX_DEPTH) this.#fail(`at most ${MAX_DEPTH} levels`, 'more')
    const value = char === '#' ? this.#tagged() : this.#collection(char)
    this.#depth--
    return value
  }

  #item(): EdnItem {
    const line = this.#lineHere()
    return { value: this.value(), line }
  }

  /** Yields items up to the closing bracket. */
  *#until(close: string): Generator<EdnItem> {
    while (!this.#ends(close)) yield this.#item()
  }

  #ends(close: string): boolean {
    this.#skip()
    if (this.#place >= this.#text.length) this.#fail(`“${close}”`, 'the end')
    if (this.#text[this.#place] !== close) return false
    this.#place++
    return true
  }

  #collection(open: string): Edn {
    this.#place++
    const close = CLOSES[open] as string
    if (open === '{') return this.#map()
    const values: Edn[] = []
    while (!this.#ends(close)) values.push(this.value())
    return values
  }

  #map(): EdnMap {
    const map: Record<string, Edn> = {}
    while (!this.#ends('}')) {
      const key = ednText(this.value())
      this.#skip()
      if (this.#text[this.#place] === '}') this.#fail('a value for each key', 'a key alone')
      const value = this.value()
      if (key === '__proto__') Object.defineProperty(map, key, { value, enumerable: true })
      else map[key] = value
    }
    return map
  }

  /** `#{1 2}`, `##NaN`, `#"a pattern"`, `#jepsen.history.Op{…}`. */
  #tagged(): Edn {
    this.#place++
    const next = this.#text[this.#place]
    if (next === '{') {
      this.#place++
      const values: Edn[] = []
      while (!this.#ends('}')) values.push(this.value())
      return values
    }
    if (next === '#') return Number(this.#word().slice(1).replace('Inf', 'Infinity'))
    if (next === "'") return this.#word().slice(1)
    if (next !== '"') this.#word()
    return this.value()
  }

  #string(): string {
    PLAIN_STRING.lastIndex = this.#place
    const plain = PLAIN_STRING.exec(this.#text)
    if (plain !== null) {
      this.#place += plain[0].length
      return plain[1] as string
    }
    let text = ''
    for (this.#place++; ; this.#place++) {
      const char = this.#text[this.#place]
      if (char === undefined) return this.#fail('“"”', 'the end')
      if (char === '"') break
      text += char === '\\' ? this.#escaped() : char
    }
    this.#place++
    return text
  }

  #escaped(): string {
    const char = this.#text[++this.#place] ?? ''
    const code = char === 'u' ? /^[\da-f]{4}/i.exec(this.#text.slice(this.#place + 1, this.#place + 5))?.[0] : undefined
    if (code === undefined) return ESCAPES[char] ?? char
    this.#place += code.length
    return String.fromCharCode(Number.parseInt(code, 16))
  }

  /** `\a`, `\newline`, `\(`. */
  #character(): string {
    const sign = this.#text[++this.#place] ?? ''
    if (/\w/.test(sign)) {
      const word = this.#word()
      return CHARACTERS[word] ?? word
    }
    this.#place++
    return sign
  }

  #word(): string {
    const from = this.#place
    while (!this.#endsWord(this.#text.charCodeAt(this.#place))) this.#place++
    if (this.#place === from) this.#fail('a value', `“${this.#text[from] ?? ''}”`)
    return this.#text.slice(from, this.#place)
  }

  #endsWord(code: number): boolean {
    return Number.isNaN(code) || ENDS_WORD[code] === 1 || this.#isBlank(code)
  }

  #atom(word: string): Edn {
    const first = word.charCodeAt(0)
    // Most words are keywords.
    if (first === 58) return word
    if ((first >= 48 && first <= 57) || first === 43 || first === 45) return numberOf(word)
    return Object.hasOwn(NAMES, word) ? (NAMES[word] as Edn) : word
  }

  /** Skips whitespace, comments and `#_` discards. */
  #skip(): void {
    for (;;) {
      while (this.#isBlank(this.#text.charCodeAt(this.#place))) this.#place++
      const char = this.#text[this.#place]
      const afterSlash = this.#isJson && char === '/' ? this.#text[this.#place + 1] : undefined
      if (afterSlash === '/' || (char === ';' && !this.#isJson)) {
        const end = this.#text.indexOf('\n', this.#place)
        this.#place = end === -1 ? this.#text.length : end
      } else if (afterSlash === '*') {
        const end = this.#text.indexOf('*/', this.#place + 2)
        if (end === -1) this.#fail('“*/” after this comment', 'the end')
        this.#place = end + 2
      } else if (char === '#' && !this.#isJson && this.#text[this.#place + 1] === '_') {
        this.#place += 2
        if (++this.#depth > MAX_DEPTH) this.#fail(`at most ${MAX_DEPTH} levels`, 'more')
        this.value()
        this.#depth--
      } else return
    }
  }

  /** Whitespace, commas and, in JSON, colons. ASCII is handled without a regular expression. */
  #isBlank(code: number): boolean {
    if (code <= 44) return code === 32 || code === 44 || (code >= 9 && code <= 13)
    return code === 58 ? this.#isJson : code >= 128 && RARE_BLANK.test(String.fromCharCode(code))
  }

  #lineHere(): number {
    while (this.#lineEnd < this.#place) {
      this.#lineEnd = endOfLine(this.#text, this.#lineEnd + 1)
      this.#line++
    }
    return this.#line
  }

  #fail(expected: string, found: string): never {
    throw new EdnError(`${this.#lineHere()}: expected ${expected}, found ${found}`)
  }
}

function endOfLine(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end === -1 ? text.length : end
}

/**
 * Parses without losing precision: EDN has 64-bit integers and arbitrary-precision `N` and `M`. Other words are
 * symbols.
 */
function numberOf(word: string): Edn {
  if (/^[+-]?\d+N?$/.test(word)) {
    const value = Number.parseInt(word, 10)
    return Number.isSafeInteger(value) ? value : BigInt(word.replace(/^\+|N$/g, ''))
  }
  if (!/^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?$/.test(word)) return word
  const isLong = word.endsWith('M') && word.replaceAll(/\D/g, '').length > 15
  return isLong ? word : Number.parseFloat(word)
}
