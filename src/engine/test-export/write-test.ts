import { legendOf } from '../../base/names.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { type Micros, MS, SECOND } from '../../base/units.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import {
  type ExportedTest,
  keptCommands,
  type Replay,
  type TestTitles,
  withSettingsJoined,
} from '../../features/pace/played.ts'
import type { ScriptCommand } from '../../features/script/script.ts'
import { isOwnCommand } from '../../features/situation/happened.ts'
import { readScenarioOf } from '../../files/scenario/scenario.ts'
import { scenarioOfRun, timeText, withNamedPreset } from '../../files/scenario/scenario-export.ts'
import { SCENARIO_DEFAULTS, type ScenarioFile } from '../../files/scenario/scenario-schema.ts'
import { namesOf } from '../checks/findings.ts'
import type { AnyRun } from '../messages.ts'
import { loadOutcomeParts } from '../outcome/outcome.ts'
import { inSlices, seek, type Work } from '../pace/work.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import { endingOf } from './ending.ts'
import { passes } from './facts.ts'
import { Rehearsal } from './rehearsal.ts'
import { type Reader, type SeenAction, seenActions } from './seen.ts'
import { literal, testSource } from './source.ts'
import { endStep, type PlayedStep, withExpectations } from './step.ts'
import { verbOf } from './verb-of.ts'

/** How a test keeps time, from the most readable to the most faithful. */
type Timing =
  /** Leaves out the user's pauses, and waits for a round time: this multiple of what each outcome took. */
  | { type: 'round'; slack: number }
  /** Acts at the user's times, in this unit. */
  | { type: 'timed'; unit: Micros }
  /** The scenario holds the exact commands, and the test only watches. */
  | { type: 'recorded' }

const TIMINGS: readonly Timing[] = [
  ...[1, 1.5, 3].map((slack) => ({ type: 'round', slack }) as const),
  ...[MS, 1].map((unit) => ({ type: 'timed', unit }) as const),
  { type: 'recorded' },
]

interface Job extends Reader {
  lab: AnyLab
  titles: TestTitles
  actions: readonly SeenAction[]
}

/**
 * Writes a run that was played by hand as a Playwright test. It rehearses each timing, and takes the first that leads to
 * what the user saw. Each call of the result does about `steps` steps, and returns null until the answer is known.
 */
export async function lookForTest(shown: Timeline, replay: Replay, titles: TestTitles) {
  const { lab } = shown
  const [support, parts] = await Promise.all([lab.tests?.(), loadOutcomeParts(lab)])
  const run = { ...shown.run(), commands: keptCommands(lab, shown.run().commands, replay) }
  const until = Math.max(SECOND, run.commands.at(-1)?.at ?? 0)
  const plain = await scenarioOfRun(lab, run, { title: 'Test', about: '', until, broken: [], marksScripted: true })
  const file = plain.ok ? ok(await withNamedPreset(lab, plain.value, run.setup)) : plain
  function* write(): Work<{ type: 'test'; test: Result<ExportedTest> }> {
    const actions = yield* seenActions(shown, replay, { support, parts })
    const job = { lab, parts, titles, actions, support }
    return { type: 'test', test: file.ok ? yield* firstFaithful(job, run, file.value) : file }
  }
  return inSlices(write())
}

function* firstFaithful(job: Job, run: AnyRun, file: ScenarioFile): Work<Result<ExportedTest>> {
  const first = job.actions[0]
  const last = job.actions.at(-1)
  if (first === undefined || last === undefined) return fail('There is no action to test')
  const { lab, rules, seed, servers, setup, commands = [] } = file
  const seconds = Math.ceil(Math.max(last.outcomeAt, run.commands.at(-1)?.at ?? 0) / SECOND)
  const head = { lab, rules, seed, servers, ...(setup && { setup }), ...(seconds > 60 && { until: `${seconds}s` }) }
  const given = run.commands.filter((one) => !isOwnCommand(job.lab, one))
  const script = yield* scriptOf(job, run, given)
  const exact = { commands: commands.filter((_, i) => given.some((one) => one === run.commands[i])) }
  // An action discards the exact commands after it, but not a script.
  const starts = given.length === 0 ? [{}] : [...(script ? [{ script }] : []), exact]
  for (const timing of TIMINGS)
    for (const start of timing.type === 'recorded' ? [{ commands }] : starts) {
      const test = yield* rehearse(job, { ...head, ...start }, timing)
      if (test !== null) return ok(test)
    }
  return fail('No test replays this run. Save the run instead')
}

