import { newSecret } from '../../assignments/secret.ts'
import { same } from '../../check/plain.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import type { Path } from '../../files/shape/path.ts'
import { BadInput } from '../bad-input.ts'
import { nameOf, STDIN } from '../files.ts'

/**
 * Gives each of these assignments a new secret, in whichever of the teacher's texts holds it. Comments and layout stay
 * as they are. Returns the texts that have changed, by path.
 */
export function addSecrets(titles: readonly string[], texts: ReadonlyMap<string, string>): Map<string, string> {
  const changed = new Map<string, string>()
  for (const title of titles) {
    const secret = newSecret()
    for (const [path, original] of texts) {
      const before = changed.get(path) ?? original
      const after = withSecretIn(before, path, title, secret)
      if (after !== before) changed.set(path, after)
    }
  }
  return changed
}

/** A course may list one assignment in several weeks. */
function withSecretIn(text: string, path: string, title: string, secret: string): string {
  const read = readScenarioText(text, path)
  if (!read.ok) return text
  const found = assignmentsIn(read.value.value).find(({ fields }) => fields.title === title && !('secret' in fields))
  if (found === undefined) return text
  if (path === STDIN)
    throw new BadInput(`site: expected a course file that can keep the secret of “${title}”, found ${nameOf(path)}`)
  found.fields.secret = secret
  const { line = 1, column = 1 } = read.value.where([...found.path, 'tasks']) ?? {}
  const lines = text.split(/(?<=\n)/)
  const offset = lines.slice(0, line - 1).join('').length + column - 1
  const newLine = `${text.includes('\r\n') ? '\r\n' : '\n'}${(lines[line - 1] ?? '').slice(0, column - 1).replaceAll(/\S/g, ' ')}`
  const key = text[offset] === '"' ? '"secret"' : 'secret'
  const isFirstInLine = lines[line - 1]?.slice(0, column - 1).trim() === ''
  // YAML's blocks need a new line, and braces need a comma. Reading the result tells which of them this is.
  const edited = [newLine, isFirstInLine ? `,${newLine}` : ', ']
    .map((separator) => `${text.slice(0, offset)}${key}: "${secret}"${separator}${text.slice(offset)}`)
    .find((candidate) => {
      const again = readScenarioText(candidate, path)
      return again.ok && same(again.value.value, read.value.value)
    })
  if (edited === undefined)
    throw new BadInput(`${path}: cannot add a secret to “${title}”. Write secret: "${secret}" beside its title`)
  return withSecretIn(edited, path, title, secret)
}

interface Found {
  path: Path
  fields: { title?: unknown; secret?: string }
}

/** The assignments that are written out in a valid course, or the one that an assignment file is. */
function assignmentsIn(value: unknown): Found[] {
  const file = value as Found['fields'] & { weeks?: { items?: { assignment?: unknown }[] | null }[] }
  if ('tasks' in file) return [{ path: [], fields: file }]
  return (file.weeks ?? []).flatMap(({ items }, w) =>
    (items ?? []).flatMap(({ assignment }, i) =>
      typeof assignment === 'object' && assignment !== null
        ? [{ path: ['weeks', w, 'items', i, 'assignment'], fields: assignment }]
        : [],
    ),
  )
}
