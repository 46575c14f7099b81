import type { IncomingMessage, ServerResponse } from 'node:http'
import { decodeText } from '../../base/decode-text.ts'
import { jsonIn } from '../../base/formats/json.ts'

/** An error that becomes the answer to a request. */
export class HttpError extends Error {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>

  constructor(status: number, text: string, headers: Readonly<Record<string, string>> = {}) {
    super(text)
    this.status = status
    this.headers = headers
  }
}

/** Answers with the JSON that `handle` returns, if any, or with its `HttpError` as plain text. */
export async function respond(
  request: IncomingMessage,
  response: ServerResponse,
  handle: () => Promise<string | void>,
): Promise<void> {
  const safe = { 'x-content-type-options': 'nosniff', 'cache-control': 'no-store' }
  try {
    expectOwnOrigin(request)
    const json = await handle()
    if (response.headersSent) return
    response.writeHead(200, typeof json === 'string' ? { ...safe, 'content-type': 'application/json' } : safe).end(json)
  } catch (error) {
    const { status, message, headers } = error instanceof HttpError ? error : new HttpError(500, String(error))
    response.writeHead(status, { ...safe, ...headers, 'content-type': 'text/plain; charset=utf-8' }).end(`${message}\n`)
  }
}

/**
 * A browser lets any site send requests to loopback. Such a request has a foreign `Origin`, or after DNS rebinding a
 * foreign `Host`.
 */
function expectOwnOrigin({ headers }: IncomingMessage): void {
  const { host = '', origin } = headers
  if (!/^(localhost|127\.0\.0\.1)(:\d+)?$/i.test(host))
    throw new HttpError(403, 'Host: expected localhost or 127.0.0.1')
  if ((origin !== undefined && origin !== `http://${host}`) || headers['sec-fetch-site'] === 'cross-site')
    throw new HttpError(403, 'Origin: requests from other sites are refused')
}

export const MAX_BODY_BYTES = 65_536

export async function readJson(request: IncomingMessage, example: string): Promise<unknown> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    size += chunk.length
    if (size > MAX_BODY_BYTES)
      throw new HttpError(413, `body: expected at most ${MAX_BODY_BYTES} bytes`, { connection: 'close' })
    chunks.push(chunk)
  }
  const text = decodeText(Buffer.concat(chunks), 'body')
  if (!text.ok) throw new HttpError(400, text.error)
  const value = jsonIn(text.value)
  if (value === undefined) throw new HttpError(400, `body: expected JSON, such as ${example}`)
  return value
}

export function expectMethod({ method = '' }: IncomingMessage, ...allowed: string[]): void {
  if (!allowed.includes(method))
    throw new HttpError(405, `expected ${allowed.join(' or ')}, found ${method}`, { allow: allowed.join(', ') })
}
