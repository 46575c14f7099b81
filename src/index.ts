import type { Random } from './base/random.ts'
import { labsOnDisk } from './cli/loaders.ts'
import { optionsProblem } from './cli/options-problem.ts'
import type { SearchOptions } from './cli/search/library.ts'
import type { SearchReport } from './cli/search/run-search.ts'
import type { SurveyOptions } from './cli/survey/library.ts'
import type { SurveyReport } from './cli/survey/report.ts'
import { type Host, runToEnd, type ScenarioResult as EngineResult } from './engine/script/run-scenario.ts'
import { shortened } from './base/result.ts'
import { complain } from './cli/print.ts'
import type { ReportedResult } from './features/outcome/report.ts'
import { type Checkpoint, type Commands, type Observer, Simulation as KernelSimulation } from './kernel/simulation.ts'
import { eventSet } from './kernel/event.ts'
import type { Command } from './kernel/command.ts'
import type { Run, TimedCommand } from './kernel/run.ts'
import type { Engine } from './kernel/core.ts'
import type { LabTypes, Workload } from './kernel/types.ts'
import type { AnyLab, Lab as LabDefinition } from './features/definition/definition.ts'
import { completeSetup, type PlannedRun } from './features/definition/planned-run.ts'
import type { LabName } from './labs.generated.ts'
import { knowsVersion, labAt, versionsOf } from './features/definition/versions.ts'
import {
  labProblem,
  type Malformed,
  readPlanned,
  withoutUndefined,
} from './files/saved-runs/commands/library-commands.ts'
import { formProblem } from './files/saved-runs/commands/new-command.ts'
import { readScenario } from './files/scenario/scenario.ts'
import { type Format, FORMATS } from './wire/codec/schema.ts'
import { decodeWith, encodeWith } from './wire/message-codec.ts'
import type { Wire } from './wire/wire.ts'
import type { WhatIfReport } from './features/what-if/report.ts'
import type { WhatIfChange } from './features/what-if/variation.ts'
import { commandsWithIds, hasNames, unknownNameText } from './features/sites/named-command.ts'
import { configWarnings } from './features/definition/config.ts'
import { nameWarnings } from './features/sites/name-problem.ts'
import { idOf } from './features/sites/own-names.ts'

/**
 * Netsplit as a library, for Node: the labs, the simulation, and scenarios run to their end.
 *
 *     const result = await runScenario(JSON.parse(await readFile('leader-crash.json', 'utf8')))
 */

/** A lab: its protocol, settings, monitors and words. */
export interface Lab<T extends LabTypes> extends LabDefinition<T> {
  /** The n-th operation of a workload. The kernel always passes `config`; other callers need it only for labs with modes. */
  workload(random: Random, n: number, settings: Workload, config?: T['config']): T['operation']
}

/** A scenario's result. Times are simulated milliseconds, or null if the event never happened. */
export interface ScenarioResult extends EngineResult {
  /** What came of the run, worst first. */
  results: ReportedResult[]
  runs?: readonly ScenarioResult[]
}

type LoadLab = () => Promise<Lab<AnyLab extends LabDefinition<infer T> ? T : never>>

/** The labs by name; each is loaded when it is asked for. */
export const labs = labsOnDisk() as Record<string, LoadLab> & Record<LabName, LoadLab>

/**
 * Runs a scenario (the content of a scenario file, parsed) and returns its result. `seed` replaces the scenario's own.
 * Rejects with a `ScenarioError` whose message names the field, what was found and what was expected; or with the reason
 * of `signal`, when that is aborted. An expectation that had nothing to check prints a warning; with `strict` it fails.
 */
