import { isMapping } from '../../base/formats/json.ts'
import { splitIndexHead } from '../../base/typed/index-head.ts'
import { quoted, readLines } from '../../base/typed/lines.ts'
import type { ProcessId } from '../../kernel/types.ts'
import { areNamed, checkColumns, readRows, type Row, type RowForm, splitRow, typedText } from './rows.ts'
import { isNumbered, oneOfServers, ServerNames } from './server-names.ts'

export interface StartNote {
  path: readonly string[]
  text: string
}

/** Thrown by `Given.refuse`, and caught by `readStart`. */
export class StartRefusal extends Error {
  readonly path: readonly string[]

  constructor(path: readonly string[], why: string) {
    super(why)
    this.path = path
  }
}

/** A part of `setup.start`, written as YAML data or as typed text. Its readers refuse bad input with the part's path. */
export class Given {
  readonly value: unknown
  readonly path: readonly string[]
  /** What the reader has assumed so far. All parts of a state share the list. */
  readonly notes: StartNote[]
  readonly names: ServerNames

  constructor(value: unknown, path: readonly string[] = [], notes: StartNote[] = [], names = new ServerNames()) {
    this.value = value
    this.path = path
    this.notes = notes
    this.names = names
  }

  /** Tells the user, in a clause, that a name was mapped, a row skipped or a default filled in. */
  note(text: string): void {
    if (!this.notes.some((one) => one.text === text && one.path[0] === this.path[0]))
      this.notes.push({ path: this.path, text })
  }

  /** It is left out or blank. */
  get isEmpty(): boolean {
    return this.text === ''
  }

  get text(): string {
    return typedText(this.value).trim()
  }

  refuse(why: string): never {
    throw new StartRefusal(this.path, why)
  }

  /** Refuses with `expected …, found …`. */
  expected(what: string): never {
    return this.refuse(`expected ${what}, found ${this.isEmpty ? 'nothing' : quoted(this.text)}`)
  }

  field(name: string): Given {
    return this.#child(name, isMapping(this.value) && Object.hasOwn(this.value, name) ? this.value[name] : undefined)
  }

  /** A piece of its text that a lab has cut out itself. Refusals name the same field. */
  part(text: string): Given {
    return new Given(text, this.path, this.notes, this.names)
  }

  /** The field's own name may come first: `N = 9`. */
  integer(min: number, max: number, what = 'a whole number'): number {
    const [, name, digits] = /^(?:(\w+)\s*[=:]\s*)?(-?\d+)$/.exec(this.text) ?? []
    const isOwn = name === undefined || name.toLowerCase() === this.path.at(-1)?.toLowerCase()
    const number = isOwn ? Number(digits) : Number.NaN
    return number >= min && number <= max ? number : this.expected(`${what} from ${min} to ${max}`)
  }

  /** One of these words, in any case. */
  oneOf<Word extends string>(among: readonly Word[]): Word {
    const lower = this.text.toLowerCase()
    return among.find((one) => one.toLowerCase() === lower) ?? this.expected(`one of ${among.join(', ')}`)
  }

  server(servers: readonly ProcessId[]): ProcessId {
    const id = this.names.find(this.text, servers) ?? this.expected(oneOfServers(servers))
    if (id !== this.text.toLowerCase() && this.names.nameOf(id) === undefined) this.note(`${this.text} is ${id}`)
    return id
  }

  /** Its words, at most `max`. White space, brackets and `, ; : = |` separate them; lists and mappings are flattened. */
  words(max: number, what = 'values'): Given[] {
    const text = this.text.replaceAll(/[<⟨〈](\d[^<>⟩〉]*|[^<>⟩〉\s,]*[\s,][^<>⟩〉]*)[>⟩〉]/g, ' $1 ')
    const words = text.split(/[\s,;:=|()[\]{}]+/).filter((word) => word !== '')
    return this.#atMost(words, max, what).map((word) => this.part(word))
  }

  /** The lines of its text that hold data. A table with a column for each name is turned, so that each name has a line. */
  lines(): string[] {
    const { lines, columns } = readLines(typedText(this.value), this)
    checkColumns(columns, this)
    return lines.map(({ text }) => text)
  }

  /** The rest of its table, and the first index, if a head such as `index 10 11 12` counts from a later one than 1. */
  indexHead(): { first: number; rest: Given } | null {
    const head = typeof this.value === 'string' ? splitIndexHead(this.value, this) : null
    return head && { first: head.first, rest: this.part(head.rest) }
  }

  /** The rows of its text, without the markup, head and rules of a table. */
  table(form: RowForm = 'words'): Row[] {
    const { value } = this
    const text = Array.isArray(value) ? value.map((one) => typedText(one)).join('\n') : typedText(value)
    const { rows, columns } = readRows(text, form, this)
    checkColumns(columns, this)
    return rows
  }

