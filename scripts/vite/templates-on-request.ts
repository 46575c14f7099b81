import { x } from 'tinyexec'
import type { Plugin, ResolvedConfig } from 'vite'
import { TEMPLATES } from '../../src/files/saved-runs/html-file.ts'

/** The development server builds a template for *Share* on first request, and keeps it until a file changes. */
export function templatesOnRequest(): Plugin {
  const built = new Map<string, Promise<string>>()
  return {
    name: 'netsplit:templates-on-request',
    apply: 'serve',
    watchChange: (file) => void (/\/(src|docs)\//.test(file) && built.clear()),
    configureServer({ config, middlewares }) {
      for (const name of Object.values(TEMPLATES))
        middlewares.use(`/${name}`, (_request, response, next) => {
          const template = built.get(name) ?? buildTemplate(name, config)
          built.set(name, template)
          template.then(
            (html) => response.setHeader('content-type', 'text/html; charset=utf-8').end(html),
            (error: unknown) => {
              built.delete(name)
              next(error)
            },
          )
        })
    },
  }
}

/** In its own process, because this one is in development mode and has to go on serving. */
async function buildTemplate(name: string, { root, logger }: ResolvedConfig): Promise<string> {
  logger.info(`Building ${name} for Share…`, { timestamp: true })
  const nodeOptions = { cwd: root, env: { NODE_ENV: 'production' } }
  const { exitCode, stdout, stderr } = await x('tsx', ['scripts/package/build-single.ts', '--print', name], {
    nodeOptions,
  })
  if (exitCode !== 0) throw new Error(`${name} could not be built: ${stderr}`)
  logger.info(`Built ${name}.`, { timestamp: true })
  return stdout
}
