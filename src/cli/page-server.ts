import { spawn } from 'node:child_process'
import { createReadStream, existsSync, statSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join, normalize, sep } from 'node:path'
import { BadInput } from './bad-input.ts'
import { home } from './home.ts'

export interface PageServer {
  /** `http://127.0.0.1:4173/` */
  url: string
  close(): Promise<void>
}

/** Handles an extra route. Returns false if it does not match the path. */
export type Also = (path: string, response: ServerResponse, request: IncomingMessage) => boolean

/**
 * Serves the built page on loopback only. Port 0 picks a free port. Rejects if the page is not built or the port is in
 * use.
 */
export async function servePage(port = 0, also: Also = () => false): Promise<PageServer> {
  expectBuiltPage()
  const server = createServer((request, response) => {
    const [path = '/'] = (request.url ?? '/').split('?')
    if (also(path, response, request)) return
    if (request.method === 'GET' || request.method === 'HEAD') answer(path, response)
    else response.writeHead(405).end()
  })
  await listen(server, port)
  const { port: taken } = server.address() as AddressInfo
  return { url: `http://127.0.0.1:${taken}/`, close: () => close(server) }
}

export function expectBuiltPage(): void {
  if (!existsSync(join(home.page, 'index.html')))
    throw new BadInput(`${home.page}: expected the built page, found none; npm run build makes it`)
}

function answer(path: string, response: ServerResponse): void {
  const file = fileAt(path)
  if (file === null) return void response.writeHead(404, { 'content-type': 'text/plain' }).end('not found')
  // Files under `assets` carry a hash of their content in their name.
  const cached = path.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache'
  response.writeHead(200, {
    'content-type': TYPES[extname(file)] ?? 'application/octet-stream',
    'cache-control': cached,
  })
  createReadStream(file).pipe(response)
}

/** Resolves a URL path to a file; null if it is missing or outside the page's folder. */
function fileAt(path: string): string | null {
  const asked = decoded(path)
  if (asked === null) return null
  const file = normalize(join(home.page, asked.endsWith('/') ? `${asked}index.html` : asked))
  if (!file.startsWith(home.page + sep)) return null
  return statSync(file, { throwIfNoEntry: false })?.isFile() === true ? file : null
}

/** Null if the text is not percent-encoded UTF-8. */
export function decoded(path: string): string | null {
  try {
    return decodeURIComponent(path)
  } catch {
    return null
  }
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
}

/** Listens on loopback. Errors name the `option` that chose the port. */
export function listen(server: Server, port: number, option = '--port'): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const why = { EADDRINUSE: 'is taken', EACCES: 'needs more rights' }[error.code ?? '']
      reject(why === undefined ? error : new BadInput(`${option}: ${port} ${why}, choose another`))
    })
    server.listen(port, '127.0.0.1', resolve)
  })
}

export function close(server: Server): Promise<void> {
  server.closeAllConnections()
  return new Promise((resolve) => server.close(() => resolve()))
}

const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer' }

/**
 * The address must have no query, or Windows opens a folder instead. If this fails, the user still has the printed
 * address.
 */
export function openInBrowser(url: string): void {
  spawn(OPENERS[process.platform] ?? 'xdg-open', [url], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref()
}
