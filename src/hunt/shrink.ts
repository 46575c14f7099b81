import { parseDuration, type Micros } from '../base/units.ts'
import { readConfig } from '../features/definition/config.ts'
import type { ScenarioFile } from '../files/scenario/scenario-schema.ts'
import { type Broken, SETTLES } from './trial.ts'
import { breaks, endAfter, type Explored } from './explore.ts'
import { type HuntTarget, timeText } from './plan.ts'

/** The smallest scenario found that still breaks the same property. */
export interface Shrunk {
  file: ScenarioFile
  broken: Broken
  /** Commands and servers before and after. */
  commands: { before: number; after: number }
  servers: { before: number; after: number }
  /** How many runs it took. */
  runs: number
}

/** The search budget. Counted in runs, not time, so that shrinking is deterministic. */
const MOST_RUNS = 1_500

/**
 * Minimises a failing run by removing commands (delta debugging, Zeller & Hildebrandt 2002), servers, the workload,
 * loss and non-default settings. Keeps the final healing if the violation is a failure to settle.
 */
export function shrink(huntTarget: HuntTarget, explored: Explored, mostRuns = MOST_RUNS): Shrunk {
  const shrinking = shrinkStep(huntTarget, explored, mostRuns)
  for (;;) {
    const step = shrinking.next()
    if (step.done === true) return step.value
  }
}

/**
 * `shrink` as a generator that yields between runs, so that the caller stays responsive.
 *
 * @param patience How much later the violation may occur in a smaller run, whose messages have other delays.
 */
export function* shrinkStep(
  huntTarget: HuntTarget,
  { file, broken, healAt }: Explored,
  mostRuns = MOST_RUNS,
  patience: Micros = 0,
): Search<Shrunk> {
  if (broken === null) throw new RangeError('there is nothing to shrink: the run broke nothing')
  const search = new Shrinker(huntTarget, broken, healAt, mostRuns, patience)
  let best = search.ending(file, broken)
  for (let size = -1; size !== sizeOf(best) && !search.exhausted;) {
    size = sizeOf(best)
    best = yield* search.fewerCommands(best)
    best = yield* search.fewerServers(best)
    best = yield* search.plainer(best)
  }
  best = yield* search.rounded(best)
  const end = yield* search.test(best)
  return {
    file: best,
    broken: end ?? broken,
    commands: { before: commandCount(file), after: commandCount(best) },
    servers: { before: file.servers ?? 0, after: best.servers ?? 0 },
    runs: search.runs,
  }
}

export const commandCount = ({ script = [] }: ScenarioFile): number =>
  script.reduce((sum, part) => sum + commandsOf(part).length, 0)

const sizeOf = (file: ScenarioFile): number => JSON.stringify(file).length

/** Yields before each run. */
type Search<T> = Generator<void, T, void>

type Part = NonNullable<ScenarioFile['script']>[number]
type Command = Record<string, unknown>

const commandsOf = ({ do: said }: Part): readonly Command[] => (said === undefined ? [] : [said].flat())

/** One command at its instant. */
interface Step {
  at: string
  command: Command
  /** Part of the final healing, which the lab needs in order to settle. */
  kept: boolean
}

class Shrinker {
  runs = 0
  readonly #huntTarget: HuntTarget
  readonly #monitor: string
  readonly #healAt: Micros
  readonly #mostRuns: number
  readonly #patience: Micros

  constructor(huntTarget: HuntTarget, { monitor }: Broken, healAt: Micros, mostRuns: number, patience: Micros) {
    this.#mostRuns = mostRuns
    this.#patience = patience
    this.#huntTarget = huntTarget
    this.#monitor = monitor
    this.#healAt = healAt
  }

  get exhausted(): boolean {
    return this.runs >= this.#mostRuns
  }

