import type { Situate } from '../../../../kit/index.ts'
import type { ZooView } from '../../view-model/view-types.ts'
import { leaderless, workingLeader } from './ensemble.ts'
import { lockSituation } from './locks.ts'
import { stepsOf } from './phases.ts'
import { openRequest, treeSituation } from './tree.ts'

export const situate: Situate<ZooView> = (view, context) => {
  const leader = workingLeader(view)
  const ofTopic = view.topic === 'locks' ? lockSituation : treeSituation
  const now = leader
    ? (openRequest(view, context, leader) ?? ofTopic(view, context, leader))
    : leaderless(view, context)
  return { ...now, phases: stepsOf(view, context, now) }
}
