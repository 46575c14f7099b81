import { join } from 'node:path'
import type { Plugin } from 'vite'
import { FRAME } from './box-frame.ts'
import { bundle } from './inline-workers.ts'
import { virtualModule } from './virtual-module.ts'

/**
 * Provides `virtual:program-box`: the sandbox iframe and its engine's source. The engine is bundled separately, because
 * the sandbox cannot fetch anything. Adds the bundled module ids to `modules`. Without the workbench among `labs`, no program can run,
 * so the engine is left out.
 */
export function programBox(modules: string[] = [], labs?: readonly string[]): Plugin {
  let file = ''
  return {
    name: 'netsplit:program-box',
    enforce: 'pre',
    configResolved: ({ root }) => {
      file = join(root, 'src/app/core/worker/boxed-engine.ts')
    },
    ...virtualModule('program-box', async () => {
      const { code, moduleIds } =
        labs?.includes('workbench') === false ? { code: '', moduleIds: [] } : await bundle(file)
      modules.push(...moduleIds)
      return `export const frame = ${JSON.stringify(FRAME)}\nexport const engine = ${JSON.stringify(code)}`
    }),
  }
}
