import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, ProcessId, ProcessSetup } from '../../../kernel/types.ts'
import { listText } from '../../../features/conditions/condition-names.ts'
import { changeRefusal } from '../../../features/definition/config.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { configProblem } from './config-problem.ts'
import { issueText } from '../issue-text.ts'
import { actionProblem, operationProblem, programRequestProblem } from './request-problem.ts'
import { COMMAND_TYPES, commandIssues } from '../shape.ts'
import type { Sited } from '../../../features/sites/sites.ts'

type Issue = ReturnType<typeof commandIssues>[number]

type Placed = Pick<ProcessSetup, 'id' | 'role'>

/** The processes and the configuration that a command is validated against. */
export interface Met extends Sited {
  readonly config: object
}

/**
 * Validates an untrusted command from another program. Returns an error to append to the command's type, or null.
 * Unknown fields are ignored.
 */
export function givenCommandProblem(lab: AnyLab, given: unknown, met: Met): string | null {
  return formProblem(given, () => true) ?? newCommandProblem(lab, given as Command<LabTypes>, met)
}

/**
 * Why this is no command, whatever the lab, or null. The library leaves the ranges of numbers to the kernel, so by
 * default only missing fields and wrong types count.
 */
export function formProblem(given: unknown, counts = ({ kind }: Issue) => kind === 'schema'): string | null {
  const type: unknown = typeof given === 'object' && given !== null && 'type' in given ? given.type : undefined
  if (!COMMAND_TYPES.includes(type as string)) return `: there is no such command; expected ${listText(COMMAND_TYPES)}`
  const isUnknownField = (issue: Issue) => issue.type === 'strict_object' && issue.expected === 'never'
  const issue = commandIssues(given).find((one) => !isUnknownField(one) && counts(one))
  return issue === undefined ? null : `: ${issueText(issue)}`
}

/**
 * Rejects a command that the kernel would execute but that makes no sense in this lab: an unknown timer or message
 * type, or an invalid setting. Returns an error that starts with the field's path, to append to the command's name, or
 * null.
 */
export function newCommandProblem(lab: AnyLab, command: Command<LabTypes>, met: Met): string | null {
  switch (command.type) {
    case 'configure':
      return configureProblem(lab, command.config as Record<string, unknown>, met.config)
    case 'fire':
      return timerProblem(lab, command.process, command.timer, met.processes)
    case 'act':
      return lab.requests === undefined ? null : actionProblem(lab.requests, command.action, met.processes)
    case 'invoke':
      if (lab.requests !== undefined) return operationProblem(lab.requests, command.operation, met.processes)
      return lab.withPrograms === undefined ? null : programRequestProblem(command.operation)
    case 'inject':
      return messageTypeProblem(lab, command.message.type)
    case 'message':
      return typeof command.do === 'object' && 'replace' in command.do
        ? messageTypeProblem(lab, command.do.replace.type)
        : null
    default:
      return null
  }
}

export function messageTypeProblem(lab: AnyLab, type: string): string | null {
  if (lab.messageTypes === undefined || lab.messageTypes.includes(type)) return null
  return `: there is no type of message called “${type}”; expected ${listText(lab.messageTypes)}`
}

function configureProblem(lab: AnyLab, change: Record<string, unknown>, now: object): string | null {
  const problem = configProblem(lab, change, '')
  if (problem !== null) return problem
  const fixed = lab.settings.find(({ key, live }) => !live && Object.hasOwn(change, key))
  if (fixed !== undefined) return `.${fixed.key}: it cannot change while a run goes on`
  const refusal = changeRefusal(lab, now, change)
  return refusal === null ? null : `.${refusal}`
}

function timerProblem(
  { timerNames }: AnyLab,
  process: ProcessId,
  timer: string,
  processes: readonly Placed[],
): string | null {
  const role = processes.find(({ id }) => id === process)?.role
  const names = role === undefined ? undefined : timerNames?.[role]
  if (names === undefined || names.some((name) => isCalled(timer, name))) return null
  return `: ${process} has no timer called “${timer}”; expected ${listText(names)}`
}

/** Compares word by word. A word in capitals matches any word. */
function isCalled(timer: string, name: string): boolean {
  const words = timer.split(' ')
  const expected = name.split(' ')
  return words.length === expected.length && expected.every((word, i) => /^[A-Z]+$/.test(word) || word === words[i])
}
