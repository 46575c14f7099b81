import type { Plugin, Rolldown } from 'vite'
import { pageNotices } from '../package/package-notices.ts'

/** Puts `LICENSES.txt` beside the built page, with the licence of everything in it and in `modules`. */
export function licences(modules: string[]): Plugin {
  let root = ''
  const collect = (_options: unknown, bundle: Rolldown.OutputBundle): void => {
    for (const file of Object.values(bundle)) if (file.type === 'chunk') modules.push(...file.moduleIds)
  }
  return {
    name: 'netsplit:licences',
    apply: 'build',
    config: () => ({ worker: { plugins: () => [{ name: 'netsplit:worker-licences', generateBundle: collect }] } }),
    configResolved: (config) => {
      root = config.root
    },
    generateBundle(options, bundle) {
      collect(options, bundle)
      this.emitFile({ type: 'asset', fileName: 'LICENSES.txt', source: pageNotices(root, modules) })
    },
  }
}
