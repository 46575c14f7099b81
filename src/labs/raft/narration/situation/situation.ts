import { chooseHeadline, repairs, type Situate, type Suggestion, whatHappened } from '../../../../kit/index.ts'
import { clusterOf } from '../../view-model/cluster-size.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { ELECTION_CASES } from './election-cases.ts'
import { experiments } from './experiments.ts'
import { type Facts, factsOf } from './facts.ts'
import { LEADER_CASES } from './leader-cases.ts'
import { withNews } from './news.ts'
import { phasesOf } from './phases.ts'
import { RECOVERY_CASES, recoverySteps, replaceSteps } from './recovery-cases.ts'
import { REQUEST_CASES } from './request-cases.ts'
import { STUCK_CASES } from './stuck-cases.ts'
import { nextSteps } from './suggestions.ts'

/** The first case that applies gives the headline: a forced recovery, what is stuck, then the user's request, then the cluster. */
export const CASES = [
  ...RECOVERY_CASES,
  ...STUCK_CASES,
  ...REQUEST_CASES,
  ...ELECTION_CASES,
  ...LEADER_CASES.map((one) => ({
    ...one,
    tell: ({ leader, ...facts }: Facts) => leader && one.tell({ ...facts, leader }),
  })),
]

const WITHOUT_PREDICTIONS = CASES.filter(({ claim }) => claim !== true)

export const situate: Situate<RaftView> = (view, context) => {
  const facts = factsOf(view, context)
  const headline = chooseHeadline(facts.isSound ? CASES : WITHOUT_PREDICTIONS, facts, context) ?? whatHappened(context)
  const phases = phasesOf(facts, headline)
  // An outcome keeps the headline while its last phases end, as they surely do.
  const isEnding =
    facts.isSound && !context.unaccounted[0] && !headline.isRoutine && phases.some((one) => one.state === 'now')
  const state = headline.state === 'calm' && isEnding ? 'busy' : headline.state
  const cluster = clusterOf(view)
  const usual = facts.leader ? nextSteps(view, context, facts.leader) : []
  const { suggestions: own = [] } = headline
  const suggestions = [...own, ...usual, ...repairs(context.world), ...experiments(view, context)]
  return {
    isRoutine: state === 'calm' && context.world.workload !== null,
    ...withNews(headline, facts),
    state,
    phases: state === 'calm' && context.last === undefined && !view.isGiven ? [] : phases,
    suggestions: [
      ...recoverySteps(facts),
      ...replaceSteps(facts),
      ...suggestions.filter((one) => one && !restartsOutsider(one, cluster)),
    ],
  }
}

/** A removed server that is down is no fault to repair. */
const restartsOutsider = (suggestion: Suggestion, cluster: readonly string[]): boolean =>
  'commands' in suggestion &&
  (suggestion.commands ?? []).some((one) => one.type === 'restart' && !cluster.includes(one.process))
