import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** A declaration with its signature and doc comment. */
export interface Declared {
  name: string
  signature: string
  says: string
}

/** The members of an interface, with the comment before each. */
export function membersOf(file: string, name: string): Declared[] {
  const text = readFileSync(file, 'utf8')
  const body = new RegExp(String.raw`export interface ${name} \{\n(.*?)\n\}`, 's').exec(text)?.[1] ?? ''
  return linesOf(body)
}

function linesOf(body: string): Declared[] {
  const found: Declared[] = []
  let says = ''
  for (const line of body.replaceAll(/\/\*\*(.*?)\*\//gs, (all) => all.replaceAll(/\s*\n\s*\*?/g, ' ')).split('\n')) {
    const comment = /^\s*\/\*\*(.*)\*\/\s*$/.exec(line)
    const member = /^ {2}(\w+)(.*)$/.exec(line)
    if (comment !== null) says = plain(comment[1])
    else if (member !== null) {
      found.push({ name: member[1] ?? '', signature: line.trim(), says })
      says = ''
    }
  }
  return found
}

/** A module's exports and re-exports, excluding types. */
export function exportsOf(file: string): Declared[] {
  const text = readFileSync(file, 'utf8')
  const passedOn = [...text.matchAll(/^export (type )?\{([^}]*)\} from '(\.[^']+)'/gms)].flatMap(
    ([, type, names = '', path = '']) =>
      type !== undefined
        ? []
        : names
            .split(',')
            .map((name) => name.trim())
            .filter((name) => name !== '' && !name.startsWith('type '))
            .map((name) => declared(join(dirname(file), path), name)),
  )
  const own = [...text.matchAll(/^export (?:async function|function|const|class) (\w+)/gm)].map(([, name = '']) =>
    declared(file, name),
  )
  return [...own, ...passedOn]
}

/** A function, a constant or a class where it is declared: its name with those of its parameters. */
function declared(file: string, name: string): Declared {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  const found = new RegExp(String.raw`export (?:async function|function|const|class) ${name}\b`).exec(text)
  if (found === null) return passedFrom(file, text, name)
  const before = text.slice(0, found.index).trimEnd()
  const comment = before.endsWith('*/') ? before.slice(before.lastIndexOf('/**') + 3, -2) : ''
  const after = text.slice(found.index + found[0].length).replace(/^(?: =)? ?(?:async )?(?:<[^(]*>)?/, '')
  const isFunction = found[0].includes('function') || /^\([^)]*\)[^=]*=>/s.test(after)
  return { name, signature: isFunction ? `${name}(${parametersOf(after)})` : name, says: plain(comment) }
}

/** The names in the parameter list at the start of the text. */
function parametersOf(text: string): string {
  let depth = 0
  const names = ['']
  for (const letter of text) {
    if ('({[<'.includes(letter)) depth++
    if (')}]>'.includes(letter)) depth--
    if (depth === 0) break
    if (depth === 1 && letter === ',') names.push('')
    else if (depth > 1 || letter !== '(') names.push(`${names.pop()}${letter}`)
  }
  return names
    .map((one) => /^[\s.]*(\w+|\{)/.exec(one)?.[1]?.replace('{', 'options') ?? '')
    .filter((one) => one !== '')
    .join(', ')
}

function passedFrom(file: string, text: string, name: string): Declared {
  const path = new RegExp(String.raw`\b${name}\b[^}]*\} from '(\.[^']+)'`).exec(text)?.[1]
  return path === undefined ? { name, signature: name, says: '' } : declared(join(dirname(file), path), name)
}

/** The first paragraph of a comment, without its marks. */
function plain(comment = ''): string {
  const [first = ''] = comment
    .replaceAll(/^\s*\* ?/gm, '')
    .trim()
    .split(/\n\s*\n/)
  return first.replaceAll(/\s+/g, ' ').trim()
}
