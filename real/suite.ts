import { type ChildProcess, spawn, type SpawnOptions } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Compares a lab with a real server. Each folder here has a `suite.ts` that exports one as `suite`. */
export interface Suite {
  /** Prints its results, and returns whether the lab agrees. `args` follow the suite's name on the command line. */
  run(sandbox: Sandbox, args: readonly string[]): Promise<boolean>
}

/** A problem that the user can fix, such as a missing program. It is printed without a stack trace. */
export class SetupError extends Error {}

export const LOOPBACK = '127.0.0.1'

/** A temporary folder, and the servers started in it. */
export class Sandbox {
  readonly folder: string
  readonly #servers: { child: ChildProcess; stopWith: NodeJS.Signals }[] = []
  #isClosed = false

  private constructor(folder: string) {
    this.folder = folder
  }

  static async open(name: string): Promise<Sandbox> {
    return new Sandbox(await mkdtemp(join(tmpdir(), `netsplit-${name}-`)))
  }

  /** Starts a program that `close` stops. `output` returns the end of what it has printed. */
  start(program: string, args: readonly string[], options: SpawnOptions & { stopWith?: NodeJS.Signals } = {}) {
    if (this.#isClosed) throw new Error(`${program} cannot start, because the suite has ended`)
    const child = spawn(program, args, { cwd: this.folder, stdio: ['ignore', 'pipe', 'pipe'], ...options })
    let output = ''
    const keep = (text: unknown): void => {
      output = (output + String(text)).slice(-4000)
    }
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', keep)
    child.on('error', keep)
    this.#servers.push({ child, stopWith: options.stopWith ?? 'SIGTERM' })
    return { child, output: () => output }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    const running = this.#servers.filter(({ child }) => child.exitCode === null && child.signalCode === null)
    const stopped = running.filter(({ child, stopWith }) => child.kill(stopWith))
    await Promise.all(stopped.map(({ child }) => once(child, 'exit')))
    await rm(this.folder, { recursive: true, force: true })
  }
}

const givenPorts = new Set<number>()

/** Never gives a port twice, because a stopped server may need its own again. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, LOOPBACK)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  if (givenPorts.has(port)) return freePort()
  givenPorts.add(port)
  return port
}
