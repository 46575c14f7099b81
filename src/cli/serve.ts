import { BadInput } from './bad-input.ts'
import type { Given } from './command-list.ts'
import { type HttpOptions, serveHttp } from './live/command.ts'
import { currentIo } from './io.ts'
import { openInBrowser, type PageServer, servePage } from './page-server.ts'
import { printText } from './print.ts'
import { momentLink, type MomentOptions } from './scenario/moment-link.ts'

const PORT = 4173

type Options = HttpOptions & MomentOptions & Given<'port', 'http'>

/**
 * `serve`: the page on this machine, until it is interrupted. With a file, it opens that run in the browser.
 * `serve raft --http` adds a cluster for curl.
 */
export async function serveCommand(rest: readonly string[], options: Options): Promise<number> {
  const isHttp = options.http === true || options.httpPorts !== undefined
  const stray = (['seed', 'at'] as const).find((name) => options[name] !== undefined)
  if (stray !== undefined && (isHttp || rest.length === 0)) throw new BadInput(`--${stray}: expected a scenario FILE`)
  if (isHttp) {
    if (rest.join(' ') !== 'raft')
      throw new BadInput('--http: expected the lab raft, as in “netsplit serve raft --http”')
    await serveHttp(readPort(options.port), options, interrupted)
    return 0
  }
  const [file, other] = rest
  if (other !== undefined || file === 'raft')
    throw new BadInput(`serve: expected options alone, one FILE, or “raft --http”, found “${other ?? file}”`)
  if (options.save !== undefined) throw new BadInput('--save: expected “serve raft --http”, which has a run to save')
  const { url, close } = await (file === undefined ? servePage(readPort(options.port)) : serveMoment(file, options))
  printText(`${url} (Ctrl-C ends it)`)
  if (file !== undefined && currentIo().isTerminal) openInBrowser(url)
  await interrupted()
  await close()
  return 0
}

/** A link is too long to print, so a short address leads to it. Any free port will do. */
async function serveMoment(file: string, options: Options): Promise<PageServer> {
  const port = readPort(options.port ?? '0')
  const location = `/${await momentLink(file, options)}`
  const server = await servePage(port, (path, response) => {
    if (path === '/moment') response.writeHead(302, { location }).end()
    return path === '/moment'
  })
  return { ...server, url: `${server.url}moment` }
}

export const interrupted = (): Promise<void> =>
  new Promise((resolve) => void process.once('SIGINT', () => resolve()).once('SIGTERM', () => resolve()))

export function readPort(text = String(PORT)): number {
  if (/^\d{1,5}$/.test(text) && Number(text) < 65_536) return Number(text)
  throw new BadInput(`--port: expected a number from 0 to 65535, found “${text}”`)
}
