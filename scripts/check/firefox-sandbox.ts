// What the sandbox of users' programs promises, in a Firefox that is installed: over http, from disk and inside another page.
// `node --import tsx scripts/check/firefox-sandbox.ts [PATH]`, after `npm run build`.
// It speaks WebDriver BiDi itself (w3.org/TR/webdriver-bidi), because Playwright drives only newer versions.
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { answerTo, ENDLESS, ENDS, linkOf, LOCKED, PLACES, reach, serve } from '../../e2e/support/sandbox.ts'
import { servePage } from '../../src/cli/page-server.ts'
import { solutionOf } from './exercises.ts'

const IS_SHOWN = `document.querySelector('[aria-label^="n1, down"]') !== null`
const PATIENCE_MS = 90_000

interface Tree {
  context: string
  children?: Tree[]
}

/** One window of a browser. */
class Firefox {
  readonly #process: ChildProcess
  readonly #profile: string
  readonly #socket: WebSocket
  readonly #waiting = new Map<number, (answer: { result?: unknown; message?: string }) => void>()
  #asked = 0

  private constructor(process: ChildProcess, profile: string, socket: WebSocket) {
    this.#process = process
    this.#profile = profile
    this.#socket = socket
    socket.addEventListener('message', ({ data }) => {
      const answer = JSON.parse(String(data)) as { id?: number; result?: unknown; message?: string }
      this.#waiting.get(answer.id ?? -1)?.(answer)
    })
  }

  static async start(path: string): Promise<Firefox> {
    const profile = mkdtempSync(join(tmpdir(), 'netsplit-firefox-'))
    const started = spawn(path, ['--headless', '--remote-debugging-port=0', '--profile', profile, '--no-remote'])
    const address = await new Promise<string>((resolve, reject) => {
      started.once('exit', () => reject(new Error(`${path} ended at once`)))
      started.stderr.on('data', (said: Buffer) => {
        const [, found] = /listening on (ws:\S+)/.exec(String(said)) ?? []
        if (found !== undefined) resolve(found)
      })
    })
    const socket = new WebSocket(`${address}/session`)
    await new Promise((resolve) => socket.addEventListener('open', resolve))
    const firefox = new Firefox(started, profile, socket)
    await firefox.ask('session.new', { capabilities: {} })
    return firefox
  }

  async ask<T>(method: string, params: object): Promise<T> {
    const id = ++this.#asked
    const answer = new Promise<{ result?: unknown; message?: string }>((resolve) => this.#waiting.set(id, resolve))
    this.#socket.send(JSON.stringify({ id, method, params }))
    const { result, message } = await answer
    if (message !== undefined) throw new Error(`${method}: ${message}`)
    return result as T
  }

  /** Opens an address; the page in it, or in its first frame. */
  async open(url: string, framed: boolean): Promise<string> {
    const { contexts } = await this.ask<{ contexts: Tree[] }>('browsingContext.getTree', {})
    const context = contexts[0]?.context ?? ''
    await this.ask('browsingContext.navigate', { context, url, wait: 'complete' })
    if (!framed) return context
    const tree = await this.ask<{ contexts: Tree[] }>('browsingContext.getTree', { root: context })
    return tree.contexts[0]?.children?.[0]?.context ?? ''
  }

  /** What an expression in this page comes to, as JSON. */
  async evaluate<T>(context: string, expression: string): Promise<T> {
    const { result, exceptionDetails } = await this.ask<{
      result?: { value: string }
      exceptionDetails?: { text: string }
    }>('script.evaluate', {
      expression: `Promise.resolve(${expression}).then((value) => JSON.stringify(value ?? null))`,
      target: { context },
      awaitPromise: true,
    })
    if (result === undefined) throw new Error(exceptionDetails?.text)
    return JSON.parse(result.value) as T
  }

  close(): void {
    this.#socket.close()
    this.#process.once('exit', () => rmSync(this.#profile, { recursive: true, force: true }))
    this.#process.kill()
  }
}

/** What is wrong in one place; empty if every promise is kept. */
async function problemsIn(firefox: Firefox, place: string, base: string): Promise<string[]> {
  const { link, fingerprint } = await linkOf('echo', ENDLESS)
  const { address, framed, close } = await (PLACES[place] as (typeof PLACES)[string])(link, base)
  const page = await firefox.open(address, framed)
  await until(() => firefox.evaluate(page, IS_SHOWN))
  close()
  const found = await firefox.evaluate<string>(page, 'netsplit.fingerprint()')
  const { violations } = await firefox.evaluate<{ violations: { text: string }[] }>(page, 'netsplit.state()')
  const texts = violations.map(({ text }) => text)
  const heard: string[] = []
  const own = await serve('1', (url) => heard.push(url))
  const reached = await firefox.evaluate<string[]>(page, answerTo(reach(own.address)))
  const named = await firefox.evaluate<string[]>(page, answerTo(LOCKED))
  own.server.closeAllConnections()
  own.server.close()
  return [
    ...(found === fingerprint ? [] : [`fingerprint ${found}, in Node ${fingerprint}`]),
    ...ENDS.filter((end) => !texts.includes(end)).map((end) => `not ended: ${end}`),
    ...reached.map((name) => `reached by ${name}`),
    ...named.map((name) => `${name} is still there`),
    ...heard.map((url) => `a request got out: ${url}`),
  ]
}

async function fingerprintAt(firefox: Firefox, address: string): Promise<string> {
  const page = await firefox.open(address, false)
  await until(() => firefox.evaluate(page, IS_SHOWN))
  return await firefox.evaluate(page, 'netsplit.fingerprint()')
}

async function until(holds: () => Promise<boolean>): Promise<void> {
  const end = Date.now() + PATIENCE_MS
  while (!(await holds())) {
    if (Date.now() > end) throw new Error('the run did not come on show')
    await new Promise((resolve) => setTimeout(resolve, 250))
  }
}

const firefox = await Firefox.start(process.argv[2] ?? '/usr/bin/firefox-esr')
const server = await servePage()
let failed = 0
for (const place of Object.keys(PLACES)) {
  const problems = await problemsIn(firefox, place, server.url.replace(/\/$/, '')).catch((error: Error) => [
    error.message,
  ])
  console.log(`${place}: ${problems.length === 0 ? 'every promise kept' : problems.join('; ')}`)
  failed += problems.length
}
const raft = await linkOf('raft', solutionOf('raft'))
const found = await fingerprintAt(firefox, `${server.url}#${raft.link}`).catch((error: Error) => error.message)
console.log(`Raft as a program: fingerprint ${found}, in Node ${raft.fingerprint}`)
if (found !== raft.fingerprint) failed++
firefox.close()
await server.close()
process.exitCode = failed === 0 ? 0 : 1
