import { toMs } from '../../base/units.ts'
import { same } from '../../check/plain.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import { serverCount } from '../../features/definition/setup.ts'
import type { Scenario } from '../../files/scenario/scenario.ts'
import type { Question, Step, Task } from '../../files/scenario/steps.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { validCondition } from '../../features/conditions/condition.ts'
import { type CutBeat, cutProblem } from '../../features/cuts/cut-beat.ts'
import { replayForCuts } from '../diagram/cut-replay.ts'
import type { ServerChoice } from '../../features/rules/opened-server.ts'
import { decidingTest } from '../../features/rules/decision.ts'
import { ServerOpener } from '../rules/server-opener.ts'
import { type Remarks, remarksNow } from '../checks/audit.ts'
import { controlAt } from './controls-now.ts'

/** An unreached step or a checked question, in the format of an expectation result. */
export interface Found extends Remarks {
  text: string
  ok: boolean
  atMs: number | null
  windowMs?: { from: number; to: number }
}

/**
 * Plays a lesson from step to step without user commands, and evaluates each question when it is decided. Exactly one
 * choice must be right, and an answer stated in the file must match it. `run` selects one of the lesson's runs.
 */
export async function walkSteps(
  timeline: Timeline,
  { steps, until, runs }: Pick<Scenario, 'steps' | 'until' | 'runs'>,
  breathe: () => Promise<void>,
  run = 0,
): Promise<Found[]> {
  const found: Found[] = []
  const asked = steps.flatMap(({ questions }, i) => questions.map((question) => ({ question, step: i })))
  for (const [i, { title, part, run: own = 0, check = [], task, cut, open, kind }] of steps.entries()) {
    if (own !== run) continue
    while (!timeline.reach(part, until, STEPS_BETWEEN_BREATHS)) await breathe()
    const fired = timeline.fired[part]
    if (fired === undefined) return [...found, { text: `Step ${i + 1} is reached: ${title}`, ok: false, atMs: null }]
    const atMs = toMs(fired.at)
    for (const condition of check)
      found.push({
        text: `Step ${i + 1} shows that ${condition}`,
        ok: holds(timeline, condition),
        atMs,
        ...(await remarksNow(timeline, [condition])),
      })
    if (cut !== undefined) found.push({ ...(await judgeCut(timeline, cut, `Step ${i + 1}`)), atMs })
    if (open !== undefined) found.push({ ...(await judgeOpened(timeline, open, kind, `Step ${i + 1}`)), atMs })
    for (const { control, run: next } of [{ ...task, run: runs?.[run + 1]?.run }, ...(task?.wrong ?? [])]) {
      const why = task && control !== undefined ? controlProblem(timeline, { ...task, control }, next?.setup) : null
      if (why !== null) found.push({ text: `Step ${i + 1} can use the control “${control}”: ${why}`, ok: false, atMs })
    }
    const { suggests } = steps[i] as Step
    const suggested = suggests === undefined ? null : controlAt(timeline.lab, timeline.world, suggests)
    if (typeof suggested === 'string')
      found.push({ text: `Step ${i + 1} can suggest the control “${suggests}”: ${suggested}`, ok: false, atMs })
    for (const { question, step } of asked)
      if (question.by === i) found.push({ ...judge(timeline, question, `Step ${step + 1}`), atMs })
  }
  return found
}

const STEPS_BETWEEN_BREATHS = 20_000

/** A task's control must be there. One that starts a run must start the one that the lesson goes on with. */
function controlProblem(
  timeline: Timeline,
  { control: name, standIn, waits }: Task,
  next?: Setup<LabTypes>,
): string | null {
  if (name === undefined || waits) return null
  const control = controlAt(timeline.lab, timeline.world, name)
  if (typeof control === 'string') return control
  if (standIn !== undefined) return null
  if (control.begin === undefined || next === undefined) return 'it starts no run, so the task needs “done”'
  const { config = {}, servers = serverCount(next.processes) } = control.begin
  if (servers !== serverCount(next.processes))
    return `it starts a run with ${servers} servers, and the next beat does not`
  const [key, value] =
    Object.entries(config).find(([name, set]) => !same(set, (next.config as Record<string, unknown>)[name])) ?? []
  return key === undefined ? null : `it sets ${key} to ${JSON.stringify(value)}, and the next beat’s run does not`
}

async function judgeCut(timeline: Timeline, cut: CutBeat, step: string): Promise<{ text: string; ok: boolean }> {
  const history = (await replayForCuts(timeline))(Infinity)
  const why = history?.ok ? cutProblem(history.value, cut) : (history?.error ?? null)
  return { text: `${step} shows its cut${why === null ? '' : `: ${why}`}`, ok: why === null }
}

/** The opened server must list the beat's rule, and must have tested it unless the beat asks for something. */
export async function judgeOpened(timeline: Timeline, choice: ServerChoice, kind: Step['kind'], step: string) {
  const { server, rule, fired } = choice
  const opened = (await ServerOpener.of(timeline)).open(choice)
  const rules = opened?.procedures.flatMap((procedure) => procedure.rules.map(({ id }) => id)) ?? []
  const text = `${step} opens ${server}`
  if (rule !== undefined && !rules.includes(rule))
    return { text: `${text}: expected one of the rules ${rules.join(', ')}, found “${rule}”`, ok: false }
  if (kind === 'ask' || kind === 'do') return { text, ok: opened !== null }
  const shown = decidingTest({ tests: opened?.latest?.tests.filter((test) => test.rule === (rule ?? test.rule)) ?? [] })
  if (shown !== undefined) return { text: `${text}: ${shown.text}`, ok: true }
  return { text: `${text}, which has taken no such decision`, ok: opened !== null && fired === undefined }
}

function judge(timeline: Timeline, { ask, choices, answer }: Question, step: string): { text: string; ok: boolean } {
  if (choices[0]?.when === null) return { text: `${step} asks: ${ask} The file answers ${answer}`, ok: true }
  const right = choices.flatMap(({ text, when }) => (when !== null && holds(timeline, when) ? [text] : []))
  const said = right.length === 0 ? 'none of the choices' : right.join(' and ')
  const written = answer === null || answer === right[0] ? '' : `, and the file says ${answer}`
  return { text: `${step} asks: ${ask} The run answers ${said}${written}`, ok: right.length === 1 && written === '' }
}

export const holds = (timeline: Timeline, condition: string): boolean =>
  timeline.holds(validCondition(timeline.lab, condition))
