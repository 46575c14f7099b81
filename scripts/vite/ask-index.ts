import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { indexModules } from '../ask/build-index.ts'
import { sourceOfFile } from '../ask/file-sources.ts'
import { ASK_FOLDER, askIndex as output } from '../build/outputs.ts'
import { update } from '../build/update.ts'
import { chapterPaths } from '../chapters/files.ts'
import { contentFiles } from './scenario-index.ts'
import { virtualModule } from './virtual-module.ts'

const nameOf = (id: string): string => id.replace(/.*:/, '')

/** `npm start` shows the page first. Its server builds the index afterwards (`on-request.ts`). */
export const askIndexLater = (): Plugin => ({
  name: 'netsplit:ask-index-later',
  enforce: 'pre',
  apply: (_config, { mode }) => mode === 'start',
  resolveId: { filter: { id: /^virtual:ask-/ }, handler: (id) => ({ id: `./${nameOf(id)}.js`, external: true }) },
})

/**
 * Provides the search index of all content, as `virtual:ask-items` and `virtual:ask-terms`. `virtual:ask-related` is
 * computed from it, so that watching a scenario needs no index. A page with only some `labs` has no *Ask*, and
 * indexes only the summaries of their files, for the course's search.
 */
export function askIndex(labs?: readonly string[]): Plugin {
  let root = ''
  let summaries: Map<string, string> | undefined
  return {
    name: 'netsplit:ask-index',
    config: () => (labs === undefined ? null : { define: { 'import.meta.env.WITHOUT_ASK': 'true' } }),
    configResolved(config) {
      ;({ root } = config)
    },
    ...virtualModule('ask-(items|terms|related)', async function (id) {
      if (labs !== undefined) {
        summaries ??= indexModules(contentFiles(root, labs).map((file) => ({ ...sourceOfFile(file), body: '' })))
        return summaries.get(nameOf(id)) ?? this.error(`${id} is no part of the index`)
      }
      for (const { path } of [...contentFiles(root), ...chapterPaths(root)]) this.addWatchFile(path)
      await update(root, output, () => undefined)
      return readFileSync(join(root, ASK_FOLDER, `${nameOf(id)}.js`), 'utf8')
    }),
  }
}
