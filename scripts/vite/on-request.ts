import { readFileSync } from 'node:fs'
import { basename, extname, join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import type { Connect, Plugin, PreviewServer } from 'vite'
import { askIndex, BESIDE_PAGE, chapterCompiler, chapters, localPage, ROOT, schemas } from '../build/outputs.ts'
import { forget, type Output, update } from '../build/update.ts'
import { chapterFiles } from '../chapters/files.ts'

/** Editors read the schemas from disk. They are written when the page has had time to load. */
const SCHEMAS_AFTER_MS = 30_000
const PARTS_AFTER_MS = 1_000
const TYPES: Record<string, string> = { '.html': 'text/html', '.json': 'application/json', '.js': 'text/javascript' }

type Server = Pick<PreviewServer, 'config' | 'middlewares'>

/** For the development server: builds the schemas and the templates of *Share* when they are asked for. */
export const filesOnRequest = (): Plugin => ({ name: 'netsplit:files-on-request', configureServer: serveFiles })

/** For `npm start`: also brings the page up to date, before the server starts and whenever the page is loaded. */
export const pageOnRequest = (isForced: boolean): Plugin => ({
  name: 'netsplit:page-on-request',
  async configurePreviewServer(server) {
    const { logger } = server.config
    if (isForced)
      for (const output of [localPage, askIndex, chapterCompiler, ...chapters.values()]) forget(ROOT, output)
    logger.info('Netsplit builds its page first if the source has changed, which takes a few seconds.')
    // The page's build leaves a core idle for long enough.
    updateLater(server, [chapterCompiler], 0)
    await update(ROOT, localPage, logger.info)
    serveFiles(server)
    for (const part of [askIndex, ...chapters.values()])
      for (const file of part.files) serveFile(server, part, file, 'assets/')
    // Some chapters play their figures for seconds, so they are prepared too. A request does not wait for its turn.
    const [first, ...others] = chapterFiles(ROOT).map(({ entry }) => chapters.get(entry.name))
    updateLater(server, [first, askIndex, ...others], PARTS_AFTER_MS)
    server.middlewares.use((request, _response, next) => {
      // A chapter is built while its page loads.
      const name = new URLSearchParams(request.url?.split('?')[1]).get('chapter') ?? ''
      updateLater(server, [chapters.get(name)], 0)
      next()
    })
    server.middlewares.use(afterUpdate(server, localPage, isPage, (_request, _response, next) => next()))
  },
})

/** Vite answers a path that names no file with the page. */
const isPage = (path: string): boolean => extname(path) === '' || basename(path) === 'index.html'

function serveFiles(server: Server): void {
  for (const output of BESIDE_PAGE)
    for (const file of output.files.filter((name) => /\.(html|json)$/.test(name))) serveFile(server, output, file)
  if (process.env['VITEST'] === undefined) updateLater(server, [schemas], SCHEMAS_AFTER_MS)
}

function serveFile(server: Server, output: Output, file: string, folder = ''): void {
  const send: Connect.NextHandleFunction = (_request, response) =>
    response.setHeader('content-type', `${TYPES[extname(file)]}; charset=utf-8`).end(readFileSync(join(ROOT, file)))
  const address = server.config.base + folder + basename(file)
  server.middlewares.use(afterUpdate(server, output, (path) => path === address, send))
}

/** Builds one output at a time, which leaves a core to the browser. */
function updateLater({ config: { logger } }: Server, outputs: readonly (Output | undefined)[], ms: number): void {
  const build = async () => {
    for (const output of outputs.filter((one) => one !== undefined))
      await update(ROOT, output, logger.info).catch(({ message }: Error) => logger.warn(message))
  }
  setTimeout(() => void build(), ms).unref()
}

/** Holds the requests for some paths until an output is up to date. If its build fails, the answer says why. */
function afterUpdate(
  { config: { logger } }: Server,
  output: Output,
  matches: (path: string) => boolean,
  answer: Connect.NextHandleFunction,
): Connect.NextHandleFunction {
  return (request, response, next) => {
    if (!matches(request.url?.split('?')[0] ?? '')) return next()
    update(ROOT, output, logger.info)
      .then(() => answer(request, response, next))
      .catch(({ message }: Error) => {
        logger.error(message)
        response.writeHead(500, { 'content-type': 'text/plain; charset=utf-8' }).end(stripVTControlCharacters(message))
      })
  }
}
