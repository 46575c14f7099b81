import { AssertionError } from '../base/assert.ts'
import type { Micros } from '../base/units.ts'
import { type Violation, Watch } from '../check/monitor.ts'
import { Simulation } from '../kernel/simulation.ts'
import type { LabTypes, ProcessId } from '../kernel/types.ts'
import { type Condition, holds } from '../features/conditions/condition.ts'
import { readCondition } from '../features/conditions/condition-names.ts'
import type { AnyLab } from '../features/definition/definition.ts'
import type { HuntHints } from '../features/definition/hunt.ts'
import { monitorsOf } from '../features/definition/monitors-of.ts'
import { readScenarioOf, type Scenario } from '../files/scenario/scenario.ts'
import type { ScenarioFile } from '../files/scenario/scenario-schema.ts'
import { readScriptCommand } from '../features/script/script-command.ts'
import type { ScriptCommand } from '../features/script/script.ts'

/** A violation. `monitor` is the name of a monitor, `SETTLES` or `ASSERTION`. */
export interface Broken extends Pick<Violation, 'inProgram'> {
  monitor: string
  text: string
  at: Micros
}

/** The monitor name for a lab that did not recover after healing. */
export const SETTLES = 'Settles'

/** The event limit of a run, about 100 times the usual count. With a mistake on, messages may multiply without end. */
export const MOST_EVENTS = 300_000

/** The monitor name for an engine assertion that failed before any violation. */
export const ASSERTION = 'Assertion'

/** One monitored run of a hunt. The caller advances it and applies script commands. It stops at the first violation. */
export class Trial {
  readonly lab: AnyLab
  readonly simulation: Simulation<LabTypes>
  readonly scenario: Scenario
  readonly #watch: Watch<LabTypes>
  #events = 0
  #failure: Broken | null = null

  /** @throws RangeError if the file is not a valid scenario of this lab. */
  constructor(lab: AnyLab, file: ScenarioFile) {
    const read = readScenarioOf(lab, file)
    if (!read.ok) throw new RangeError(read.error)
    const { scenario } = read.value
    this.lab = lab
    this.scenario = scenario
    this.#watch = new Watch<LabTypes>(monitorsOf(lab, scenario.run.setup.config))
    this.simulation = new Simulation<LabTypes>(lab, scenario.run, undefined, this.#watch)
  }

  /** The first violation, or null. */
  broken(): Broken | null {
    const [first] = this.#watch.violations
    return first === undefined ? this.#failure : brokenBy(first)
  }

  /** The first violation of this monitor, or null. */
  breaks(monitor: string): Broken | null {
    if (monitor === ASSERTION) return this.#failure
    const found = this.#watch.violations.find((violation) => violation.monitor === monitor)
    return found === undefined ? null : brokenBy(found)
  }

  /** Whether the run reached the event limit. */
  get exhausted(): boolean {
    return this.#events >= MOST_EVENTS
  }

  /** Whether the run has no verdict, because a monitor is undecided or the event limit was reached. */
  get undecided(): boolean {
    return this.exhausted || this.#watch.undecided().some((why) => why !== null)
  }

  get events(): number {
    return this.#events
  }

  /** Advances to `at`, or to the first violation of `monitor` (of any monitor, if null). */
  advanceTo(at: Micros, monitor: string | null = null): void {
    this.#guarded(() => {
      while (this.simulation.step(at)) {
        this.#events++
        if (this.#hasBroken(monitor) || this.exhausted) return
      }
      this.simulation.advanceTo(at)
    })
  }

  /** Advances until this process sends a message, or to `end`. Returns that instant. */
  awaitSend(process: ProcessId, end: Micros): Micros {
    const from = this.simulation.now
    const hasSent = (): boolean =>
      this.simulation.flights().some((flight) => flight.from === process && flight.sentAt > from)
    this.#guarded(() => {
      while (!hasSent() && !this.#hasBroken(null) && !this.exhausted && this.simulation.step(end)) this.#events++
    })
    // Finish this instant, so that the next command comes after all of its events.
    this.advanceTo(this.simulation.now)
    return this.simulation.now
  }

  /** Applies a script command. Returns false if it is invalid now. */
  do(said: ScriptCommand): boolean {
    const read = readScriptCommand(this.lab, said, this.simulation)
    if (!read.ok) return false
    this.#guarded(() => this.simulation.apply(read.value))
    return true
  }

  /** Advances until the lab recovers or a property is violated. Returns a violation if `end` comes first. */
  settle(settles: NonNullable<HuntHints['settles']>, end: Micros): Broken | null {
    const { processes } = this.simulation
    const read = readCondition(settles.condition, { lab: this.lab, processes, names: new Set() })
    if (!read.ok) throw new RangeError(`settles: ${read.error}`)
    const settled = this.#guarded(() => {
      while (!this.#holds(read.value)) {
        if (!this.simulation.step(end)) return false
        this.#events++
        if (this.#hasBroken(null) || this.exhausted) return true
      }
      return true
    })
    if (settled !== false) return null
    this.simulation.advanceTo(end)
    return { monitor: SETTLES, text: `“${settles.condition}” did not come true after everything was healed.`, at: end }
  }

  /** The list is short, because a hunt stops at the first violation. */
  #hasBroken(monitor: string | null): boolean {
    const { violations } = this.#watch
    if (violations.length === 0) return false
    return monitor === null || violations.some((violation) => violation.monitor === monitor)
  }

  /** Runs `go` and turns a failed assertion into a violation, which ends the run. */
  #guarded<R>(go: () => R): R | null {
    if (this.#failure !== null) return null
    try {
      return go()
    } catch (error) {
      if (!(error instanceof AssertionError)) throw error
      this.#failure = { monitor: ASSERTION, text: `The engine stopped: ${error.message}.`, at: this.simulation.now }
      return null
    }
  }

  #holds(condition: Condition): boolean {
    const seen = {
      told: this.#events,
      violations: this.#watch.violations,
      undecided: () => [],
      shown: (monitor: string) => this.#watch.shown(monitor),
      outcome: () => ({ done: false, outcome: null }),
    }
    return holds(condition, this.lab, this.simulation, seen)
  }
}

const brokenBy = ({ monitor, text, at, inProgram }: Violation): Broken => ({
  monitor,
  text,
  at,
  ...(inProgram && { inProgram }),
})
