import { createServer, type IncomingMessage, type Server } from 'node:http'
import { isMapping } from '../../base/formats/json.ts'
import type { ProcessId } from '../../kernel/types.ts'
import { decoded } from '../page-server.ts'
import { expectMethod, HttpError, readJson, respond } from './http.ts'
import type { LiveRun } from './live-run.ts'
import { type Outcome, RequestQueue } from './request-queue.ts'

/** One Raft server as HTTP shows it. */
export interface Endpoint {
  run: LiveRun
  server: ProcessId
  /** The client beside it, which is on its side of every cut. */
  client: ProcessId
  addressOf(server: ProcessId): string | undefined
}

/** An endpoint while it handles one HTTP request. */
type Asked = Endpoint & { queue: RequestQueue; isAbandoned(): boolean }

const EXAMPLE = '{"foo": "bar"}'
const FULL = 'this run has reached the size limit of a saved run; start the server again'

/** The key-value API of one server. While that server is down, connections are closed without an answer. */
export function keyServer(endpoint: Endpoint): Server {
  const { run, server } = endpoint
  const queue = new RequestQueue()
  const http = createServer((request, response) => {
    const isAbandoned = (): boolean => request.socket.destroyed
    if (run.world.status(server) === 'down') request.socket.destroy()
    else void respond(request, response, () => handle({ ...endpoint, queue, isAbandoned }, request))
  })
  const stop = run.onTick(() => {
    if (run.world.status(server) === 'down') http.closeAllConnections()
    queue.advance(run.world.now)
  })
  return http.on('close', stop)
}

async function handle(endpoint: Asked, request: IncomingMessage): Promise<string | void> {
  const path = /^\/key(?:\/([^?]*))?$/.exec(request.url ?? '')
  if (path === null) throw new HttpError(404, 'expected POST /key, GET /key/NAME or DELETE /key/NAME, without a query')
  if ((path[1] ?? '') === '') {
    expectMethod(request, 'POST')
    return await putAll(endpoint, pairsOf(await readJson(request, EXAMPLE)))
  }
  expectMethod(request, 'GET', 'DELETE')
  const key = decoded(path[1] as string)
  if (key === null) throw new HttpError(400, 'key: expected percent-encoded UTF-8; write %25 for a percent sign')
  if (request.method === 'DELETE') return void (await ask(endpoint, { type: 'delete', key }))
  return `${JSON.stringify({ [key]: (await ask(endpoint, { type: 'get', key })) ?? '' })}\n`
}

/** Each pair is a write of its own. A plain “not leader” must mean that nothing was written. */
async function putAll(endpoint: Asked, pairs: readonly [string, string][]): Promise<void> {
  for (const [i, [key, value]] of pairs.entries())
    await ask(endpoint, { type: 'put', key, value }).catch((error: HttpError) => {
      if (i === 0) throw error
      throw new HttpError(error.status, `wrote ${i} of ${pairs.length} keys, then: ${error.message}`, error.headers)
    })
}

function pairsOf(body: unknown): [string, string][] {
  const pairs = isMapping(body) ? Object.entries(body) : []
  if (pairs.length === 0) throw new HttpError(400, `body: expected keys with their values, such as ${EXAMPLE}`)
  for (const [key, value] of pairs) {
    if (key === '') throw new HttpError(400, 'body: expected a key with at least one character')
    if (typeof value !== 'string') throw new HttpError(400, `${JSON.stringify(key)}: expected a text in double quotes`)
  }
  return pairs as [string, string][]
}

/** Sends one request to this server alone. Resolves to the value that it read, if any. */
async function ask(endpoint: Asked, command: object): Promise<string | null> {
  const { run, server, client, queue, isAbandoned } = endpoint
  const send = (): (() => Outcome | null) => {
    if (run.isFull) throw new HttpError(503, FULL)
    const outcomeNow = run.invoke(client, { command, via: server, direct: true })
    if (typeof outcomeNow === 'string') throw new HttpError(500, outcomeNow)
    return outcomeNow as () => Outcome | null
  }
  const outcome = await queue.add({ send, isAbandoned }, run.world.now)
  if (outcome.type === 'ok') return outcome.result.value ?? null
  if (outcome.type === 'unknown') throw new HttpError(500, 'timed out; a write may still take effect')
  const leader = endpoint.addressOf(outcome.leader ?? '')
  throw new HttpError(500, 'not leader', leader === undefined ? {} : { 'X-Raft-Leader': leader })
}
