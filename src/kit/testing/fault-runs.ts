import { must } from '../../base/assert.ts'
import { Random, stream } from '../../base/random.ts'
import { type Micros, SECOND } from '../../base/units.ts'
import { History } from '../../check/history.ts'
import { Ledger } from '../../check/ledger/ledger.ts'
import { type Monitor, type Violation, Watch } from '../../check/monitor.ts'
import type { Command } from '../../kernel/command.ts'
import { type Event, eventCode, eventSet, type EventType } from '../../kernel/event.ts'
import type { Run } from '../../kernel/run.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, ProcessId, Setup } from '../../kernel/types.ts'
import type { Lab } from '../../features/definition/definition.ts'
import { monitorsOf } from '../../features/definition/monitors-of.ts'
import { labAt } from '../../features/definition/versions.ts'
import { readAllBack } from './expected-losses.ts'
import { cutOff, type Odds, usualFault } from './faults.ts'
import { HarshFaults, harshSettings, type Tolerance } from './harsh-faults.ts'
import { PageFaults } from './page-faults.ts'
import { type Driven, loseDisks, type ReadBack } from './read-back.ts'

/** How a lab is tested under random faults. Its `checks/fault-plan.testing.ts` exports one as `plan`. */
export interface FaultPlan<T extends LabTypes> {
  /** The name of the random stream. Changing it changes every run, including those of `failedSeeds`. */
  readonly stream: string
  /** Plans the run of one seed. The script's functions may share state through their closure. */
  script(draw: Draw<T>): FaultScript<T>
  /** Situations that enough runs must reach, or the runs prove nothing. */
  readonly minCoverage: Coverage
  /** Seeds that exposed a bug. Every test run repeats them. */
  readonly failedSeeds?: readonly number[]
  /** The types of move that the product offers and the plan never makes, each with its reason. */
  readonly exempt?: Readonly<Record<string, string>>
  /**
   * For a protocol whose safety needs its disks. After a harsh run has passed, it wipes some or all of them, reads
   * every key back, and demands that the ledger lists the writes that are missing.
   */
  readonly wipesLast?: ReadBack<T>
  /** The limits of harsh runs, and those of their seeds that exposed a bug. */
  readonly harsh: Tolerance<T> & { readonly failedSeeds?: readonly number[] }
}

/** For each situation: in at least `share` of the runs, `counter` reaches `times` (default 1). */
export type Coverage = Readonly<Record<string, { counter: string; times?: number; share: number }>>

export interface Draw<T extends LabTypes> {
  readonly seed: number
  readonly random: Random
  /** The caller's settings, including the mistake's switch. They override those that the plan draws. */
  readonly config: Partial<T['config']>
  readonly mistake: string | null
  readonly isHarsh: boolean
  /** The earlier version that the run follows, if any. */
  readonly version: string | undefined
}

export interface FaultScript<T extends LabTypes> {
  readonly setup: Setup<T>
  /** When faults are injected, and the range of the gaps between them. */
  readonly schedule: { from: Micros; until: Micros; gap: { min: Micros; max: Micros } }
  /** Thresholds for crashes, pauses and recoveries. Above them comes `extraFault`, and else a partition. */
  readonly odds?: Odds
  extraFault?(run: FaultRun<T>, target: ProcessId, dice: number): Command<T> | null
  /** Replaces `odds` and `extraFault`: applies the faults of one step. */
  injectFaults?(run: FaultRun<T>): void
  /** Called at time 0. */
  begin?(run: FaultRun<T>): void
  /** Ends the faults. By default it advances to `schedule.until` and calls `healAll`. */
  heal?(run: FaultRun<T>): void
  /** Lets the cluster recover and checks it. Returns the problem in words, or null. */
  afterHealing(run: FaultRun<T>): string | null
  /** The event types for `observe`, in addition to notes. */
  readonly observes?: readonly EventType[]
  observe?(event: Event<T>, run: FaultRun<T>): void
  /** Defaults to the lab's monitors for this configuration. */
  readonly monitors?: readonly Monitor<T>[]
}

