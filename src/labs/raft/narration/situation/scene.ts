import type { SuggestionContext, ToldEvent, WorldView } from '../../../../kit/index.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import { canLead, reachedBy, workingLeader } from '../../view-model/reach.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'

/** The moment to describe, with what all parts of the situation need to know about it. */
export interface Scene {
  view: RaftView
  context: SuggestionContext
  world: WorldView
  config: RaftConfig
  /** The leader that can commit, unless it is about to hear of a higher term. */
  leader: ServerView | undefined
  /** The members that it reaches. */
  followers: readonly ServerView[]
  /** The servers that could be elected. */
  able: readonly ServerView[]
  /** The event lines from the last action on. */
  lines: readonly ToldEvent[]
}

export function sceneOf(view: RaftView, context: SuggestionContext): Scene {
  const { world } = context
  const working = workingLeader(view, world)
  const reached = working === undefined ? [] : reachedBy(working.id, view.servers, world)
  const followers = view.servers.filter(
    ({ id }) => reached.includes(id) && working?.followers.some((one) => one.id === id),
  )
  const leader = followers.some(({ term }) => term > (working?.term ?? 0)) ? undefined : working
  return {
    view,
    context,
    world,
    config: world.config as RaftConfig,
    leader,
    followers: leader === undefined ? [] : followers,
    able: view.servers.filter((server) => canLead(server, view, world)),
    lines: linesSinceAction(context),
  }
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
