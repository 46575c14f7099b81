import { shorten } from '../../base/text/shorten.ts'
import { isMapping, jsonIn } from '../../base/formats/json.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { type Body, brief } from '../../check/maelstrom/json.ts'

export interface Printed {
  src: string
  dest: string
  body: Body
  /** The body as it was printed, so that numbers keep all their digits. */
  text: string
}

const MAX_DEPTH = 200

/** Reads a line of a program's standard output. An error continues the sentence “n0 printed …”. */
export function readPrinted(line: string, exists: (id: string) => boolean): Result<Printed> {
  const wrong = (what: string) => fail(`${what}: ${shorten(line, 200)}`)
  const value = jsonIn(line)
  if (value === undefined) {
    if (/\}\s*\{/.test(line)) return wrong('several messages without a newline between them')
    return wrong('a line that is not JSON (logs belong on standard error)')
  }
  if (!isMapping(value) || !isMapping(value['body']))
    return wrong('a line that is not an object with src, dest and body')
  const { src, dest, body } = value
  if (typeof dest !== 'string' || !exists(dest)) return wrong(`a message to the unknown dest ${brief(dest)}`)
  if (typeof src !== 'string' || !exists(src)) return wrong(`a message from the unknown src ${brief(src)}`)
  const text = bodyIn(line)
  return text === null ? wrong(`a message nested more than ${MAX_DEPTH} levels deep`) : ok({ src, dest, body, text })
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]/g

/** The text of the object under the top-level key `body`, in valid JSON. */
function bodyIn(line: string): string | null {
  let depth = 0
  let start = 0
  let key = ''
  let body: string | null = null
  TOKEN.lastIndex = 0
  for (let match = TOKEN.exec(line); match !== null; match = TOKEN.exec(line)) {
    const [token] = match
    if (token === '{' || token === '[') {
      if (++depth === 2) start = match.index
      if (depth > MAX_DEPTH) return null
    } else if (token === '}' || token === ']') {
      if (--depth === 1 && JSON.parse(key) === 'body') body = line.slice(start, match.index + 1)
    } else if (depth === 1) key = token
  }
  return body
}
