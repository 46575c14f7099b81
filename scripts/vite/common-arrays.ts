import type { Plugin } from 'vite'

/** The helpers of d3-array that stages use from the start. */
const COMMON = new Set('bisectLeft bisectRight cumsum greatest least max mean pairs range sort sum'.split(' '))
const COPY = 'virtual:common-arrays'
/** The TypeScript transform prints each import on one line, without its types. */
const FROM_D3 = /^import \{ ([^}\n]+) \} from "d3";$/gm

/**
 * Takes d3-array's common helpers from a second copy of it. The library is one module, so a stage that imports `range`
 * would otherwise load all that any chart uses.
 */
export const commonArrays = (): Plugin => ({
  name: 'netsplit:common-arrays',
  apply: 'build',
  resolveId: {
    filter: { id: new RegExp(`^${COPY}$`) },
    async handler(_source, importer) {
      const d3 = await this.resolve('d3', importer)
      const arrays = (await this.resolve('d3-array', d3?.id)) ?? this.error('d3-array is not installed')
      return { id: `${arrays.id}?common`, moduleSideEffects: false }
    },
  },
  transform: {
    order: 'post',
    filter: { id: /\/src\/.*\.tsx?$/, code: 'from "d3"' },
    // Each import keeps its line, so the source map stays valid.
    handler: (code) => ({ code: code.replaceAll(FROM_D3, (_line, names: string) => importsOf(names)), map: null }),
  },
})

const importsOf = (names: string): string =>
  names
    .split(', ')
    .map((name) => `import { ${name} } from "${COMMON.has(name) ? COPY : 'd3'}";`)
    .join(' ')
