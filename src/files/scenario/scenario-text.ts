import { type Document, isMap, isScalar, isSeq, Lexer, LineCounter, type Node, parseDocument, visit } from 'yaml'
import { fail, ok, type Result } from '../../base/result.ts'
import { type Path, pathText } from '../shape/path.ts'
import { withoutFences } from '../../base/code-fence.ts'
import { fieldsOf, PROSE, readAsTyped } from './as-typed.ts'
import { jsonOffset, type JsonRead, readJson } from './json-text.ts'
import { sizeProblem } from './limits.ts'

/** A position in a text. Both numbers start at 1. */
export interface Place {
  line: number
  column: number
}

export interface ScenarioText {
  value: unknown
  /** Places where valid YAML probably does not say what its writer meant. */
  warnings?: readonly string[]
  /** The position of this path or its nearest existing ancestor, or null. */
  where(path: Path): Place | null
}

/** Maximum YAML tokens, about 2,500 script parts. Some larger inputs take seconds to parse. */
const MAX_WORDS = 100_000

/**
 * Reads the text of a scenario file, in JSON or in YAML. The error is one sentence that begins with the name and, where
 * there is one, the line and column.
 */
export function readScenarioText(text: string, name: string): Result<ScenarioText> {
  try {
    return read(withoutFences(text.replace(/^\uFEFF/, '')), name)
  } catch (error) {
    // Pass on the library's message for unexpected errors.
    return fail(`${name}: expected ${formOf(name)}; ${firstLine(error)}`)
  }
}

function read(text: string, name: string): Result<ScenarioText> {
  const tooBig = sizeProblem(name, 'a scenario', text.length)
  if (tooBig !== null) return fail(tooBig)
  const why = kindProblem(text)
  if (why !== null) return fail(`${name}: expected ${formOf(name)}, found ${why}`)
  const json = readJson(text)
  const isYaml = !json.ok && json.problem.why === null && !/\.json$/i.test(name)
  return isYaml ? readYaml(text, name) : fromJson(json, text, name)
}

function fromJson(json: JsonRead, text: string, name: string): Result<ScenarioText> {
  if (json.ok) return ok({ value: json.value, where: (path) => placeOf(text, jsonOffset(text, path)) })
  const { at, why, path = [] } = json.problem
  const field = path.length === 0 ? '' : ` ${pathText(path)}`
  return fail(`${name}${placeText(placeOf(text, at))}${field}: ${why ?? `expected JSON, found ${quoted(text, at)}`}`)
}

function readYaml(said: string, name: string): Result<ScenarioText> {
  const text = withPlainSpaces(said.replaceAll(/\r(?!\n)/g, '\n'))
  const tangled = tangle(text)
  if (tangled === null) return parseYaml(text, name)
  const { at, expected } = tangled
  return fail(`${name}${placeText(placeOf(text, at))}: expected ${expected}, found ${quoted(text, at)}`)
}

/** Texts from the web and from word processors have no-break spaces where YAML wants plain ones. */
function withPlainSpaces(text: string): string {
  if (!text.includes('\u00A0')) return text
  const plain = (found: string): string => found.replaceAll('\u00A0', ' ')
  return text
    .replaceAll(/^[ \u00A0]*(?:-[ \u00A0]+)*(?:[\w$]+:[ \u00A0]+)?/gm, plain)
    .replaceAll(/\{[^{}\n]*\}/g, (braces) => braces.replaceAll(/[{,][ \u00A0]*[\w$]+:[ \u00A0]+/g, plain))
}

/** Uses the core schema only: no custom tags, no merge keys, and only string keys. */
function parseYaml(text: string, name: string): Result<ScenarioText> {
  const lines = new LineCounter()
  const document = parseDocument(text, {
    lineCounter: lines,
    logLevel: 'error',
    prettyErrors: false,
    resolveKnownTags: false,
    stringKeys: true,
    // The library's check is quadratic; `unfitNode` finds duplicate keys in one pass.
    uniqueKeys: false,
  })
  const at = (offset: number): string => placeText(place(lines, offset))
  const problem = document.errors[0] ?? document.warnings[0]
  if (problem?.code === 'MULTIPLE_DOCS') {
    return fail(`${name}${at(problem.pos[0])}: expected one document, found a second`)
  }
  if (problem?.code === 'NON_STRING_KEY') {
    return fail(`${name}${at(problem.pos[0])}: expected the name of a field, found ${quoted(text, problem.pos[0])}`)
  }
  if (problem !== undefined) {
    const why = USUAL[problem.code] ?? `expected ${formOf(name)}; ${lowered(firstLine(problem))}`
    return fail(`${name}${at(problem.pos[0])}: ${why}`)
  }
  const unfit = unfitNode(document)
  if (unfit !== null) return fail(`${name}${at(unfit.offset)}: ${unfit.why}`)
  readAsTyped(document)
  return ok({
    value: document.toJS() as unknown,
    warnings: cutTexts(document, text).map(({ offset, why }) => `${name}${at(offset)}: ${why}`),
    where: (path) => place(lines, offsetOf(document.contents, path)),
  })
}

/**
 * Finds words such as `Lecture #1` or `g3 suspect #2`, of which YAML drops the end, and rows of a given state that it joins.
 * A comment like `# check this` is taken as meant.
 */
function cutTexts(document: Document, text: string): { why: string; offset: number }[] {
  const found: { why: string; offset: number }[] = []
  visit(document, {
    Scalar(_key, node, path) {
      const fields = fieldsOf(path)
      const depth = fields.length - fields.findLastIndex((name, i) => name === 'start' && fields[i - 1] === 'setup')
      const offset = startOf(node)
      const isGiven = depth <= fields.length
      if (
        node.type === 'PLAIN' &&
        (isGiven || PROSE.test(fields.at(-1) ?? '')) &&
        /^(\S| \d)/.test(node.comment ?? '')
      ) {
        const why = `“#${firstLine(node.comment)}” is left out, because # starts a comment; put the whole text in quotes`
        found.push({ why, offset })
      }
      const lines = text.slice(offset, node.range?.[1]).replace(/^>.*/, '').trim()
      if (isGiven && depth === 2 && node.type !== 'BLOCK_LITERAL' && /[^;,\s]\s*\n/.test(lines))
        found.push({ why: `YAML joins these lines into one; write “${fields.at(-1)}: |” to keep them apart`, offset })
    },
  })
  return found
}

/** The warnings about a file's text. An invalid file has none, because reading it fails. */
export function warningsIn(text: string, name: string): readonly string[] {
  const file = /\s#(\S| \d)|\bstart:/.test(text) ? readScenarioText(text, name) : null
  return file?.ok ? (file.value.warnings ?? []) : []
}

/** Friendlier messages for the most common YAML errors. */
const USUAL: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'expected spaces at the start of the line, found a tab',
  BLOCK_AS_IMPLICIT_KEY:
    'expected one value, found another field in it or indented below it; put a text with a colon in quotes',
  MULTILINE_IMPLICIT_KEY: 'expected a field with a colon behind it, found a line without',
}

