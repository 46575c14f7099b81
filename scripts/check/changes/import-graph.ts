import { posix } from 'node:path'
import { isContent } from './paths.ts'

/** The type check covers these, and they load nothing. */
const TYPE_IMPORT = /^(?:import|export) type (?:\{[^}]*\}|\* as \w+|\w+) from '[^']+'/gm
/** Any quoted path of a file, so that `import()`, workers and files that a test reads count as imports. */
const RELATIVE_PATH = /['"](\.\.?\/[\w./-]+\.\w+)(?:\?\w+)?['"]/g
const ROOT_PATH = /'((?:src|docs|examples)\/[\w./-]+\.\w+|[A-Z]+\.md)'/g
const LAB_FIELD = /\blab"?: "?(\w+)/g

const found = (text: string, pattern: RegExp): string[] => Array.from(text.matchAll(pattern), ([, part = '']) => part)

function importsIn(path: string, text: string): string[] {
  if (isContent(path)) return found(text, LAB_FIELD).map((lab) => `src/labs/${lab}/lab.ts`)
  const code = text.replaceAll(TYPE_IMPORT, '')
  const relative = found(code, RELATIVE_PATH).map((target) => posix.join(posix.dirname(path), target))
  return [...relative, ...found(code, ROOT_PATH)]
}

/** Which file needs which. A scenario needs the labs that it names. */
export class ImportGraph {
  readonly #imports = new Map<string, string[]>()
  readonly #importers = new Map<string, string[]>()

  constructor(files: ReadonlyMap<string, string>) {
    for (const [path, text] of files) {
      const imports = importsIn(path, text)
      this.#imports.set(path, imports)
      for (const target of imports) {
        const importers = this.#importers.get(target) ?? []
        importers.push(path)
        this.#importers.set(target, importers)
      }
    }
  }

  importsOf(path: string): readonly string[] {
    return this.#imports.get(path) ?? []
  }

  /** These files, and all that import them, directly or not. A deleted file keeps its importers. */
  dependentsOf(paths: readonly string[]): Set<string> {
    const reached = new Set(paths)
    for (const path of reached) for (const importer of this.#importers.get(path) ?? []) reached.add(importer)
    return reached
  }
}
