import { chooseHeadline, type Situate, whatHappened } from '../../../../kit/index.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { CLUSTER_RULES, IDLE } from './cluster-rules.ts'
import { factsOf } from './facts.ts'
import { HEARTBEAT_RULES } from './heartbeat-rules.ts'
import { ALL_KNOW, REQUEST_RULES, SPREADING_RULES, STUCK_RULES } from './news-rules.ts'
import { NEWCOMER_RULES } from './newcomer-rules.ts'
import { PROBE_RULES } from './probe-rules.ts'
import { NO_SERVER, RECOVERY_RULES } from './recovery-rules.ts'
import { suggest } from './suggestions.ts'

/** The first rule that applies gives the headline. */
export const RULES = [
  NO_SERVER,
  ...HEARTBEAT_RULES,
  ...NEWCOMER_RULES,
  ...REQUEST_RULES,
  ...RECOVERY_RULES,
  ...SPREADING_RULES,
  ...PROBE_RULES,
  ...STUCK_RULES,
  ...CLUSTER_RULES,
  ALL_KNOW,
  IDLE,
]

export const situate: Situate<GossipView> = (view, context) => {
  const facts = factsOf(view, context)
  const headline = chooseHeadline(RULES, facts, context) ?? whatHappened(context)
  // Heartbeat detectors keep the chain of causes.
  const phases = view.heartbeats === null ? (headline.phases ?? []) : undefined
  return { ...headline, phases, suggestions: suggest(view, context, headline.state === 'stuck') }
}