export async function runScenario(
  value: unknown,
  options: { seed?: number; signal?: AbortSignal; strict?: boolean } = {},
): Promise<ScenarioResult> {
  // `files.map(runScenario)` passes an index, which has no fields.
  const problem = optionsProblem('runScenario', { ...options }, ['seed', 'signal', 'strict'])
  if (problem !== null) throw new ScenarioError(problem)
  const { seed, signal, strict } = options
  signal?.throwIfAborted()
  if (seed !== undefined && !(Number.isInteger(seed) && seed >= 0 && seed < 2 ** 32)) {
    throw new ScenarioError(shortened(`seed: expected a whole number from 0 to 4294967295, found ${seed}`))
  }
  const read = await readScenario(labs, value, seed === undefined ? {} : { seed })
  if (!read.ok) throw new ScenarioError(read.error)
  const host: Host = { signal, breathe: () => new Promise((resolve) => setTimeout(resolve, 0)) }
  signal?.throwIfAborted()
  const { result } = await runToEnd(read.value.lab, read.value.scenario, { ...host, strict, hasResults: true })
  const { setup } = read.value.scenario.run
  for (const warning of [...setupWarnings(read.value.lab, setup), ...(result.warnings ?? [])])
    process.emitWarning(`${read.value.scenario.title}: ${warning}`, 'NetsplitWarning')
  for (const note of result.notes ?? []) complain(`note: ${read.value.scenario.title}: ${note}`)
  return result as ScenarioResult
}

const setupWarnings = (lab: AnyLab, setup: Parameters<typeof nameWarnings>[0] & { config: object }): string[] => [
  ...nameWarnings(setup),
  ...configWarnings(lab, setup.config),
]

/**
 * Tries every order of events within the bounds: in a lab's small cluster, given the lab's name, or from the end of a
 * scenario (the content of its file, parsed). Rejects with a `RangeError` for bad input, and for what cannot be searched.
 */
export async function search(target: string | object, options: SearchOptions = {}): Promise<SearchReport> {
  return await (await import('./cli/search/library.ts')).searchTarget(target, options)
}

/**
 * Measures many runs: of a named survey such as `gossip/rounds`, or of a scenario (the content of its file, parsed) with
 * a `metric`. Rejects with a `RangeError` for bad input or too much work, before anything runs.
 */
export async function survey(target: string | object, options: SurveyOptions = {}): Promise<SurveyReport> {
  return await (await import('./cli/survey/library.ts')).surveyTarget(target, options)
}

/** The lab version of the simulation that took each checkpoint. */
const checkpointVersions = new WeakMap<object, string>()

/**
 * The deterministic execution of a run, at its first instant. Omitted fields have the lab's defaults: `new
 * Simulation(lab)` is the default cluster, and `new Simulation(lab, { setup: { servers: 3, network: { hold: true } } })` holds
 * every message until a command delivers it. A checkpoint resumes an earlier simulation. An observer receives the events.
 *
 * @throws RangeError that names the field, for an unknown field, name or `labVersion`, or an invalid seed or number of servers.
 */
export class Simulation<T extends LabTypes> extends KernelSimulation<T> {
  readonly #labVersion: string
  readonly #definition: AnyLab
  /** The malformed commands of the plan whose time has not come. */
  #malformed: Malformed<T>[]

  constructor(lab: LabDefinition<T>, run: PlannedRun<T> = {}, from?: Checkpoint<T>, observer?: Observer<T>) {
    const version = run.labVersion ?? (from && checkpointVersions.get(from)) ?? lab.version
    if (!knowsVersion(lab, version))
      throw new RangeError(shortened(`labVersion: expected one of ${versionsOf(lab).join(', ')}, found “${version}”`))
    const engine = labAt(lab, version)
    const setup = completeSetup(engine, run.setup)
    const { commands, malformed } = readPlanned(engine, run.commands ?? [], setup)
    super(engine, { setup, commands }, from, observer, 'decisions')
    this.#malformed = malformed.filter(({ at }) => at >= this.now)
    this.#labVersion = version
    this.#definition = lab
    if (from === undefined)
      for (const warning of setupWarnings(lab, setup)) process.emitWarning(warning, 'NetsplitWarning')
  }

