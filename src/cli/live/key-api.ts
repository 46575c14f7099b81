import { createServer, type IncomingMessage, type Server } from 'node:http'
import type { ProcessId } from '../../kernel/types.ts'
import { expectMethod, HttpError, readJson, respond } from './http.ts'
import type { LiveRun } from './live-run.ts'

/** One Raft server as HTTP shows it. */
export interface Endpoint {
  run: LiveRun
  server: ProcessId
  /** The client beside it, which is on its side of every cut. */
  client: ProcessId
  addressOf(server: ProcessId): string | undefined
}

/** The part of Raft's outcomes that HTTP needs. */
type Outcome =
  | { type: 'ok'; result: { value?: string | null } }
  | { type: 'failed'; why: string; leader?: ProcessId | null }
  | { type: 'unknown' }

export const TIMEOUT_MS = 3000
const EXAMPLE = '{"foo": "bar"}'
const FULL = 'this run has reached the size limit of a saved run; start the server again'

/** The key-value API of one server. While that server is down, connections are closed without an answer. */
export function keyServer(endpoint: Endpoint): Server {
  const { run, server } = endpoint
  const http = createServer((request, response) => {
    if (run.world.status(server) === 'down') request.socket.destroy()
    else void respond(request, response, () => handle(endpoint, request))
  })
  const stop = run.onTick(() => run.world.status(server) === 'down' && http.closeAllConnections())
  return http.on('close', stop)
}

async function handle(endpoint: Endpoint, request: IncomingMessage): Promise<string | void> {
  const path = /^\/key(?:\/([^?]*))?$/.exec(request.url ?? '')
  if (path === null) throw new HttpError(404, 'expected POST /key, GET /key/NAME or DELETE /key/NAME, without a query')
  if ((path[1] ?? '') === '') {
    expectMethod(request, 'POST')
    return await putAll(endpoint, pairsOf(await readJson(request, EXAMPLE)))
  }
  expectMethod(request, 'GET', 'DELETE')
  const key = decoded(path[1] as string)
  if (request.method === 'DELETE') return void (await ask(endpoint, { type: 'delete', key }))
  return `${JSON.stringify({ [key]: (await ask(endpoint, { type: 'get', key })) ?? '' })}\n`
}

/** Each pair is a write of its own. A plain “not leader” must mean that nothing was written. */
async function putAll(endpoint: Endpoint, pairs: readonly [string, string][]): Promise<void> {
  for (const [i, [key, value]] of pairs.entries())
    await ask(endpoint, { type: 'put', key, value }).catch((error: HttpError) => {
      if (i === 0) throw error
      throw new HttpError(error.status, `wrote ${i} of ${pairs.length} keys, then: ${error.message}`, error.headers)
    })
}

function pairsOf(body: unknown): [string, string][] {
  const pairs = typeof body === 'object' && body !== null && !Array.isArray(body) ? Object.entries(body) : []
  if (pairs.length === 0) throw new HttpError(400, `body: expected keys with their values, such as ${EXAMPLE}`)
  for (const [key, value] of pairs) {
    if (key === '') throw new HttpError(400, 'body: expected a key with at least one character')
    if (typeof value !== 'string') throw new HttpError(400, `${JSON.stringify(key)}: expected a text in double quotes`)
  }
  return pairs as [string, string][]
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw new HttpError(400, 'key: expected percent-encoded UTF-8; write %25 for a percent sign')
  }
}

/** Sends one request to this server alone. Resolves to the value that it read, if any. */
async function ask(endpoint: Endpoint, command: object): Promise<string | null> {
  const { run, server, client } = endpoint
  if (run.isFull) throw new HttpError(503, FULL)
  const outcomeNow = run.invoke(client, { command, via: server, direct: true })
  if (typeof outcomeNow === 'string') throw new HttpError(500, outcomeNow)
  // The client sends one request at a time, so its own timeout may start late.
  const deadline = run.world.now + TIMEOUT_MS * 1000
  const outcome = await new Promise<Outcome>((resolve) => {
    const stop = run.onTick(() => {
      const found = outcomeNow() as Outcome | null
      if (found === null && run.world.now < deadline) return
      stop()
      resolve(found ?? { type: 'unknown' })
    })
  })
  if (outcome.type === 'ok') return outcome.result.value ?? null
  if (outcome.type === 'unknown') throw new HttpError(500, 'timed out; a write may still take effect')
  const leader = endpoint.addressOf(outcome.leader ?? '')
  throw new HttpError(500, 'not leader', leader === undefined ? {} : { 'X-Raft-Leader': leader })
}
