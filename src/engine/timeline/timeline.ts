import type { Micros } from '../../base/units.ts'
import { History, type OperationRecord } from '../../check/history.ts'
import type { Ledger } from '../../check/ledger/ledger.ts'
import type { Violation } from '../../check/monitor.ts'
import type { Command } from '../../kernel/command.ts'
import { eventSet } from '../../kernel/event.ts'
import { type Commands, type Observer, Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, OperationId, World } from '../../kernel/types.ts'
import { sharedCommands } from '../../features/run/branch.ts'
import type { Condition } from '../../features/conditions/condition.ts'
import type { Known } from '../../features/conditions/condition-names.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Expectation, Script } from '../../features/script/script.ts'
import type { Recorders } from './recorders.ts'
import type { RunChronicle } from './chronicle.ts'
import { Expectations } from '../script/expectations.ts'
import type { Overview } from '../../features/narration/lanes.ts'
import { labAt } from '../../features/definition/versions.ts'
import { type SavedMoment, Checkpoints } from './checkpoints.ts'
import { Branches, type Future } from './branches.ts'
import type { AnyRun, Fired, Moment, Tree } from '../messages.ts'
import type { RunPast } from './past.ts'
import { type NotDone, ScriptRunner } from '../script/script-runner.ts'
import { Witness } from './witness.ts'

export interface TimelineOptions {
  script?: Script
  fired?: readonly Fired[]
  expectations?: readonly Expectation[]
  /** Steps between checkpoints. Use 0 to disable them for runs that are never rewound. */
  spacing?: number
  /** Adds the narration shared by all labs. Without it, only the lab's own narration is recorded. */
  recorders?: Recorders | null
  /** Measures the run; needs `recorders`. */
  metrics?: boolean
  /** Records the zoomed-out space-time diagram; needs `recorders`. */
  overview?: boolean
  /** The run's other branches. */
  tree?: Tree
}

/**
 * A seekable run. It replays from the nearest checkpoint, so every moment is identical to playing straight through.
 * Acting at a moment discards what came after it.
 */
export class Timeline {
  readonly lab: AnyLab
  /** The run's observer. */
  readonly witness: Witness
  readonly chronicle: RunChronicle
  /** Null if the run has no expectations. */
  readonly expectations: Expectations | null
  readonly branches: Branches
  /** For a restored branch, the furthest instant it had reached before. */
  promised: Micros = 0
  /** The earliest fork point not yet reported, as an event number. */
  forkedAt = Number.POSITIVE_INFINITY
  #sim: Simulation<LabTypes>
  #reached: Micros = 0
  readonly #run: AnyRun
  readonly #options: TimelineOptions
  readonly #checkpoints: Checkpoints
  readonly #script: ScriptRunner
  #stoppedAt: Violation | null = null

