import { defined } from '../../../files/scenario/scenario-read.ts'
import type { Question, Step } from '../../../files/scenario/steps.ts'
import { frameAfter } from '../../core/lesson/steps.ts'
import type { PageState, PlannedScenario } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { isByUser } from '../../core/time/next-stop.ts'
import { client, halt } from '../../core/time/playback.ts'
import type { DraftQuestion, DraftStep } from './draft.ts'

/** The steps that the editor can copy: those of a lesson, or the stops of a story that nobody has changed. */
export function stepsToCopy({ scenario, run, speed }: PageState): readonly Step[] {
  const steps = scenario?.steps ?? []
  if (scenario?.playback.stops === 'steps') return steps
  if (run?.commands.some(isByUser)) return []
  return steps.filter(({ part }) => part >= 0).map((step) => ({ ...step, notes: step.why ?? '', speed }))
}

/**
 * Plays to the last of these steps, and returns them at exact times with the run's answers ticked. The page's run then
 * holds their commands. Null if a step is never reached.
 */
export async function copySteps(
  steps: readonly Step[],
  { until, source }: PlannedScenario,
): Promise<DraftStep[] | null> {
  const right = new Map<Question, number | null>()
  halt()
  await frameAfter(() => client.showMoment({ at: 0, steps: 0 }))
  for (const step of steps) {
    await frameAfter(() => client.show(until, false, step.part))
    if (useStore.getState().fired[step.part] === undefined) return null
    for (const question of steps.flatMap(({ questions }) => questions).filter(({ by }) => steps[by] === step))
      right.set(question, await rightChoice(question))
  }
  return steps.map((step, i) => ({
    ...copyStep(step),
    ...defined({ inputs: source?.steps?.[i]?.inputs }),
    questions: step.questions.map((one) => copyQuestion(one, right.get(one) ?? null, one.by - i)),
  }))
}

function copyStep(step: Step): DraftStep {
  const { title, words, notes, offer, highlight, speed, stage } = step
  const parts = Object.entries(stage?.parts ?? {})
  const named = (isShown: boolean) => parts.filter(([, shown]) => shown === isShown).map(([name]) => name)
  const point = highlight.filter((thing) => thing.startsWith('part ')).map((thing) => thing.slice('part '.length))
  return {
    at: timeOf(step),
    title,
    words: unwrapped(words),
    notes: unwrapped(notes),
    offer: offer ?? '',
    highlight: highlight.filter((thing) => !thing.startsWith('part ')),
    ...(stage && { stage: { ...defined({ picture: stage.picture }), show: named(true), hide: named(false), point } }),
    speed,
    questions: [],
  }
}

/** A step at an exact time stands before the commands of that instant, so one that came after them moves on by 1 µs. */
function timeOf({ part }: Step): number {
  const { fired, script } = useStore.getState()
  const at = fired[part]?.at ?? 0
  return fired.slice(0, part).some((one) => one.at === at && script[one.index]?.do.length !== 0) ? at + 1 : at
}

async function rightChoice({ choices, answer }: Question): Promise<number | null> {
  for (const [i, { text, when }] of choices.entries()) {
    const found = when === null ? null : await client.ask({ type: 'holds', condition: when })
    if (found === null ? text === answer : found.type === 'holds' && found.holds) return i
  }
  return null
}

const copyQuestion = ({ ask, choices, why }: Question, right: number | null, later: number): DraftQuestion => ({
  ask,
  choices: choices.map(({ text }) => text),
  right,
  why: why.trim(),
  by: Math.max(1, later),
})

/** Joins the lines of each paragraph, which a file wraps by hand. Lists and code keep their lines. */
const unwrapped = (text: string): string =>
  text.includes('```') ? text : text.trim().replaceAll(/(?<=\S)\n(?![\s>#]|[-*] |\d+\. )/g, ' ')
