import { assert } from '../../base/assert.ts'
import type { Micros } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import type { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, OperationId } from '../../kernel/types.ts'
import { type Answers, type Condition, holds, validCondition } from '../../features/conditions/condition.ts'
import type { Known } from '../../features/conditions/condition-names.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Fired, Script, ScriptCommand, ScriptPart } from '../../features/script/script.ts'
import type { RunChronicle } from '../timeline/chronicle.ts'
import { controlAt } from './controls-now.ts'
import type { Moment } from '../messages.ts'
import { readScriptCommand, readScriptCommands, warningOf } from '../../features/script/script-command.ts'

type Sim = Simulation<LabTypes>

interface Part {
  part: ScriptPart
  condition: Condition | null
  /** If this holds when the part fires, its commands are skipped. */
  unless: Condition | null
}

/** A command of a fired part that was not executed, with the reason. */
export interface NotDone {
  part: number
  said: ScriptCommand
  at: Micros
  why: string
}

/** Fires script parts in order, by time or condition, and turns them into commands. */
export class ScriptRunner {
  fired: Fired[]
  notDone: NotDone[] = []
  /** Commands that were executed, but probably not as their writer meant. */
  warned: NotDone[] = []
  readonly #lab: AnyLab
  readonly #chronicle: RunChronicle
  readonly #parts: readonly Part[]
  /** When the next part's condition became true, which starts its delay. */
  #conditionMetAt: Micros | null = null
  readonly #answers: Answers = new WeakMap()

