import { nameIds } from '../../base/names.ts'
import { type Micros, toMs } from '../../base/units.ts'
import type { OperationRecord } from '../../check/history.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { parseCondition } from '../../features/conditions/condition.ts'
import type { ReportedResult } from '../../features/outcome/report.ts'
import type { Scenario } from '../../files/scenario/scenario.ts'
import { recorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import type { AnyRun, Fired, EventLine } from '../messages.ts'
import { saidText, type Skipped, skippedOf, warnedOf } from './skipped.ts'
import { Audit } from '../checks/audit.ts'
import { lossRemark } from '../checks/loss-note.ts'
import { resultsOf } from '../checks/results.ts'
import { type Found, walkSteps } from './walk-steps.ts'
import { checkWrongMoves } from './check-wrong-moves.ts'
import type { LostWrite } from '../../check/ledger/saved-writes.ts'
import { inReport, namesField } from '../../features/narration/namer.ts'

/** A scenario's result. Times are simulated milliseconds, or null if the event never happened. */
export interface ScenarioResult {
  lab: string
  seed: number
  events: number
  simulatedMs: number
  /** 16 hex digits over every event. */
  fingerprint: string
  /** The processes' own names, by id. Absent if there is none. */
  names?: Readonly<Record<string, string>>
  violations: { monitor: string; atMs: number; text: string; nodes: string[] }[]
  /** One that fails in a part of the run, because of `after` or `within`, has that part as `windowMs`. */
  expectations: { text: string; ok: boolean; atMs: number | null; windowMs?: { from: number; to: number } }[]
  /** Script parts and commands that were not executed. They fail the scenario unless marked optional. */
  undone: readonly Skipped[]
  /** One sentence for each doubtful command, and each check that had nothing to look at. Absent if there is none. */
  warnings?: string[]
  /** The measured values and the state behind each failed expectation. Absent if there is none. */
  findings?: { text: string; found: readonly string[] }[]
  /**
   * Remarks that do not fail the run, such as that `no violation` held although a write is lost. Absent if there are
   * none.
   */
  notes?: string[]
  outcome: 'passed' | 'failed'
  /** What came of the run, worst first. Sweeps over many seeds leave it out. */
  results?: ReportedResult[]
  /**
   * Each run of a lesson that has several. The fields from `violations` to `outcome` cover them all, and
   * the other fields describe the first.
   */
  runs?: readonly ScenarioResult[]
}

/** The result, and the story that led to it. */
export interface ScenarioRun {
  result: ScenarioResult
  /** With the commands that the script gave. */
  run: AnyRun
  stories: readonly EventLine[]
  fired: readonly Fired[]
  /** The client history. Long runs keep only the recent part. */
  operations: readonly OperationRecord[]
  /** The acknowledged writes that are lost at the end. */
  lost: readonly LostWrite[]
  /** Each run of a lesson that has several, as a scenario of its own. */
  runs?: readonly { lab: AnyLab; scenario: Scenario; done: ScenarioRun }[]
  /** The first other run of its evidence that failed, if all else passed. */
  failedOther?: { scenario: Scenario; done: ScenarioRun }
}

/** Optional hooks for aborting and for yielding to the event loop. */
export interface Host {
  signal?: { throwIfAborted(): void } | undefined
  breathe?: () => Promise<void>
}

/** Receives the simulated time that a run has reached, and the time at which it ends. */
export type OnProgress = (at: number, until: number) => void

export interface RunOptions extends Host {
  onProgress?: OnProgress
  /** Fails each check that gets a warning. */
  strict?: boolean | undefined
  /** Puts the processes' own names into the result's sentences, for people to read. */
  showsNames?: boolean
  /** Adds the run's `results`, which takes time. */
  hasResults?: boolean
}

/**
 * Runs a scenario to its end. It passes if all required commands ran, all expectations held, all steps were reached,
 * its answers match the run, and no unexpected violation occurred. Yields to the host periodically and throws the abort
 * reason of `signal`.
 */
export async function runToEnd(home: AnyLab, scenario: Scenario, host: RunOptions = {}): Promise<ScenarioRun> {
  const breathe = async (): Promise<void> => {
    host.signal?.throwIfAborted()
    await host.breathe?.()
  }
  const runs: NonNullable<ScenarioRun['runs']>[number][] = []
  for (const [index, run] of (scenario.runs ?? [{}]).entries()) {
    const own = { ...scenario, ...run }
    const lab = scenario.otherLabs?.find(({ id }) => id === own.run.lab) ?? home
    const others = await otherWays(lab, own, index, breathe)
    others.push(...(await checkWrongMoves(lab, own, index, breathe)))
    const done = await walk(lab, own, index, breathe, others, host)
    runs.push({
      lab,
      scenario: own,
      done: host.showsNames ? { ...done, result: inReport(done.run, () => namedResult(done.result)) } : done,
    })
  }
  const { done: first } = runs[0] as (typeof runs)[number]
  if (runs.length === 1) return await withOtherRuns(home, scenario, first, host)
  const results = runs.map(({ done }) => done.result)
  const result: ScenarioResult = {
    ...first.result,
    violations: results.flatMap(({ violations }) => violations),
    expectations: results.flatMap(({ expectations }) => expectations),
    undone: results.flatMap(({ undone }) => undone),
    ...remarksOf(results),
    outcome: results.every(({ outcome }) => outcome === 'passed') ? 'passed' : 'failed',
    runs: results,
  }
  return { ...first, result, runs }
}

/** Adds what the other runs of the evidence expect, under their labels. Their violations are not the scenario's. */
async function withOtherRuns(lab: AnyLab, { otherRuns = [] }: Scenario, own: ScenarioRun, host: RunOptions) {
  const all = { ...own }
  for (const scenario of otherRuns) {
    const done = await runToEnd(lab, scenario, { ...host, hasResults: false })
    const { expectations, violations, warnings = [], findings = [], outcome } = done.result
    const label = (text: string) => `${scenario.title}: ${text}`
    const labelled = <Told extends { text: string }>(one: Told): Told => ({ ...one, text: label(one.text) })
    const broken = (scenario.expectsViolation ? [] : violations).map(({ monitor, atMs }) => ({
      text: `no violation of ${monitor}`,
      ok: false,
      atMs,
    }))
    const result: ScenarioResult = {
      ...all.result,
      expectations: [...all.result.expectations, ...[...expectations, ...broken].map(labelled)],
      ...remarksOf([all.result, { warnings: warnings.map(label), findings: findings.map(labelled) }]),
      ...(outcome === 'failed' && { outcome }),
    }
    if (result.outcome !== all.result.outcome) all.failedOther = { scenario, done }
    all.result = result
  }
  return all
}

/** Names the ids in what quotes the file's commands. Its expectations stay as they are written. */
function namedResult(result: ScenarioResult): ScenarioResult {
  const { expectations, undone, warnings } = result
  const named = <Told extends { text: string }>(one: Told): Told => ({ ...one, text: nameIds(one.text) })
  return {
    ...result,
    expectations: expectations.map((one) => (undone.some(({ text }) => one.text.startsWith(text)) ? named(one) : one)),
    undone: undone.map(named),
    ...(warnings && { warnings: warnings.map(nameIds) }),
  }
}

type Remarked = Pick<ScenarioResult, 'warnings' | 'findings' | 'notes'>

function remarksOf(parts: readonly Remarked[]): Remarked {
  const warnings = parts.flatMap((part) => part.warnings ?? [])
  const findings = parts.flatMap((part) => part.findings ?? [])
  const notes = parts.flatMap((part) => part.notes ?? [])
  return {
    ...(warnings.length > 0 && { warnings }),
    ...(findings.length > 0 && { findings }),
    ...(notes.length > 0 && { notes }),
  }
}

function remarksOn({ text, ok, warnings = [], found = [] }: Found): Remarked {
  const lines = [...warnings.map((warning) => `It ${warning}`), ...found]
  return {
    warnings: warnings.map((warning) => `“${text}” ${warning}`),
    findings: ok || lines.length === 0 ? [] : [{ text, found: lines }],
  }
}

type Results = Found[]
type Breathe = () => Promise<void>

async function walk(
  lab: AnyLab,
  scenario: Scenario,
  index: number,
  breathe: Breathe,
  more: Results = [],
  { strict = false, showsNames, hasResults, onProgress }: RunOptions = {},
): Promise<ScenarioRun> {
  const timeline = begun(lab, scenario, showsNames)
  const audit = new Audit(timeline, await lab.tests?.())
  const steps = await walkSteps(timeline, scenario, breathe, index)
  while (!timeline.seek(scenario.until, STEPS_BETWEEN_BREATHS)) {
    onProgress?.(timeline.moment.at, scenario.until)
    await breathe()
  }
  const done = ended(timeline, lab, scenario, [...steps, ...more], { audit, strict })
  const { note } = lossRemark(timeline, checksOf(timeline, scenario, index)) ?? {}
  const results = hasResults && (await resultsOf(timeline))
  return { ...done, result: { ...done.result, ...(note && { notes: [note] }), ...(results && { results }) } }
}

/** The conditions of the expectations that held, and of the steps of this run. */
function checksOf({ lab, expectations }: Timeline, { steps }: Scenario, index: number) {
  const held = (expectations?.clauses().flat() ?? []).filter(({ decided }) => decided?.ok)
  const ofSteps = steps.flatMap(({ run = 0, check = [] }) => (run === index ? check : []))
  return [
    ...held.map(({ condition }) => condition),
    ...ofSteps.map((text) => parseCondition(lab, text)).flatMap((read) => (read.ok ? read.value : [])),
  ]
}

/** Plays the run once for each other way to do one of its tasks. */
async function otherWays(lab: AnyLab, scenario: Scenario, index: number, breathe: Breathe): Promise<Results> {
  const found: Results = []
  for (const [i, { run, task }] of scenario.steps.entries()) {
    for (const commands of run === index ? (task?.also ?? []) : []) {
      const script = scenario.script.map((part, k) => (k === task?.standIn ? { ...part, do: commands } : part))
      const { outcome, expectations, violations } = (await walk(lab, { ...scenario, script }, index, breathe)).result
      const why = expectations.find(({ ok }) => !ok)?.text ?? `no violation of ${violations[0]?.monitor}`
      const text = `Step ${i + 1} also leads on after ${commands.map(saidText).join(' and ')}`
      found.push({
        text: outcome === 'passed' ? text : `${text}, but this fails: ${why}`,
        ok: outcome === 'passed',
        atMs: null,
      })
    }
  }
  return found
}

/** Synchronous `runToEnd`, for a scenario without steps. It gives no warnings or findings. */
export function runAtOnce(lab: AnyLab, scenario: Scenario): ScenarioRun {
  const timeline = begun(lab, scenario)
  timeline.seek(scenario.until)
  return ended(timeline, lab, scenario, [])
}

function begun(lab: AnyLab, { run, script, expectations }: Scenario, showsNames = false): Timeline {
  const isReport = showsNames && (run.setup.sites ?? namesField(run).names) !== undefined
  return new Timeline(lab, run, {
    script,
    expectations,
    recorders: { ...recorders, ...(isReport && { isReport }) },
    spacing: 0,
  })
}

function ended(
  timeline: Timeline,
  lab: AnyLab,
  scenario: Scenario,
  steps: Results,
  { audit, strict }: { audit?: Audit; strict?: boolean } = {},
): ScenarioRun {
  const { run, until, expectsViolation, challenge } = scenario
  timeline.expectations?.close(until)
  const { violations } = timeline.chronicle
  const failedClauses = timeline.expectations?.failedClauses() ?? []
  const results = (timeline.expectations?.results() ?? []).map(({ text, ok, at }, i) => {
    const atMs = at === null ? null : toMs(at)
    if (challenge === null || i > 0)
      return {
        text,
        ok: ok === true,
        atMs,
        ...windowOf(failedClauses[i], until),
        ...audit?.remarks(i, scenario.windowEnds?.[i]),
      }
    // A challenge must not be solved without user action.
    return { text: `The goal is not met by itself: ${text}`, ok: ok !== true, atMs }
  })
  const undone = skippedOf(timeline, scenario)
  const all = [...results, ...skippedAsFailures(undone, steps), ...steps].map((one: Found) =>
    strict && one.warnings?.length ? { ...one, ok: false } : one,
  )
  const warned = audit === undefined ? [] : warnedOf(timeline, scenario)
  if (strict) all.push(...warned.map((one) => ({ ...one, ok: false })))
  const played = timeline.run()
  const accused = violations.length > 0 && (challenge !== null || !expectsViolation)
  return {
    result: {
      lab: lab.id,
      seed: run.setup.seed,
      events: timeline.seq,
      simulatedMs: toMs(until),
      fingerprint: timeline.fingerprint(),
      ...namesField(played),
      violations: violations.map(({ monitor, at, text, nodes }) => ({
        monitor,
        atMs: toMs(at),
        text,
        nodes: [...nodes],
      })),
      expectations: all.map(({ text, ok, atMs, windowMs }: Found) => ({
        text,
        ok,
        atMs,
        ...(windowMs && { windowMs }),
      })),
      undone,
      ...remarksOf([{ warnings: warned.map(({ text }) => text) }, ...all.map(remarksOn)]),
      outcome: all.every(({ ok }) => ok) && !accused ? 'passed' : 'failed',
    },
    run: played,
    stories: timeline.chronicle.stories,
    fired: timeline.fired,
    lost: timeline.ledger.lostWrites(),
    operations: timeline.chronicle.history.records,
  }
}

const windowOf = (clause: { after: Micros; until: Micros } | null | undefined, end: Micros) =>
  clause &&
  (clause.after > 0 || clause.until < end) && { windowMs: { from: toMs(clause.after), to: toMs(clause.until) } }

/**
 * Reports required commands that did not run as failed expectations. Lists the first unfired part and counts the rest.
 */
function skippedAsFailures(
  undone: readonly Skipped[],
  steps: ScenarioResult['expectations'],
): ScenarioResult['expectations'] {
  const broken = undone.filter(({ optional }) => !optional)
  const refused = broken.filter(({ type }) => type === 'refused')
  // An unreached step is already reported, so skip the parts after it.
  const [first, ...more] = steps.some(({ ok }) => !ok) ? [] : broken.filter(({ type }) => type === 'neverCame')
  const missing = first === undefined ? [] : [{ ...first, text: first.text + moreText(more.length) }]
  return [...refused, ...missing].map(({ text, atMs }) => ({ text, ok: false, atMs }))
}

const moreText = (parts: number): string =>
  parts === 0 ? '' : `, and so ${parts === 1 ? 'the part' : `the ${parts} parts`} after it`

const STEPS_BETWEEN_BREATHS = 20_000
