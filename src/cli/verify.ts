import { formatInstant, type Micros } from '../base/units.ts'
import { recorders } from '../engine/timeline/recorders.ts'
import { Timeline } from '../engine/timeline/timeline.ts'
import { traceOf } from '../engine/explain/trace.ts'
import { type Judged, judge } from '../files/scenario/challenge.ts'
import type { Pair } from '../files/comparison/comparison.ts'
import type { Together } from '../files/comparison/sides.ts'
import { type EndedSide, isSidesGoalMet } from '../files/comparison/sides-goal.ts'
import { type ReadRun, readShared } from '../files/saved-runs/read.ts'
import { firstDifference } from '../files/trace/ndjson.ts'
import type { ReportedResult } from '../features/outcome/report.ts'
import { resultsOf } from '../engine/checks/results.ts'
import { badNewsLines } from './scenario/bad-news.ts'
import { orBadInput } from './bad-input.ts'
import { labsWithPrograms } from './program/labs.ts'
import { planOnDisk } from './plans.ts'
import { namesField } from '../features/narration/namer.ts'

/** The result of verifying a saved run. */
export interface Verified {
  lab: string
  seed: number
  scenario: string | null
  atMs: number
  /** The processes' own names, by id. Absent if there is none. */
  names?: Readonly<Record<string, string>>
  fingerprint: string
  /** Whether the fingerprint matches the file's; null if the file has none. */
  sameFingerprint: boolean | null
  /** The result for the second run of a comparison, or null. */
  beside: Pick<Verified, 'fingerprint' | 'sameFingerprint' | 'results'> | null
  /** Null if the run is not a challenge. */
  challenge: (Judged & { goal: string }) | null
  /** Differences from when the run was saved, such as another version or a changed scenario. */
  doubts: readonly string[]
  outcome: 'passed' | 'failed'
  /** What has come of the run by its saved moment, worst first. */
  results: ReportedResult[]
}

/**
 * Replays a saved run up to its saved moment, using the local engine and challenge rather than the file's copy. It
 * passes if there are no doubts, the fingerprint matches, and any challenge is met. `events` are trace lines, which
 * must match the replay.
 */
export async function verify(data: unknown, file: string, events?: readonly string[]): Promise<Verified> {
  const read = await readSaved(data, file)
  const { lab, shared } = read
  const { run, plan, moment } = shared
  const timeline = again(read)
  const doubts = [...read.doubts, ...(events === undefined ? [] : traceDoubts(events, timeline, file))]
  const reached = await compared(timeline, shared.fingerprint)
  const other = shared.beside
  const besideLine = other === undefined ? null : again(besideOf(read, other))
  const beside = besideLine === null ? null : await compared(besideLine, other?.fingerprint ?? null)
  const task = plan?.challenge ?? null
  const goal =
    besideLine !== null && plan?.together !== undefined
      ? goalOfBoth([timeline, besideLine], plan.together, plan.until)
      : (timeline.expectations?.results()[0] ?? { ok: null, at: null })
  const own = run.commands.filter(({ scripted }) => scripted !== true)
  const judged = task === null ? null : { ...judge(lab, task, own, goal), goal: task.goal }
  const same = reached.sameFingerprint !== false && beside?.sameFingerprint !== false
  const ok = doubts.length === 0 && same && (judged === null || judged.verdict === 'met')
  return {
    lab: read.besideLab === lab ? lab.id : `${lab.id} and ${read.besideLab.id}`,
    seed: run.setup.seed,
    scenario: plan?.id ?? null,
    atMs: moment.at / 1_000,
    ...namesField(run),
    ...reached,
    beside,
    challenge: judged,
    doubts,
    outcome: ok ? 'passed' : 'failed',
  }
}

export async function readSaved(data: unknown, file: string): Promise<ReadRun> {
  return orBadInput(await readShared(labsWithPrograms(), data, planOnDisk, file))
}

/** The goal of a task for two labs is judged at the end of both. */
function goalOfBoth(
  lines: Pair<Timeline>,
  together: readonly Together[],
  until: Micros,
): { ok: boolean | null; at: null } {
  const ended = lines.every(({ moment }) => moment.at >= until)
  const [a, b] = lines.map((line) => ({
    lab: line.lab,
    operations: line.chronicle.history.records,
    expectations: line.expectations?.results() ?? [],
  })) as unknown as Pair<EndedSide>
  return { ok: ended ? isSidesGoalMet(together, [a, b], until) : null, at: null }
}

/** The second run of a comparison, as a standalone shared run. */
function besideOf(read: ReadRun, beside: NonNullable<ReadRun['shared']['beside']>): ReadRun {
  const { shared, besideLab } = read
  const { expectations = shared.plan?.expectations ?? [], script = shared.plan?.script ?? [] } = beside
  const plan = shared.plan && { ...shared.plan, expectations, script }
  return { ...read, lab: besideLab, shared: { ...shared, ...beside, plan } }
}

/** Reports the first line at which a trace differs from the replay. */
function traceDoubts(lines: readonly string[], timeline: Timeline, file: string): string[] {
  const events = traceOf(timeline, 0, timeline.moment.at).filter(({ seq }) => seq <= timeline.seq)
  const line = firstDifference(lines, events)
  return line === null ? [] : [`${file}:${line}: the run goes another way than the trace from this line on`]
}

/** Formats a verification result. */
export function verifiedLines({ lab, seed, scenario, atMs, ...rest }: Verified): string[] {
  const { beside, challenge, doubts } = rest
  const where = scenario === null || scenario === '' ? '' : `, ${scenario}`
  return [
    `A run of ${lab}, seed ${seed}${where}, up to ${formatInstant(atMs * 1_000)}`,
    ...doubts.map((doubt) => `doubt     ${doubt}`),
    fingerprintLine(rest, ''),
    ...(beside === null ? [] : [fingerprintLine(beside, ' of the run beside it')]),
    ...(challenge === null ? [] : challengeLines(challenge)),
    ...badNewsLines(rest),
    ...(beside === null ? [] : badNewsLines(beside, 'the run beside it')),
    '',
    rest.outcome,
  ]
}

function challengeLines({ verdict, goal, uses }: NonNullable<Verified['challenge']>): string[] {
  const used = uses.filter((use) => use.used > 0)
  return [
    `${verdict === 'met' ? 'met      ' : 'failed   '} ${goal} (${verdict})`,
    ...used.map(({ tool, used: times, most }) => `          ${tool}: ${times}${most === null ? '' : ` of ${most}`}`),
  ]
}

function fingerprintLine({ fingerprint, sameFingerprint }: NonNullable<Verified['beside']>, whose: string): string {
  const same = sameFingerprint === null ? 'none stated' : sameFingerprint ? 'the same' : 'another than the file states'
  return `${sameFingerprint === false ? 'failed   ' : 'held     '} fingerprint ${fingerprint}${whose}, ${same}`
}

async function compared(timeline: Timeline, stated: string | null): Promise<NonNullable<Verified['beside']>> {
  const fingerprint = timeline.fingerprint()
  return {
    fingerprint,
    sameFingerprint: stated === null ? null : stated === fingerprint,
    results: await resultsOf(timeline),
  }
}

/** Replays the run with the commands in exactly the file's order. */
function again({ lab, shared: { run, plan, fired, moment } }: ReadRun): Timeline {
  const { script = [], expectations = [] } = plan ?? {}
  const timeline = new Timeline(lab, run, { script, expectations, fired, recorders })
  timeline.seek(moment.at)
  if (moment.steps <= timeline.moment.steps) timeline.goTo(moment)
  return timeline
}
