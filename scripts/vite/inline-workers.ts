import { dirname, join } from 'node:path'
import { build, type Plugin, type Rolldown } from 'vite'
import { TARGET } from './browsers.ts'
import { virtualModule } from './virtual-module.ts'

const NAME = 'virtual:inline-worker:'
const FROM_FILE = /new URL\('(\.[^']+)', import\.meta\.url\)/g
/** Matches the construction of a module worker and captures its URL. */
const STARTS = /new Worker\(([^{]+)\{ type: 'module'/g

/**
 * For the single-file build, replaces worker files with inline source. Each worker is bundled separately,
 * because it cannot share chunks with the page. Adds the bundled module ids to `modules`. `plugins` apply to the workers.
 */
export function inlineWorkers(modules: string[], plugins: Plugin[]): Plugin {
  let root = ''
  return {
    name: 'netsplit:inline-workers',
    enforce: 'pre',
    configResolved: (config) => {
      root = config.root
    },
    ...virtualModule('engine-worker|inline-worker:.+', async (id) => {
      const file = id.split(NAME)[1] ?? join(root, 'src/engine/worker.ts')
      const { code, moduleIds } = await bundle(file, plugins)
      modules.push(...moduleIds)
      return `export default URL.createObjectURL(new Blob([${JSON.stringify(code)}], { type: 'text/javascript' }))`
    }),
    transform: {
      // The libraries for video, zip and PDF files can start workers, but the page uses them without.
      filter: { code: 'new Worker(', id: { exclude: /node_modules\/(mediabunny|@zip\.js|fflate)\// } },
      handler(code, id) {
        const imports: string[] = []
        // Browsers refuse module workers on `file:` pages, even from inline source.
        const changed = code.replace(STARTS, (_found, where: string) => {
          const address = where.replace(FROM_FILE, (_url, file: string) => {
            imports.push(`import inlined${imports.length} from ${JSON.stringify(NAME + join(dirname(id), file))}`)
            return `inlined${imports.length - 1}`
          })
          return `new Worker(${address}{ type: 'classic'`
        })
        if (changed === code) throw new Error(`${id} starts a worker in a way that is not known here`)
        return { code: `${imports.join('\n')}\n${changed}`, map: null }
      },
    },
  }
}

/** A script with all that it imports. */
export async function bundle(
  file: string,
  plugins: Plugin[] = [],
): Promise<Pick<Rolldown.OutputChunk, 'code' | 'moduleIds'>> {
  const built = (await build({
    configFile: false,
    logLevel: 'warn',
    plugins,
    build: {
      write: false,
      target: TARGET,
      lib: { entry: file, formats: ['iife'], name: 'worker' },
      rolldownOptions: { output: { codeSplitting: false } },
    },
  })) as Rolldown.RolldownOutput[]
  const chunk = built[0]?.output[0]
  if (chunk === undefined) throw new Error(`${file}: expected a script, found none`)
  return chunk
}
