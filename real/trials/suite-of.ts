import { type ChildProcess, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism, loadavg } from 'node:os'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { type Sandbox, SetupError, type Suite } from '../suite.ts'
import { type Case, type Cluster, compare, type Logged, type Results, Trials } from './trials.ts'

const CLUSTERS_AT_ONCE = 4

/** Real processes. Events are timed by their own logs, which a busy machine delays least. */
export abstract class Servers implements Cluster {
  readonly log: Logged[] = []
  /** The last output of each server that ended by itself. */
  readonly exits: string[] = []
  protected readonly processes = new Map<string, ChildProcess>()
  readonly #sandbox: Sandbox

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox
  }

  /** Returns when the cluster has formed. */
  abstract open(): Promise<void>
  protected abstract lineOf(text: string): string | null

  now = (): number => Date.now()
  wait = (time: number): Promise<void> => sleep(time)
  running = (): string[] => [...this.processes.keys()].toSorted()

  protected spawn(server: string, program: string, args: readonly string[]): void {
    // Both programs read settings from the environment, so they get none of the user's.
    const env = { PATH: process.env['PATH'] }
    const { child, output } = this.#sandbox.start(program, args, { stopWith: 'SIGKILL', env })
    const read = (text: string): void => {
      const what = this.lineOf(text)
      if (what !== null)
        this.log.push({ at: Date.parse(/\d{4}-\d\d-\d\dT[^\s"]+/.exec(text)?.[0] ?? ''), server, what })
    }
    for (const input of [child.stdout, child.stderr]) if (input) createInterface({ input }).on('line', read)
    this.processes.set(server, child)
    child.on('exit', () => this.processes.delete(server))
    child.on('close', (code) => code !== null && this.exits.push(`${server} exited with ${code}:\n${output()}`))
  }

  async kill(servers: readonly string[], signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const children = servers.flatMap((server) => this.processes.get(server) ?? [])
    await Promise.all(children.filter((child) => child.kill(signal)).map((child) => once(child, 'exit')))
  }

  close(): Promise<void> {
    return this.kill(this.running())
  }
}

interface System<Plan, C> {
  program: string
  install: string
  recording: URL
  cases: readonly Case<Plan, C>[]
  servers(sandbox: Sandbox, plan: Plan): C & Servers
  simulated(): Promise<Trials>
}

async function measure<Plan, C>(system: System<Plan, C>, sandbox: Sandbox) {
  const { program, install } = system
  const version = /\d+\.\d+\.\d+/.exec(spawnSync(program, ['--version'], { encoding: 'utf8' }).stdout)?.[0]
  if (version === undefined) throw new SetupError(`${program} is not on the PATH. Install it (${install}).`)
  const trials = new Trials()
  const waiting = [...system.cases]
  const work = async (): Promise<void> => {
    for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
      const cluster = system.servers(sandbox, one.plan)
      const report = trials.reportOf(one.name)
      try {
        await cluster.open()
        await one.play(cluster, report)
        console.log(`played ${one.name}`)
      } catch (error) {
        console.error([`${one.name}: ${String(error)}`, ...cluster.exits].join('\n'))
        report.outcome('error', String(error))
      } finally {
        await cluster.close()
      }
    }
  }
  const stalls = monitorEventLoopDelay()
  stalls.enable()
  await Promise.all(Array.from({ length: CLUSTERS_AT_ONCE }, work))
  const load = `${loadavg()[1]?.toFixed(1)} on ${availableParallelism()} cores`
  console.log(`${program} ${version}, with a load of ${load}`)
  if (stalls.max > 500e6)
    console.warn(
      `The suite stalled for up to ${Math.round(stalls.max / 1e6)} ms. If results differ, try an idle machine.`,
    )
  return { version, load, outcomes: trials.outcomes, times: trials.times }
}

export const readRecording = (file: URL): Results => JSON.parse(readFileSync(file, 'utf8')) as Results

/** A suite that plays the same cases on real servers and in a lab. */
export const suiteOf = <Plan, C>(system: System<Plan, C>): Suite => ({
  async run(sandbox, args) {
    const options = { record: { type: 'boolean' }, replay: { type: 'boolean' } } as const
    const { record, replay } = parseArgs({ args: [...args], options }).values
    if (record && replay) throw new SetupError('expected --record or --replay, found both')
    const real = replay ? readRecording(system.recording) : await measure(system, sandbox)
    if (record) writeFileSync(system.recording, `${JSON.stringify(real, null, 2)}\n`)
    const rows = compare(real, await system.simulated())
    for (const { text, agrees } of rows) console.log(`${agrees ? 'agrees ' : 'DIFFERS'} ${text}`)
    return rows.every(({ agrees }) => agrees)
  },
})