  /**
   * Executes a command now and appends it to the run, with ids in place of names. Discards all future commands. A
   * malformed command is refused, and changes nothing.
   *
   * @throws RangeError for an unknown name, in a run with `sites`.
   */
  override apply(given: Command<T>, how?: Pick<TimedCommand<T>, 'scripted' | 'joined'>): void {
    const command = withoutUndefined(given)
    const form = formProblem(command)
    const commands = form === null ? this.#withIds(command) : []
    const problem = form ?? commands.map((one) => labProblem(this.#definition, one, this)).find((one) => one !== null)
    if (problem !== undefined) return this.#refuse({ at: this.now, command, problem })
    this.#malformed = []
    for (const [i, one] of commands.entries()) super.apply(one, i === 0 ? how : { ...how, joined: true })
  }

  #withIds(command: Command<T>): Command<T>[] {
    if (!hasNames(this.setup)) return [command]
    const processes = this.processes.map((one) => ({ ...one, status: this.status(one.id) }))
    const read = commandsWithIds([command], { ...this.setup, processes })
    if (!read.ok) throw new RangeError(`${command.type}.${read.error}`)
    return read.value
  }

  override step(until = Number.POSITIVE_INFINITY, holdAt = Number.POSITIVE_INFINITY): boolean {
    for (let next = this.#malformed[0]; next && next.at <= Math.min(until, this.nextAt()); next = this.#malformed[0]) {
      this.#malformed.shift()
      this.#refuse(next)
    }
    return super.step(until, holdAt)
  }

  /** The command stays out of the run, which could not be saved or told with it. So `results()` cannot report it. */
  #refuse({ at, command, problem }: Malformed<T>): void {
    const why = shortened(`${typeof command?.type === 'string' ? command.type : 'command'}${problem}`)
    if (((this.observer?.wants ?? 0) & eventSet(['refused'])) === 0) process.emitWarning(why, 'NetsplitWarning')
    else this.observer?.observe({ seq: this.seq, at, causes: [], type: 'refused', command, why }, this)
  }

  /** What has come of the run so far, worst first. It replays the run with its monitors, until `signal` aborts that. */
  async results(options: { signal?: AbortSignal } = {}): Promise<ReportedResult[]> {
    const signal = signalOf('results', options)
    const { run, now: at, steps } = this
    return await (await import('./cli/what-if/results.ts')).replayedResults(
      this.#definition,
      run,
      { at, steps },
      signal,
    )
  }