  /** Truncates the scenario after its violation, unless that is a failure to settle. */
  ending(file: ScenarioFile, { at }: Broken): ScenarioFile {
    if (this.#monitor === SETTLES) return file
    const end = endAfter(at)
    const script = (file.script ?? []).filter((part) => micros(part.at) <= at)
    return { ...file, script, until: timeText(end) }
  }

  /** Runs a candidate and returns its violation, or null. */
  *test(file: ScenarioFile): Search<Broken | null> {
    this.runs++
    yield
    try {
      const until = timeText(micros(file.until) + this.#patience)
      return breaks(this.#huntTarget, { ...file, until }, this.#monitor, this.#healAt)
    } catch (error) {
      // The candidate is invalid: it names a removed server or has conflicting settings.
      if (error instanceof RangeError) return null
      throw error
    }
  }

  /** Returns `smaller`, truncated after its violation, if it still fails. Otherwise returns `best`. */
  *#try(best: ScenarioFile, smaller: ScenarioFile): Search<ScenarioFile> {
    if (this.exhausted) return best
    const broken = yield* this.test(smaller)
    return broken === null ? best : this.ending(smaller, broken)
  }

  *fewerCommands(file: ScenarioFile): Search<ScenarioFile> {
    let best = file
    for (let chunk = Math.ceil(this.#steps(best).length / 2); chunk >= 1; chunk = Math.floor(chunk / 2)) {
      for (let from = 0; from < this.#steps(best).length && !this.exhausted;) {
        const steps = this.#steps(best)
        const fewer = steps.filter((step, i) => step.kept || i < from || i >= from + chunk)
        const next = fewer.length === steps.length ? best : yield* this.#try(best, withSteps(best, fewer))
        if (next === best) from += chunk
        best = next
      }
    }
    return best
  }

  /** Removes the last server and its commands for as long as the violation remains. */
  *fewerServers(file: ScenarioFile): Search<ScenarioFile> {
    if (file.setup?.sites) return file
    let best = file
    const read = readConfig(this.#huntTarget.lab, file.setup?.config ?? {}, file.setup?.mistakes ?? [])
    const config = read.ok ? read.value : undefined
    for (let servers = (file.servers ?? 0) - 1; servers >= this.#huntTarget.lab.defaults.minServers; servers--) {
      const ids = (of: number): string[] => this.#huntTarget.lab.processes(of, config).map(({ id }) => id)
      const gone = ids(servers + 1).filter((id) => !ids(servers).includes(id))
      if (gone.length === 0) break
      const steps = this.#steps(best).flatMap((step) => without(step, gone))
      const next = yield* this.#try(best, { ...withSteps(best, steps), servers })
      if (next === best) break
      best = next
    }
    return best
  }

  /** Tries removing the workload and resetting the disk, network and settings, one at a time. */
  *plainer(file: ScenarioFile): Search<ScenarioFile> {
    let best = file
    const { config = {}, network = {}, workload } = file.setup ?? {}
    if (workload !== undefined) best = yield* this.#try(best, withSetup(best, { workload: undefined }))
    best = yield* this.#try(best, withSetup(best, { disk: undefined }))
    for (const key of Object.keys(network)) {
      const { [key as keyof typeof network]: _, ...rest } = best.setup?.network ?? {}
      best = yield* this.#try(best, withSetup(best, { network: rest }))
    }
    for (const key of Object.keys(config)) {
      if (this.#huntTarget.hints.keeps?.includes(key) === true) continue
      const { [key]: _, ...rest } = best.setup?.config ?? {}
      best = yield* this.#try(best, withSetup(best, { config: rest }))
    }
    return best
  }

  /** Tries rounding times to 100 ms or 10 ms, for readability. */
  *rounded(file: ScenarioFile): Search<ScenarioFile> {
    for (const grid of [100_000, 10_000]) {
      const steps = this.#steps(file).map((step) =>
        step.kept ? step : { ...step, at: timeText(Math.round(micros(step.at) / grid) * grid) },
      )
      const next = yield* this.#try(file, withSteps(file, steps))
      if (next !== file) return next
    }
    return file
  }

  #steps(file: ScenarioFile): Step[] {
    const lasts = this.#monitor === SETTLES
    return (file.script ?? []).flatMap((part) =>
      commandsOf(part).map((command) => ({
        at: part.at ?? '0ms',
        command,
        kept: lasts && micros(part.at) >= this.#healAt,
      })),
    )
  }
}

const micros = (text = '0ms'): Micros => parseDuration(text) as Micros

function withSteps(file: ScenarioFile, steps: readonly Step[]): ScenarioFile {
  const script: { at: string; do: Command[] }[] = []
  for (const { at, command } of steps) {
    const last = script.at(-1)
    if (last?.at === at) last.do.push(command)
    else script.push({ at, do: [command] })
  }
  return { ...file, script }
}

function withSetup(
  file: ScenarioFile,
  change: Partial<Record<'workload' | 'network' | 'disk' | 'config', unknown>>,
): ScenarioFile {
  const setup = Object.entries({ ...file.setup, ...change }).filter(
    ([, value]) => value !== undefined && Object.keys(value as object).length > 0,
  )
  return { ...file, setup: Object.fromEntries(setup) }
}

/** Removes these processes from a step's groups, or drops the step if it targets one of them. */
function without(step: Step, gone: readonly string[]): Step[] {
  const command: Command = {}
  for (const [verb, value] of Object.entries(step.command)) {
    if (typeof value !== 'string' || !gone.some((id) => words(value).includes(id))) {
      command[verb] = value
      continue
    }
    if (!/[|>]/.test(value) || /#/.test(value)) return []
    const sides = value.split(/([|>])/).map((side) =>
      words(side)
        .filter((word) => !gone.includes(word))
        .join(' '),
    )
    if (sides.includes('')) return []
    command[verb] = sides.join(' ')
  }
  return [{ ...step, command }]
}

const words = (text: string): string[] => text.split(/[\s,#>+~-]+/).filter((word) => word !== '')