  /** Named rows, at most `max`: a mapping, or lines that each begin with a name. `Process 1` becomes `P1`. */
  rows(max: number, what = 'rows'): [name: string, value: Given][] {
    const { value } = this
    const named = ({ name, text, whole }: Row, _: number, all: readonly Row[]): [string, unknown] => {
      const firsts = new Set(all.map((row) => /^\p{L}+(?= +\d[^:=]*$)/u.exec(row.whole)?.[0]))
      const isByWord = all.length > 1 && firsts.size === all.length && !firsts.has(undefined)
      if (name !== null && !isByWord && !/^\p{Ll}\d* /u.test(whole)) return [name, text]
      const [, first = '', rest] = /^([^\s:=,|]*)\s*[:=,|]?(.*)$/s.exec(whole) ?? []
      this.note(`took the first word of each row as its name`)
      return [first, rest]
    }
    const rows = isMapping(value) ? Object.entries(value) : this.table().map(named)
    const names = rows.map(([name]) => name.replace(/^(\p{L})\p{L}* (?=\d+$)|^\p{L}+ (?=\p{L}$)/u, '$1'))
    return this.#atMost(rows, max, what).map(([typed, one], i) => {
      const name = names[i] || this.part(typedText(one)).expected('a name at the start of each row')
      if (names.indexOf(name) < i) this.refuse(`expected one row for ${name}, found two`)
      if (name !== typed) this.note(`${typed} is ${name}`)
      return [name, this.#child(name, one)]
    })
  }

  /** Reads a value for each server that has one, in the servers' order: from a mapping, a list or lines of text. */
  perServer<Value>(
    servers: readonly ProcessId[],
    read: (value: Given, server: ProcessId) => Value,
    form: RowForm = 'words',
  ): Record<ProcessId, Value> {
    const bare = (one: unknown) =>
      form === 'word' && typeof one === 'string' ? one.replace(/^[[(<⟨](\d[\d.]*)[\])>⟩]$/, '$1') : one
    const readAll = (ids: readonly ProcessId[], values: readonly unknown[]) => {
      this.#atMost([...values], servers.length, 'rows, one for each of the “servers”')
      const rows = servers.map((id) => [id, this.#child(id, bare(values[ids.indexOf(id)]))] as const)
      return Object.fromEntries(rows.flatMap(([id, row]) => (row.isEmpty ? [] : [[id, read(row, id)]])))
    }
    const { named, inOrder } = this.#readings(form)
    if (named === undefined) return readAll(servers, inOrder ?? [])
    const noted = this.notes.length
    const ids = this.#assign(named, servers)
    try {
      return readAll(
        ids,
        named.map(([, one]) => one),
      )
    } catch (error) {
      if (inOrder === undefined || !(error instanceof StartRefusal)) throw error
      this.notes.length = noted
      try {
        return readAll(servers, inOrder)
      } catch {
        throw error
      }
    }
  }

  /** Its rows by name, or in the servers' order. Both are possible for `1: X`, and for `- g3: dead` in a list. */
  #readings(form: RowForm): { named?: [string, unknown][]; inOrder?: readonly unknown[] } {
    const { value } = this
    if (isMapping(value)) return { named: Object.entries(value) }
    const pairs = (rows: readonly Row[]) => rows.map(({ name, text }): [string, unknown] => [name ?? '', text])
    if (Array.isArray(value)) {
      const rows = value.map((one) => splitRow(typedText(one), this))
      const isNamed = ({ name, text, whole }: Row) =>
        name !== null &&
        /^[^:]*:/.test(whole) &&
        !/^[^:]*[[({]/.test(whole) &&
        (isNumbered(name) || !/^\p{L}/u.test(text))
      return { inOrder: value, ...(rows.length > 0 && rows.every(isNamed) && { named: pairs(rows) }) }
    }
    const rows = this.table(form)
    const inOrder = rows.map(({ whole }) => whole)
    if (areNamed(rows, this))
      return { named: pairs(rows), ...(rows.every(({ name }) => /^\d/.test(name ?? '')) && { inOrder }) }
    if (rows.length > 0)
      this.note(rows.length === 1 ? 'this is the first server’s row' : 'rows without names follow the servers’ order')
    return { inOrder }
  }

  /** In a mapping, an unknown name beside known ones is a typo. */
  #assign(rows: readonly [string, unknown][], servers: readonly ProcessId[]): ProcessId[] {
    const names = rows.map(([name]) => name)
    const stray = rows.find(([name, one]) => one === null && /^\d/.test(name) && !names.every((key) => /^\d/.test(key)))
    if (stray !== undefined)
      this.refuse(`expected ${oneOfServers(servers)}, found ${quoted(stray[0])}; put a row with commas in [brackets]`)
    if (names.length > servers.length && !isMapping(this.value) && !names.every(isNumbered))
      this.#atMost(names, servers.length, 'rows, one for each of the “servers”')
    const isStrict =
      isMapping(this.value) && (rows.length < 2 || rows.some(([name, one]) => one === null || servers.includes(name)))
    return this.names.assign(names, servers, isStrict ? null : 0, this)
  }

  #atMost<Item>(items: Item[], max: number, what: string): Item[] {
    return items.length <= max ? items : this.refuse(`expected at most ${max} ${what}, found ${items.length}`)
  }

  #child(name: string, value: unknown): Given {
    return new Given(value, [...this.path, name], this.notes, this.names)
  }
}
