import { randomInt } from 'node:crypto'
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, join, resolve } from 'node:path'
import { readDecimal } from '../../base/decimal.ts'
import { parseShare } from '../../base/typed/amounts.ts'
import type { Distribution } from '../../base/random.ts'
import { type Micros, ms, MS, readMicros, SECOND, seconds } from '../../base/units.ts'
import { WORKLOADS, type WorkloadName } from '../../check/maelstrom/answers.ts'
import { type IsolationLevel, LEVELS } from '../../check/transactions/graph.ts'
import { BadInput } from '../bad-input.ts'
import { readSeed, readWhole } from '../files.ts'
import { currentIo } from '../io.ts'
import { TOPOLOGIES, type Topology } from './topology.ts'

export const FAULTS = ['partition', 'one-way', 'kill', 'pause'] as const
export type Fault = (typeof FAULTS)[number]

/** The options as they were typed. */
export type Options = Readonly<Record<string, string | true | undefined>>

/** One test, with Maelstrom's defaults filled in. */
export interface Test {
  bin: string
  args: readonly string[]
  workload: WorkloadName
  nodes: readonly string[]
  concurrency: number
  seed: number
  rate: number
  timeLimit: Micros
  recoveryTime: Micros
  /** How long a client waits. */
  timeout: Micros
  latency: Distribution
  faults: readonly Fault[]
  faultInterval: Micros
  /** Whether one of the faults is `kill` or `pause`. */
  stopsNodes: boolean
  topology: Topology
  /** The share of requests that must succeed. */
  availability: number
  levels: readonly IsolationLevel[]
  keyCount: number
  maxTxnLength: number
  maxWritesPerKey: number
  logs: { stderr: boolean; send: boolean; receive: boolean }
}

const MAX_NODES = 100
const MAX_CLIENTS = 1000
const MAX_SECONDS = 36_000

export const flagOf = (name: string): string => `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`

function refuse(name: string, expected: string, found: unknown): never {
  throw new BadInput(`${flagOf(name)}: expected ${expected}, found “${String(found)}”`)
}

/** A time is a number of its `unit`, as in Maelstrom, unless it names its own. */
function readNumber(
  options: Options,
  name: string,
  usual: number,
  [least, most]: [number, number],
  unit?: Micros,
): number {
  const text = String(options[name] ?? usual)
  const value = unit === undefined ? readDecimal(text) : readMicros(text, unit) / unit
  return value >= least && value <= most ? value : refuse(name, `a number from ${least} to ${most}`, text)
}

export const readCount = (options: Options, name: string, usual: number, most: number): number =>
  readWhole(String(options[name] ?? usual), flagOf(name), 1, most)

const oneOf = <T extends string>(name: string, text: string, among: readonly T[]): T =>
  among.find((one) => one === text.toLowerCase()) ?? refuse(name, `one of ${among.join(', ')}`, text)

function wordsOf(text: Options[string]): string[] {
  const list = text?.toString().trim()
  return [...new Set(list?.split(/\s*,\s*/))]
}

export function readTest(args: readonly string[], options: Options): Test {
  const workload = oneOf('workload', String(options['workload'] ?? 'lin-kv'), WORKLOADS)
  const nodes = readNodes(options)
  const latency = ms(readNumber(options, 'latency', 0, [0, 60_000], MS))
  const faults = wordsOf(options['nemesis']).map((word) => oneOf('nemesis', word, FAULTS))
  if (faults.includes('pause') && process.platform === 'win32')
    throw new BadInput('--nemesis: Windows cannot pause a process; use partition, one-way or kill')
  return {
    workload,
    nodes,
    concurrency: readConcurrency(options, workload, nodes.length),
    seed: options['seed'] === undefined ? randomInt(1_000_000) : readSeed(String(options['seed']), '--seed'),
    rate: readNumber(options, 'rate', 5, [0, 1_000_000]),
    timeLimit: seconds(readNumber(options, 'timeLimit', 60, [0.01, MAX_SECONDS], SECOND)),
    recoveryTime: seconds(readNumber(options, 'recoveryTime', 10, [0, MAX_SECONDS], SECOND)),
    timeout: workload === 'lin-kv' ? Math.max(seconds(1), 10 * latency) : seconds(5),
    latency: latencyOf(latency, String(options['latencyDist'] ?? 'constant')),
    faults,
    stopsNodes: faults.includes('kill') || faults.includes('pause'),
    faultInterval: seconds(readNumber(options, 'nemesisInterval', 10, [0.01, MAX_SECONDS], SECOND)),
    topology: oneOf('topology', String(options['topology'] ?? 'grid'), TOPOLOGIES),
    availability: options['availability'] === 'total' ? 1 : readAvailability(options),
    levels: wordsOf(options['consistencyModels'] ?? 'strict-serializable').map((word) =>
      oneOf('consistencyModels', word === 'strong-serializable' ? 'strict-serializable' : word, LEVELS),
    ),
    keyCount: readCount(options, 'keyCount', workload === 'kafka' ? 4 : 10, 10_000),
    maxTxnLength: readCount(options, 'maxTxnLength', 4, 1000),
    maxWritesPerKey: readCount(options, 'maxWritesPerKey', 16, 1_000_000_000),
    logs: { stderr: 'logStderr' in options, send: 'logNetSend' in options, receive: 'logNetRecv' in options },
    bin: findProgram(options['bin']),
    args,
  }
}

