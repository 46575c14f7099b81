import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { must } from '../../src/base/assert.ts'
import { chapters as outputs } from '../build/outputs.ts'
import { update } from '../build/update.ts'
import { chapterFiles, chapterPaths } from './files.ts'
import { virtualModule } from '../vite/virtual-module.ts'

/**
 * Provides `virtual:chapters`, the list of the chapters, and `virtual:chapter-files`, which loads them. A page with only
 * some `labs` has none.
 */
export function chapters(labs?: readonly string[]): Plugin[] {
  let root = ''
  let mode = ''
  const names = () => (labs === undefined ? [...outputs.keys()] : [])
  const read = async (name = '') => {
    const output = must(outputs.get(name), `a chapter called ${name}`)
    await update(root, output, () => undefined)
    const [data = '', text = ''] = output.files.map((file) => readFileSync(join(root, file), 'utf8'))
    return { data, text }
  }
  const modules: Plugin = {
    name: 'netsplit:chapters',
    configResolved(config) {
      ;({ root, mode } = config)
    },
    ...virtualModule('chapters|chapter-files|chapter/.+', async function (id) {
      for (const { path } of chapterPaths(root)) this.addWatchFile(path)
      if (id.includes('/')) return (await read(id.split('/')[1])).data
      if (id.endsWith('files'))
        return `export default new Map([${names()
          .map((name) => `['${name}', () => import('virtual:chapter/${name}')]`)
          .join()}])`
      return `export default ${JSON.stringify(labs === undefined ? chapterFiles(root).map(({ entry }) => entry) : [])}`
    }),
  }
  // `npm start` shows the page first. Its server builds a chapter when it is asked for (`on-request.ts`).
  const later: Plugin = {
    name: 'netsplit:chapters-later',
    enforce: 'pre',
    apply: (_config, env) => env.mode === 'start',
    resolveId: {
      filter: { id: /^virtual:chapter\// },
      handler: (id) => ({ id: `./chapter-${id.split('/')[1]}.js`, external: true }),
    },
  }
  // `src/app/start.ts` shows a chapter's text before it loads the page's code.
  const texts: Plugin = {
    name: 'netsplit:chapter-texts',
    apply: () => labs === undefined,
    async renderStart() {
      if (mode !== 'production') return
      for (const name of names())
        this.emitFile({ type: 'asset', name: `text-${name}.js`, source: (await read(name)).text })
    },
    transformIndexHtml: (_html, { bundle = {} }) =>
      Object.values(bundle).flatMap((file) => {
        const name = file.type === 'asset' && /^text-(.+)\.js$/.exec(file.names[0] ?? '')?.[1]
        const children = [{ tag: 'script', attrs: { src: `./${file.fileName}` } }]
        return name ? { tag: 'template', attrs: { id: `chapter-${name}` }, children, injectTo: 'body' as const } : []
      }),
  }
  return [modules, later, texts]
}
