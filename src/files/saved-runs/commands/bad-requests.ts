import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Run } from '../../../kernel/run.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { newCommandProblem } from './new-command.ts'

export type PlayedRun = Pick<Run<LabTypes>, 'setup' | 'commands'>

export interface BadRequest {
  /** Its place among the commands of the run. */
  index: number
  /** Begins with the path of the field. */
  problem: string
}

/** The actions and operations of a run that its lab would refuse as new ones. */
export function badRequests(lab: AnyLab, { setup, commands }: PlayedRun): BadRequest[] {
  const met = { ...setup, processes: [...setup.processes] }
  return commands.flatMap(({ command }, index) => {
    if (command.type === 'join') met.processes.push(command.process)
    const problem = command.type === 'act' || command.type === 'invoke' ? newCommandProblem(lab, command, met) : null
    return problem === null ? [] : { index, problem }
  })
}
