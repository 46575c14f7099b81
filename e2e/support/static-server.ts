import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join, normalize } from 'node:path'
import { gzipSync } from 'node:zlib'

const TYPES: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
}

/** A line on which each answer waits, and all share the bandwidth. */
interface SlowLine {
  latencyMs: number
  bytesPerSecond: number
}

/** A folder under a path of a server that knows nothing else, as any host of static files has it. */
export async function serveFolder(
  folder: string,
  path: string,
  line: SlowLine | null = null,
  { redirectsFolder = false } = {},
): Promise<{ url: string; served: string[]; failWith(status: number | null): void; close(): Promise<void> }> {
  let freeAt = 0
  const served: string[] = []
  let failure: number | null = null
  const carry = async (bytes: number): Promise<void> => {
    if (line === null) return
    freeAt = Math.max(freeAt, performance.now()) + (bytes / line.bytesPerSecond) * 1_000
    await new Promise((resolve) => setTimeout(resolve, line.latencyMs + freeAt - performance.now()))
  }
  const server = createServer(async ({ url = '/' }, response) => {
    if (failure !== null) return void response.writeHead(failure).end('The host is down.')
    const { pathname, search } = new URL(url, 'http://localhost')
    if (redirectsFolder && pathname === path)
      return void response.writeHead(302, { location: `${path}index.html${search}` }).end()
    const inside = pathname.startsWith(path) ? normalize(pathname.slice(path.length)) : '..'
    const file = join(folder, inside === '.' || pathname.endsWith('/') ? join(inside, 'index.html') : inside)
    try {
      if (inside.startsWith('..')) throw new Error('outside')
      const plain = await readFile(file)
      const content = line === null ? plain : gzipSync(plain)
      await carry(content.length)
      const type = TYPES[extname(file)] ?? 'application/octet-stream'
      // On a slow line it matters that a real host compresses, and that a worker gets the page's files from the cache.
      const asHost =
        line === null
          ? { 'cache-control': 'no-cache', vary: 'Origin' }
          : { 'content-encoding': 'gzip', 'cache-control': 'max-age=600' }
      served.push(pathname.slice(path.length))
      response.writeHead(200, { 'content-type': type, ...asHost }).end(content)
    } catch {
      response.writeHead(404).end()
    }
  })
  await new Promise<void>((resolve) => server.listen(0, 'localhost', resolve))
  const { port } = server.address() as AddressInfo
  return {
    url: `http://localhost:${port}${path}`,
    served,
    failWith: (status) => void (failure = status),
    close: async () => {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
