import type { Micros } from '../../base/units.ts'
import type { Run } from '../../kernel/run.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { type Known, readCondition } from '../../features/conditions/condition-names.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { gestureOf } from '../../features/script/gesture.ts'
import type { Script, ScriptCommand } from '../../features/script/script.ts'
import { readScriptCommands } from '../../features/script/script-command.ts'
import { defined, done, micros, type Read, refuse } from './scenario-read.ts'
import type { ScenarioFile } from './scenario-schema.ts'

/** Words for the result of an action that a scenario suggests. The page pauses there. */
export interface StoryAnswer {
  /** Everything that the user must have done, in order. `{ control: ID }` is a press of a control that begins a new run. */
  after: readonly ScriptCommand[]
  /** What the last button sends along with its first command. Only tests use it. */
  also: readonly ScriptCommand[]
  /** `gestureOf` each of those commands. */
  gestures: readonly string[]
  /** The caption from the action until the answer. */
  meanwhile?: string
  when: string
  delay: Micros
  title: string
  say: string
  /** The id or label of the dock control that `say` suggests. */
  button?: string
  /** The reason in plain words, for *Why?*. */
  why?: string
}

export function readAnswers(lab: AnyLab, file: ScenarioFile, run: Run<LabTypes>, known: Known): Read<StoryAnswer[]> {
  if (file.answers === undefined) return done([])
  if (file.script?.some(({ pause, next }) => pause && next === undefined) !== true)
    return refuse(
      ['answers'],
      'expected a part of the script with “pause: true” and no “next” before answers, found none',
    )
  const answers: StoryAnswer[] = []
  for (const [i, answer] of file.answers.entries()) {
    const world = new Simulation<LabTypes>(lab, { ...run, commands: [] })
    for (const process of known.processes.slice(world.processes.length)) world.apply({ type: 'join', process })
    const { also = [], meanwhile, when, delay = '0ms', title, say = '', control, button = control, why } = answer
    const after = [answer.after].flat()
    const gestures: string[] = []
    for (const one of after) {
      if ('control' in one) {
        if (typeof one['control'] !== 'string' || Object.keys(one).length > 1)
          return refuse(['answers', i, 'after'], 'expected “control” with a control’s id, and nothing beside it')
        gestures.push(pressOf(one['control']))
        continue
      }
      const read = readScriptCommands(lab, one, world)
      if (!read.ok) return refuse(['answers', i, 'after'], read.error)
      if (read.value[0].type === 'join') world.apply(read.value[0])
      gestures.push(gestureOf(read.value[0]))
    }
    const condition = readCondition(when, { ...known, processes: world.processes })
    if (!condition.ok) return refuse(['answers', i, 'when'], condition.error)
    answers.push({
      after,
      also: [also].flat(),
      gestures,
      ...defined({ meanwhile }),
      when,
      delay: micros(delay),
      title,
      say,
      ...defined({ button, why }),
    })
  }
  return done(answers)
}

/** The gesture of pressing a control that begins a new run. */
export const pressOf = (control: string): string => `press ${control}`

/** The script of the new run that an answer follows, which is shown from `from`. The answer is its key moment. */
export function sequelScript({ meanwhile, when, delay, title, say, button, why }: StoryAnswer, from: Micros): Script {
  const before = { at: from, when: null, delay: 0, title: meanwhile ?? null, say: null, do: [] }
  return [
    before,
    { at: from, when, delay, title, say, do: [], pause: true, ...(button && { button }), ...(why && { why }) },
  ]
}
