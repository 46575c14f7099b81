import type { Question, Step } from '../../lab/scenario/steps.ts'
import { frameAfter } from '../embed/steps.ts'
import type { PlannedScenario } from '../state.ts'
import { useStore } from '../store.ts'
import { client } from '../time/playback.ts'
import type { DraftQuestion, DraftStep } from './draft.ts'

/**
 * Plays the open lesson to its last step, and returns its steps at exact times with the run's answers ticked. The page's
 * run then holds the lesson's commands. Null if a step is never reached.
 */
export async function copySteps({ steps, until }: PlannedScenario): Promise<DraftStep[] | null> {
  const right = new Map<Question, number | null>()
  const copies: DraftStep[] = []
  useStore.setState({ playing: false })
  await frameAfter(() => client.showMoment({ at: 0, steps: 0 }))
  for (const [i, { part }] of steps.entries()) {
    await frameAfter(() => client.show(until, false, part))
    if (useStore.getState().fired[part] === undefined) return null
    for (const question of steps.flatMap(({ questions }) => questions).filter(({ by }) => by === i))
      right.set(question, await rightChoice(question))
  }
  for (const [i, step] of steps.entries()) {
    const { title, words, notes, offer, highlight, speed } = step
    const questions = step.questions.map((one) => copyQuestion(one, right.get(one) ?? null, i))
    copies.push({
      at: timeOf(step),
      title,
      words: unwrapped(words),
      notes: unwrapped(notes),
      offer: offer ?? '',
      highlight: [...highlight],
      speed,
      questions,
    })
  }
  return copies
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

const copyQuestion = ({ ask, choices, why, by }: Question, right: number | null, step: number): DraftQuestion => ({
  ask,
  choices: choices.map(({ text }) => text),
  right,
  why: why.trim(),
  by: Math.max(1, by - step),
})

/** Joins the lines of each paragraph, which a file wraps by hand. Lists and code keep their lines. */
const unwrapped = (text: string): string =>
  text.includes('```') ? text : text.trim().replaceAll(/(?<=\S)\n(?![\s>#]|[-*] |\d+\. )/g, ' ')