/** The commands that came with the run, as a script. Null if one of them has no verb. */
function* scriptOf({ lab, support }: Job, run: AnyRun, given: AnyRun['commands']): Work<object[] | null> {
  const timeline = new Timeline(lab, run, { spacing: 0 })
  const parts = new Map<Micros, ScriptCommand[]>()
  for (const { at, command } of given) {
    // A verb's defaults may depend on the earlier commands of its instant.
    yield* seek(timeline, parts.has(at) ? at : Math.max(0, at - 1))
    const verb = verbOf(lab, command, timeline.world, support)
    if (verb === null) return null
    parts.set(at, [...(parts.get(at) ?? []), verb.said])
  }
  return [...parts].map(([at, verbs]) => ({ at: timeText(at), do: verbs }))
}

/** The test, or null if it would fail or show something else than the user saw. */
function* rehearse(
  { lab, parts, titles, actions, support }: Job,
  opened: object,
  timing: Timing,
): Work<ExportedTest | null> {
  const read = readScenarioOf(lab, { ...SCENARIO_DEFAULTS, title: 'Test', ...opened })
  if (!read.ok) return null
  const { run, script } = read.value.scenario
  const test = new Rehearsal(new Timeline(lab, run, { script, recorders: pageRecorders }), support)
  yield* seek(test.timeline, 0)
  if (timing.type === 'round') yield* test.advance(roundedUp(actions[0]?.at ?? 0))
  const before = [`await lab.open(${literal(opened, '')})`, ...test.takeLines()]
  const played: PlayedStep[] = []
  for (const action of actions) {
    yield* play(test, action, timing)
    const isFaithful =
      timing.type === 'recorded'
        ? action.news.every((fact) => passes(test.timeline, fact))
        : action.isShownBy(test.timeline)
    if (!test.isSound || !isFaithful) return null
    played.push(endStep(test, action, support))
    yield action.facts.length
  }
  // Each control run covers only its own step, so together they cost one more replay.
  const steps = []
  for (const step of played) {
    const { id, headline } = step.action
    steps.push({ id, title: titles.actions[id] ?? headline, ...(yield* withExpectations(step)) })
  }
  const legend = legendOf(
    steps.flatMap(({ lines }) => lines),
    namesOf(test.timeline),
  )
  if (legend.length > 0) before.push(`// On the page, ${legend.join(', ').replaceAll(/\s/g, ' ')}.`)
  const after = endingOf(test.timeline, parts)
  const unchecked = steps.flatMap(({ id, isChecked }) => (isChecked ? [] : id))
  return { source: testSource(titles.title, { before, steps, after }), unchecked }
}

/** Gives an action's commands, and goes on to its outcome. */
function* play(test: Rehearsal, action: SeenAction, timing: Timing): Work<void> {
  const { outcomeAt, isAnswered } = action
  const commands = withSettingsJoined(test.timeline.lab, action.commands)
  if (timing.type === 'recorded') return yield* test.watch(action, outcomeAt)
  const began = test.now
  let given = 0
  for (const [i, one] of commands.entries()) {
    if (i < given) continue
    const following = commands.slice(i + 1).flatMap(({ at, command }) => (at === one.at ? command : []))
    if (timing.type === 'timed') yield* test.seek(Math.ceil(one.at / timing.unit) * timing.unit)
    given = i + 1 + (yield* test.give(one.command, isAnswered && one === commands.at(-1), following))
  }
  // Without an answer to wait for, the time must pass even if nothing changes in it.
  if ((isAnswered || outcomeAt - action.at < MS) && action.isShownBy(test.timeline)) return
  if (timing.type === 'timed') yield* test.seek(Math.ceil(outcomeAt / timing.unit) * timing.unit)
  else yield* test.advance(roundedUp(began + (outcomeAt - action.at) * timing.slack - test.now))
}

/** To whole milliseconds, with at most two digits that are not 0. */
function roundedUp(time: Micros): Micros {
  const unit = Math.max(MS, 10 ** (String(Math.round(time)).length - 2))
  return Math.ceil(time / unit) * unit
}
