import { must } from '../../base/assert.ts'
import { toMs } from '../../base/units.ts'
import type { Scenario } from '../../lab/scenario/scenario.ts'
import type { Question } from '../../lab/scenario/steps.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { parseCondition } from '../../lab/conditions/condition.ts'

/** An unreached step or a checked question, in the format of an expectation result. */
interface Found {
  text: string
  ok: boolean
  atMs: number | null
}

/**
 * Plays a lesson from step to step without user commands, and evaluates each question when it is decided. Exactly one
 * choice must be right, and an answer stated in the file must match it.
 */
export async function walkSteps(
  timeline: Timeline,
  { steps, until }: Pick<Scenario, 'steps' | 'until'>,
  breathe: () => Promise<void>,
): Promise<Found[]> {
  const found: Found[] = []
  const asked = steps.flatMap(({ questions }, i) => questions.map((question) => ({ question, step: i })))
  for (const [i, { title, part }] of steps.entries()) {
    while (!timeline.reach(part, until, STEPS_BETWEEN_BREATHS)) await breathe()
    const fired = timeline.fired[part]
    if (fired === undefined) return [...found, { text: `Step ${i + 1} is reached: ${title}`, ok: false, atMs: null }]
    const atMs = toMs(fired.at)
    for (const { question, step } of asked)
      if (question.by === i) found.push({ ...judge(timeline, question, `Step ${step + 1}`), atMs })
  }
  return found
}

const STEPS_BETWEEN_BREATHS = 20_000

function judge(timeline: Timeline, { ask, choices, answer }: Question, step: string): { text: string; ok: boolean } {
  if (choices[0]?.when === null) return { text: `${step} asks: ${ask} The file answers ${answer}`, ok: true }
  const right = rightChoices(timeline, choices)
  const said = right.length === 0 ? 'none of the choices' : right.join(' and ')
  const written = answer === null || answer === right[0] ? '' : `, and the file says ${answer}`
  return { text: `${step} asks: ${ask} The run answers ${said}${written}`, ok: right.length === 1 && written === '' }
}

/** The choices that are right at the timeline's current moment. */
function rightChoices(timeline: Timeline, choices: Question['choices']): string[] {
  return choices.flatMap(({ text, when }) => {
    if (when === null) return []
    const read = parseCondition(timeline.lab, when)
    return timeline.holds(must(read.ok ? read.value : null, `a condition that was read before: ${when}`)) ? [text] : []
  })
}
