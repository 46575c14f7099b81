import type { Plugin } from 'vite'

/** The TypeScript transform prints each import on one line, in this form. */
const NAMED_IMPORT = /^import \{ ([^}\n]+) \} from ("\.[^"]+\.ts");$/gm

/**
 * For unit tests: copies each named import into a constant. Vitest otherwise calls a getter at every use of an import,
 * which slows the engines down. The meaning is the same because lint refuses import cycles and mutable exports.
 */
export function bindImports(): Plugin {
  return {
    name: 'netsplit:bind-imports',
    apply: () => process.env['VITEST'] !== undefined,
    enforce: 'post',
    transform(code, id) {
      if (!/\/src\/.*(?<!\.test)\.ts$/.test(id)) return null
      // Each import keeps its line, so the source map stays valid.
      return { code: code.replaceAll(NAMED_IMPORT, bind), map: null }
    },
  }
}

const bind = (_line: string, names: string, file: string, at: number): string =>
  `import * as module${at} from ${file}; const { ${names.replaceAll(' as ', ': ')} } = module${at};`
