import { fail, ok, type Result } from '../../base/result.ts'

/** One setting of a properties file, with its first line number. */
export interface Property {
  readonly key: string
  readonly value: string
  readonly line: number
}

/**
 * Reads a text as Java reads `.properties` files: `key=value`, `key: value` or `key value`; comments begin with # or !, a
 * backslash at the end continues the line, and a backslash elsewhere escapes the next character (java.util.Properties).
 */
export function readProperties(text: string, name: string): Result<readonly Property[]> {
  const properties: Property[] = []
  for (const { text: whole, line } of logicalLines(text)) {
    const [, key = '', value = ''] = KEY_AND_VALUE.exec(whole) ?? []
    if (BROKEN_CODE.test(whole))
      return fail(`${name}:${line}: expected four hexadecimal digits after \\u; write \\\\ for a backslash`)
    properties.push({ key: unescaped(key), value: unescaped(value).trim(), line })
  }
  return ok(properties)
}

/** The key ends at the first =, : or space that is not escaped. */
const KEY_AND_VALUE = /^((?:\\.|[^\\=:\s])*)[ \t\f]*[=:]?[ \t\f]*(.*)$/s
const BROKEN_CODE = /(?<!\\)(?:\\\\)*\\u(?![\da-fA-F]{4})/

/** The lines that hold a setting, each with the lines that continue it. */
function logicalLines(text: string): { text: string; line: number }[] {
  const lines: { text: string; line: number }[] = []
  let isContinued = false
  for (const [i, natural] of text.split(/\r\n|\r|\n/).entries()) {
    const rest = natural.replace(/^[ \t\f]+/, '')
    if (!isContinued && (rest === '' || /^[#!]/.test(rest))) continue
    const before = isContinued ? lines.pop() : undefined
    isContinued = /(?<!\\)(?:\\\\)*\\$/.test(rest)
    const own = isContinued ? rest.slice(0, -1) : rest
    lines.push({ text: (before?.text ?? '') + own, line: before?.line ?? i + 1 })
  }
  return lines
}

const unescaped = (text: string): string =>
  text.replace(/\\(?:u([\da-fA-F]{4})|(.))/gs, (_, code: string | undefined, sign: string) =>
    code === undefined ? (ESCAPES[sign] ?? sign) : String.fromCharCode(Number.parseInt(code, 16)),
  )

const ESCAPES: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' }

/**
 * Whether a text begins like a list of settings: `key=value`, or a key with a dot in it. Scenarios and histories do not.
 */
export const looksLikeProperties = (text: string): boolean =>
  /^(?:(?:export |- )?[A-Za-z_][\w.-]*[ \t]*=|[A-Z]+_[A-Z\d_]+:|\w+ configs for |[A-Za-z_][\w-]*(?:\.[\w-]+)+[ \t]*[:= \t])/.test(
    firstLineOf(text),
  )

/** The start of the first line that is neither blank nor a comment. A repeat without a limit can overflow the stack. */
const firstLineOf = (text: string): string => /^[^\S\n\r]{0,1000}([^#!\s].{0,999})/m.exec(text)?.[1] ?? ''
