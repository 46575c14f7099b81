import { chainOf, eventOf, listOf, sidesOf, type Situate, type Suggestion } from '../../../../kit/index.ts'
import { type Config, LOG, MASTER, STORE } from '../../protocol/config.ts'
import type { Action } from '../../types.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { job } from './job.ts'
import { lambda, storm } from './stream.ts'
import { nameOf, type Now } from './words.ts'

export const situate: Situate<FlowView> = (view, context) => {
  const now = { ...context, view, config: context.world.config as Config }
  const { suggestions = [], ...told } = { mapreduce: job, rdd: job, stream: storm, lambda }[view.system](now)
  const run = view.system === 'lambda' ? 'a batch run' : 'the job'
  // The answer to a request is in Ada's bubble, and causes nothing.
  return {
    ...told,
    why: told.why && told.why + (told.state !== 'calm' ? sides(now) : ''),
    suggestions: suggestions.map((one) => one && byRole(now, one)),
    causes: chainOf({ ...context, request: undefined }).map((cause) => {
      const event = eventOf(context, cause)
      const action = event?.action as Action | undefined
      const isStart = view.system !== 'rdd' && action?.type === 'run' && action.program === 'collect'
      return isStart ? { ...cause, text: `${event?.actor} started ${run}` } : cause
    }),
  }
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
  const all = sidesOf(now.world).map((side) =>
    listOf(
      side.map((id) => nameOf(now, id)),
      { max: 12 },
    ),
  )
  return all.length === 2 ? `\nOn one side of the cut: ${all[0]}. On the other: ${all[1]}.` : ''
}