  constructor(lab: AnyLab, chronicle: RunChronicle, script: Script, fired: readonly Fired[]) {
    this.#lab = lab
    this.#chronicle = chronicle
    this.#parts = script.map((part) => ({
      part,
      condition: part.when === null ? null : validCondition(lab, part.when),
      unless: part.unless == null ? null : validCondition(lab, part.unless),
    }))
    this.fired = fired.slice()
    for (const { names } of this.fired) chronicle.name(names ?? {})
  }

  /** Takes over a delay that is running in another runner of the same script. */
  continueFrom(other: ScriptRunner): void {
    this.#conditionMetAt = other.#conditionMetAt
  }

  get isFinished(): boolean {
    return this.fired.length >= this.#parts.length
  }

  /** When the next part is due. Infinity if it waits for a condition or no part is left. */
  dueAt(sim: Sim): Micros {
    const next = this.#next(sim)
    if (next === null) return Number.POSITIVE_INFINITY
    if (this.#isDoneByReader(next.part, sim)) return sim.now
    const from = next.condition === null ? (next.part.at ?? this.fired.at(-1)?.at ?? 0) : this.#conditionMetAt
    return from === null ? Number.POSITIVE_INFINITY : Math.max(from + next.part.delay, sim.now)
  }

  /** The future instant from which the next part's condition counts, or Infinity. */
  opensAt(sim: Sim): Micros {
    const { at = null, when = null } = this.#next(sim)?.part ?? {}
    return when !== null && at !== null && at > sim.now ? at : Number.POSITIVE_INFINITY
  }

  /** Checks whether the next part's condition holds. */
  look(sim: Sim): void {
    const next = this.#next(sim)
    if (next === null || next.condition === null || this.#conditionMetAt !== null) return
    if (sim.now < (next.part.at ?? 0)) return
    if (holds(next.condition, this.#lab, sim, this.#chronicle, this.#answers)) this.#conditionMetAt = sim.now
  }

  /** Executes the next part at `at`. */
  fire(sim: Sim, at: Micros): void {
    const index = this.fired.length
    const { part, unless } = this.#parts[index] as Part
    assert(at >= sim.now, `part ${index} of the script is late`)
    if (sim.commandsDone === sim.commandCount) sim.advanceTo(at)
    else sim.idleTo(at)
    this.#conditionMetAt = null
    let problem: string | null = null
    const names: Record<string, OperationId> = {}
    const spared = this.#isDoneByReader(part, sim) || (unless !== null && this.holds(unless, sim))
    for (const said of spared ? [] : part.do) {
      if (part.standsIn === true && typeof said['control'] === 'string') {
        const why = this.#press(said['control'], sim)
        if (why !== null) this.notDone.push({ part: index, said, at, why })
        continue
      }
      const read = readScriptCommands(this.#lab, said, sim)
      if (!read.ok) problem = read.error
      const warning = read.ok ? warningOf(this.#lab, said, read.value[0], sim) : null
      const why = read.ok ? this.#refusal(read.value, sim) : read.error
      if (why !== null) this.notDone.push({ part: index, said, at, why })
      else if (warning !== null) this.warned.push({ part: index, said, at, why: warning })
      const begun = typeof said['as'] === 'string' ? this.#chronicle.lastOperation() : null
      if (begun !== null) names[said['as'] as string] = begun
    }
    this.#chronicle.name(names)
    const named = Object.keys(names).length > 0
    this.fired.push({ index, at, steps: sim.steps, problem, ...(named && { names }) })
  }

  /** Applies the commands of a dock control. Returns the reason for a refusal, or null. */
  #press(name: string, sim: Sim): string | null {
    const control = controlAt(this.#lab, sim, name)
    if (typeof control === 'string') return control
    if (control.commands === undefined) return 'it gives no command to this run, so the task needs “showMe”'
    return this.#refusal(control.commands, sim)
  }

  #isDoneByReader({ standsIn }: ScriptPart, sim: Sim): boolean {
    const last = standsIn === true ? sim.commands.slice(sim.commandCount - 1)[0] : undefined
    return last !== undefined && last.scripted !== true && last.at >= (this.fired.at(-1)?.at ?? 0)
  }

  /** Applies commands. Returns the reason for the first refusal, or null. */
  #refusal(commands: readonly Command<LabTypes>[], sim: Sim): string | null {
    const { refusals } = this.#chronicle
    const before = refusals.length
    for (const command of commands) sim.apply(command, { scripted: true })
    return refusals[before]?.why ?? null
  }

  /** Forgets the parts that fired after this moment. */
  forget({ at, steps }: Moment): void {
    this.fired = this.fired.filter((fired) => fired.steps <= steps && fired.at <= at)
    this.warned = this.warned.filter(({ part }) => part < this.fired.length)
    this.notDone = this.notDone.filter(({ part }) => part < this.fired.length)
    this.#conditionMetAt = null
  }

  /** Whether a condition holds now. */
  holds(condition: Condition, sim: Sim): boolean {
    return holds(condition, this.#lab, sim, this.#chronicle)
  }

  /** The processes and operations that a condition may name, including those of future commands and script parts. */
  known(sim: Sim): Known {
    const said = this.#parts.flatMap(({ part }) => part.do)
    const planned = said.map((one) => readScriptCommand(this.#lab, one, sim))
    const commands = [
      ...sim.commands.slice().map(({ command }) => command),
      ...planned.flatMap((read) => (read.ok ? [read.value] : [])),
    ]
    const joining = commands.flatMap((command) => (command.type === 'join' ? [command.process] : []))
    const named = [...said.map(({ as }) => as), ...this.fired.flatMap(({ names }) => Object.keys(names ?? {}))]
    return {
      lab: this.#lab,
      processes: [...sim.processes, ...joining],
      sites: sim.sites,
      config: sim.config,
      names: new Set(named.filter((name) => typeof name === 'string')),
    }
  }

  /** The next part, if one is left. While recorded commands are pending, only words at an exact time may come. */
  #next(sim: Sim): Part | null {
    const next = this.#parts[this.fired.length]
    if (next === undefined || (this.fired.at(-1)?.steps ?? 0) > sim.steps) return null
    const { at, when, do: commands } = next.part
    return sim.commandsDone === sim.commandCount || (at !== null && when === null && commands.length === 0)
      ? next
      : null
  }
}
