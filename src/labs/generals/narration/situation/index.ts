import { type Headline, type PhaseDraft, phasesInOrder, type Situate } from '../../../../kit/index.ts'
import type { GeneralsView, LogView } from '../../view-model/view-types.ts'
import { ofArmies, ofCall } from './armies.ts'
import { ofCouncil } from './council.ts'
import { ofMonitors } from './monitors.ts'
import { ofReplicas } from './replicas.ts'
import { armyPhases, callPhases, councilPhases, halted } from './phases.ts'
import { requestPhases } from './request-phases.ts'

/** A missed goal is red only if it was promised. Two armies and too many traitors have no promise. */
export const situate: Situate<GeneralsView> = (view, context) => {
  const told = tell(view, context)
  return told.state === 'broken' && context.violations.length === 0 ? { ...told, tone: 'allowed' } : told
}

const tell: Situate<GeneralsView> = (view, context) => {
  const { armies, wall, council, log } = view
  if (armies?.call) return withPhases(ofCall(view, armies.call, context), callPhases(armies.call, context))
  if (armies !== null) return withPhases(ofArmies(view, armies, context), armyPhases(view, armies, context))
  if (wall !== null) return ofMonitors(view, wall, context)
  if (council !== null) return withPhases(ofCouncil(view, council, context), councilPhases(council, context))
  const told = ofReplicas(view, log as LogView, context)
  return told.causes ? told : withPhases(told, requestPhases(view, log as LogView, context, told))
}

function withPhases(told: Headline, draft: PhaseDraft): Headline {
  const isOver = told.state === 'stuck' || told.state === 'calm'
  return { ...told, phases: phasesInOrder(isOver ? halted(draft) : draft, ['ask', 'pre-prepare']) }
}
