import type { Rolldown } from 'vite'

/** Follows a build's imports. It asks Rolldown once for each module, because each answer is copied out of Rust. */
export class ModuleGraph {
  readonly #context: Rolldown.ChunkingContext
  readonly #imports = new Map<string, { eager: string[]; all: string[] }>()

  constructor(context: Rolldown.ChunkingContext) {
    this.#context = context
  }

  /** These modules and what they import, directly or not. `all` also follows `import()`. */
  reachedFrom(files: readonly string[], kind: 'eager' | 'all' = 'eager'): ReadonlySet<string> {
    const reached = new Set(files)
    for (const file of reached) for (const next of this.importsOf(file)[kind]) reached.add(next)
    return reached
  }

  importsOf(file: string) {
    const known = this.#imports.get(file)
    if (known !== undefined) return known
    const info = this.#context.getModuleInfo(file)
    if (info === null) throw new Error(`${file}: expected it in the page's build; correct scripts/vite/bundles.ts`)
    const imports = { eager: info.importedIds, all: [...info.importedIds, ...info.dynamicallyImportedIds] }
    this.#imports.set(file, imports)
    return imports
  }
}
