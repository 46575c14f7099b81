import { Log } from '../../../base/log.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { commandWithIds, hasNames } from '../../../features/sites/named-command.ts'
import type { Command } from '../../../kernel/command.ts'
import type { Commands } from '../../../kernel/simulation.ts'
import type { LabTypes, Setup } from '../../../kernel/types.ts'
import { badRequests, type PlayedRun } from './bad-requests.ts'
import { configProblem } from './config-problem.ts'
import { formProblem, type Met, newCommandProblem } from './new-command.ts'
import { survives } from './trial-replay.ts'

export interface Malformed<T extends LabTypes> {
  at: number
  command: Command<T>
  /** Continues the command's type. */
  problem: string
}

/** Unlike the page, the library may change any setting to any value of its type. */
export function labProblem<T extends LabTypes>(lab: AnyLab, command: Command<T>, met: Met): string | null {
  return command.type === 'configure'
    ? configProblem(lab, command.config, '.config', false)
    : newCommandProblem(lab, command, met)
}

/**
 * Puts ids in place of names, and sets malformed commands apart. A command with `within` is recorded, and replays as it
 * did, unless it is a request that makes the lab throw.
 */
export function readPlanned<T extends LabTypes>(lab: AnyLab, planned: Commands<T>, setup: Setup<T>) {
  const malformed: Malformed<T>[] = []
  if (planned instanceof Log) return { commands: planned, malformed }
  const run = { ...setup, processes: [...setup.processes] }
  const formProblems = planned.map(({ command, within }) => (within === undefined ? formProblem(command) : null))
  for (const [i, { command }] of planned.entries())
    if (formProblems[i] === null && command.type === 'join') run.processes.push(command.process)
  const commands = planned.flatMap((timed, i) => {
    const isRecorded = timed.within !== undefined
    const given = isRecorded ? timed.command : withoutUndefined(timed.command)
    const read = formProblems[i] === null && hasNames(setup) ? commandWithIds(given, run) : null
    if (read?.ok === false && !isRecorded) throw new RangeError(`commands[${i}].command.${read.error}`)
    const command = read?.ok ? read.value : given
    const problem = isRecorded ? null : (formProblems[i] ?? labProblem(lab, command, run))
    if (problem !== null) malformed.push({ at: timed.at, command, problem })
    return problem === null ? { ...timed, command } : []
  })
  const played = { setup, commands } as PlayedRun
  const bad = badRequests(lab, played)
  const last = bad.at(-1)
  if (last === undefined || survives(lab, played, last.index)) return { commands, malformed }
  const problems = new Map(bad.map(({ index, problem }) => [index, problem]))
  for (const [i, { at, command }] of commands.entries()) {
    const problem = problems.get(i)
    if (problem !== undefined) malformed.push({ at, command, problem })
  }
  return { commands: commands.filter((_, i) => !problems.has(i)), malformed: malformed.toSorted((a, b) => a.at - b.at) }
}

/** A field that is `undefined` counts as left out, as it does once the run is saved. */
export function withoutUndefined<V>(value: V): V {
  if (Array.isArray(value)) return value.map(withoutUndefined) as V
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value
  const entries = Object.entries(value).filter(([, item]) => item !== undefined)
  return Object.fromEntries(entries.map(([key, item]) => [key, withoutUndefined(item)])) as V
}
