import { chainOf, type Situate } from '../../../../kit/index.ts'
import type { BroadcastView } from '../../view-model/view-types.ts'
import { ofBank } from './bank.ts'
import { ofChat } from './chat.ts'
import { stepsOf } from './phases.ts'

export const situate: Situate<BroadcastView> = (view, context) => {
  const told = view.topic === 'order' ? ofChat(view, context) : ofBank(view, context)
  // Deliveries elsewhere do not explain what is stuck.
  const events = context.events.filter(({ tone, isTurn }) => told.state !== 'stuck' || tone === 'user' || isTurn)
  const causes = chainOf({ ...context, events })
  return { ...told, causes, phases: stepsOf(view, context) }
}
