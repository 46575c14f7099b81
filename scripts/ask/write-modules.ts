// Writes the search index of all content, into the folder that the argument names.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build, type Rolldown } from 'vite'
import type { Source } from '../../src/app/learn/ask/search/item.ts'
import { chapterFiles } from '../chapters/files.ts'
import { contentFiles } from '../vite/scenario-index.ts'
import { indexModules } from './build-index.ts'
import { sourcesOfChapter } from './chapter-sources.ts'
import { programSources, sourceOfFile } from './file-sources.ts'

const [folder = ''] = process.argv.slice(2)
const sources = [
  ...contentFiles('.').map(sourceOfFile),
  ...chapterFiles('.').flatMap(sourcesOfChapter),
  ...programSources('.'),
  ...(await codeSources()),
]
mkdirSync(folder, { recursive: true })
for (const [name, code] of indexModules(sources)) writeFileSync(join(folder, `${name}.js`), code)

/** One bundle loads much faster than its hundreds of modules. */
async function codeSources(): Promise<Source[]> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: { write: false, ssr: 'scripts/ask/code-sources.ts', rolldownOptions: { output: { codeSplitting: false } } },
  })) as Rolldown.RolldownOutput
  const address = `data:text/javascript;base64,${Buffer.from(output[0].code).toString('base64')}`
  return ((await import(address)) as { sources: Source[] }).sources
}