/** A run in progress. */
export interface FaultRun<T extends LabTypes> {
  readonly simulation: Simulation<T>
  readonly random: Random
  readonly watch: Watch<T>
  readonly ledger: Ledger
  readonly history: History
  /** Adds to a coverage counter. Notes count by themselves, as do `wiped` disks and crashes with `unsynced` writes. */
  readonly count: (counter: string, by?: number) => void
}

export interface FaultResult<T extends LabTypes> {
  readonly seed: number
  /** The first violation, or else the problem after healing. Null if the run passed. */
  readonly failure: string | null
  readonly violations: readonly Violation[]
  readonly counts: Readonly<Record<string, number>>
  readonly fingerprint: string
  /** The setup, commands and end time, which replay the run without its plan. */
  readonly run: Pick<Run<T>, 'setup' | 'commands'>
  readonly until: Micros
}

export interface FaultOptions<T extends LabTypes> {
  readonly mistake?: string | undefined
  readonly config?: Partial<T['config']>
  /** Adds the faults of `harsh-faults.ts`, and draws settings so that every pair of choices occurs. */
  readonly isHarsh?: boolean | undefined
  readonly version?: string | undefined
}

const DEFAULT_ODDS: Odds = { restart: 0.4, resume: 0.5, mend: 0.65, crash: 0.8, pause: 0.85 }

/** Runs one seed: random faults, then healing, then the plan's final check. */
export function faultRun<T extends LabTypes>(
  lab: Lab<T>,
  plan: FaultPlan<T>,
  seed: number,
  { mistake, config, version, isHarsh = false }: FaultOptions<T> = {},
): FaultResult<T> {
  const random = new Random(stream(seed, plan.stream))
  const switched =
    mistake === undefined
      ? {}
      : must(
          lab.mistakes.find(({ name }) => name === mistake),
          `the mistake ${mistake}`,
        ).config
  const tolerance = isHarsh ? plan.harsh : null
  const harsh = tolerance && new HarshFaults(tolerance, seed)
  const drawn = tolerance && harshSettings(lab, tolerance).combinations
  const given = { ...drawn?.at((seed - 1) % drawn.length), ...switched, ...config }
  const script = plan.script({ seed, random, config: given, mistake: mistake ?? null, isHarsh, version })
  const setup = harsh?.withWrongClocks(script.setup) ?? script.setup
  const counts: Record<string, number> = {}
  const run = startRun(labAt(lab, version), { ...script, setup }, random, counts)
  const { simulation, watch } = run
  const { from, until, gap } = script.schedule
  const page = tolerance?.pageFaults
    ? new PageFaults<T>(seed, Object.keys(plan.exempt ?? {}), lab.defaults.workload)
    : null
  script.begin?.(run)
  harsh?.begin(simulation)
  for (let at = from; at < until; at += gap.min + random.int(gap.max - gap.min)) {
    simulation.advanceTo(at)
    if (script.injectFaults === undefined) simulation.apply(nextFault(script, run))
    else script.injectFaults(run)
    harsh?.step(simulation)
    page?.step(simulation)
  }
  page?.end(simulation)
  if (script.heal === undefined) {
    simulation.advanceTo(until)
    healAll(simulation)
  } else script.heal(run)
  const problem = script.afterHealing(run)
  const [violation] = watch.violations
  const result = {
    seed,
    failure: violation === undefined ? problem : `${violation.monitor}: ${violation.text}`,
    violations: [...watch.violations],
    counts,
    fingerprint: simulation.fingerprint(),
    run: simulation.run,
    until: simulation.now,
  }
  if (result.failure !== null || !isHarsh || plan.wipesLast === undefined) return result
  const failure = wrongLosses(run, plan.wipesLast)
  return failure === null ? result : { ...result, failure, run: simulation.run, until: simulation.now }
}

