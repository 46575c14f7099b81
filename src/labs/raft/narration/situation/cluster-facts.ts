import {
  asSentence,
  faultKindsText,
  listOf,
  longestRoundTrip,
  type Micros,
  namesBySite,
  sample,
  siteNews,
  type SuggestionContext,
  type ToldEvent,
} from '../../../../kit/index.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import { clusterOf } from '../../view-model/cluster-size.ts'
import { goBetweenOf } from '../../view-model/go-between.ts'
import { canLead, reachedBy, votersIn, workingLeader } from '../../view-model/reach.ts'
import type { RaftView } from '../../view-model/view-types.ts'

export type ClusterFacts = ReturnType<typeof clusterFacts>

export function clusterFacts(view: RaftView, context: SuggestionContext) {
  const { world, last, faults, unaccounted } = context
  const config = world.config as RaftConfig
  const working = workingLeader(view, world)
  const reached = working === undefined ? [] : reachedBy(working.id, view.servers, world)
  const followers = view.servers.filter(
    ({ id }) => reached.includes(id) && working?.followers.some((one) => one.id === id),
  )
  const leader = followers.some(({ term }) => term > (working?.term ?? 0)) ? undefined : working
  const voters = votersIn(view)
  const cluster = clusterOf(view)
  const trip = longestRoundTrip(world) + 2 * (sample(world.network.latency, 0.99) + sample(world.disk.sync, 0.99))
  const isSound = hasSoundSettings(config, trip)
  const lasting = unaccounted.filter(({ undo, kind }) => undo.length > 0 || kind === 'wipe')
  const only = new Set([...faults, ...lasting]).size === 1 ? lasting[0] : undefined
  const isSlowTrip = only?.kind === 'delay' || only?.kind === 'slow-disk'
  const detour = detourText(world)
  const outage = siteNews(context)
  // The news of the sites tells of a cut cable.
  const loneFault = only &&
    !(outage && only.kind === 'partial-cut') && [
      (only.kind === 'partial-cut' && detour) || asSentence(only.clause),
      `Fault: ${only.label}.`,
      faultKindsText([only]),
    ]
  return {
    view,
    context,
    world,
    config,
    /** The event lines from the last action on. */
    lines: linesSinceAction(context),
    /** The leader that is connected to a majority, unless it is about to hear of a higher term. */
    leader,
    /** The members that are connected to it. */
    followers: leader === undefined ? [] : followers,
    /** The voters that are connected to a majority. */
    electable: view.servers.filter((server) => canLead(server, view, world)),
    voters,
    stopped: view.servers.filter(({ id, status }) => status !== 'up' && voters.includes(id)),
    /** The voters that are not connected to the leader. */
    away: voters.filter((id) => !reached.includes(id)),
    isJoint: leader?.configuration?.outgoing[0] !== undefined,
    majority: majorityOf(voters.length),
    /** The running servers that are no members, and do not ask to join. */
    outsiders: view.servers.filter(({ id, status }) => status === 'up' && !cluster.includes(id)),
    isRepair: last?.type === 'mend' || last?.type === 'restart' || last?.type === 'resume',
    isSound,
    /** What has struck whole sites. */
    outage,
    /** Whether there is a fault that the predictions do not allow for. */
    hasOtherFault: lasting.length > 0,
    /** Its wordings, if it is the only fault. The kit names several. */
    loneFault,
    /** The same, unless a setting may be the cause: after trouble, a fault reads as its cause. */
    fault: hasSoundSettings(config, isSlowTrip ? 0 : trip) && loneFault,
    detour,
    /** The cut links, if they make no clean sides and are the only thing that predictions do not allow for. */
    linkCut: isSound && unaccounted.length === 1 ? faults.find(({ kind }) => kind === 'partial-cut') : undefined,
  }
}

/** Names the servers that reach both sides of a cut. */
function detourText(world: SuggestionContext['world']): string | undefined {
  const between = goBetweenOf(world)?.between
  const ids = between && namesBySite(world, between)
  return ids && `${listOf(ids, { max: 3 })} ${ids.length === 1 ? 'reaches' : 'reach'} both sides of the cut.`
}

/** Whether the settings are those under which Raft makes progress (§5.6). Otherwise nothing is predicted. */
function hasSoundSettings(config: RaftConfig, trip: Micros): boolean {
  const { electionTimeoutMin: min, electionTimeoutMax: max, heartbeatInterval, mistakes, schemaChange } = config
  const hasMistake = Object.values({ ...mistakes, answerBeforeCommit: false }).includes(true)
  return Math.max(trip, 1.25 * heartbeatInterval) <= min && max - min >= trip / 2 && !hasMistake && schemaChange === ''
}

/** Until the user acts, a scenario's commands count as actions. */
function linesSinceAction({ events, last, actedAt, request }: SuggestionContext): readonly ToldEvent[] {
  const first =
    last === undefined
      ? events.findLastIndex(({ kind }) => kind === 'command')
      : events.findIndex(
          ({ at, tone, seq }) => at > actedAt || (at === actedAt && (tone === 'user' || seq === request?.cause.seq)),
        )
  return first < 0 && last !== undefined ? [] : events.slice(Math.max(0, first))
}
