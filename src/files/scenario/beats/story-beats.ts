import type { ScenarioFile } from '../scenario-schema.ts'
import type { BeatFile, FreshRunFile } from '../schema/beats.ts'
import type { PartFile } from '../schema/script.ts'
import { defined } from '../scenario-read.ts'

type AnswerFile = NonNullable<ScenarioFile['answers']>[number]

/**
 * A story as beats. Its first words and each stop tell, and each action that it suggests is a task. `before` is the
 * script up to the first beat. `runs` are those that its controls start.
 */
export function storyBeats(
  { script = [], answers = [] }: ScenarioFile,
  runs: readonly FreshRunFile[],
): { before: PartFile[]; beats: BeatFile[] } {
  const key = script.findIndex(({ pause, next }) => pause === true && next === undefined)
  const parts = key < 0 ? script : script.slice(0, key + 1)
  const opening = parts.find(({ title, pause }) => title !== undefined || pause === true)
  const isRepeated = opening?.title === parts.find(({ pause }) => pause === true)?.title
  const before: PartFile[] = []
  const beats: BeatFile[] = []
  for (const part of parts) {
    const { at, when, delay, title, say, why, next, button: _, control: __, pause, ...commands } = part
    if (pause !== true && (part !== opening || isRepeated)) {
      ;(beats.at(-1)?.then ?? before).push(part)
      continue
    }
    const words = { tell: title ?? say ?? '', say: title === undefined ? undefined : say, why, next }
    // A stop shows what its commands did. The first words announce theirs.
    const acts = pause === true ? { before: part.do, then: [] } : { then: part.do ? [{ title, say, ...commands }] : [] }
    beats.push(defined({ at, when, delay, ...words, ...acts }))
  }
  const during = script.slice(key + 1).filter(({ title, say }) => (title ?? say) === undefined)
  const last = beats.pop()
  if (last === undefined) return { before, beats }
  const control = script[key]?.control ?? script[key]?.button
  // A run that a control starts repeats the story's commands, unless the lesson gives it a script.
  const replay = parts
    .slice(0, parts.findLastIndex((part) => part.do !== undefined) + 1)
    .map(({ at, when, delay, do: commands, unless, optional }) =>
      defined({ at, when, delay, do: commands, unless, optional }),
    )
  const own = runs.map((run) => ({ script: replay, ...defined(run) }))
  return { before, beats: [...beats, ...tasksFrom({ ...last, during }, control, answers[0], answers, own)] }
}

/** The controls of a story that start a run, in the order in which it suggests them. */
export function startingControls({ answers = [] }: ScenarioFile): string[] {
  let last = answers[0]
  while (last !== undefined && sequelOf(last, answers) !== undefined) last = sequelOf(last, answers)
  return [last?.after ?? []].flat().flatMap(({ control }) => (typeof control === 'string' ? [control] : []))
}

function sequelOf(answer: AnswerFile, all: readonly AnswerFile[]): AnswerFile | undefined {
  const sofar = JSON.stringify([answer.after].flat())
  return all.find((one) => one !== answer && JSON.stringify([one.after].flat().slice(0, -1)) === sofar)
}

/** The beat `from` as a task, if `answer` follows its action, and then the beats of that answer. */
function tasksFrom(
  from: BeatFile,
  control: string | undefined,
  answer: AnswerFile | undefined,
  all: readonly AnswerFile[],
  runs: readonly FreshRunFile[],
): BeatFile[] {
  const action = [answer?.after ?? []].flat().at(-1)
  if (answer === undefined || action === undefined) return [from]
  const { tell, ...rest } = from
  const { also = [], meanwhile, when, delay, title, say, why, control: id, button = id } = answer
  const result = defined({ delay, tell: title, say, why })
  const onward = (beat: BeatFile, left = runs) => tasksFrom(beat, button, sequelOf(answer, all), all, left)
  if (typeof action['control'] !== 'string') {
    const showMe = [action, ...[also].flat()]
    return [defined({ ...rest, do: tell, control, showMe, done: when, meanwhile }), ...onward(result)]
  }
  const [run, ...later] = runs
  if (run === undefined) return [from]
  const task = defined({ ...rest, do: tell, control: action['control'] })
  if (meanwhile === undefined) return [task, ...onward({ ...result, when, run }, later)]
  const { script: then, ...start } = run
  return [task, defined({ tell: meanwhile, run: start, then }), ...onward({ ...result, when }, later)]
}
