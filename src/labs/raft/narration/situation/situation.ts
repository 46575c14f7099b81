import { repairs, type Situate, type Suggestion } from '../../../../kit/index.ts'
import { clusterOf } from '../../view-model/cluster-size.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { describeElection } from './election.ts'
import { experiments } from './experiments.ts'
import { describeDeadlock, describeUnrest } from './leaderless.ts'
import { describeLeader } from './leading.ts'
import { changePhases } from './members.ts'
import { type Account, arrangedPhases, isPending } from './phases.ts'
import { describeRequests, followedTrails } from './requests.ts'
import { type Scene, sceneOf } from './scene.ts'
import { nextSteps } from './suggestions.ts'

export const situate: Situate<RaftView> = (view, context) => {
  const scene = sceneOf(view, context)
  const { draft = [], suggestions = [], ...headline } = describeScene(scene)
  // An outcome keeps the headline while its last phases end.
  const state = headline.state === 'calm' && !headline.isRoutine && isPending(draft) ? 'busy' : headline.state
  const isUntouched = state === 'calm' && context.last === undefined && !view.isGiven
  const cluster = clusterOf(view)
  const usual = scene.leader === undefined ? [] : nextSteps(view, context, scene.leader)
  return {
    isRoutine: state === 'calm' && context.world.workload !== null,
    ...headline,
    state,
    phases: isUntouched ? [] : arrangedPhases(scene, draft),
    suggestions: [...suggestions, ...usual, ...repairs(context.world), ...experiments(view, context)].filter(
      (one) => one && !restartsOutsider(one, cluster),
    ),
  }
}

/** A removed server that is down is no fault to repair. */
const restartsOutsider = (suggestion: Suggestion, cluster: readonly string[]): boolean =>
  'commands' in suggestion &&
  (suggestion.commands ?? []).some((one) => one.type === 'restart' && !cluster.includes(one.process))

/** What is stuck comes first, then the user's request, then the cluster. */
function describeScene(scene: Scene): Account {
  const { leader } = scene
  const trails = followedTrails(scene)
  const deadlock = leader === undefined ? describeDeadlock(scene, trails[0]) : null
  if (deadlock !== null) return deadlock
  const unrest = trails[0]?.isOpen ? null : describeUnrest(scene)
  if (unrest !== null) return unrest
  if (leader !== undefined) return describeRequests(scene, trails, null) ?? describeLeader(scene, leader)
  const election = describeElection(scene)
  if (election.isRoutine) return election
  return (
    describeRequests(scene, trails, election) ?? {
      ...election,
      draft: [...changePhases(scene), ...(election.draft ?? [])],
    }
  )
}