  /** @param original For `copy`: the timeline at whose moment this one begins. */
  constructor(newest: AnyLab, run: AnyRun, options: TimelineOptions = {}, original?: Timeline) {
    const lab = original?.lab ?? labAt(newest, run.labVersion)
    this.lab = lab
    this.#run = run
    this.#options = options
    const { script = [], fired = [], expectations = [] } = options
    const { recorders = null, metrics: measures = false, overview: keepsOverview = false } = options
    this.witness = new Witness(lab, run.setup, recorders, { measures, keepsOverview })
    this.chronicle = this.witness.chronicle
    this.chronicle.recall = (id) => this.#recall(id)
    this.#script = new ScriptRunner(lab, this.chronicle, script, fired)
    this.expectations = expectations.length === 0 ? null : new Expectations(lab, expectations)
    this.#checkpoints = new Checkpoints(options.spacing ?? 1_000)
    this.branches = new Branches(options.tree)
    if (original === undefined) {
      this.#sim = new Simulation<LabTypes>(lab, run, undefined, this.witness, 'decisions')
      this.ledger.begin(this.#sim)
    } else {
      this.#sim = Simulation.from<LabTypes>(lab, original.#sim.checkpoint(), original.#sim.commands)
      this.witness.continueFrom(original.witness, this.#sim)
      this.#script.continueFrom(original.#script)
    }
    this.#saveMoment()
    // The first restore overwrites fields that V8 took for constants. Later it would discard all optimised code.
    this.#rewind(this.#checkpoints.before(0))
    this.#afterStep()
  }

  /** An independent timeline that begins at this moment, for looking ahead. It measures nothing. */
  copy(script = this.#options.script ?? []): Timeline {
    const { recorders = null } = this.#options
    return new Timeline(this.lab, this.#run, { script, recorders, fired: this.fired }, this)
  }

  get world(): World<LabTypes> {
    return this.#sim
  }
  /** What clients were told up to this moment. */
  get ledger(): Ledger {
    return this.witness.ledger
  }
  get moment(): Moment {
    return { at: this.#sim.now, steps: this.#sim.steps }
  }
  get seq(): number {
    return this.#sim.seq
  }
  /** The furthest instant reached on the current branch. */
  get reached(): Micros {
    return this.#reached
  }
  /** The script parts that have fired. */
  get fired(): readonly Fired[] {
    return this.#script.fired
  }
  /** When the next part of the script is due; Infinity if it waits for a condition. */
  get scriptDueAt(): Micros {
    return this.#script.dueAt(this.#sim)
  }
  get hasScriptLeft(): boolean {
    return !this.#script.isFinished
  }
  /** Commands of the script that were not done. */
  get notDone(): readonly NotDone[] {
    return this.#script.notDone
  }

  get warned(): readonly NotDone[] {
    return this.#script.warned
  }
  fingerprint(): string {
    return this.#sim.fingerprint()
  }
  /** How many commands the run has so far. */
  get commandCount(): number {
    return this.#sim.commandCount
  }
  /** The events executed at this instant, and the commands executed so far. */
  get progress(): { stepsHere: number; commandsDone: number } {
    return { stepsHere: this.#sim.stepsHere, commandsDone: this.#sim.commandsDone }
  }
  /** The current run, including commands added after opening. */
  run(): AnyRun {
    return { ...this.#run, commands: this.#sim.run.commands }
  }
  /** When something may happen next, scripted parts included. */
  nextAt(): Micros {
    return Math.min(this.#sim.nextAt(), this.#script.dueAt(this.#sim), this.#script.opensAt(this.#sim))
  }

  /** The violation that the last `seek` stopped at. */
  get stoppedAt(): Violation | null {
    return this.#stoppedAt
  }

  /**
   * Moves towards `at` by at most `budget` steps. Returns true on arrival. With `stop`, also returns true right after
   * the first violation of a property.
   */
  seek(at: Micros, budget = Number.POSITIVE_INFINITY, stop = false): boolean {
    this.#stoppedAt = null
    if (at < this.#sim.now) this.#rewind(this.#checkpoints.before(at))
    else if (!stop) this.#leapTo(at)
    let known = this.witness.violations.length
    for (let left = budget; this.stepForward(at); left--) {
      if (stop && this.witness.violations.length > known) {
        this.#stoppedAt = firstOfItsKind(this.witness.violations, known)
        if (this.#stoppedAt !== null) return true
        known = this.witness.violations.length
      }
      if (left <= 0) return false
    }
    this.#standAt(at)
    return true
  }

  /**
   * Advances until this script part fires, limited by `at` and `budget` steps. Returns true when right after the part,
   * or at `at` if the part is in the past or does not fire.
   */
  reach(part: number, at: Micros, budget = Number.POSITIVE_INFINITY): boolean {
    const known = this.fired[part]
    if (at < this.#sim.now || (known !== undefined && (known.at > at || this.#isPast(known))))
      return this.seek(at, budget)
    if (known !== undefined) {
      this.goTo(known)
      return true
    }
    this.#leapTo(at)
    for (let left = budget; this.stepForward(at); left--) {
      if (this.fired.length > part) return true
      if (left <= 0) return false
    }
    this.#standAt(at)
    return true
  }

  /**
   * Moves towards `at` by at most `budget` steps, but stops just before the instant of this script part. Returns true
   * on reaching either point.
   */
  approach(part: number, at: Micros, budget = Number.POSITIVE_INFINITY): boolean {
    const known = this.fired[part]
    if (known !== undefined && (known.at > at || this.#isPast(known))) return this.seek(at, budget)
    if (known !== undefined) return this.#standBefore(part, known.at)
    for (let left = budget; left > 0; left--) {
      const due = this.fired.length === part ? this.#script.dueAt(this.#sim) : Number.POSITIVE_INFINITY
      if (due <= this.#sim.now) {
        // The event that met the part's condition belongs to the part and has not been shown yet, so rewind it.
        this.#standBefore(part, due)
        this.#forget()
        return true
      }
      const end = Math.min(at, due - 1)
      if (this.stepForward(end)) continue
      this.#standAt(end)
      return true
    }
    return false
  }

  /** Moves to just before `at`, but not before the previous script part. */
  #standBefore(part: number, at: Micros): true {
    const last = this.fired[part - 1]
    if (last !== undefined && last.at > at - 1) this.goTo(last)
    else this.seek(Math.max(0, at - 1))
    return true
  }

  #isPast({ at, steps }: Moment): boolean {
    return steps < this.#sim.steps || (steps === this.#sim.steps && at < this.#sim.now)
  }

  /** Goes to an exact moment: an instant and a step count. */
  goTo({ at, steps }: Moment): void {
    if (this.#isPast({ at, steps })) this.#rewind(this.#checkpoints.beforeStep(steps))
    while (this.#sim.steps < steps && this.stepForward());
    if (at <= this.#sim.now) return
    // Skip stale entries, such as moved timers. They are not steps and must not block the clock.
    if (this.#step(at - 1, Number.POSITIVE_INFINITY)) this.#afterStep()
    else {
      this.#sim.idleTo(at)
      if (this.nextAt() > at) this.#standAt(at)
    }
    this.#reached = Math.max(this.#reached, this.#sim.now)
  }

  /**
   * Takes one step. False if nothing happens until `until`. Script parts fire after all other events of their instant.
   */
  stepForward(until: Micros = Number.POSITIVE_INFINITY): boolean {
    const scripted = this.#script.dueAt(this.#sim)
    const opens = this.#script.opensAt(this.#sim)
    if (!this.#step(Math.min(until, opens), scripted)) {
      const due = Math.min(scripted, opens)
      if (due > until || due === Number.POSITIVE_INFINITY) return false
      if (due === scripted) this.#script.fire(this.#sim, scripted)
      else this.#sim.advanceTo(opens)
    }
    this.#afterStep()
    return true
  }

  /** Executes the next event up to `until` and `scripted`. On the way, it judges where a time window begins or ends. */
  #step(until: Micros, scripted: Micros): boolean {
    const limit = Math.min(until, scripted)
    while (this.expectations !== null) {
      const boundary = this.expectations.nextBoundary(this.#sim.now)
      if (boundary > until || boundary >= scripted) break
      if (this.#sim.step(boundary, scripted)) return true
      if (Math.min(limit, this.#sim.nextAt()) === Number.POSITIVE_INFINITY && this.#sim.now < boundary) return false
      this.#standAt(boundary)
    }
    return this.#sim.step(limit, scripted)
  }

  /** Goes back one step. False at the start. */
  stepBack(): boolean {
    const { steps } = this.#sim
    if (steps === 0) return false
    this.#rewind(this.#checkpoints.beforeStep(steps - 1))
    while (this.#sim.steps < steps - 1) this.stepForward()
    return true
  }

  /**
   * Applies a command now and discards the future, except for unfired script parts. With `keeps`, the discarded future
   * becomes a branch.
   */
  act(command: Command<LabTypes>, also: readonly Command<LabTypes>[] = [], keeps = false): void {
    this.branches.act(this.#future(), this.moment, keeps)
    this.#forget()
    this.#do(command, {})
    for (const next of also) this.#do(next, { joined: true })
  }

  /** Replaces the commands as one step of undo, and goes back to a checkpoint before the first difference. */
  rewrite(commands: Future['commands'], reached: Micros = 0): void {
    this.branches.act(this.#future(), this.moment, false)
    this.#adopt({ commands, fired: this.fired, reached })
  }

  /**
   * Undoes the deletion of a branch, or else the last action with its joined commands, and moves to that action's moment.
   * False if there is neither.
   */
  undo(): boolean {
    if (this.branches.restore()) return true
    const { moment } = this
    const entry = this.branches.undo(this.#future(), moment)
    if (entry === null) return this.#undoLast()
    this.#adopt(entry.future)
    this.goTo(entry.moment)
    return true
  }

  /** Redoes the last undone action and returns to where it was undone. False if there is none. */
  redo(): boolean {
    const entry = this.branches.redo(this.#future(), this.moment)
    if (entry === null) return false
    this.#adopt(entry.future)
    this.goTo(entry.moment)
    return true
  }

  /** Switches branch, rewinding to a checkpoint before the fork. False if the id is unknown. */
  switchTo(branch: number): boolean {
    const future = this.branches.switchTo(branch, this.#future())
    if (future !== null) this.#adopt(future)
    return future !== null
  }

  /** Undoes the last unscripted command of a run that was opened with commands and has no undo stack. */
  #undoLast(): boolean {
    const { commands } = this.#future()
    let index = commands.findLastIndex((command) => command.scripted !== true)
    while (commands[index]?.joined === true) index--
    const last = commands[index]
    if (last === undefined) return false
    this.branches.undid(this.#future(), this.moment)
    this.#adopt({ commands: commands.slice(0, index), fired: this.fired, reached: 0 })
    const before = commands.slice(0, index)
    const isBefore = ({ at }: Fired): boolean =>
      at < last.at || before.some((command) => command.scripted === true && command.at === at)
    this.#script.fired = this.fired.filter((fired) => fired.at <= last.at && isBefore(fired))
    this.seek(last.at)
    return true
  }

  #future(): Future {
    return { commands: this.#sim.run.commands, fired: this.fired, reached: Math.max(this.#reached, this.promised) }
  }

  /** Replaces the commands and restores a checkpoint from before the two lists diverge. */
  #adopt({ commands, fired, reached }: Future): void {
    const shared = sharedCommands(this.#sim.run.commands, commands)
    const saved = this.#checkpoints.beforeChange(shared, commands[shared]?.at ?? Number.POSITIVE_INFINITY)
    this.#restore(saved, commands)
    this.#forget()
    this.#script.fired = fired.slice()
    this.promised = reached
  }

  #do(command: Command<LabTypes>, how: { joined?: true }): void {
    this.#sim.apply(command, how)
    this.#afterStep()
  }

  /** Whether a condition holds now. */
  holds(condition: Condition): boolean {
    return this.#script.holds(condition, this.#sim)
  }

  /** The names that conditions about this run may use. */
  known(): Known {
    return this.#script.known(this.#sim)
  }

  /** Summarises an interval, up to the furthest instant reached. Requires the `overview` option. */
  overview(from: Micros, to: Micros, columns: number): Overview {
    return this.witness.overview(from, Math.min(to, this.#reached), columns)
  }

  /**
   * A simulation that replays the events from `from` on to an observer. For 0 it starts afresh, because the first
   * checkpoint is taken after the initial events.
   */
  replay(from: Micros, observer: Observer<LabTypes>): Simulation<LabTypes> {
    if (from <= 0) return new Simulation<LabTypes>(this.lab, this.run(), undefined, observer, 'decisions')
    const sim = this.replayFrom(from - 1)
    sim.observer = observer
    return sim
  }

  /** Access to all executed events, replayed on demand. */
  past(Past: typeof RunPast): RunPast {
    return new Past(this.lab, this.#checkpoints, this.#sim.commands, Math.max(this.chronicle.known, this.#sim.seq))
  }

  /** Recovers a trimmed operation by replaying it. */
  #recall(id: OperationId): OperationRecord | null {
    const [client = '', number = ''] = id.split('#')
    const sim = this.#from(this.#checkpoints.beforeOperation(client, Number(number)))
    const history = new History()
    sim.observer = {
      wants: eventSet(['invoked', 'completed']),
      observe: (event) => 'operation' in event && event.operation === id && history.add(event),
    }
    while (sim.seq < this.chronicle.known && (history.find(id)?.return ?? null) === null && sim.step());
    return history.find(id)
  }

  /** An independent simulation, restored from the last checkpoint at or before `at`. */
  replayFrom(at: Micros): Simulation<LabTypes> {
    return this.#from(this.#checkpoints.before(at))
  }

  /** The step count of the last checkpoint at or before `at`. */
  stepsBefore(at: Micros): number {
    return this.#checkpoints.before(at).checkpoint.steps
  }

  /** Like `replayFrom`, by step count. */
  replayFromStep(steps: number): Simulation<LabTypes> {
    return this.#from(this.#checkpoints.beforeStep(steps))
  }

  #from({ checkpoint }: SavedMoment): Simulation<LabTypes> {
    return Simulation.from<LabTypes>(this.lab, checkpoint, this.#sim.commands)
  }

  #afterStep(): void {
    this.#reached = Math.max(this.#reached, this.#sim.now)
    if (this.#checkpoints.isDue(this.#sim.steps)) this.#saveMoment()
    if (!this.witness.comesTo(this.#sim.seq)) return
    this.expectations?.look(this.#sim, this.chronicle, this.#sim.now)
    this.#script.look(this.#sim)
  }

  #saveMoment(): void {
    this.#checkpoints.add({
      checkpoint: this.#sim.checkpoint(),
      memory: this.witness.memory(),
      commandsDone: this.#sim.commandsDone,
    })
  }

  #rewind(saved: SavedMoment): void {
    this.#restore(saved, this.#sim.commands)
  }

  #restore(saved: SavedMoment, commands: Commands<LabTypes>): void {
    this.witness.goBackTo(saved.memory, saved.checkpoint.core.seq, saved.checkpoint.core)
    this.#sim = Simulation.from<LabTypes>(this.lab, saved.checkpoint, commands)
    this.#sim.observer = this.witness
  }

  /** Skips ahead to an existing checkpoint if that saves enough steps. */
  #leapTo(at: Micros): void {
    const saved = this.#checkpoints.before(at)
    if (saved.checkpoint.steps > this.#sim.steps + LEAP) this.#rewind(saved)
  }

  #standAt(at: Micros): void {
    this.#sim.advanceTo(at)
    this.#reached = Math.max(this.#reached, at)
    if (this.#sim.seq >= this.chronicle.known) this.expectations?.look(this.#sim, this.chronicle, at)
  }

  /** Discards everything after the current moment. */
  #forget(): void {
    const { steps, seq, now } = this.#sim
    this.#checkpoints.dropAfter(steps)
    this.forkedAt = Math.min(this.forkedAt, seq)
    this.witness.forget(this.#sim, (from, observer) => this.replay(from, observer))
    this.#script.forget(this.moment)
    this.expectations?.reopen(now)
    this.#reached = now
    this.promised = 0
  }
}

/** The first violation at or after index `from` of a property that had held until then. */
function firstOfItsKind(violations: readonly Violation[], from: number): Violation | null {
  const before = new Set(violations.slice(0, from).map(({ monitor }) => monitor))
  return violations.slice(from).find(({ monitor }) => !before.has(monitor)) ?? null
}

/** Replaying fewer steps than this is faster than restoring a checkpoint. */
const LEAP = 500
