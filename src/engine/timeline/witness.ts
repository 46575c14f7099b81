import { withNames } from '../../base/names.ts'
import { inReport, namerOf } from '../../features/narration/namer.ts'
import { must } from '../../base/assert.ts'
import type { Micros } from '../../base/units.ts'
import { Ledger } from '../../check/ledger/ledger.ts'
import { type Violation, Watch } from '../../check/monitor.ts'
import { type Event, eventCode, eventSet } from '../../kernel/event.ts'
import { type Observer, Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, Setup, World } from '../../kernel/types.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Settings } from '../../features/definition/run-settings.ts'
import type { Overview } from '../../features/narration/lanes.ts'
import { monitorsOf } from '../../features/definition/monitors-of.ts'
import type { Recorders } from './recorders.ts'
import { CHRONICLED, RunChronicle, type ChronicleStretch } from './chronicle.ts'
import type { Spy } from '../explain/spy.ts'
import { LOSSES, LossMemory } from './loss-memory.ts'
import type { Watched } from '../messages.ts'
import type { MetricsRecorder } from '../metrics/metrics-recorder.ts'
import type { OverviewRecorder } from '../diagram/overview.ts'

/** The witness state that is stored with each checkpoint and restored on rewind. */
export interface Memory {
  readonly watch: Watch<LabTypes>
  readonly ledger: Ledger
  readonly losses: LossMemory
  readonly metrics: MetricsRecorder | null
  readonly recent: ChronicleStretch
}

/** Most events have these types, and none of them is narrated. */
const ROUTINE = eventSet(['sent', 'delivered', 'expired', 'wrote', 'synced'])

/** Replays the run from an instant in an independent simulation. */
export type Replay = (from: Micros, observer: Observer<LabTypes>) => Simulation<LabTypes>

/**
 * A timeline's only observer. Monitors, ledger and metrics follow the displayed moment. The chronicle and overview are written
 * on first execution and extend to the furthest instant reached.
 */
export class Witness implements Observer<LabTypes> {
  wants: number
  readonly causes = false
  /** Only a spy needs the ids of messages that arrive. */
  ids = false
  readonly chronicle: RunChronicle
  /** A temporary chronicle, used when the displayed moment has been trimmed from the main one. */
  #near: RunChronicle | null = null
  readonly #lab: AnyLab
  readonly #recorders: Recorders | null
  #watch: Watch<LabTypes>
  #ledger: Ledger
  #losses = new LossMemory()
  #metrics: MetricsRecorder | null
  /** Metrics at the furthest instant reached. The same object as `#metrics` until a rewind. */
  #allMetrics: MetricsRecorder | null
  readonly #overview: OverviewRecorder | null
  #spy: Spy | null = null

  /** @param recorders Needed for metrics and the overview. Without it, only the lab's own narration is recorded. */
  constructor(
    lab: AnyLab,
    setup: Setup<LabTypes>,
    recorders: Recorders | null,
    does: { measures: boolean; keepsOverview: boolean },
  ) {
    this.#lab = lab
    this.#recorders = recorders
    this.chronicle = new RunChronicle(lab, { ...setup, workload: setup.workload ?? null }, recorders)
    this.#watch = new Watch(monitorsOf(lab, setup.config))
    this.#ledger = new Ledger(lab, setup.config)
    this.chronicle.ledger = () => this.#ledger
    this.#metrics = does.measures ? new (this.#told().MetricsRecorder)(lab) : null
    this.#allMetrics = this.#metrics
    this.#overview = does.keepsOverview ? new (this.#told().OverviewRecorder)(lab) : null
    this.chronicle.undecided = () => this.#undecided()
    this.chronicle.shown = (monitor) => this.#watch.shown(monitor)
    this.wants = this.#wanted()
  }

  #doubts: { told: number; monitors: readonly string[] } = { told: -1, monitors: [] }

