import type { Known } from '../../../features/conditions/condition-names.ts'
import { firstProblem } from '../../shape/first-problem.ts'
import type { Path } from '../../shape/path.ts'
import { conditionProblem } from '../scenario-conditions.ts'
import { defined, done, type Read, refuse } from '../scenario-read.ts'
import type { BeatFile } from '../schema/beats.ts'
import { type Question, readQuestion, type Said, type Step, type Task, type WrongMove } from '../steps.ts'
import { readCut } from './beat-cut.ts'
import { readOpen } from './beat-open.ts'
import { kindOf, revealOf } from './beat-fields.ts'
import type { RunFile } from './lesson-runs.ts'
import { readStage, type StageContext } from './stage-choice.ts'

/** Keeps a task's commands apart from the beats around it, so that their instants tell whose they are. */
const APART = '1us'

const titleOf = (beat: BeatFile): string => beat[kindOf(beat)] ?? ''

/** The script of a run, and the index of the part at which each of its beats stands. */
export function beatParts({ before, beats }: RunFile): { said: Said[]; places: number[] } {
  const said = [...before]
  const places: number[] = []
  for (const { beat, path } of beats) {
    const { at, when, delay, say, after, showMe, wait, meanwhile, then = [] } = beat
    places.push(said.length)
    const words = { title: titleOf(beat), say: say?.replaceAll(/[*`]/g, '') }
    said.push({ part: { at, when, delay, ...words, do: beat.before }, path, fields: { do: 'before' } })
    if (after !== undefined) said.push({ part: { do: after }, path, fields: { do: 'after' } })
    if (beat.done !== undefined) {
      const part = { when: wait, delay: APART, title: meanwhile, do: showMe }
      said.push({
        part,
        path,
        fields: { do: 'showMe', when: 'wait' },
        standsIn: showMe === undefined ? (beat.control ?? '') : true,
      })
      said.push(...(beat.during ?? []).map((own, k) => ({ part: own, path: [...path, 'during', k] })))
      said.push({ part: { when: beat.done, delay: APART }, path, fields: { when: 'done' } })
    }
    for (const [k, part] of then.entries()) said.push({ part, path: [...path, 'then', k] })
  }
  return { said, places }
}

/** A run that has been read, with what its conditions may name. */
export interface ReadBeats extends StageContext {
  source: RunFile
  places: readonly number[]
  known: Known
  /** The wrong moves of each beat. */
  wrong: readonly (readonly WrongMove[])[]
}

/** One step for each beat of the lesson. */
export function beatSteps(runs: readonly ReadBeats[]): Read<Step[]> {
  const all = runs.flatMap((run, index) =>
    run.source.beats.map((placed, k) => ({
      ...placed,
      run,
      index,
      part: run.places[k] ?? 0,
      moves: run.wrong[k] ?? [],
    })),
  )
  const steps: Step[] = []
  for (const [i, { beat, path, run, index, part, moves }] of all.entries()) {
    const before = steps.at(-1)?.run === index ? steps.at(-1) : undefined
    const shown = readStage(beat.stage ?? {}, before?.stage, run, [...path, 'stage'])
    if (!shown.ok) return shown
    const cut = readCut(beat, before?.cut, run.known, [...path, 'cut'])
    if (!cut.ok) return cut
    const open = readOpen(beat, run, [...path, 'open'])
    if (!open.ok) return open
    const task = beat.do === undefined || cut.value !== undefined ? undefined : taskOf(beat, part, moves)
    const by = revealOf(all, i)
    const questions = beat.ask === undefined ? done([]) : questionOf(beat, by, (all[by]?.run ?? run).known, path)
    if (!questions.ok) return questions
    const { say = '', notes = '', next = null, why, check, cases } = beat
    const wrong =
      firstProblem(check ?? [], (one, k) => conditionProblem(one, run.known, [...path, 'check', k])) ??
      firstProblem(cases ?? [], ({ when }, k) => conditionProblem(when, run.known, [...path, 'cases', k, 'when']))
    if (wrong !== null) return wrong
    steps.push({
      kind: kindOf(beat) as NonNullable<Step['kind']>,
      run: index,
      beat: Number(path[1]),
      title: titleOf(beat),
      words: say,
      notes,
      offer: next,
      speed: beat.speed ?? before?.speed ?? run.source.file.speed ?? null,
      questions: questions.value,
      part,
      ...shown.value,
      ...(run.source.isStory && path === all[0]?.path && { isOpening: true as const }),
      ...defined({ why, check, cases, task, suggests: beat.suggest, cut: cut.value, open: open.value }),
    })
  }
  return done(steps)
}

const taskOf = (
  { done: isDone, control, label, hint, also = [], actions = 1, wait, during = [] }: BeatFile,
  part: number,
  wrong: readonly WrongMove[],
): Task => ({
  ...(isDone !== undefined && { standIn: part + 1, end: part + 2 + during.length }),
  ...defined({ done: isDone, control, label, hint }),
  ...(wrong.length > 0 && { wrong }),
  actions,
  waits: wait !== undefined,
  also: also.map((commands) => [commands].flat()),
})

function questionOf(beat: BeatFile, by: number, known: Known, path: Path): Read<Question[]> {
  const { ask = '', choices, among, right, answer } = beat
  const read = readQuestion({ ask, choices, among, when: right, answer }, by - 1, by + 1, known, 'right')
  if (!read.ok) return refuse(path, read.error)
  const place = [...path, choices ? 'choices' : 'right']
  return firstProblem(read.value.choices, ({ when }) => conditionProblem(when, known, place)) ?? done([read.value])
}
