import { BadInput } from './bad-input.ts'
import { type HttpOptions, serveHttp } from './live/command.ts'
import { servePage } from './page-server.ts'
import { printText } from './print.ts'

const PORT = 4173

type Options = HttpOptions & { port?: string | undefined; http?: boolean | undefined }

/** `serve`: the page on this machine, until it is interrupted. `serve raft --http` adds a cluster for curl. */
export async function serveCommand(rest: readonly string[], options: Options): Promise<number> {
  if (options.http === true || options.httpPorts !== undefined) {
    if (rest.join(' ') !== 'raft')
      throw new BadInput('--http: expected the lab raft, as in “netsplit serve raft --http”')
    await serveHttp(readPort(options.port), options, interrupted)
    return 0
  }
  if (rest.length > 0) throw new BadInput(`serve: expected options alone, or “raft --http”, found “${rest[0]}”`)
  if (options.save !== undefined) throw new BadInput('--save: expected “serve raft --http”, which has a run to save')
  const { url, close } = await servePage(readPort(options.port))
  printText(`${url} (Ctrl-C ends it)`)
  await interrupted()
  await close()
  return 0
}

export const interrupted = (): Promise<void> =>
  new Promise((resolve) => void process.once('SIGINT', () => resolve()).once('SIGTERM', () => resolve()))

export function readPort(text = String(PORT)): number {
  if (/^\d{1,5}$/.test(text) && Number(text) < 65_536) return Number(text)
  throw new BadInput(`--port: expected a number from 0 to 65535, found “${text}”`)
}