  /** Names of the undecided monitors, cached until `chronicle.told` changes. */
  #undecided(): readonly string[] {
    const { told } = this.chronicle
    if (this.#doubts.told !== told) {
      const why = this.#watch.undecided()
      this.#doubts = { told, monitors: this.#watch.monitors.flatMap((m, i) => (why[i] === null ? [] : [m.name])) }
    }
    return this.#doubts.monitors
  }

  observe(event: Event<LabTypes>, world: World<LabTypes>): void {
    const code = eventCode(event.type)
    const kind = 1 << code
    this.#spy?.look(event, world)
    const before = this.#watch.violations.length
    if (this.#recorders?.hasNames)
      withNames(namerOf(this.#lab, world), () => this.#watch.observe(event, world, code), true)
    else if (this.#recorders?.isReport) inReport(world, () => this.#watch.observe(event, world, code))
    else this.#watch.observe(event, world, code)
    const findings = this.#ledger.observe(event, world, this.#watch, before, code)
    this.#metrics?.observe(event, world)
    if (event.type === 'lost') this.#losses.add(this.#lab, event)
    const { seq } = event
    const isNew = seq > this.chronicle.known
    const chronicle = isNew ? this.chronicle : this.#near
    if (chronicle === null) return
    if ((ROUTINE & kind) !== 0 && this.#lab.isTold?.(event, world) !== true) chronicle.known = seq
    // Read the step count from `world`, because the timeline has no reference to its simulation during boot.
    else chronicle.add(event, world instanceof Simulation ? world.steps : 0, world)
    for (const { operation, finding } of findings) chronicle.mark(operation, finding)
    if (!isNew) return
    if (this.#overview !== null && (this.#overview.wants & kind) !== 0) this.#overview.add(event, world)
    if (this.#watch.violations.length > before) this.chronicle.violations.push(...this.#watch.violations.slice(before))
  }

  get near(): RunChronicle | null {
    return this.#near
  }

  /** Records that the run has reached event `seq`. Returns whether that is the furthest point so far. */
  comesTo(seq: number): boolean {
    if (seq < this.chronicle.known) return false
    this.#near = null
    this.chronicle.known = seq
    this.#allMetrics = this.#metrics
    return true
  }

  /** Violations up to the displayed moment. */
  get violations(): readonly Violation[] {
    return this.#watch.violations
  }

  /** Each monitor's event count and status. */
  watched(): Watched[] {
    const undecided = this.#watch.undecided()
    const unpromised = this.#watch.unpromised()
    const upshots = this.#watch.upshots()
    return this.#watch.monitors.map((m, i) => ({
      monitor: m.name,
      events: this.#watch.watched[i] ?? 0,
      undecided: undecided[i] ?? null,
      unpromised: unpromised[i] ?? null,
      unpromisedLabel: m.unpromisedLabel ?? 'not promised',
      upshot: upshots[i] ?? null,
    }))
  }

  /** What clients were told up to the displayed moment. */
  get ledger(): Ledger {
    return this.#ledger
  }

  /** Messages lost shortly before the displayed moment. */
  get losses(): LossMemory {
    return this.#losses
  }

  /** The metrics at the furthest instant reached. */
  get metrics(): MetricsRecorder {
    return must(this.#allMetrics, 'metrics of a timeline that measures')
  }

  overview(from: Micros, to: Micros, columns: number): Overview {
    return must(this.#overview, 'a timeline that keeps an overview').view(from, to, columns, this.chronicle.violations)
  }

  /** Attaches a spy to upcoming events. Null detaches it. */
  spy(spy: Spy | null): void {
    this.#spy = spy
    this.ids = spy !== null
    this.wants = this.#wanted()
  }

  memory(): Memory {
    const metrics = this.#metrics?.copy() ?? null
    const recent = this.chronicle.recent()
    return { watch: this.#watch.copy(), ledger: this.#ledger.copy(), losses: this.#losses.copy(), metrics, recent }
  }

  /** Restores the state of a checkpoint. `seq` is the checkpoint's last event, and `settings` were in force there. */
  goBackTo({ watch, ledger, losses, metrics, recent }: Memory, seq: number, settings: Settings): void {
    this.#near = null
    if (seq < this.chronicle.completeFrom) {
      this.#near = new RunChronicle(this.#lab, settings, this.#recorders, recent)
      this.#near.known = this.#near.completeFrom = seq
    }
    this.#watch = watch.copy()
    this.#ledger = ledger.copy()
    this.#losses = losses.copy()
    this.#metrics = metrics?.copy() ?? null
  }

  /** Takes over what another witness knows of the run up to the moment of `sim`. */
  continueFrom(other: Witness, sim: Simulation<LabTypes>): void {
    this.#watch = other.#watch.copy()
    this.#ledger = other.#ledger.copy()
    this.#losses = other.#losses.copy()
    const { stories, history } = other.#near ?? other.chronicle
    const { chronicle } = this
    chronicle.stories.push(...stories)
    chronicle.history.keep(history.records)
    chronicle.violations.push(...other.violations)
    chronicle.truncate(sim.seq, sim)
  }

  /** Discards everything recorded after the current moment of `sim`. */
  forget(sim: Simulation<LabTypes>, replay: Replay): void {
    if (sim.seq < this.chronicle.known) this.#cutOverview(sim, replay)
    this.chronicle.truncate(sim.seq, sim, this.#near)
    this.#near = null
    this.#allMetrics = this.#metrics
  }

  /** Truncation drops a whole bin, so the earlier events of that bin are replayed and counted again. */
  #cutOverview({ seq, now }: Simulation<LabTypes>, replay: Replay): void {
    const overview = this.#overview
    if (overview === null) return
    const from = overview.truncate(seq, now)
    const observe = (event: Event<LabTypes>): void => {
      if (event.at >= from && event.seq <= seq) overview.count(event)
    }
    const sim = replay(from, { wants: overview.wants, causes: false, observe })
    while (sim.seq < seq && sim.step(now));
  }

  #wanted(): number {
    const told = this.#recorders !== null && this.#lab.isTold !== undefined ? ROUTINE : 0
    const own = this.#watch.wants | this.#ledger.wants | CHRONICLED | LOSSES | told
    return own | (this.#spy?.wants ?? 0) | (this.#metrics?.wants ?? 0) | (this.#overview?.wants ?? 0)
  }

  #told(): Recorders {
    return must(this.#recorders, 'what tells and measures')
  }
}
