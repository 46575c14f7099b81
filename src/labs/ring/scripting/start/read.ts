import { type Given, listOf, type StartContext } from '../../../../kit/index.ts'
import type { GivenVersion, RingStart } from '../../protocol/store/positions.ts'
import { vectorText } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'

export const LIMITS = { size: 65_536, servers: 32, tokens: 16, keys: 64, replicas: 9, versions: 6 }

const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`)
const isName = (text: string): boolean => /^[\w-]{1,24}$/.test(text)

export function read(given: Given, { config }: StartContext<Ring>): RingStart {
  const isChord = config.protocol === 'chord'
  const size = readSize(inDecimal(given.field('size')), isChord)
  const servers = readServers(inDecimal(given.field('servers')), size, isChord)
  const own = !isChord && ownNames(given, servers.length)
  const versions = readVersions(given.field('versions'), servers.length || LIMITS.replicas)
  if (isChord && versions.length > 0)
    given.field('versions').refuse('Chord stores no values here; use the topic Copies')
  if (servers.length + versions.length === 0) given.field('servers').expected('positions, such as 10 35 60')
  const holders = new Set(versions.map(({ server }) => server))
  const empty = names(servers.length || Math.max(3, ...[...holders].map((id) => Number(id.slice(1))))).filter(
    (id) => !holders.has(id),
  )
  if (holders.size > 0 && empty.length > 0)
    given.field('versions').note(`${listOf(empty)} start${empty.length > 1 ? '' : 's'} empty`)
  const keys = readKeys(inDecimal(given.field('keys')), size)
  if (given.field('size').isEmpty && servers.length + keys.length > 0) given.field('size').note(`took ${size}`)
  const typed = `${given.field('servers').text} ${given.field('keys').text}`
  if (!typed.match(HEX)) return { size, servers, keys, versions, ...own }
  const [bare] = keys.find(([name]) => BARE_HEX.test(name)) ?? []
  if (bare !== undefined) given.field('keys').refuse(`expected 0x${bare} for an id, or a name that is no number`)
  if (/\b\d\d+\b/.test(typed)) given.note('numbers without 0x are decimal')
  return { size, servers, keys, versions, ...own, isHex: true }
}

/** The typed names, unless they only number the servers. */
function ownNames(given: Given, count: number): Pick<RingStart, 'names'> {
  const all = names(count).map((id) => [id, given.names.nameOf(id) ?? id] as const)
  return count === 0 || all.some(([, name]) => NUMBERED.test(name)) ? {} : { names: Object.fromEntries(all) }
}

const NUMBERED = /^(?:[nsp]|server|node)?\d+$/i

const HEX = /(?<=\b[nk]?)0x[\da-f]{1,8}\b/gi
const BARE_HEX = /^(?=.*\d)(?=.*[a-f])[\da-f]{1,4}$/i

export const inDecimal = (given: Given): Given =>
  given.text.match(HEX) ? given.part(given.text.replaceAll(HEX, (hex) => `${Number(hex)}`)) : given

export const positionText = ({ isHex }: Pick<RingStart, 'isHex'>, at: number): string =>
  isHex ? `0x${at.toString(16).toUpperCase()}` : `${at}`

export function write(start: RingStart) {
  const { size, servers, keys, versions } = start
  const text = (positions: readonly number[]) => positions.map((at) => positionText(start, at)).join(' ')
  return {
    size,
    ...(servers.length > 0 && {
      servers:
        !start.names && servers.every((own) => own.length === 1)
          ? text(servers.flat())
          : Object.fromEntries(servers.map((own, i) => [start.names?.[`n${i + 1}`] ?? `n${i + 1}`, text(own)])),
    }),
    ...(keys.length > 0 && {
      keys: keys.map(([key, at]) => (key === `${at}` ? text([at]) : `${key}: ${text([at])}`)).join(', '),
    }),
    ...(versions.length > 0 && {
      versions: Object.fromEntries(
        versions.map(({ server }) => [
          server,
          versions
            .filter((one) => one.server === server)
            .map((one) => `${one.key} = ${givenText(one)}`)
            .join(' | '),
        ]),
      ),
    }),
  }
}

export const givenText = ({ value, version }: GivenVersion): string =>
  `${value} ${typeof version === 'number' ? `t=${version}` : vectorText(version)}`

/** Only the order of positions decides who owns a key, so a table of angles or hashes can be scaled. */
const SCALE_DOWN = 'divide the size and all positions by the same number, and round them'
const SCALE_UP = 'multiply the size and all positions by the same number, such as 10'

function readSize(given: Given, isChord: boolean): number {
  if (given.isEmpty) return isChord ? 64 : 100
  const size = sizeIn(given)
  return isChord && (size & (size - 1)) !== 0 ? given.expected('a power of two for Chord, such as 64 or m = 6') : size
}

/** `100`, `N = 100`, `0–99`, `2^4`, `m = 4` or `4 bits`. */
function sizeIn(given: Given): number {
  const text = given.text.replace(/^n\s*=\s*/i, '')
  const [, power, bits, unit] = /^(2\s*\^|m\s*[=:])?\s*([1-9]|1[0-6])([ -]?bits?)?$/i.exec(text) ?? []
  if (power ?? unit) return 1 << Number(bits)
  const [, last] = /^0\s*(?:[-–—…]|\.{2,3}|to)\s*(\d+)$/.exec(text) ?? []
  if (Number(last ?? text) > LIMITS.size)
    given.refuse(`expected at most ${LIMITS.size} positions, found ${last ?? text}; ${SCALE_DOWN}`)
  if (last === undefined) return given.part(text).integer(2, LIMITS.size, 'a size, such as 100 or 2^9,')
  const size = given.part(last).integer(1, LIMITS.size - 1, 'a last position') + 1
  given.note(`took ${size} positions, with both 0 and ${last}`)
  return size
}

/** A position, or as in the Chord paper `N8` or `K54`. */
export function readPosition(word: Given, size: number): number {
  const position = Number(/^[nk]?(\d+)$/i.exec(word.text)?.[1])
  if (BARE_HEX.test(word.text)) word.expected(`a decimal position, or 0x${word.text} if it is hexadecimal`)
  if (/^\d*\.\d+$/.test(word.text)) word.refuse(`expected a whole position, found ${word.text}; ${SCALE_UP}`)
  if (position >= LIMITS.size) word.refuse(`expected a position below ${size}, found ${word.text}; ${SCALE_DOWN}`)
  return position < size ? position : word.expected(`a position from 0 to ${size - 1}`)
}

/** The words of a list or a table. A number that is a name keeps its colon: `1: 10`. A list may end with `and 14`. */
function listedWords(given: Given, max: number, what: string): Given[] {
  const isTable = typeof given.value === 'string' && given.text.includes('\n')
  const lines = isTable
    ? given.table().map(({ name, text, whole }) => (name === null ? whole : `${name}: ${text}`))
    : [given.text]
  const isCounted = lines.length > 1 && lines.every((line, i) => new RegExp(`^\\W*${i + 1}\\W+\\d+\\W*$`).test(line))
  const text = lines
    .map((line) => (isCounted ? line.replace(/^\W*(\d+)\W+/, '$1: ') : line))
    .join('; ')
    .replace(/(\d),?\s+and\s+([nk]?\d+)$/i, '$1 $2')
    .replaceAll(/\b(server|node|key|host) (?=\d+ *(?:[:=@→]|->|at ))/gi, '$1')
    .replaceAll(/(?<=\w) *(?:@|→|->| at ) *(?=\d)/g, ': ')
    .replaceAll(/(?<![\w.-])(\d+) *[:=](?! *(?:;|$))/g, `$1${NAME_MARK} `)
  if (/^(?:[<⟨{([] *\d+, *\d+ *[>⟩})\]][\s,;]*){2,}$/.test(text))
    given.note('read both numbers of each pair as positions; write “1: 10” for a name and its position')
  return given.part(text).words(max, what)
}

const NAME_MARK = '\u2236'
const nameOf = ({ text }: Given): string => text.replace(NAME_MARK, '')

/** Bare positions, one for each server; or names, each followed by its positions. */
function readServers(given: Given, size: number, isChord: boolean): number[][] {
  const isInBrackets = typeof given.value === 'string' && /^\[\s*(?:\[[^[\]]*\][\s,]*)+\]$/.test(given.text.trim())
  const value = isInBrackets ? given.text.match(/(?<=\[)[^[\]]*(?=\])/g)?.map((own) => [own]) : given.value
  const isNested = Array.isArray(value) && value.length > 1 && value.every(Array.isArray) && !isChord
  const listed = isNested ? given.part(value.map((own, i) => `n${i + 1}: ${own.join(' ')}`).join('; ')) : given
  const words = listedWords(listed, 2 * LIMITS.servers * LIMITS.tokens, 'positions')
  const isBare = [/^-?[\d.]+$/, /^n\d+$/i].some((form) => words.every(({ text }) => form.test(text)))
  const servers = isBare || isChord ? words.map((word) => [readPosition(word, size)]) : readNamed(given, words, size)
  if (isChord && !isBare) given.expected('only the ids of the nodes, such as 1 8 14')
  if (servers.length > LIMITS.servers)
    given.refuse(`expected at most ${LIMITS.servers} servers, found ${servers.length}`)
  const twice = servers.flat().find((at, i, all) => all.indexOf(at) < i)
  if (twice !== undefined) given.refuse(`expected one server at each position, found two at ${twice}`)
  return isChord ? servers.toSorted(([a = 0], [b = 0]) => a - b) : servers
}

/** A ring that is listed in order names a server once for each of its virtual nodes. */
function positionsByName(words: readonly Given[], size: number) {
  const rows: { name: Given; positions: number[] }[] = []
  for (const word of words) {
    if (/^\p{L}/u.test(word.text) || word.text.endsWith(NAME_MARK))
      rows.push({ name: word.part(nameOf(word)), positions: [] })
    else
      (rows.at(-1) ?? word.expected('only positions, or a name before the positions of each server')).positions.push(
        readPosition(word, size),
      )
  }
  const firsts = rows.filter((row) => row === rows.find(({ name }) => name.text === row.name.text))
  return firsts.map(({ name }) => {
    const own = rows.filter((row) => row.name.text === name.text).map((row) => row.positions)
    const count = own.some(({ length }) => length === 0) ? 0 : own.flat().length
    if (count === 0 || count > LIMITS.tokens)
      name.refuse(`expected 1 to ${LIMITS.tokens} positions for ${name.text.slice(0, 24)}, found ${count}`)
    return { name, positions: own.flat() }
  })
}

function readNamed(given: Given, words: readonly Given[], size: number): number[][] {
  const rows = positionsByName(words, size)
  const all = names(rows.length)
  const typed = rows.map(({ name }) => name.text)
  const numbers = typed.map((name) => Number(/\d+$/.exec(name)?.[0]))
  // n2 stays n2 wherever it is listed. Other names count in their order: `B`, `db7`, or `N8` for the server at 8.
  const isCounted =
    all.every((_, i) => numbers.includes(i + 1)) ||
    (typed.every((name) => NUMBERED.test(name)) && rows.some(({ positions }, i) => positions[0] !== numbers[i]))
  if (!isCounted) for (const [i, name] of typed.entries()) given.names.add(name, `n${i + 1}`)
  const refuse = (why: string) =>
    given.refuse(why.replace(/;.*/, `; number the servers without gaps, or call them A, B and so on`))
  const ids = given.names.assign(typed, all, 0, { note: (text) => given.note(text), refuse })
  for (const [i, name] of typed.entries()) if (!NUMBERED.test(name)) given.names.add(name, ids[i] ?? '')
  return all.map((id) => rows[ids.indexOf(id)]?.positions ?? [])
}

function readKeys(given: Given, size: number): RingStart['keys'] {
  const words = listedWords(given, 2 * LIMITS.keys, 'names and positions')
  const isBare = words.every(({ text }) => /^k\d+$/i.test(text))
  const keys = new Map<string, number>()
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const isNamed = !isBare && !/^-?[\d.]+$/.test(word.text)
    if (isNamed && !isName(nameOf(word))) word.expected('a name of at most 24 letters, digits, _ or -')
    const position = readPosition(isNamed ? (words.shift() ?? word.expected('a position after each name')) : word, size)
    const key = isNamed ? nameOf(word) : `${position}`
    if (keys.has(key)) given.refuse(`expected each key once, found ${key} twice`)
    keys.set(key, position)
  }
  return keys.size > LIMITS.keys ? given.refuse(`expected at most ${LIMITS.keys} keys, found ${keys.size}`) : [...keys]
}

function readVersions(given: Given, servers: number): GivenVersion[] {
  const rows = given.perServer(names(servers), (row, server) => {
    // In a grid, a bar also separates a value from its version.
    const entries = row.text.split(/\|(?!\s*(?:[[(<⟨{]|(?:@|[tv]\s*=?)?\s*\d+\s*(?:\||$)))/)
    if (entries.length > LIMITS.versions)
      row.refuse(`expected at most ${LIMITS.versions} versions, found ${entries.length}`)
    return entries.map((entry) => ({
      server,
      ...readVersion(
        entry
          .replace('|', ' ')
          .trim()
          .replace(/^[[(<⟨](.*(?:[\])>⟩]|(?:t ?=|@) ?\d+))[\])>⟩]$/, '$1'),
        row,
      ),
    }))
  })
  const all = Object.values(rows).flat()
  if (all.some(({ key }) => key === 'x') && !/\bx ?[=:]/.test(given.text))
    given.note('a value without a key belongs to x')
  return new Set(all.map(({ version }) => typeof version)).size > 1
    ? given.refuse('expected vectors on all values or timestamps on all, found both')
    : withSmallStamps(all, given)
}

/** A Unix time in nanoseconds does not fit a number. */
type TypedVersion = Omit<GivenVersion, 'version'> & { version: bigint | Exclude<GivenVersion['version'], number> }

const LATEST_STAMP = 999_999

/** The run's clocks start at 0, so a Unix time would beat every later write. Such timestamps keep only their order. */
function withSmallStamps(all: readonly TypedVersion[], given: Given): GivenVersion[] {
  const typed = all.flatMap(({ version }) => (typeof version === 'bigint' ? version : []))
  const stamps = [...new Set(typed)].toSorted((a, b) => Number(a - b))
  const isRanked = stamps.some((stamp) => stamp > LATEST_STAMP)
  const small = (stamp: bigint) => (isRanked ? stamps.indexOf(stamp) + 1 : Number(stamp))
  if (isRanked)
    given.note(
      `only the order of timestamps matters, so ${listOf(
        stamps.map((stamp) => `${stamp} is t=${small(stamp)}`),
        { max: 6 },
      )}`,
    )
  return all.map(({ version, ...one }) => ({ ...one, version: typeof version === 'bigint' ? small(version) : version }))
}

function readVersion(text: string, row: Given): Omit<TypedVersion, 'server'> {
  const malformed = () =>
    row.expected(
      'a value and its version, such as “latte [2,1,0]”, “x = latte [n1:2, n2:1]” or “latte t=5”, with | between siblings',
    )
  const [, key = 'x', value = '', rest = ''] =
    /^(?:([\w-]{1,24})\s*[=:]\s*)?([^\s,=@[(<⟨{]{1,24})(?=[\s,@[(<⟨{])[\s,]*(.+)$/.exec(text) ?? malformed()
  const [, stamp] = /^(?:@|[tv]\s*=?)?\s*(\d+)$/i.exec(rest) ?? []
  if (stamp !== undefined)
    return {
      key,
      value,
      version: stamp.length <= 20 ? BigInt(stamp) : row.expected('a timestamp of at most 20 digits'),
    }
  const words = rest.split(/[\s,:=()[\]<>⟨⟩{}]+/).filter((word) => word !== '')
  const entries = words.every((word) => /^\d+$/.test(word))
    ? words.map((count, i) => [`n${i + 1}`, count])
    : words.flatMap((name, i) => (i % 2 === 0 ? [[name.replace(/^[nsp](?=\d+$)/i, 'n'), words[i + 1]]] : []))
  if (entries.some(([name = '', count = '']) => !/^[a-z]\w{0,5}$/i.test(name) || !/^\d{1,4}$/.test(count))) malformed()
  if (entries.length > LIMITS.replicas || new Set(entries.map(([name]) => name)).size < entries.length)
    row.expected(`a vector of at most ${LIMITS.replicas} different entries`)
  const counted = entries.flatMap(([name = '', count]) => (Number(count) > 0 ? [[name, Number(count)] as const] : []))
  if (counted.length === 0) row.expected('a vector that counts at least one write')
  return { key, value, version: Object.fromEntries(counted.toSorted(([a], [b]) => (a < b ? -1 : 1))) }
}
