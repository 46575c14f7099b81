import { join } from 'node:path'
import type { Plugin } from 'vite'
import { FRAME } from './box-frame.ts'
import { bundle } from './inline-workers.ts'

const NAME = 'virtual:program-box'

/**
 * Provides `virtual:program-box`: the sandbox iframe and its engine's source. The engine is bundled separately, because
 * the sandbox cannot fetch anything. Adds the bundled module ids to `modules`.
 */
export function programBox(modules: string[] = []): Plugin {
  let file = ''
  return {
    name: 'netsplit:program-box',
    enforce: 'pre',
    configResolved: ({ root }) => {
      file = join(root, 'src/app/core/worker/boxed-engine.ts')
    },
    resolveId: (source) => (source === NAME ? `\0${NAME}` : null),
    async load(id) {
      if (id !== `\0${NAME}`) return null
      const { code, moduleIds } = await bundle(file)
      modules.push(...moduleIds)
      return `export const frame = ${JSON.stringify(FRAME)}\nexport const engine = ${JSON.stringify(code)}`
    },
  }
}
