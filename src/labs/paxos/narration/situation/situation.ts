import { capitalize, chainOf, type Situate } from '../../../../kit/index.ts'
import type { Operation } from '../../protocol/operations.ts'
import type { PaxosView } from '../../view-model/view-types.ts'
import { askedText, withKeys } from './keys.ts'
import { withLog } from './log.ts'
import { stepsOf } from './phases.ts'
import { nextSteps } from './suggestions.ts'
import { withOneValue } from './value.ts'

export const situate: Situate<PaxosView> = (view, context) => {
  const { request } = context
  const told = { value: withOneValue, log: withLog, keys: withKeys }[view.mode]({ ...context, view })
  // Without a quorum, rounds come and go and explain nothing.
  const events = context.events.filter(({ tone }) => told.state !== 'stuck' || tone === 'user')
  const isBackground = context.world.workload !== null && request?.verdict !== 'waiting'
  return {
    ...told,
    ...(view.mode === 'value' && {
      served: view.chosen === null ? 'No value is chosen yet.' : `${capitalize(view.chosen.text)} is chosen.`,
    }),
    ...(isBackground && { isRoutine: true }),
    phases: stepsOf({ ...context, view }, told),
    causes: chainOf({ ...context, events }, request && askedText(request.client, request.operation as Operation)),
    suggestions: [...(told.suggestions ?? []), ...nextSteps(view, context)],
  }
}