function wrongLosses<T extends LabTypes>(run: FaultRun<T>, readBack: ReadBack<T>): string | null {
  const { simulation, ledger, history, random } = run
  if (ledger.lostCount > 0) return 'a write counts as lost, although no disk was wiped'
  const driven: Driven<T> = {
    world: simulation,
    get commands() {
      return simulation.run.commands
    },
    get operations() {
      return history.records
    },
    get seq() {
      return simulation.seq
    },
    apply: (command) => simulation.apply(command),
    wait: (time) => simulation.advanceTo(simulation.now + time),
  }
  loseDisks(driven, random, SECOND)
  reviveAll(simulation)
  readBack.settle(driven)
  return readAllBack(driven, readBack, () => ledger.lostWrites()).faults[0] ?? null
}

function startRun<T extends LabTypes>(
  lab: Lab<T>,
  script: FaultScript<T>,
  random: Random,
  counts: Record<string, number>,
): FaultRun<T> {
  const watch = new Watch<T>(script.monitors ?? monitorsOf(lab, script.setup.config))
  const ledger = new Ledger(lab, script.setup.config)
  const history = new History()
  const observed = eventSet(['noted', ...(script.observes ?? [])])
  const count = (counter: string, by = 1): void => {
    counts[counter] = (counts[counter] ?? 0) + by
  }
  // Processes boot in the constructor, before `run` exists, so the script sees those events afterwards.
  const bootEvents: Event<T>[] = []
  let run: FaultRun<T> | null = null
  const simulation = new Simulation<T>(lab, { setup: script.setup, commands: [] }, undefined, {
    wants: watch.wants | ledger.wants | observed | eventSet(['crashed', 'wiped']),
    causes: false,
    observe(event, world) {
      const known = watch.violations.length
      watch.observe(event, world)
      ledger.observe(event, world, watch, known)
      history.add(event)
      if (event.type === 'noted') count(event.note.type)
      if (event.type === 'crashed' && event.unsynced > 0) count('unsynced')
      if (event.type === 'wiped') count('wiped')
      if ((observed & (1 << eventCode(event.type))) === 0) return
      if (run === null) bootEvents.push(event)
      else script.observe?.(event, run)
    },
  })
  ledger.begin(simulation)
  run = { simulation, random, watch, ledger, history, count }
  for (const event of bootEvents) script.observe?.(event, run)
  return run
}

function nextFault<T extends LabTypes>(script: FaultScript<T>, run: FaultRun<T>): Command<T> {
  const { random, simulation } = run
  const target = random.pick(simulation.ids('server'))
  const dice = random.unit()
  return (
    usualFault(random, simulation, target, dice, script.odds ?? DEFAULT_ODDS) ??
    script.extraFault?.(run, target, dice) ??
    cutOff(random, simulation, target)
  )
}

/** Mends all links, revives all processes, and ends loss, duplication and the workload. */
export function healAll<T extends LabTypes>(simulation: Simulation<T>): void {
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  reviveAll(simulation)
  simulation.apply({ type: 'network', settings: { loss: 0, duplication: 0 } })
  simulation.apply({ type: 'workload', workload: null })
}

/** Restarts crashed processes and resumes paused or stalled ones. */
export function reviveAll<T extends LabTypes>(simulation: Simulation<T>): void {
  for (const { id } of simulation.processes) {
    const status = simulation.status(id)
    if (status !== 'up') simulation.apply({ type: status === 'down' ? 'restart' : 'resume', process: id })
  }
}

/** The share of runs that reached each situation, and whether it is enough. */
export function coverageOf(
  minCoverage: Coverage,
  runs: readonly FaultResult<LabTypes>['counts'][],
): { situation: string; share: number; enough: boolean }[] {
  return Object.entries(minCoverage).map(([situation, { counter, times = 1, share }]) => {
    const reached = runs.filter((counts) => (counts[counter] ?? 0) >= times).length
    return { situation, share: reached / runs.length, enough: reached >= Math.round(share * runs.length) }
  })
}