function readAvailability(options: Options): number {
  const text = String(options['availability'] ?? 0)
  return parseShare(text) ?? refuse('availability', 'total or a share from 0 to 1', text)
}

/** Maelstrom counts from n0 with `--node-count`, and otherwise has Jepsen's n1 to n5. */
function readNodes(options: Options): string[] {
  if (options['nodeCount'] !== undefined && options['node'] !== undefined)
    throw new BadInput('--node: expected either it or --node-count, found both')
  if (options['nodeCount'] !== undefined)
    return Array.from({ length: readCount(options, 'nodeCount', 5, MAX_NODES) }, (_, i) => `n${i}`)
  const named = [options['nodes'], options['node']].filter((text) => text !== undefined)
  const nodes = wordsOf(named.length === 0 ? 'n1,n2,n3,n4,n5' : named.join(','))
  if (nodes.length <= MAX_NODES && nodes.every((id) => /^(?!c\d+$)[A-Za-z]\w{0,30}$/.test(id))) return nodes
  const name = options['node'] === undefined ? 'nodes' : 'node'
  return refuse(name, `up to ${MAX_NODES} names such as n1,n2,n3; c0, c1 and so on are clients`, named.join(','))
}

function readConcurrency(options: Options, workload: WorkloadName, nodes: number): number {
  const text = String(options['concurrency'] ?? (workload === 'lin-kv' ? '2n' : '1n'))
  const [, number = '0', perNode] = /^(\d+)(n)?$/.exec(text) ?? []
  const clients = Number(number) * (perNode === undefined ? 1 : nodes)
  if (clients < 1 || clients > MAX_CLIENTS)
    refuse('concurrency', `1 to ${MAX_CLIENTS} clients, such as 4, or 2n for two at each node`, text)
  if (workload === 'lin-kv' && clients % (2 * nodes) !== 0)
    refuse('concurrency', '2n or a multiple of it, because lin-kv needs 2n clients for each key', text)
  return clients
}

function latencyOf(mean: Micros, shape: string): Distribution {
  const type = oneOf('latencyDist', shape, ['constant', 'uniform', 'exponential'])
  if (type === 'constant') return { type, value: mean }
  return type === 'uniform' ? { type, min: 0, max: 2 * mean } : { type, floor: 0, mean }
}

/** A file, or else a program on the PATH. */
function findProgram(bin: Options[string]): string {
  if (typeof bin !== 'string' || bin === '')
    throw new BadInput('--bin: expected the program that runs a node, found none')
  const folders = /[\\/]/.test(bin) ? [] : (currentIo().env['PATH'] ?? '').split(delimiter)
  const endings = process.platform === 'win32' ? ['', '.exe'] : ['']
  const places = [bin, ...folders.map((folder) => join(folder, bin))].flatMap((path) =>
    endings.map((end) => path + end),
  )
  const found = places.find(isFile)
  if (found === undefined) throw new BadInput(`--bin: expected a program, found no file called “${bin}”`)
  try {
    accessSync(found, constants.X_OK)
  } catch {
    throw new BadInput(`--bin: “${bin}” is not executable; chmod +x makes it so`)
  }
  return resolve(found)
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    return false
  }
}
