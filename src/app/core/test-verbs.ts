import { didYouMean } from '../../base/did-you-mean.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { ScriptCommand } from '../../features/script/script.ts'
import { type Action, COMMON_VERBS, expandCommand } from '../../features/script/script-command.ts'
import type { Answer, Question } from '../../engine/messages.ts'
import type { Met } from '../../files/saved-runs/commands/new-command.ts'
import { COMMAND_TYPES } from '../../files/saved-runs/shape.ts'
import { commandRefusal } from '../../files/scenario/scenario-script.ts'
import { errorText } from './test-snapshot.ts'

/** The verbs that `dispatch` was given, with short forms spelled out. Null if it was given a kernel command. */
export function verbsIn(lab: AnyLab, given: unknown): readonly ScriptCommand[] | null {
  if (typeof given !== 'object' || given === null) return null
  const said = given as ScriptCommand
  const isOfLab = lab.verbs.some(({ name }) => Object.hasOwn(said, name))
  if ('type' in said && (!isOfLab || COMMAND_TYPES.includes(said['type'] as string))) return null
  if ('as' in said) throw new Error('as: only a scenario names operations; here c1#2 is the second of c1')
  return expandCommand(lab, said)
}

/** The commands that a verb stands for now, checked as in a scenario. */
export async function commandsOfVerb(
  said: ScriptCommand,
  { lab, world, ask }: { lab: AnyLab; world: Met; ask(question: Question): Promise<Answer> },
): Promise<Result<Action>> {
  const answer = await ask({ type: 'verb', said })
  if (answer.type !== 'verb') return fail(errorText(answer) + verbHint(lab, Object.keys(said)))
  const problem = commandRefusal(lab, answer.commands[0], said, world)
  return problem === null ? ok(answer.commands) : fail(problem)
}

function verbHint(lab: AnyLab, keys: readonly string[]): string {
  const verbs = [...COMMON_VERBS, ...lab.verbs.map(({ name }) => name)]
  return keys[0] === undefined || keys.some((key) => verbs.includes(key)) ? '' : didYouMean(keys[0], verbs)
}
