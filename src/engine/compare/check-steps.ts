import { toMs } from '../../base/units.ts'
import { validCondition } from '../../features/conditions/condition.ts'
import type { ScriptCommand } from '../../features/script/script.ts'
import { withOwnCommand } from '../../files/comparison/sided-beats.ts'
import type { SidedTask } from '../../files/comparison/sides-schema.ts'
import type { Sided, SidedRun, SidedStep } from '../../files/comparison/sides.ts'
import type { Choice, Question } from '../../files/scenario/steps.ts'
import { vacuities } from '../checks/vacuity.ts'
import { Timeline } from '../timeline/timeline.ts'

interface Finding {
  text: string
  ok: boolean
  /** Why it had nothing to check. */
  vacuous?: readonly string[]
}
type Holds = (when: string, side: Choice['side']) => boolean

/** Checks the questions, tasks and `check`s of a lesson about two sides: as *Show me* plays it, and in each other way. */
export function checkSteps(sided: Sided): (Finding & { side: null; atMs: number })[] {
  const { steps } = sided
  return (sided.runs ?? [sided]).flatMap((run, index) => {
    const own = [...steps.entries()].filter(([, step]) => (step.run ?? 0) === index)
    const others = own.flatMap(([i, { task }]) => task?.also.map((command) => ({ from: i, task, command })) ?? [])
    const right = [undefined, ...others].flatMap((way) => {
      const lines = timelinesOf(run, way)
      const how = way === undefined ? '' : ` (after ${JSON.stringify(way.command)})`
      return own.flatMap(([i, { at }]) => {
        if (i <= (way?.from ?? -1)) return []
        for (const line of lines) line.seek(Math.max(0, at - 1))
        return findingsAt(steps, i, lines).map((one) => ({ ...one, text: one.text + how, side: null, atMs: toMs(at) }))
      })
    })
    return [...right, ...own.flatMap(([i]) => checkWrongMoves(run, steps, i))]
  })
}

function checkWrongMoves(run: SidedRun, steps: readonly SidedStep[], index: number) {
  const [{ task }, { at } = { at: 0 }] = steps.slice(index) as [SidedStep, SidedStep?]
  return (
    task?.wrong?.map((move, k, moves) => {
      const lines = timelinesOf(run, { task, command: move.command })
      for (const line of lines) line.seek(at - 1)
      const first = [task.done, ...moves].find(({ when, side }) => holdsOn(lines)(when, side))
      const why =
        first === task.done ? 'it does the task' : first ? 'other words come first' : `“${move.when}” does not hold`
      const text = `Step ${index + 1} explains wrong move ${k + 1}${first === move ? '' : `, but ${why}`}`
      return { text, ok: first === move, side: null, atMs: toMs(at) }
    }) ?? []
  )
}

const holdsOn =
  (lines: readonly Timeline[]): Holds =>
  (when, side) =>
    lines.every((line, k) => (side ?? k) !== k || line.holds(validCondition(line.lab, when)))

const timelinesOf = ({ sides }: SidedRun, way?: { task: SidedTask; command: ScriptCommand }): Timeline[] =>
  sides.map(({ lab, scenario: { run, script } }) => {
    const played = way === undefined ? script : withOwnCommand(script, way.task, way.command)
    return new Timeline(lab, run, { script: played, spacing: 0 })
  })

function findingsAt(steps: readonly SidedStep[], index: number, lines: readonly Timeline[]): Finding[] {
  const holds = holdsOn(lines)
  const { done } = steps[index - 1]?.task ?? {}
  return [
    ...(done ? [{ text: `Step ${index} is done: ${done.when}`, ok: holds(done.when, done.side) }] : []),
    ...(steps[index]?.check ?? []).map(({ when, side }) => ({
      text: `Step ${index + 1} says: ${when}`,
      ok: holds(when, side),
      vacuous: lines.flatMap((line, k) => ((side ?? k) === k ? vacuities(line, validCondition(line.lab, when)) : [])),
    })),
    ...steps.flatMap(({ questions }, i) =>
      questions.filter(({ by }) => by === index).map((one) => answered(one, i, holds)),
    ),
  ]
}

/** A question must have exactly one right choice. */
function answered({ ask, choices, answer }: Question, step: number, holds: Holds): Finding {
  const right = choices.flatMap(({ text, when, side }) =>
    (when === null ? text === answer : holds(when, side)) ? [text] : [],
  )
  const written = answer === null || answer === right[0] ? '' : `, and the file says ${answer}`
  const text = `Step ${step + 1} asks: ${ask} The run answers ${right.join(' and ') || 'none of the choices'}${written}`
  return { text, ok: right.length === 1 && written === '' }
}