  /**
   * Replays the run so far with one thing changed, or beside another simulation, and returns both outcomes. This one
   * stays as it is. Rejects with a `RangeError` for bad input or too much work, or with the reason of an aborted `signal`.
   */
  async whatIf(change: WhatIfChange | Simulation<T>, options: { signal?: AbortSignal } = {}): Promise<WhatIfReport> {
    const signal = signalOf('whatIf', options)
    const lab = this.#definition
    const { run, now } = this
    if (change instanceof Simulation && change.#definition.id !== lab.id)
      throw new RangeError(`change: expected a simulation of ${lab.id}, found one of ${change.#definition.id}`)
    const other = change instanceof Simulation ? { twin: change.run } : { change }
    return await (await import('./cli/what-if/library.ts')).whatIfOf(lab, run, now, other, signal)
  }

  protected override idOfName(name: string): string {
    const id = idOf(this, name)
    if (id === name && this.setup.sites) throw new RangeError(unknownNameText(this, name))
    return id
  }

  /** Restores a checkpoint in the lab's version that it was taken with, optionally with other commands. */
  static override from<T extends LabTypes>(
    lab: Engine<T>,
    checkpoint: Checkpoint<T>,
    commands: Commands<T> = checkpoint.commands,
  ): Simulation<T> {
    return new Simulation(lab as LabDefinition<T>, { setup: checkpoint.setup, commands }, checkpoint)
  }

  override checkpoint(): Checkpoint<T> {
    const checkpoint = super.checkpoint()
    checkpointVersions.set(checkpoint, this.#labVersion)
    return checkpoint
  }

  /** The run as a value. `labVersion` lets a later release replay it in the same way. */
  override get run(): Pick<Run<T>, 'labVersion' | 'setup' | 'commands'> {
    return { labVersion: this.#labVersion, ...super.run }
  }
}

function signalOf(call: string, options: { signal?: AbortSignal }): AbortSignal | undefined {
  // `changes.map(simulation.whatIf, simulation)` passes an index, which has no fields.
  const problem = optionsProblem(call, typeof options === 'number' ? {} : options, ['signal'])
  if (problem !== null) throw new RangeError(problem)
  const { signal } = options
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw new RangeError('signal: expected an AbortSignal')
  signal?.throwIfAborted()
  return signal
}

/**
 * Encodes a message of a lab as `json`, `tlv` or `protobuf`. Rejects with a `TypeError` that names the field if the
 * message does not fit the lab's schema.
 */
export async function encodeMessage(lab: string, message: object, format: Format): Promise<Uint8Array> {
  const wire = await wireOf(lab, format)
  if (typeof message !== 'object' || message === null) throw new TypeError('message: expected an object')
  return encodeWith(wire, message, format)
}

/** Decodes a message of a lab. Rejects with a `DecodeError`, whose `offset` says where the bytes are wrong. */
export async function decodeMessage(lab: string, bytes: Uint8Array, format: Format): Promise<AnyMessage> {
  const wire = await wireOf(lab, format)
  if (!(bytes instanceof Uint8Array)) throw new TypeError('bytes: expected a Uint8Array')
  return decodeWith(wire, bytes, format) as AnyMessage
}

type AnyMessage = { type: string } & Record<string, unknown>

async function wireOf(id: string, format: Format): Promise<Wire | null> {
  const load = Object.hasOwn(labs, id) ? labs[id] : undefined
  if (load === undefined)
    throw new RangeError(shortened(`lab: expected one of ${Object.keys(labs).join(', ')}, found “${id}”`))
  if (!FORMATS.includes(format))
    throw new RangeError(shortened(`format: expected one of ${FORMATS.join(', ')}, found “${format}”`))
  const wire = (await (await load()).wire?.()) ?? null
  if (wire === null && format !== 'json') throw new RangeError(`format: ${id} has no schema, so only json is possible`)
  return wire
}

/** An invalid scenario. The message names the field and the problem. */
export class ScenarioError extends Error {
  override name = 'ScenarioError'
}

export { checkAnsweredHistory as checkHistory } from './check/linearizability/answered-history.ts'
export type { CheckOptions, HistoryVerdict, Partition, Verdict } from './check/linearizability/linearizability.ts'
export { judgeLevels } from './check/consistency/levels.ts'
export type { Ladder, Level, Rung } from './check/consistency/levels.ts'
export { DecodeError } from './wire/codec/schema.ts'
export type { Format as WireFormat } from './wire/codec/schema.ts'
export { calculators } from './calculators/formulas.ts'
export { models } from './check/models.ts'
export type { Model, Operation } from './check/operation.ts'
export type { Checkpoint, Observer } from './kernel/simulation.ts'
export type { Command } from './kernel/command.ts'
export type { Event } from './kernel/event.ts'
export type { LabTypes, Setup, World } from './kernel/types.ts'
export type { Run } from './kernel/run.ts'
export type { PlannedRun, PlannedSetup } from './features/definition/planned-run.ts'
export { eventSet } from './kernel/event.ts'
export type { Grade, ResultKind } from './features/outcome/result.ts'
export type { ReportedResult, SearchOptions, SearchReport, SurveyOptions, SurveyReport, WhatIfChange, WhatIfReport }
export { defaultSetup, freshRun } from './features/definition/setup.ts'
export * from './labs.generated.ts'
