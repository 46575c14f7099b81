// An input of every build.
import '../generate/lab-exports.mjs'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { TEMPLATES } from '../../src/files/saved-runs/html-file.ts'
import { chapterFiles, chapterPaths } from '../chapters/files.ts'
import { CODE, CONTENT, MANUAL, SHELL } from './inputs.ts'
import type { Output } from './update.ts'

export const ROOT = fileURLToPath(new URL('../..', import.meta.url))

const VITE_BUILD = ['vite', 'build', '--logLevel', 'warn'] as const
const EMBED_SCRIPTS = ['netsplit-embed.js', 'netsplit-embed.classic.js']
/** The schemas and templates, which are copied into the page's folder after its build. */
const COPIED_IN = new RegExp(`(${['schema.json', ...Object.values(TEMPLATES)].join('|')})$`)
const OF_PAGE = [CODE, MANUAL, SHELL]

const chapterTexts = chapterPaths(ROOT).map(({ name, path }) => ({ name, path: relative(ROOT, path) }))
const tableOfContents = () => chapterFiles(ROOT).map(({ entry }) => entry)

const COMPILER_FOLDER = 'node_modules/.cache/chapter-compiler'

/** A bundle starts at once. A loader would first translate a thousand files for each chapter. */
export const chapterCompiler: Output = {
  name: 'the compiler of chapters',
  commands: [[process.execPath, 'scripts/chapters/bundle-compiler.ts', COMPILER_FOLDER]],
  reads: [CODE],
  files: [COMPILER_FOLDER],
}

const CHAPTERS_FOLDER = 'node_modules/.cache/chapters'

/** By name: each chapter with the runs of its figures. Its files are its data, and its text as HTML. */
export const chapters = new Map(
  chapterTexts.map(({ name, path }): [string, Output] => [
    name,
    {
      name: `the chapter “${name}”`,
      commands: [[process.execPath, `${COMPILER_FOLDER}/write.js`, name, CHAPTERS_FOLDER]],
      reads: [{ paths: [path] }, CONTENT],
      needs: [chapterCompiler],
      excerpt: tableOfContents,
      files: [`${CHAPTERS_FOLDER}/chapter-${name}.js`, `${CHAPTERS_FOLDER}/text-${name}.js`],
    },
  ]),
)

export const ASK_FOLDER = 'node_modules/.cache/ask'

export const askIndex: Output = {
  name: 'the search index',
  commands: [[process.execPath, 'scripts/ask/write-modules.ts', ASK_FOLDER]],
  reads: [CODE, MANUAL, { paths: chapterTexts.map(({ path }) => path) }],
  files: ['items', 'terms', 'related'].map((part) => `${ASK_FOLDER}/ask-${part}.js`),
}

/** The parts that a published page contains, and that `npm start` builds on request. */
const PARTS_OF_PAGE = [askIndex, ...chapters.values()]

export const page = (viteFlags: readonly string[], folder: string): Output => ({
  name: 'the page',
  commands: [[...VITE_BUILD, ...viteFlags]],
  reads: OF_PAGE,
  needs: PARTS_OF_PAGE,
  files: [folder],
  ignored: COPIED_IN,
})

export const LOCAL_FOLDER = 'node_modules/.cache/page'

/** What `npm start` serves. It has no service worker, and minifying would only delay it. */
export const localPage: Output = {
  name: 'the local page',
  commands: [[...VITE_BUILD, '--mode', 'start', '--minify', 'false', '--outDir', LOCAL_FOLDER]],
  reads: OF_PAGE,
  excerpt: tableOfContents,
  files: [LOCAL_FOLDER],
}

export const schemas: Output = {
  name: 'the schemas for editors',
  commands: [['tsx', 'scripts/generate/schema.ts']],
  reads: [CODE],
  files: ['public/scenario.schema.json', 'public/comparison.schema.json'],
}

export const singleFile: Output = {
  name: 'the page as one file',
  commands: [['tsx', 'scripts/package/build-single.ts', TEMPLATES.whole]],
  reads: OF_PAGE,
  needs: PARTS_OF_PAGE,
  files: [TEMPLATES.whole, ...EMBED_SCRIPTS].map((name) => `dist-single/${name}`),
}

export const smallSingleFile: Output = {
  name: 'the main labs as one file',
  commands: [['tsx', 'scripts/package/build-single.ts', TEMPLATES.small]],
  reads: OF_PAGE,
  files: [`dist-single/${TEMPLATES.small}`],
}

export const library: Output = {
  name: 'the library and the command line',
  commands: [
    ['tsc', '-b', '--noCheck'],
    ['tsx', 'scripts/package/package.ts'],
  ],
  reads: [CODE, { paths: ['bench', 'LICENSE'] }],
  files: ['dist-node'],
}

/** The outputs whose files a site serves beside the page. The page does not need them to start. */
export const BESIDE_PAGE = [singleFile, schemas, smallSingleFile]
