import { basename, relative } from 'node:path'
import { normalizePath, type Plugin } from 'vite'

/** Writes `chunks.json`, which names the source files in each script. The script budget and the page tests read it. */
export function chunkIndex(): Plugin {
  return {
    name: 'netsplit:chunk-index',
    apply: (_config, { command, mode }) => command === 'build' && mode !== 'start',
    generateBundle(_options, bundle) {
      const { root } = this.environment.config
      const sourcesOf = (ids: string[]) =>
        ids.map((id) => normalizePath(relative(root, id))).filter((path) => /^(src|node_modules)\//.test(path))
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      const index = chunks.map(({ fileName, moduleIds }) => [basename(fileName), sourcesOf(moduleIds)])
      this.emitFile({ type: 'asset', fileName: 'chunks.json', source: JSON.stringify(Object.fromEntries(index)) })
    },
  }
}