/** Detects empty and binary files. */
function kindProblem(text: string): string | null {
  if (/^\s*$/.test(text)) return 'an empty file'
  // oxlint-disable-next-line no-control-regex -- these are what tells noise from text
  return /[\u0000-\u0008\u000B\u000C\u000E-\u001F]/.test(text) ? 'something that is no text' : null
}

/**
 * Rejects YAML that is too long or too deeply nested, in one lexer pass. A typical scenario has five levels and a few
 * thousand tokens, far below the limits.
 */
function tangle(text: string): { at: number; expected: string } | null {
  let at = 0
  let words = 0
  let depth = 0
  let onLine = 0
  for (const word of new Lexer().lex(text)) {
    if (++words > MAX_WORDS) return { at, expected: 'at most 100,000 words of YAML (JSON may have more)' }
    if (word === '[' || word === '{') depth++
    else if (word === ']' || word === '}') depth = Math.max(0, depth - 1)
    else if (word === '?') return { at, expected: 'a plain key' }
    else if (word.startsWith('\n') || word.startsWith('\r')) onLine = 0
    else if (word === '-' || word.startsWith('&') || word.startsWith('!')) onLine++
    if (depth > 50 || onLine > 50 || (word.length > 500 && /^ +$/.test(word))) {
      return { at, expected: 'at most 50 levels of nesting' }
    }
    // The lexer's control tokens are not part of the source text.
    if (!MARKS.has(word)) at += word.length
  }
  return null
}

const MARKS = new Set(['\u0002', '\u0018', '\u001F'])

/** Rejects duplicate keys, which hide values, and aliases, which can expand until memory runs out. */
function unfitNode(document: Document): { why: string; offset: number } | null {
  let found: { why: string; offset: number } | null = null
  visit(document, {
    Alias(_key, alias) {
      found = { why: `expected every value written out, found the alias “*${alias.source}”`, offset: startOf(alias) }
      return visit.BREAK
    },
    Map(_key, map) {
      const keys = new Set<unknown>()
      for (const { key } of map.items) {
        const name = isScalar(key) ? key.value : key
        if (keys.has(name)) {
          found = { why: `expected each field once, found “${String(name)}” a second time`, offset: startOf(key) }
          return visit.BREAK
        }
        keys.add(name)
      }
      return undefined
    },
  })
  return found
}

/** The offset of a path: the key of a field, or the start of a list item. */
function offsetOf(contents: unknown, path: Path): number {
  let node = contents
  let offset = startOf(node)
  for (const step of path) {
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => isScalar(key) && key.value === step)
      if (pair === undefined) break
      offset = startOf(pair.key)
      node = pair.value
    } else if (isSeq(node) && typeof step === 'number' && step < node.items.length) {
      node = node.items[step]
      offset = startOf(node)
    } else break
  }
  return offset
}

const startOf = (node: unknown): number => (node as Node | null)?.range?.[0] ?? 0

function place(lines: LineCounter, offset: number): Place | null {
  const { line, col } = lines.linePos(offset)
  return line === 0 ? null : { line, column: col }
}

function placeOf(text: string, offset: number): Place {
  let line = 1
  let start = 0
  for (let end = text.indexOf('\n'); end !== -1 && end < offset; end = text.indexOf('\n', start)) {
    line++
    start = end + 1
  }
  return { line, column: offset - start + 1 }
}

export const placeText = (at: Place | null): string => (at === null ? '' : `:${at.line}:${at.column}`)

const formOf = (name: string): string => (/\.json$/i.test(name) ? 'JSON' : 'YAML or JSON')

function quoted(text: string, at: number): string {
  if (/^[\r\n]/.test(text.slice(at, at + 1))) return 'a new line'
  const word = /^[^\s,:{}[\]"]{1,30}|^[^]/u.exec(text.slice(at, at + 40))?.[0]
  return word === undefined ? 'the end of the file' : `“${word}”`
}

const firstLine = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).split('\n', 1)[0]?.slice(0, 200) ?? ''

const lowered = (sentence: string): string => sentence.charAt(0).toLowerCase() + sentence.slice(1)
