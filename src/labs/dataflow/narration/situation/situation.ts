import { actionPhase, listOf, phasesInOrder, sidesOf, type Situate, type Suggestion } from '../../../../kit/index.ts'
import { type Config, isBatch, LOG, MASTER, STORE } from '../../protocol/config.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { job } from './job.ts'
import { batchPhases, hasStartedRun, jobPhases, streamPhases } from './phases.ts'
import { lambda, storm } from './stream.ts'
import { nameOf, type Now } from './words.ts'

export const situate: Situate<FlowView> = (view, context) => {
  const now = { ...context, view, config: context.world.config as Config }
  const { suggestions = [], ...told } = { mapreduce: job, rdd: job, stream: storm, lambda }[view.system](now)
  const action = actionPhase(context)
  const phases = [
    action && { ...action, text: deedOf(now) ?? action.text },
    ...(isBatch(now.config) ? jobPhases(now, told) : streamPhases(now, told)),
    ...(view.system === 'lambda' ? batchPhases(now, told) : []),
  ]
  return {
    ...told,
    why: told.why && told.why + (told.state !== 'calm' ? sides(now) : ''),
    suggestions: suggestions.map((one) => one && byRole(now, one)),
    phases: phasesInOrder(phases, ['count', 'ack', 'give-up', 'start', 'move']),
  }
}

/** The user's action, where the lab has shorter words for it. */
function deedOf(now: Now): string | undefined {
  const { last, config } = now
  if (last?.type === 'configure' && 'keepCapitals' in last.config)
    return config.keepCapitals ? 'You deployed a bug' : 'You fixed the bug'
  if (config.system === 'rdd' || !hasStartedRun(now)) return undefined
  return `You started ${config.system === 'lambda' ? 'a batch run' : 'the job'}`
}

/** A repair calls a machine what the headline calls it. */
function byRole(now: Now, suggestion: Suggestion): Suggestion {
  const [command, ...more] = ('commands' in suggestion && suggestion.commands) || []
  if (more.length > 0 || (command?.type !== 'restart' && command?.type !== 'resume')) return suggestion
  const label = `${command.type === 'restart' ? 'Restart' : 'Resume'} ${nameOf(now, command.process)}`
  return [MASTER, STORE, LOG].includes(command.process) ? { ...suggestion, label } : suggestion
}

/** Who is on which side of the cut. */
function sides(now: Now): string {
  const [one, other, third] = sidesOf(now.world).map((side) => side.map((id) => nameOf(now, id)))
  if (!one || !other || third) return ''
  return `\nOn one side of the cut: ${listOf(one, { max: 12 })}. On the other: ${listOf(other, { max: 12 })}.`
}
