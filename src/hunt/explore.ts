import { share } from '../files/scenario/scenario-read.ts'
import { Random, stream } from '../base/random.ts'
import type { Micros } from '../base/units.ts'
import type { ScenarioFile } from '../files/scenario/scenario-schema.ts'
import type { ScriptCommand } from '../features/script/script.ts'
import { type Broken, Trial, SETTLES } from './trial.ts'
import { healing, nextFault } from './faults.ts'
import { planOf, type HuntTarget, type TimedPart, withScript } from './plan.ts'

/** The result of one seed. */
export interface Explored {
  seed: number
  /** Null for a run in which every property held. */
  broken: Broken | null
  /** A scenario that reproduces the run. */
  file: ScenarioFile
  /** When all faults were healed and recovery began. */
  healAt: Micros
  events: number
  /** Whether any monitor was undecided. */
  undecided: boolean
}

/**
 * Runs one seed: faults and a workload under all monitors, then healing, after which the lab must settle. Stops at the
 * first violation.
 */
export function explore(huntTarget: HuntTarget, seed: number): Explored {
  const { lab, hints } = huntTarget
  const plan = planOf(huntTarget, seed)
  const random = new Random(stream(seed, 'hunt faults'))
  const trial = new Trial(lab, plan.file)
  const source = { lab, hints, kinds: plan.kinds, act: plan.act }
  const script: TimedPart[] = []
  const act = (at: Micros, commands: readonly ScriptCommand[]): void => {
    const done = commands.filter((said) => trial.do(said))
    if (done.length > 0) script.push({ at, commands: done })
  }
  const result = (broken: Broken | null, until: Micros): Explored => {
    const { events, undecided } = trial
    return { seed, broken, file: withScript(plan.file, script, until), healAt: plan.healAt, events, undecided }
  }
  for (const [i, at] of plan.instants.entries()) {
    trial.advanceTo(at)
    const broken = trial.broken()
    if (broken !== null) return result(broken, endAfter(broken.at))
    if (trial.exhausted) return result(null, at)
    const said = nextFault(source, random, trial.simulation)
    if (said === null) continue
    const sender = plan.kinds.includes('afterWords') && typeof said['crash'] === 'string' ? said['crash'] : null
    act(sender === null ? at : trial.awaitSend(sender, plan.instants[i + 1] ?? plan.healAt), [said])
  }
  trial.advanceTo(plan.healAt)
  const broken = trial.broken()
  if (broken !== null) return result(broken, endAfter(broken.at))
  if (trial.exhausted) return result(null, plan.healAt)
  const wrong = { clocks: script.some(setsClock), loss: share(plan.file.setup?.network?.loss ?? 0) > 0 }
  act(plan.healAt, healing(source, trial.simulation, wrong))
  const unsettled = hints.settles === undefined ? null : trial.settle(hints.settles, plan.until)
  if (hints.settles === undefined) trial.advanceTo(plan.until)
  const late = trial.broken()
  return late === null ? result(unsettled, plan.until) : result(late, endAfter(late.at))
}

const setsClock = ({ commands }: TimedPart): boolean => commands.some((said) => 'clock' in said)

/** The scenario's violation of this monitor, or null. */
export function breaks(
  { lab, hints }: Pick<HuntTarget, 'lab' | 'hints'>,
  file: ScenarioFile,
  monitor: string,
  healAt: Micros,
): Broken | null {
  const trial = new Trial(lab, file)
  const { script, until } = trial.scenario
  for (const { at, do: commands } of script) {
    trial.advanceTo(at ?? 0, monitor)
    if (trial.breaks(monitor) !== null || trial.exhausted) break
    for (const said of commands) trial.do(said)
  }
  if (monitor === SETTLES) {
    trial.advanceTo(healAt, monitor)
    return hints.settles === undefined ? null : trial.settle(hints.settles, until)
  }
  if (trial.breaks(monitor) === null) trial.advanceTo(until, monitor)
  return trial.breaks(monitor)
}

/** The end of a scenario that shows a violation: the next full millisecond after it. */
export const endAfter = (at: Micros): Micros => (Math.floor(at / 1000) + 1) * 1000
