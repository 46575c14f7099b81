// Builds the library, CLI and Playwright fixtures into `dist-node`, with the types that `tsc -b` has written.
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, minify, normalizePath, type Plugin } from 'vite'
import { notices } from './package-notices.ts'
import { packTypes } from './package-types.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const outDir = join(root, 'dist-node')

/** Entry points, by output file name. */
const ENTRIES = {
  index: 'src/index.ts',
  playwright: 'src/playwright/index.ts',
  netsplit: 'src/cli/main.ts',
  'hunt-worker': 'src/cli/hunt/worker.ts',
  'check-worker': 'src/cli/check/worker.ts',
  'grade-worker': 'src/cli/grade/worker.ts',
  'survey-worker': 'src/cli/survey/worker.ts',
  'figures-worker': 'src/cli/figures/worker.ts',
  bench: 'bench/packed.ts',
}
const TYPES = ['src/index.ts', 'src/playwright/index.ts', 'src/embed/module.ts']

/** Replaces modules that read repository folders with their `*.packed.ts` variants. */
const packed: Plugin = {
  name: 'netsplit:packed',
  enforce: 'pre',
  resolveId(source, importer) {
    const found = /^(\.{1,2}\/(?:.*\/)?(?:home|loaders))\.ts$/.exec(source)
    if (found === null || importer === undefined) return null
    return normalizePath(join(dirname(importer), `${found[1]}.packed.ts`))
  },
}

/** Our own code stays readable in stack traces. Chunks that are mostly other projects' code are minified. */
const smallLibraries: Plugin = {
  name: 'netsplit:small-libraries',
  async generateBundle(_, bundle) {
    for (const chunk of Object.values(bundle)) {
      if (chunk.type !== 'chunk' || chunk.isEntry) continue
      const foreign = Object.entries(chunk.modules).filter(([id]) => id.includes('node_modules'))
      if (foreign.reduce((sum, [, { renderedLength }]) => sum + renderedLength, 0) > 0.8 * chunk.code.length)
        chunk.code = (await minify(chunk.fileName, chunk.code, { module: true })).code
    }
  },
}

const built = await build({
  root,
  configFile: false,
  logLevel: 'warn',
  plugins: [packed, smallLibraries],
  publicDir: false,
  ssr: { noExternal: true, external: ['@playwright/test'] },
  build: {
    ssr: true,
    outDir,
    emptyOutDir: true,
    target: 'node26',
    minify: false,
    rolldownOptions: {
      input: Object.fromEntries(Object.entries(ENTRIES).map(([name, file]) => [name, join(root, file)])),
      experimental: { attachDebugInfo: 'none' },
      checks: { pluginTimings: false },
      output: {
        comments: { jsdoc: false },
        entryFileNames: '[name].js',
        chunkFileNames: '[name]-[hash].js',
        banner: ({ name }) => (name === 'netsplit' ? '#!/usr/bin/env node' : ''),
      },
    },
  },
})
const outputs = [built].flat().flatMap((each) => ('output' in each ? each.output : []))
const modules = outputs.flatMap((each) => (each.type === 'chunk' ? each.moduleIds : []))
writeFileSync(join(outDir, 'THIRD-PARTY.txt'), notices(modules))
packTypes(root, TYPES, join(outDir, 'types'))
